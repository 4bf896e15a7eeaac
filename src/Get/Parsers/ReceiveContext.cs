using Massif.Events;
using Massif.Get.Processes;

namespace Massif.Get.Parsers;

/// <summary>Information about a message that the receiver has itself, not from the message.</summary>
public readonly record struct ReceiveContext
{
    private const long DayNanoseconds = 86_400_000_000_000; // For clocks and time zones that differ.
    private const long HalfYearNanoseconds = 365 * DayNanoseconds / 2;

    /// <summary>Gets the trusted time of receipt.</summary>
    public TrustedTime Trusted { get; init; }

    /// <summary>Gets the receiver's wall clock, nanoseconds since 1970 UTC.</summary>
    public long ReceivedWallNanoseconds { get; init; }

    /// <summary>Gets the time zone of the listener for timestamps without one, in minutes east of UTC.</summary>
    public short DefaultOffsetMinutes { get; init; }

    /// <summary>Gets the zones that replace <see cref="DefaultOffsetMinutes"/>; null if the fixed offset applies.</summary>
    public LogZones? Zones { get; init; }

    /// <summary>Gets the address of the sender; null if the message did not come from a network.</summary>
    public IpAddress? PeerAddress { get; init; }

    /// <summary>Gets the port of the sender.</summary>
    public ushort PeerPort { get; init; }

    /// <summary>Gets the subject of the sender's TLS certificate, as UTF-8; empty if it has shown none.</summary>
    public ReadOnlyMemory<byte> PeerSubject { get; init; }

    /// <summary>Gets the transport of the message.</summary>
    public EventTransport Transport { get; init; }

    /// <summary>Gets what the input knows of this message besides; null if everything stands in the message.</summary>
    public MessageFacts? Known { get; init; }

    /// <summary>Gets the fields that the sender may not set.</summary>
    public ForbiddenFields Forbidden { get; init; }

    /// <summary>Gets whether the message was published over MQTT. Subscribers filter on labels, so every field is one.</summary>
    internal bool IsPublished { get; init; }

    /// <summary>Gets the parsers that are left out because they fail; null for none.</summary>
    public ParserFailures? Failures { get; init; }

    /// <summary>Gets what earlier events have shown, which completes later ones; null to leave each as it is.</summary>
    public EventMemory? Earlier { get; init; }

    /// <summary>Gets the years of the log to which the message belongs; null if its first year is not known.</summary>
    public LogYears? Years { get; init; }

    /// <summary>
    /// Gets the time, nanoseconds since 1970 UTC, that is nearest to a timestamp without a year. A message that comes as it is written has
    /// the year that is nearest to its receipt. An old one has the last year in which it is not from the future, so that a log of up to one
    /// year goes on into the next year at New Year.
    /// </summary>
    public long NearestNanoseconds => Years is { } years ? years.Nearest
        : (Known?.WrittenUntil ?? (Replay ? ReceivedWallNanoseconds : null)) is { } end ? end + DayNanoseconds - HalfYearNanoseconds
            : ReceivedWallNanoseconds;

    /// <summary>Gets whether the message is an administrator's import, because the input is in mode replay.</summary>
    public bool Replay { get; init; }

    /// <summary>Gets whether the default zone is only that of the reading machine, so that live lines can show another.</summary>
    public bool IsZoneAssumed { get; init; }

    /// <summary>Gets whether a collector fetched the message from an authenticated service, whose clock is never corrected.</summary>
    public bool IsOfService { get; init; }

    /// <summary>Gets whether the time of the event is adjusted later, by the machine that has the <see cref="Zones"/>.</summary>
    public bool DefersTime { get; init; }
}
