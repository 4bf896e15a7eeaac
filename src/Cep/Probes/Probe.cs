using System.Collections.Immutable;
using Massif.Events;
using Massif.Query;

namespace Massif.Cep.Probes;

/// <summary>
/// A security probe: a state machine of what is normal. What its states do not allow is an alert (MASSIF architecture document, section
/// 4.1.2).
/// </summary>
public sealed record Probe
{
    /// <summary>Most events of a probe.</summary>
    public const int EventsMax = 32;

    /// <summary>Most states of a probe.</summary>
    public const int StatesMax = 32;

    /// <summary>Largest <see cref="ProbeStep.Times"/>.</summary>
    public const int TimesMax = 1_000;

    /// <summary>Gets the name.</summary>
    public required EventWord Name { get; init; }

    /// <summary>Gets what an alert means, in one sentence without a full stop.</summary>
    public required string Title { get; init; }

    /// <summary>Gets the action of its alerts.</summary>
    public required EventWord Alert { get; init; }

    /// <summary>Gets the syslog severity of its alerts, 0 to 7.</summary>
    public required int Severity { get; init; }

    /// <summary>Gets the fields of the key. Each key has its own state; events without one of the fields are left alone.</summary>
    public required ImmutableArray<EventField> Key { get; init; }

    /// <summary>Gets how long a key raises no other alert after one, in nanoseconds.</summary>
    public required long SuppressNanoseconds { get; init; }

    /// <summary>Gets the events that matter. An event is the first one whose condition holds.</summary>
    public required ImmutableArray<EventFilter> Events { get; init; }

    /// <summary>Gets the states. Every key begins in the first one.</summary>
    public required ImmutableArray<ProbeState> States { get; init; }
}

/// <summary>A state of a probe.</summary>
/// <param name="Steps">For each event of the probe, where it leads; null if it is not allowed.</param>
/// <param name="After">What happens after some time; null if a key can stay.</param>
public sealed record ProbeState(ImmutableArray<ProbeStep?> Steps, ProbeTimeout? After);

/// <summary>An event that a state allows.</summary>
/// <param name="Next">The number of the next state. If it is the present one, the event changes nothing.</param>
/// <param name="Times">How many of these events must come until they lead there.</param>
/// <param name="Different">Only events with different values in this field are counted; null for all.</param>
public sealed record ProbeStep(int Next, int Times = 1, EventField? Different = null);

/// <summary>The time-out of a state. In the first state, time begins with the first event that is counted.</summary>
/// <param name="Nanoseconds">How long a key can stay.</param>
/// <param name="Next">The number of the next state; null if it is not allowed to stay so long.</param>
public sealed record ProbeTimeout(long Nanoseconds, int? Next);

/// <summary>Something that a probe does not allow.</summary>
/// <param name="Probe">The probe.</param>
/// <param name="First">The event with which the key left the first state; the last one if it never did.</param>
/// <param name="Last">The event that is not allowed, or the one after which an expected event did not come.</param>
/// <param name="Time">When that event happened or the time-out ended, in nanoseconds since 1970 UTC.</param>
public readonly record struct ProbeAlert(Probe Probe, EncodedEvent First, EncodedEvent Last, long Time);
