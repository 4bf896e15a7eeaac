using Massif.Reb.Kernel;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Inputs;

/// <summary>A host that takes what inputs read: that of an edge, or of an agent.</summary>
internal interface IInputHost
{
    /// <summary>Gets whether the host accepts more input. While it does not, senders wait, except for urgent ones.</summary>
    bool Accepts { get; }

    /// <summary>Gets whether it accepts input from senders that have not <see cref="Overflowed"/> since it last accepted all.</summary>
    bool AcceptsUrgent => Accepts;

    /// <summary>Gets whether the last <see cref="Step"/> added an event to a full bulk spool, so that its sender must wait.</summary>
    bool Overflowed => false;

    /// <summary>Gets whether inputs may contain urgent events.</summary>
    bool HasUrgentEvents => false;

    /// <summary>Gets whether bulk work waits for urgent events; see <see cref="BulkPause"/>.</summary>
    bool PausesBulk => false;

    /// <summary>Gets whether the last <see cref="Step"/> added bulk events from a sender that can wait.</summary>
    bool WasBulk => false;

    /// <summary>Gets whether the last <see cref="Step"/> added urgent events.</summary>
    bool WasUrgent => false;

    /// <summary>Gets until when any new event would only wait for a round; null if one could leave earlier.</summary>
    Instant? WaitsUntil => null;

    /// <summary>Gets when <see cref="OnDeadline"/> is due.</summary>
    Instant? NextDeadline { get; }

    /// <summary>Processes one input.</summary>
    void Step(in EdgeInput input, in ClockReading now);

    /// <summary>Answers <see cref="IInputSink.StoredNumber"/>. A host that drops marked messages must implement it.</summary>
    long StoredNumber(int input, UInt128 origin) => 0;

    /// <summary>Does <see cref="IInputSink.KeepReading"/> if an ID is given, and answers <see cref="IInputSink.KeptReading"/>.</summary>
    string? ExchangeReading(int input, string? reading) => null;

    /// <summary>Does what is due by now.</summary>
    void OnDeadline(in ClockReading now);

    /// <summary>Ends a turn: everything that came in it is synced once.</summary>
    void EndTurn(in ClockReading now);

    /// <summary>Writes everything to the disk, because the node stops.</summary>
    void Flush(in ClockReading now);

    /// <summary>Returns a connection that the node must close, because its incomplete frame used too much memory.</summary>
    bool TryTakeDropped(out long connection);

    /// <summary>Returns a tenant whose senders must wait from now on, or may continue.</summary>
    bool TryTakePause(out TenantPause change)
    {
        change = default;
        return false;
    }

    /// <summary>
    /// Returns the number of an <see cref="EdgeInputKind.Durable"/> whose answer is yes. Call it at the end of each turn.
    /// </summary>
    bool TryTakeDurable(out long question);
}
