using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Recognition;
using Massif.Mis.Edge.Processing.Imports;

namespace Massif.Admin.Imports;

/// <summary>Parses a sample of a file's records, for their dates and the share that a parser knows.</summary>
internal sealed class RecordSampler(EventTranslator translator, ImportOptions options)
{
    private const int AllBelow = 2_000; // Beyond it, the distance of two samples grows with the count.
    private const int DayBytes = 6; // As in "Jan  9".

    private readonly MessageFacts _facts = ImportedRecord.FactsOf(options.Host, options.App);
    private readonly LogZones _zones = new(options.Reading.Zone);
    private readonly ParserFailures _failures = new();
    private readonly EventDraft _draft = new();
    private byte[]? _day; // The start of the last sample, if it had no year.
    private long _next, _parsed, _counted;

    /// <summary>Gets the times that have no year.</summary>
    public LogCalendar Calendar { get; } = new();

    /// <summary>Gets the earliest and the latest of the other times; null if there is none.</summary>
    public (DateTime First, DateTime Last)? Dated { get; private set; }

    /// <summary>Gets the share of the records that a parser knows.</summary>
    public int ParsedPercent => (int)(100 * _parsed / Math.Max(1, _counted));

    public static long NanosecondsOf(DateTime time) => Math.Max(0, (time - DateTime.UnixEpoch).Ticks) * TimeSpan.NanosecondsPerTick;

    /// <summary>Takes the next record, and parses it if it is due or begins another day.</summary>
    public void Offer(long number, ReadOnlySpan<byte> record)
    {
        if (number < _next)
        {
            if (_day is not null && !DayOf(record).SequenceEqual(_day)) Parse(number, record);
            return;
        }

        Parse(number, record);
        var weight = (number / AllBelow) | 1; // Odd, because lines often come in pairs.
        (_next, _counted) = (number + weight, _counted + weight);
        if (_draft.ParserName is not null || _draft.Dataset != Datasets.Generic) _parsed += weight;
    }

    /// <summary>Takes the time of a record.</summary>
    public void Parse(long number, ReadOnlySpan<byte> record)
    {
        var now = NanosecondsOf(DateTime.UtcNow);
        var ofFile = _facts with { WrittenUntil = NanosecondsOf(Calendar.NextUntil) };
        var text = ImportedRecord.Read(record, ofFile, out var facts, out var flags);
        var context = new ReceiveContext
        {
            Trusted = new(now, null, TimeQuality.Unsync, ClockStep: false),
            ReceivedWallNanoseconds = now,
            Known = facts,
            Zones = _zones,
            Failures = _failures,
        };
        translator.TranslateDespiteFailures(text, context, _draft, flags);
        if (_draft.Time is not { } nanoseconds)
        {
            if (DayOf(record).SequenceEqual("Feb 29"u8) && !facts.TimeCounts) Calendar.AddLeapDay();
            return;
        }

        var time = DateTime.UnixEpoch.AddTicks(nanoseconds / TimeSpan.NanosecondsPerTick);
        var hasYear = (_draft.Flags & EventFlags.YearAssumed) == 0 || facts.TimeCounts;
        _day = hasYear ? null : DayOf(record).ToArray();
        if (!hasYear && AsWritten(time) is { Month: 2, Day: 29 }) Calendar.AddLeapDay();
        if (!hasYear) Calendar.Add(number, time);
        else Dated = Dated is var (first, last) ? (time < first ? time : first, time > last ? time : last) : (time, time);
    }

    private DateTime AsWritten(DateTime time) =>
        _draft.TimeOffsetMinutes is { } offset ? time.AddMinutes(offset) : TimeZoneInfo.ConvertTimeFromUtc(time, options.Reading.Zone);

    private static ReadOnlySpan<byte> DayOf(ReadOnlySpan<byte> record)
    {
        var text = record[(record is [_, (byte)'<', ..] ? Math.Max(0, record.IndexOf((byte)'>')) + 1 : 1)..];
        return text[..Math.Min(text.Length, DayBytes)];
    }
}
