using System.Text;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Inputs.Containers;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Kubernetes;

/// <summary>What is known of the messages in the log of a pod's container.</summary>
internal static class PodFacts
{
    public static MessageFacts FactsOf(this KubernetesOptions options, LogName log, Pod? pod, string? learnedNode = null)
    {
        var container = pod?.Containers.Find(one => one.Name == log.Container);
        return new()
        {
            Host = Encoding.UTF8.GetBytes(options.Node.Length > 0 ? options.Node : pod?.Node ?? learnedNode ?? Environment.MachineName),
            App = Encoding.UTF8.GetBytes(container?.App is [_, ..] app ? app : log.Container),
            Origin = Encoding.UTF8.GetBytes($"{log.Namespace}/{log.Container}"), // A replaced pod is not a source that fell silent.
            Forbidden = ForbiddenFields.Parse("host.name"),
            Labels =
            [
                .. PodLabels.Names.Zip(["kubernetes", log.Namespace, "pod", log.Pod, log.Uid, pod?.Labels ?? ""])
                    .SelectMany(label => ContainerLog.Label(label.First, label.Second)),
                MessageLabel.Of("container.name", log.Container),
                .. ContainerLog.Label("container.image.name", container?.Image ?? ""),
            ],
        };
    }
}
