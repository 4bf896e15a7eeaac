using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Links;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Relay;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Hosting;

/// <summary>A relay: <see cref="RelayHost"/>, links, metrics.</summary>
public sealed class RelayNode : INode, ISynchronousHost<HostInput>
{
    private readonly NodeRuntime<HostInput> _runtime;
    private readonly RelayHost _host;
    private readonly MisbehavingLinks? _lies;
    private readonly Func<bool> _lieNow;
    private readonly Counters.Counter _misbehaving;

    private RelayNode(NodeConfig config, NodeSupervisor actors, Misbehaviours misbehave, Func<bool> misbehaveNow, ILogger logger)
    {
        if (misbehave != Misbehaviours.None && !config.Domain.Demo)
            throw new InvalidOperationException("--misbehave requires \"demo: true\" in domain.yaml.");
        _runtime = new(config, actors, static input => input, logger);
        _lieNow = misbehaveNow;
        _misbehaving = _runtime.Counters.Of("massif_relay_misbehaving");
        if (misbehave != Misbehaviours.None) _lies = new(_runtime.Links, misbehave, config.Domain.Nodes.Count);
        _host = new(config.Index, config.Domain.Nodes.Count, (ILinks?)_lies ?? _runtime.Links, _runtime.Counters);
        _runtime.OnShown = new EpochChanger(_runtime, next => _host.ChangeDomain(next.Domain.Nodes.Count), logger).OnShown;
    }

    /// <inheritdoc />
    public Task Completion => _runtime.Completion;

    /// <inheritdoc />
    public SignedText? Next => _runtime.Next;

    /// <summary>Starts a relay.</summary>
    /// <param name="config">Its checked configuration.</param>
    /// <param name="actors">The tree of actors to which the parts of the node are added.</param>
    /// <param name="misbehave">The faults that it causes; refused outside a demonstration.</param>
    /// <param name="misbehaveNow">Returns whether it misbehaves at present; called once per turn.</param>
    /// <param name="logger">The log of the node.</param>
    /// <exception cref="InvalidOperationException">Faults were requested in a domain that is not a demonstration.</exception>
    /// <exception cref="IOException">An address cannot be used.</exception>
    public static async Task<INode> StartAsync(
        NodeConfig config, NodeSupervisor actors, Misbehaviours misbehave, Func<bool> misbehaveNow, ILogger logger)
    {
        var node = new RelayNode(config, actors, misbehave, misbehaveNow, logger);
        try
        {
            await node._runtime.StartAsync(node);
            await node._runtime.ServeMetricsAsync();
            return node;
        }
        catch
        {
            await node.DisposeAsync();
            throw;
        }
    }

    /// <inheritdoc />
    public ValueTask DisposeAsync() => _runtime.DisposeAsync();

    long? ISynchronousHost<HostInput>.NextDeadlineNanoseconds => _lies?.NextDeadline?.Nanoseconds;

    void ISynchronousHost<HostInput>.Step(in HostInput input) => _host.Step(input);

    void ISynchronousHost<HostInput>.EndTurn() => TellTime();

    void ISynchronousHost<HostInput>.OnDeadline() => TellTime();

    private void TellTime()
    {
        if (_lies is null) return;
        _lies.Active = _lieNow();
        _misbehaving.Value = _lies.Active ? 1 : 0;
        _lies.OnTime(new Instant(_runtime.Clock.MonotonicNanoseconds));
    }
}
