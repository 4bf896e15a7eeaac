using System.Buffers.Binary;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Query;
using Massif.Reb.Protocol;

namespace Massif.Replicated.Preparation;

/// <summary>The condition of an output on events. A changed output gets a new instance, which is the version of its selections.</summary>
/// <param name="content">What the output sends.</param>
/// <param name="where">The text of its condition; null for none.</param>
/// <param name="events">Both together, compiled.</param>
internal sealed class OutputFilter(OutputContent content, string? where, EventFilter events)
{
    public OutputContent Content => content;

    public string? Where => where;

    public EventFilter Events => events;
}

/// <summary>How many events of a batch belong to an output.</summary>
internal enum SelectedEvents : byte
{
    None,
    All,
    Some,
}

/// <summary>The events of a batch that belong to an output. Only <see cref="SelectedEvents.Some"/> have a payload.</summary>
/// <param name="Kind">How many there are.</param>
/// <param name="Length">The length of the payload.</param>
/// <param name="Hash">The hash of the payload.</param>
/// <param name="Payload">Their indexes and a batch with them; empty if it was left out.</param>
internal readonly record struct EventSelection(
    SelectedEvents Kind, int Length = 0, Digest Hash = default, ReadOnlyMemory<byte> Payload = default)
{
    private const int OwnBytes = 256; // With its entries in a list or a cache.

    public bool LacksPayload => Payload.Length < Length;

    public long MemoryBytes => OwnBytes + Payload.Length;
}

/// <summary>Selects the events of a batch for an output. For one thread at a time.</summary>
/// <param name="featureLevel">The feature level of the domain.</param>
internal sealed class EventSelector(int featureLevel)
{
    private readonly Fuel? _fuel = Feature.BoundedPatterns.IsAt(featureLevel) ? new() : null;
    private BatchBuilder? _builder;

    /// <summary>Selects from a valid batch.</summary>
    /// <param name="reader">The batch.</param>
    /// <param name="filter">The condition; null for the output of a broker.</param>
    /// <param name="messages">For a broker, a bit for each event that is a message, and optionally one for each refused one.</param>
    /// <param name="missing">The indexes of the erased events, which the batch no longer has, ascending.</param>
    public EventSelection Select(
        BatchReader reader, EventFilter? filter, ReadOnlySpan<byte> messages = default, ReadOnlySpan<ushort> missing = default)
    {
        _builder ??= new();
        _builder.Reset();
        var refused = filter is null ? messages[((reader.Count + missing.Length + 7) / 8)..] : default;
        var chosen = new List<ushort>();
        var index = 0;
        foreach (var view in reader)
        {
            while (missing.BinarySearch((ushort)index) >= 0) index++;
            var belongs = filter is not null ? Passes(filter, view) : (messages[index / 8] & (1 << (index % 8))) != 0;
            var flag = !refused.IsEmpty && (refused[index / 8] & (1 << (index % 8))) != 0 ? RetainedMessage.RefusedFlag : 0;
            if (belongs && _builder.TryAdd(view)) chosen.Add((ushort)(index | flag));
            index++;
        }

        if (chosen.Count == 0) return new(SelectedEvents.None);
        if (chosen.Count == index && refused.IsEmpty && missing.IsEmpty) return new(SelectedEvents.All);
        var selection = new byte[2 + (2 * chosen.Count) + _builder.Bytes];
        BinaryPrimitives.WriteUInt16LittleEndian(selection, (ushort)chosen.Count);
        for (var i = 0; i < chosen.Count; i++) BinaryPrimitives.WriteUInt16LittleEndian(selection.AsSpan(2 + (2 * i)), chosen[i]);
        _builder.Write(selection.AsSpan(2 + (2 * chosen.Count)));
        return new(SelectedEvents.Some, selection.Length, Digest.Of(selection), selection);
    }

    /// <summary>An undecided event is sent, so that a crafted one cannot hide from the destination.</summary>
    private bool Passes(EventFilter filter, in EventView view)
    {
        if (_fuel is null || filter.StepsPerByte <= Fuel.FilterStepsPerByte) return filter.Holds(view);
        _fuel.Fill(view);
        return filter.Decide(view, _fuel) != false;
    }
}
