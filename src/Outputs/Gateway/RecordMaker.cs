using System.Buffers;
using System.Buffers.Binary;
using System.Security.Cryptography;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Outputs.Formats;
using Massif.Reb.Wire;

namespace Massif.Outputs.Gateway;

/// <summary>Makes records of items, in the format of an output.</summary>
/// <param name="domain">The domain, for the names of edges.</param>
/// <param name="format">The format.</param>
internal sealed class RecordMaker(DomainDescription domain, IOutputFormat format)
{
    private readonly BatchUnpacker _unpacker = new();
    private readonly ArrayBufferWriter<byte> _bytes = new(64 * 1024);

    /// <summary>Gets or sets the domain.</summary>
    public DomainDescription Domain { get; set; } = domain;

    /// <summary>Gets the records since <see cref="Clear"/>.</summary>
    public List<OutputRecord> Records { get; } = [];

    /// <summary>Gets the same records as lines in one piece of memory.</summary>
    public RecordBlock Block => new(Records, _bytes.WrittenMemory);

    /// <summary>Gets the length of their bytes.</summary>
    public int Bytes => _bytes.WrittenCount;

    /// <summary>Gets how many of them report a gap.</summary>
    public int Gaps { get; private set; }

    /// <summary>Adds the records of an item. Its position in the feed distinguishes equal changes of an incident.</summary>
    public void Add(in OutputItemHead head, ReadOnlyMemory<byte> payload, ulong position = 0)
    {
        switch (head.Kind)
        {
            case OutputItemKind.Batch: AddEvents(head, _unpacker.Unpack(payload.Span, head.UnpackedLength), []); break;
            case OutputItemKind.Selection:
                var count = 2 * BinaryPrimitives.ReadUInt16LittleEndian(payload.Span);
                AddEvents(head, payload.Span[(2 + count)..], payload.Span.Slice(2, count));
                break;
            case OutputItemKind.Alarm:
                var alarm = Alarm.Read(payload.Span);
                Add(new(Descriptions.IdOf(alarm)), head.Time, alarm, static (format, alarm, to) => format.Write(to, alarm));
                Records[^1] = Records[^1] with { Quotes = [alarm.Id.ToString(), .. alarm.Events.Select(listed => listed.ToString())] };
                break;
            case OutputItemKind.Decision:
                var decision = PastDecision.FromJson(payload.Span);
                Add(new($"change/{decision.Number}"), head.Time, decision, static (format, decision, to) => format.Write(to, decision));
                Records[^1] = Records[^1] with { Quotes = [ErasedText.MarkOf(decision)] };
                break;
            case OutputItemKind.Incident: // Only notifications receive it, and they read the binary form.
                var id = $"incident/{position}/{Convert.ToHexStringLower(SHA256.HashData(payload.Span))[..32]}";
                Add(new(id), head.Time, payload, static (_, bytes, to) => to.Write(bytes.Span));
                Records[^1] = Records[^1] with { Quotes = [ErasedText.MarkOfNotes(head.Time)] };
                break;
            case OutputItemKind.Fault:
                var fault = NodeFault.FromJson(payload.Span);
                Add(new(fault.Id), head.Time, fault, static (format, fault, to) => format.Write(to, fault));
                break;
        }
    }

    /// <summary>Adds the events of one step of a sorter.</summary>
    public void Add(List<SortedEvent> step)
    {
        var number = Records.Count + 1;
        foreach (var one in step)
        {
            var (key, head) = (one.Key, one.Batch.Head);
            var id = new EventId(Domain.Nodes[key.Edge].Id, key.Incarnation, key.Seq, key.Index);
            var cutoff = Lateness.CutoffOf(head.Time, head.DeadlineMilliseconds);
            var view = one.Batch.Events[one.Number] with { Cutoff = cutoff, Placement = one.Placement };
            var before = _bytes.WrittenCount;
            format.Write(_bytes, view, id);
            Records.Add(RecordOf(new(id) { Step = number }, view, before));
        }
    }

    /// <summary>Adds the record of a gap.</summary>
    public void Add(OutputGap gap)
    {
        Add(new(gap.Id), gap.Time, gap, static (format, gap, to) => format.Write(to, gap));
        Gaps++;
    }

    /// <summary>Makes room for the next block; the bytes of earlier records are not valid any more.</summary>
    public void Clear()
    {
        Records.Clear();
        Gaps = 0;
        _bytes.ResetWrittenCount();
    }

    private void AddEvents(in OutputItemHead head, ReadOnlySpan<byte> batch, ReadOnlySpan<byte> indexes)
    {
        // A faulty edge can make a batch that nobody can read. The cores count it.
        if (!BatchReader.TryOpen(batch, out var events, out _)) return;
        var edge = Domain.Nodes[head.Source.Stream.Source].Id;
        var (number, cutoff) = (0, Lateness.CutoffOf(head.Time, head.DeadlineMilliseconds));
        foreach (var view in events)
        {
            var index = indexes.IsEmpty ? number : BinaryPrimitives.ReadUInt16LittleEndian(indexes[(2 * number)..]);
            var id = new EventId(edge, head.Source.Number, head.Seq, index);
            var before = _bytes.WrittenCount;
            format.Write(_bytes, view with { Cutoff = cutoff }, id);
            Records.Add(RecordOf(new(id), view, before));
            number++;
        }
    }

    // An S3 spool recognizes repeated records by their times, also those that an earlier release has stored.
    private OutputRecord RecordOf(RecordId id, in EventView view, int before) =>
        new(id, Domain.Has(Feature.EventTimes) ? view.EventTime : view.ArrivalTime, EndLine(before)) { Arrival = view.TimeObserved };

    private void Add<T>(RecordId id, long time, T value, Action<IOutputFormat, T, IBufferWriter<byte>> write)
    {
        var before = _bytes.WrittenCount;
        write(format, value, _bytes);
        Records.Add(new(id, time, EndLine(before)));
    }

    /// <summary>Returns the record behind a place, and ends its line.</summary>
    private ReadOnlyMemory<byte> EndLine(int before)
    {
        var record = _bytes.WrittenMemory[before..];
        _bytes.Write("\n"u8);
        return record;
    }
}
