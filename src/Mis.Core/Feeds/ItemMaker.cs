using System.Buffers.Binary;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated.Feeds;
using Massif.Replicated.Formats;

namespace Massif.Mis.Core.Feeds;

/// <summary>An item of an output.</summary>
/// <param name="Head">Its head.</param>
/// <param name="Payload">Its payload; empty when only the head was asked for.</param>
internal readonly record struct OutputItem(OutputItemHead Head, ReadOnlyMemory<byte> Payload);

/// <summary>
/// Makes the items of one output from the entries of the feed. A function of the entry and the definition, so it is equal at all correct
/// replicas (F2).
/// </summary>
/// <param name="definition">The output.</param>
/// <param name="read">Returns the packed payload of a batch; null when it is not here any more.</param>
/// <param name="featureLevel">The feature level of the domain.</param>
internal sealed class ItemMaker(OutputDefinition definition, Func<StreamIncarnation, ulong, ReadOnlyMemory<byte>?> read, int featureLevel)
{
    private readonly OutputCondition _condition = OutputCondition.Of(definition, featureLevel);
    private readonly BatchUnpacker _unpacker = new();
    private readonly Fuel? _fuel = Feature.BoundedPatterns.IsAt(featureLevel) ? new() : null;
    private BatchBuilder? _builder;

    /// <summary>Returns the item of an entry.</summary>
    /// <param name="entry">The entry.</param>
    /// <param name="needsPayload">False if the head is enough.</param>
    /// <param name="item">The item; null if nothing of the entry belongs to the output.</param>
    /// <returns>False if the payload is not here any more.</returns>
    public bool TryMake(in FeedEntry entry, bool needsPayload, out OutputItem? item)
    {
        item = null;
        if (!(definition.IsOfBroker ? IsForBroker(entry) : _condition.Accepts(entry))) return true;
        if (entry.Head.Kind != OutputItemKind.Batch)
        {
            item = new(entry.Head, entry.Data);
            return true;
        }

        var hasRefusals = entry.Data.Length > (entry.Events + 7) / 8;
        var isWhole = definition.IsOfBroker ? !hasRefusals && CountBits(entry.Data.Span) == entry.Events : _condition.Events is null;
        if (isWhole && !needsPayload)
        {
            item = new(entry.Head, default);
            return true;
        }

        if (read(entry.Head.Source, entry.Head.Seq) is not { } payload) return false;
        item = isWhole ? new(entry.Head, payload) : Select(entry.Head, payload, entry.Data.Span);
        return true;
    }

    /// <summary>Returns whether the payload of a batch is still here.</summary>
    public bool HasPayload(in OutputItemHead head) => read(head.Source, head.Seq) is not null;

    private static bool IsForBroker(in FeedEntry entry) => entry.Head.Kind == OutputItemKind.Alarm
        ? Alarm.Read(entry.Data.Span).Revision == 1
        : entry.Head.Kind != OutputItemKind.Incident && !entry.Data.IsEmpty;

    private static int CountBits(ReadOnlySpan<byte> bits)
    {
        var count = 0;
        foreach (var eight in bits) count += byte.PopCount(eight);
        return count;
    }

    /// <summary>An undecided event is sent, so that a crafted one cannot hide from the destination.</summary>
    private bool Passes(EventFilter filter, in EventView view)
    {
        if (_fuel is null || filter.StepsPerByte <= Fuel.FilterStepsPerByte) return filter.Holds(view);
        _fuel.Fill(view);
        return filter.Decide(view, _fuel) != false;
    }

    private OutputItem? Select(in OutputItemHead head, ReadOnlyMemory<byte> payload, ReadOnlySpan<byte> messages)
    {
        var batch = _unpacker.Unpack(BatchFormats.At(featureLevel).Readable(payload, head.UnpackedLength).Span, head.UnpackedLength);
        if (!BatchReader.TryOpen(batch, out var reader, out _)) return null; // A faulty edge made it; nobody can read it.
        _builder ??= new();
        _builder.Reset();
        var refused = definition.IsOfBroker ? messages[((reader.Count + 7) / 8)..] : default;
        var chosen = new List<ushort>();
        var index = 0;
        foreach (var view in reader)
        {
            var belongs = _condition.Events is { } filter ? Passes(filter, view) : (messages[index / 8] & (1 << (index % 8))) != 0;
            var flag = !refused.IsEmpty && (refused[index / 8] & (1 << (index % 8))) != 0 ? RetainedMessage.RefusedFlag : 0;
            if (belongs && _builder.TryAdd(view)) chosen.Add((ushort)(index | flag));
            index++;
        }

        if (chosen.Count == 0) return null;
        if (chosen.Count == index && refused.IsEmpty) return new(head, payload);
        var selection = new byte[2 + (2 * chosen.Count) + _builder.Bytes];
        BinaryPrimitives.WriteUInt16LittleEndian(selection, (ushort)chosen.Count);
        for (var i = 0; i < chosen.Count; i++) BinaryPrimitives.WriteUInt16LittleEndian(selection.AsSpan(2 + (2 * i)), chosen[i]);
        _builder.Write(selection.AsSpan(2 + (2 * chosen.Count)));
        var about = head with
        {
            Kind = OutputItemKind.Selection,
            UnpackedLength = selection.Length,
            PayloadHash = Digest.Of(selection),
        };
        return new(about, selection);
    }
}
