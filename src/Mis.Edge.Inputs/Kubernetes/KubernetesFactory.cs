using Massif.Mis.Edge.Inputs.Files;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Kubernetes;

/// <summary>Creates an input for pods.</summary>
internal sealed class KubernetesFactory(KubernetesOptions options) : IInputFactory
{
    public long MemoryBytes => FileReader.MemoryBytes + (KubernetesOptions.MaxLogs * 8192L)
        + (Watches * ((2L * PodWatch.MaxResponseBytes) + (KubernetesOptions.MaxContainers * 4096L)));

    // The logs and the ledger each watch the pods.
    private int Watches => options.Api is null ? 0 : options.Common.Logs && options.Channel is not null ? 2 : 1;

    public IInput Create(InputContext context) => new KubernetesInput(options, context);
}
