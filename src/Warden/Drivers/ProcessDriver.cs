using Massif.Provisioning;

namespace Massif.Warden;

/// <summary>Runs the node as a child under the warden's own user. The node can therefore read the warden's key.</summary>
internal sealed class ProcessDriver(WardenOptions options) : INodeDriver
{
    private readonly ChildRunner _child = new(options);

    public Task<int> RunAsync(NodeLaunch launch, Instance instance, Action started, CancellationToken stop) =>
        _child.RunAsync(launch.ToStartInfo("--stop-with-input"), started, ask: null, stop);

    public Task StopAsync(Instance instance) => _child.KillLeftoverAsync();
}
