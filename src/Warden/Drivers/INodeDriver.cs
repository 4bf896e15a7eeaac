using Massif.Provisioning;

namespace Massif.Warden;

/// <summary>One life of a node, between two renewals.</summary>
/// <param name="Since">The first epoch with its keys.</param>
/// <param name="Image">The image that was drawn for it; null without a pool.</param>
internal sealed record Instance(uint Since, string? Image);

/// <summary>Runs a node. Every operation can be repeated after a crash, and reports a failure as an <see cref="IOException"/>.</summary>
internal interface INodeDriver
{
    /// <summary>Runs the node until it exits or is stopped, and returns its exit code.</summary>
    Task<int> RunAsync(NodeLaunch launch, Instance instance, Action started, CancellationToken stop);

    /// <summary>Ends whatever is left of an earlier run, including one by an earlier warden process.</summary>
    Task StopAsync(Instance instance);

    /// <summary>Makes a fresh directory usable for the node.</summary>
    Task HandOverAsync(string directory) => Task.CompletedTask;

    /// <summary>Disposes of what an old instance has outside its directory.</summary>
    Task RetireAsync(Instance instance, bool keep) => Task.CompletedTask;
}
