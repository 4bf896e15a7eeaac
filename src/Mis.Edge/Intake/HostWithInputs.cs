using Massif.Domain;
using Massif.Hosting;
using Massif.Mis.Edge.Inputs;
using Massif.Telemetry;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge;

/// <summary>The host of an edge or agent with its inputs: data goes from them to the host, and its answers go back.</summary>
/// <param name="host">The host.</param>
/// <param name="handle">Passes inputs to the host.</param>
/// <param name="clock">The clock of the host.</param>
/// <param name="room">Logs that senders wait.</param>
internal sealed class HostWithInputs(IInputHost host, HostHandle<EdgeInput> handle, SystemClock clock, RoomLog room)
    : ISynchronousHost<EdgeInput>, IDisposable
{
    private readonly InputGate _gate = new(handle);
    private EdgeInputs? _inputs;

    /// <summary>Gets what runs on the host's thread after each turn.</summary>
    public Action? AfterTurn { get; init; }

    /// <summary>Gets what commands require of the inputs.</summary>
    public InputCommands Commands { get; init; } = new();

    /// <summary>Gets what signs a record with the key of the edge; null in an agent.</summary>
    public Func<ContainerRecord, SignedRecord>? Sign { get; init; }

    /// <inheritdoc cref="InputContext.Config" />
    public Func<NodeConfig>? Config { get; init; }

    /// <inheritdoc />
    public long? NextDeadlineNanoseconds => host.NextDeadline?.Nanoseconds;

    /// <inheritdoc />
    public bool KeepsTurnsShort => host.HasUrgentEvents;

    /// <inheritdoc />
    public bool PausesBulk => host.PausesBulk;

    /// <inheritdoc />
    public bool WasBulk => host.WasBulk;

    /// <inheritdoc />
    public bool WasUrgent => host.WasUrgent;

    /// <summary>Opens all inputs, or none, and returns the services that run them.</summary>
    /// <param name="options">Their settings.</param>
    /// <param name="directory">Here each input has a directory for its state.</param>
    /// <param name="holdsTurn">Returns whether inputs that must run once run on this machine.</param>
    /// <param name="logger">The log of the node.</param>
    /// <exception cref="IOException">An address or a file is not available.</exception>
    public IEnumerable<Service> Open(
        IReadOnlyList<InputOptions> options, string directory, Func<bool> holdsTurn, ILogger logger)
    {
        _inputs = EdgeInputs.Open(options, _gate, directory, holdsTurn, Commands, logger, Sign, Config);
        return _inputs.Services();
    }

    /// <summary>Returns the counters of the inputs.</summary>
    public IEnumerable<Metric> Metrics() => _inputs?.Metrics() ?? [];

    /// <inheritdoc />
    public void Step(in EdgeInput input)
    {
        var now = clock.Read();
        if (input.Datagrams is not { } datagrams)
        {
            host.Step(input, now);
            if (input.Kind == EdgeInputKind.Closed) _gate.Forget(input.Connection);
            else if (host.Overflowed && input.Kind is EdgeInputKind.Chunk or EdgeInputKind.Message) _gate.Pause(input);
            if (input.LentBuffer is { } buffer) _gate.Took(input.Kind, buffer);
            return;
        }

        foreach (var datagram in datagrams)
        {
            host.Step(new(EdgeInputKind.Datagram, InputNumber: input.InputNumber, Bytes: datagram.Bytes, Peer: datagram.Peer), now);
            if (host.Overflowed) _gate.Pause(input);
        }

        _gate.Took(datagrams);
    }

    /// <inheritdoc />
    public void OnDeadline() => host.OnDeadline(clock.Read());

    /// <inheritdoc />
    public void EndTurn()
    {
        var now = clock.Read();
        host.EndTurn(now);
        // The host discards the later bytes of a dropped connection, but still answers its questions with yes. So the connection is closed
        // before the answers go out. Otherwise RELP would acknowledge messages that became no events.
        while (host.TryTakeDropped(out var connection)) _inputs?.Close(connection);
        while (host.TryTakeDurable(out var question)) _gate.Answer(question);
        _gate.Set(host.Accepts, host.AcceptsUrgent);
        room.Take(host.Accepts, now.Now);
        AfterTurn?.Invoke();
    }

    /// <inheritdoc />
    public void Stop() => host.Flush(clock.Read());

    /// <summary>Lets the inputs end, because the node stops. They still read what senders have written.</summary>
    public void EndInputs()
    {
        _gate.Release();
        _inputs?.End();
    }

    /// <summary>Ends what still waits for an answer. Call it after the host has stopped.</summary>
    public void Dispose()
    {
        _gate.End();
        _inputs?.Dispose();
    }
}
