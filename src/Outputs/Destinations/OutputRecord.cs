using Massif.Events;

namespace Massif.Outputs;

/// <summary>The identity of a record: that of an event, or a text. It is the same whenever the record is sent again.</summary>
public readonly struct RecordId
{
    private readonly EventId _event;
    private readonly string? _text;

    /// <summary>Makes the identity of an event. Its text is made only when it is needed.</summary>
    public RecordId(EventId id) => _event = id;

    /// <summary>Makes the identity of something else.</summary>
    public RecordId(string text) => _text = text;

    /// <summary>Gets the edge that published the event; null for what is no event.</summary>
    public string? Edge => _event.Edge;

    /// <summary>Gets the ID of the event; null for what is no event.</summary>
    internal EventId? Event => _text is null ? _event : null;

    /// <summary>In a sorted output, a number that the events of one step share within their block; otherwise 0.</summary>
    internal int Step { get; init; }

    /// <summary>Returns whether both are events of one batch, or of one step of a sorted output. Those always come together.</summary>
    public bool IsOfBatch(RecordId other) => Step != 0 || other.Step != 0
        ? Step == other.Step
        : _text is null && other._text is null && _event with { Index = 0 } == other._event with { Index = 0 };

    /// <inheritdoc />
    public override string ToString() => _text ?? _event.ToString();
}

/// <summary>One event, alarm, change or gap in the format of an output.</summary>
/// <param name="Id">Its identity.</param>
/// <param name="Time">Its time, nanoseconds since 1970 UTC: when the event happened, or when the alarm or change was made.</param>
/// <param name="Bytes">The record, without a line end. Valid until <see cref="IDestination.WriteAsync"/> has ended.</param>
public readonly record struct OutputRecord(RecordId Id, long Time, ReadOnlyMemory<byte> Bytes)
{
    /// <summary>Gets when its event arrived, in the same unit; null if that is unknown, or it is no event.</summary>
    internal long? Arrival { get; init; }

    /// <summary>Gets the IDs of the alarms and other events that it quotes, for erasures; null for none.</summary>
    internal IReadOnlyList<string>? Quotes { get; init; }
}

/// <summary>A record that a destination will never take.</summary>
/// <param name="Index">Its index in the block.</param>
/// <param name="Reason">Why, as the destination says; text of others, so it may be hostile.</param>
public readonly record struct RefusedRecord(int Index, string Reason);

/// <summary>What became of a block.</summary>
/// <param name="Refused">The records that the destination refused for good. All others are durable there.</param>
/// <param name="Mark">
/// Where the destination stands now, at most 4 KiB, for the next start; empty for a destination that needs none.
/// </param>
public sealed record WriteResult(IReadOnlyList<RefusedRecord> Refused, ReadOnlyMemory<byte> Mark)
{
    /// <summary>Gets the result of a block that was taken whole by a destination without marks.</summary>
    public static WriteResult Taken { get; } = new([], default);

    /// <summary>
    /// Gets how many entries at the end of <see cref="Refused"/> may be the destination's fault, so that the gateway resends them later.
    /// Null means all if the whole block was rejected, and none otherwise.
    /// </summary>
    public int? Undecided { get; init; }

    /// <summary>Gets how many of the accepted records were shortened to fit.</summary>
    public int Shortened { get; init; }
}
