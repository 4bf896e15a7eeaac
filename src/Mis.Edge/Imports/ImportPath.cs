using System.Text;
using Massif.Contracts;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Processes;
using Massif.Mis.Edge.Processing.Imports;
using Massif.Mis.Edge.Processing.Pipeline;
using Massif.Mis.Edge.Sources;
using Massif.Reb.Kernel;
using Massif.Storage.Marks;
using static System.FormattableString;

namespace Massif.Mis.Edge.Imports;

/// <summary>The way of imported records to their batches: parsers and pipeline, but neither probes nor the watch over sources.</summary>
/// <remarks>
/// A batch has the events of one import and no others, so that the cores can keep it from rules and outputs. It is stored with two marks:
/// the number of records and of events up to its end. So a crash neither repeats nor skips a record.
/// </remarks>
internal sealed class ImportPath(EventPath path, EdgeStream stream, SourceWatch sources)
{
    public const long MemoryBytes = ImportPart.RecordsBytesMax + (RecentMarks * MarkTable.BytesPerMark) + EventMemory.MemoryBytes;

    // Live events wait behind these at most. A backlog of live events stops the import, so it never fills the spool.
    private const ulong BatchesInFlightMax = 16;
    private const int RecentMarks = 1_024, RecordsPerTurn = 2 * BatchBuilder.EventsMax;

    private static readonly byte[] Label = Encoding.ASCII.GetBytes(ImportApi.Label);

    private readonly MarkTable _recent = new(RecentMarks); // Their batches may not be in the spool yet.
    private readonly EventDraft _draft = new();
    private Reading? _reading;
    private ReadOnlyMemory<byte> _rest;

    /// <summary>Gets whether records of a part remain.</summary>
    public bool IsBusy => !_rest.IsEmpty;

    /// <summary>Gets whether live events leave room for another batch.</summary>
    public bool HasRoom => stream.LastClosedBatch < stream.Source.LastReleasedBatch + BatchesInFlightMax
        && !stream.Source.IsFull && path.Tenants.Owner is { PausedUntil: null, Refusal: null };

    /// <summary>Returns how far an import has come.</summary>
    public ImportReply PositionOf(ImportPart part) => new(NumberOf(RecordsOf(part)), NumberOf(EventsOf(part)));

    /// <summary>Takes the records of a part that are new. It ignores a part that would leave a gap.</summary>
    public void Begin(ImportPart part, TimeZoneInfo zone, ReadOnlyMemory<byte> records)
    {
        var rest = records.Span;
        var known = PositionOf(part).Records - part.First;
        if (known < 0) return;
        while (known > 0 && ImportPart.TryTake(ref rest, out _)) known--;
        if (rest.IsEmpty) return;
        _rest = records[^rest.Length..];
        var id = Encoding.ASCII.GetBytes(part.Import);
        var facts = ImportedRecord.FactsOf(part.Host, part.App) with { WrittenUntil = part.WrittenUntil, Labels = [new(Label, id)] };
        _reading = _reading?.Part.Import == part.Import && _reading.Part.Begun == part.Begun
            ? _reading with { Part = part, Facts = facts }
            : new(part, facts, id, new(zone) { IsSequential = true }, new()) { Time = part.Undated };
    }

    /// <summary>Forgets the rest of the part, which the operator sends again.</summary>
    public void Abandon() => _rest = default;

    /// <summary>Makes one batch.</summary>
    public void Continue(in ClockReading now)
    {
        var (reading, tenant, trusted) = (_reading!, path.Tenants.Owner, path.Read(now));
        var (ofRecords, ofEvents) = (RecordsOf(reading.Part), EventsOf(reading.Part));
        var (records, events) = (NumberOf(ofRecords), NumberOf(ofEvents));
        var channel = reading.Part.Channel is { } name ? EventChannel.Encode(name) : default(ReadOnlyMemory<byte>?);
        var context = new ReceiveContext
        {
            Trusted = trusted,
            ReceivedWallNanoseconds = now.WallNanoseconds,
            Known = reading.Facts,
            Zones = reading.Zones,
            Earlier = reading.Earlier,
            Failures = sources.Failures,
            Replay = true,
        };
        var arrival = new Arrival(now.Now, IsAwaited: false) { IsImport = true, Scope = tenant.ScopeOf(context) };
        CloseBatch(trusted, now);
        var rest = _rest.Span;
        for (var last = records + RecordsPerTurn; records < last && !stream.IsNearlyFull;)
        {
            if (!ImportPart.TryTake(ref rest, out var record))
            {
                rest = [];
                break;
            }

            records++;
            var text = ImportedRecord.Read(record, reading.Facts, out var facts, out var flags);
            sources.Translate(text, ReferenceEquals(facts, reading.Facts) ? context : context with { Known = facts }, _draft, flags);
            reading.Time = _draft.Time ??= reading.Time; // Such as the lines of a stack trace.
            if (tenant.Pipeline?.Take(_draft, arrival).GoesOn == false) continue;
            MarkAsImported(reading.Id);
            if (channel is { } chosen) _draft.Channel = chosen;
            path.Tenants.Pauses.Charge(tenant, now.Now);
            stream.Add(_draft, trusted.Nanoseconds, now, new(ofRecords, records), isReread: true);
            stream.AddMark(new(ofEvents, ++events));
        }

        CloseBatch(trusted, now);
        _rest = _rest[^rest.Length..];
        _recent.Advance([new(ofRecords, records), new(ofEvents, events)]);
    }

    private static UInt128 RecordsOf(ImportPart part) => SourceMark.OriginOf("imports", Invariant($"{part.Import} {part.Begun} records"));

    private static UInt128 EventsOf(ImportPart part) => SourceMark.OriginOf("imports", Invariant($"{part.Import} {part.Begun} events"));

    private long NumberOf(UInt128 origin) => Math.Max(_recent.NumberOf(origin), stream.Source.Marks.NumberOf(origin));

    /// <summary>Gives the event what the cores look for, whatever a parser or a step has made of it.</summary>
    private void MarkAsImported(byte[] id)
    {
        _draft.Flags |= EventFlags.Replayed;
        _draft.Transport = EventTransport.Tls;
        if (_draft.Has(EventField.PeerAddress)) _draft.Remove(EventField.PeerAddress);
        if (path.Pipeline is not null) _draft.SetAttribute(Label, id);
    }

    private void CloseBatch(in TrustedTime trusted, in ClockReading now)
    {
        if (stream.LastBatch == stream.LastClosedBatch) return;
        stream.OnAwaited();
        stream.Close(trusted.Nanoseconds, now);
    }

    /// <summary>A part, and what the earlier records of its file tell about the next.</summary>
    private sealed record Reading(ImportPart Part, MessageFacts Facts, byte[] Id, LogZones Zones, EventMemory Earlier)
    {
        public long? Time { get; set; }
    }
}
