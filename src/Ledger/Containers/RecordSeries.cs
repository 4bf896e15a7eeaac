using Massif.Domain;
using Massif.Events;
using static System.FormattableString;

namespace Massif.Ledger;

/// <summary>A period for which events of an engine may be missing. Times are nanoseconds since 1970 UTC.</summary>
/// <param name="From">Its start.</param>
/// <param name="Until">Its end; <see cref="Never"/> if nothing has been recorded since.</param>
/// <param name="Resumed">When records continued, which can be long after the events that they replayed.</param>
/// <param name="Gap">The records that the ledger lacks; null if the edge has written none.</param>
internal sealed record Blackout(long From, long Until, long Resumed, RecordProblem? Gap = null)
{
    /// <summary>A time after all others, to which an interval can still be added.</summary>
    public const long Never = (1L << 62) + 1;

    /// <summary>Gets by when every container that was running afterward has been recorded again, with a margin.</summary>
    public long Settled => Resumed + Settling;

    /// <summary>Gets twice the interval of confirmations, in nanoseconds.</summary>
    public static long Settling { get; } = 2 * ContainerRecord.ConfirmInterval.Ticks * 100;
}

/// <summary>The running numbers of one input. Its memory grows with the runs and the gaps, not with the records.</summary>
/// <param name="edge">The ID of the edge.</param>
/// <param name="input">The name of the input.</param>
/// <param name="began">When it began to record.</param>
internal sealed class RecordSeries(string edge, string input, long began)
{
    private readonly SortedDictionary<long, Run> _runs = [];

    /// <summary>Gets the ID of the edge.</summary>
    public string Edge => edge;

    /// <summary>Gets the name of the input.</summary>
    public string Input => input;

    /// <summary>Gets when it began to record.</summary>
    public long Began => began;

    /// <summary>Gets the periods that the records do not cover, by their start; one has no end. Read it after the last record.</summary>
    public IReadOnlyList<Blackout> Blackouts => field ??= [.. FindBlackouts().OrderBy(one => one.From)];

    /// <summary>Notes the number of a record, in any order. Returns false if it is a repetition.</summary>
    public bool Add(ContainerRecord record)
    {
        var run = RunOf(record.Run);
        var at = run.Ranges.FindLastIndex(range => range.First <= record.Number);
        if (at >= 0 && run.Ranges[at].Last >= record.Number) return false;
        if (at >= 0 && run.Ranges[at] is var before && before.Last + 1 == record.Number)
            run.Ranges[at] = before with { Last = record.Number, Time = Math.Max(before.Time, record.Time) };
        else
            run.Ranges.Insert(at + 1, new(record.Number, record.Number, record.Received, record.Time));

        if (record is not { Type: ContainerRecord.OfInput, Action: ContainerRecord.Connect }) return true;
        if (record.MissedUntil is { } until) run.Missed = new(record.Time, until, record.Received);
        if (record is not { PreviousRun: { } previous, PreviousNumber: { } number }) return true;
        var earlier = RunOf(previous);
        if (number > earlier.Reached) (earlier.Reached, earlier.Continued) = (number, record.Received);
        return true;
    }

    private Run RunOf(long id) => _runs.TryGetValue(id, out var run) ? run : _runs[id] = new();

    private IEnumerable<Blackout> FindBlackouts()
    {
        var covered = began;
        foreach (var (id, run) in _runs)
        {
            if (run.Missed is { } missed) yield return missed;
            var next = 1L;
            foreach (var range in run.Ranges)
            {
                if (range.First > next) yield return Gap(id, next, range.First - 1, covered, range.Received);
                (next, covered) = (range.Last + 1, Math.Max(covered, range.Time));
            }

            if (run.Reached >= next) yield return Gap(id, next, run.Reached, covered, run.Continued);
        }

        yield return new(covered, Blackout.Never, Blackout.Never);
    }

    private Blackout Gap(long run, long first, long last, long from, long until)
    {
        var numbers = first == last ? Invariant($"record {first} is") : Invariant($"records {first} to {last} are");
        var text = $"{edge}, input {input}, run of {Rfc3339.ToString(run)}: {numbers} missing";
        return new(Math.Min(from, until), until, until, new("gap", last - first + 1, text));
    }

    /// <summary>Consecutive numbers, with the receipt of the first record and the latest time of all.</summary>
    private readonly record struct NumberRange(long First, long Last, long Received, long Time);

    private sealed class Run
    {
        public List<NumberRange> Ranges { get; } = [];

        public Blackout? Missed { get; set; }

        public long Reached { get; set; } // According to a later run.

        public long Continued { get; set; } // When that run said so.
    }
}

/// <summary>The series of all inputs, and the keys that have signed them.</summary>
internal sealed class AllSeries
{
    private readonly Dictionary<(string Edge, string Input, long Began), RecordSeries> _series = [];
    private readonly HashSet<(string Edge, string Key)> _keys = [];

    /// <summary>Gets the series in a fixed order.</summary>
    public IEnumerable<RecordSeries> InOrder => _series.Values
        .OrderBy(one => one.Edge, StringComparer.Ordinal).ThenBy(one => one.Input, StringComparer.Ordinal).ThenBy(one => one.Began);

    /// <summary>Gets the keys in a fixed order.</summary>
    public IEnumerable<(string Edge, string Key)> Keys =>
        _keys.OrderBy(one => one.Edge, StringComparer.Ordinal).ThenBy(one => one.Key, StringComparer.Ordinal);

    /// <summary>Gets how many records had a number that an earlier entry has.</summary>
    public long Repeated { get; private set; }

    /// <summary>Returns the series of a record; null if the record is a repetition.</summary>
    public RecordSeries? Add(ContainerRecord record)
    {
        var id = (record.Edge, record.Input, record.Series);
        if (!_series.TryGetValue(id, out var series)) _series[id] = series = new(record.Edge, record.Input, record.Series);
        _keys.Add((record.Edge, record.Key));
        if (series.Add(record)) return series;
        Repeated++;
        return null;
    }
}
