using System.Collections.Immutable;
using Massif.Cep;
using Massif.Cep.Schedules;
using Massif.Events;
using Massif.Query;
using Massif.Query.Stages;
using Massif.Query.Tables;

namespace Massif.Admin;

/// <summary>Runs scheduled searches on earlier events, at the times at which a domain would have. Not thread-safe.</summary>
/// <param name="rules">The rules, of which it takes the scheduled ones.</param>
/// <param name="raised">Receives each revision of an alarm, with the time of its run.</param>
internal sealed class ScheduleReplay(RuleSet rules, Action<Alarm, long> raised)
{
    private const long Second = 1_000_000_000;
    private const long MaxBytes = 512 * 1024 * 1024;

    // A short period over a long range would read each event thousands of times. Beyond this budget, runs are left out.
    private const long FreeReads = 1_000_000, ReadsPerEvent = 30;

    // Those that fill a table come first, so that the others find it.
    private readonly List<ReplayedRule> _rules =
    [
        .. rules.Rules.Select(rule => rule.Search).OfType<ScheduledSearch>().OrderBy(search => search.Schedule.Into is null)
            .Select(search => new ReplayedRule(search)),
    ];

    private ulong _position;

    /// <summary>Gets or sets whether searches run in each period. If not, only <see cref="RunAll"/> runs them.</summary>
    public bool IsPeriodic { get; set; } = true;

    /// <summary>Gets or sets whether stages have the results of feature level 5.</summary>
    public bool IsExact { get; set; } = true;

    /// <summary>Gets or sets the tables that the searches read. Rules with <c>into</c> replace theirs.</summary>
    public ImmutableArray<LookupTable> Tables { get; set; } = rules.Tables;

    /// <summary>Gets when the next run is due, in nanoseconds since 1970 UTC; null for never.</summary>
    public long? NextDue { get; private set; }

    /// <summary>Gets a sentence for each rule with a failed run.</summary>
    public IEnumerable<string> Failures => _rules.Where(rule => rule.Failure is not null).Select(rule =>
        $"a run of {rule.Id} failed, because {rule.Failure!.Failure!.Value.Describe()}: {rule.Failure.Detail}");

    /// <summary>Gets why the scheduled rules may have missed alarms.</summary>
    public IEnumerable<string> Notes => Failures.Select(failure => $"{failure.TrimEnd('.')}.").Concat(_rules.SelectMany(NotesOn));

    /// <summary>Returns the keys of a table's rows.</summary>
    public IReadOnlyList<string> KeysOf(string table) =>
        [.. Tables.Where(one => one.Name == table).SelectMany(one => Enumerable.Range(0, one.Count).Select(row => one.RowAt(row)[0]))];

    /// <summary>Begins the periods at the time of the first event. Later calls do nothing.</summary>
    public void Begin(long time)
    {
        if (NextDue is not null || !IsPeriodic || _rules.Count == 0) return;
        foreach (var rule in _rules) rule.Due = time + rule.Period;
        NextDue = _rules.Min(rule => rule.Due);
    }

    /// <summary>Retains the events of a batch that a search may find.</summary>
    public void Take(ReadOnlySpan<byte> batch, string edge, ulong seq)
    {
        if (_rules.Count == 0 || !BatchReader.TryOpenStart(batch, out var events)) return;
        _position++;
        byte[]? copy = null;
        foreach (var rule in _rules)
        {
            var indexes = new List<int>();
            var (earliest, latest) = (long.MaxValue, long.MinValue);
            var index = 0;
            for (var next = events.GetEnumerator(); next.MoveNext(); index++)
            {
                if (rule.Search.FixedFilter?.Holds(next.Current) == false) continue;
                indexes.Add(index);
                var time = IsExact ? next.Current.EventTime : next.Current.ArrivalTime;
                (earliest, latest) = (Math.Min(earliest, time), Math.Max(latest, time));
            }

            if (indexes.Count > 0) rule.Retain(new(_position, edge, seq, copy ??= batch.ToArray(), indexes, earliest, latest));
        }
    }

    /// <summary>Runs what is due up to a time, in the order of time.</summary>
    public void RunUntil(long time)
    {
        while (_rules.MinBy(rule => rule.Due) is { } rule && rule.Due <= time)
        {
            var isAffordable = rule.Reads <= FreeReads + (ReadsPerEvent * rule.Events);
            if (isAffordable) Run(rule, rule.Due);
            rule.IsThinned |= !isAffordable;
            // Without events, all runs up to that time would be equal.
            var periods = isAffordable && rule.Batches.Count > 0 ? 1 : 1 + ((time - rule.Due) / rule.Period);
            rule.Due += periods * rule.Period;
        }

        NextDue = _rules.Min(rule => rule.Due);
    }

    /// <summary>Runs each search once.</summary>
    public void RunAll(long time)
    {
        foreach (var rule in _rules) Run(rule, time);
    }

    private static IEnumerable<string> NotesOn(ReplayedRule rule)
    {
        if (rule.IsThinned) yield return $"{rule.Id} ran less often than it would in a domain, because its ranges overlap so much.";
        if (rule.HasDropped) yield return $"{rule.Id} searched only the newest {MaxBytes >> 20} MiB of its range.";
        if (rule.KeysLeftOut > 0)
            yield return $"{rule.Id} returned too many keys. In one run, the last {rule.KeysLeftOut:N0} raised no alarms.";
        foreach (var note in rule.LookupNotes) yield return $"{rule.Id}: {note}";
        if (rule.HasSkipped) yield return $"{rule.Id} skipped rows that lack a column of its key.";
        if (rule.Search.ReadsAssets) yield return $"{rule.Id} ran without the assets.";
        if (rule.MissingTable is { } table) yield return $"{rule.Id} ran without the table or list {table}.";
    }

    private void Run(ReplayedRule rule, long time)
    {
        var since = time - Math.Max(rule.Search.Schedule.OverSeconds * Second, rule.Period);
        var newAfter = IsPeriodic ? rule.Cursor : _position;
        rule.DropBefore(since, newAfter);
        var missing = rule.Search.Lookups.FirstOrDefault(name =>
            !Tables.Any(table => table.Name == name) && !rules.Indicators.Any(list => list.Name == name));
        if (rule.Batches.Count > 0) rule.MissingTable = missing;
        var context = new StageContext(time)
        {
            IsExact = IsExact,
            IsByEventTime = IsExact,
            Lists = [.. Tables.Where(_ => IsExact).Select(table => table.AsList()).UnionBy(rules.Indicators, list => list.Name)],
            Tables = missing is null ? Tables : null,
        };
        var result = rule.Search.Run(
            new(context, newAfter), (where, _, stages, range) => rule.Scan(range, newAfter, where, stages), _ => { });
        rule.Cursor = _position;
        rule.HasSkipped |= result.Skipped > 0;
        rule.LookupNotes.UnionWith(result.LookupNotes);
        rule.KeysLeftOut = Math.Max(rule.KeysLeftOut, result.KeysLeftOut);
        rule.IsThinned |= result.Unsearched > 0;
        if (result.Failure is not null)
        {
            rule.Failure ??= result;
            return;
        }

        if (result.Table is { } filled) Tables = Tables.RemoveAll(table => table.Name == filled.Name).Add(filled);
        foreach (var (alarm, _) in rule.Alarms.Take(rule.Search, result, time, [EventChannel.DefaultName], isByArrival: !IsExact))
            raised(alarm, time);
    }

    private sealed record RetainedBatch(
        ulong Position, string Edge, ulong Seq, byte[] Bytes, List<int> Indexes, long Earliest, long Latest);

    private sealed class ReplayedRule(ScheduledSearch search)
    {
        private const int ReadsPerRun = 200; // Parsing the search costs about as much.

        private long _bytes;

        public ScheduledSearch Search => search;

        public string Id => search.Definition.Id;

        public long Period => search.Schedule.EverySeconds * Second;

        public ScheduledAlarms Alarms { get; } = new();

        public Queue<RetainedBatch> Batches { get; } = [];

        public long Due { get; set; }

        public ulong Cursor { get; set; }

        public long Events { get; private set; }

        public long Reads { get; private set; }

        public bool HasDropped { get; private set; }

        public bool IsThinned { get; set; }

        public bool HasSkipped { get; set; }

        public SortedSet<string> LookupNotes { get; } = new(StringComparer.Ordinal);

        public int KeysLeftOut { get; set; }

        public string? MissingTable { get; set; }

        public ScheduledResult? Failure { get; set; }

        public void Retain(RetainedBatch batch)
        {
            Batches.Enqueue(batch);
            Events += batch.Indexes.Count;
            for (_bytes += batch.Bytes.Length; _bytes > MaxBytes; HasDropped = true) _bytes -= Batches.Dequeue().Bytes.Length;
        }

        public void DropBefore(long since, ulong newAfter)
        {
            while (Batches.TryPeek(out var oldest) && oldest.Latest < since && oldest.Position <= newAfter)
                _bytes -= Batches.Dequeue().Bytes.Length;
        }

        public void Scan(RunRange range, ulong newAfter, EventFilter? where, StageRun stages)
        {
            Reads += range.IsOnlyNew ? 0 : ReadsPerRun;
            foreach (var batch in Batches)
            {
                var isNew = batch.Position > newAfter;
                var since = range.IsByArrival && isNew ? long.MinValue : range.Since;
                if ((range.IsOnlyNew && !isNew) || batch.Latest < since || batch.Earliest >= range.Until) continue;
                if (!BatchReader.TryOpenStart(batch.Bytes, out var events)) continue;
                Reads += batch.Indexes.Count;
                var next = events.GetEnumerator();
                var reached = -1;
                foreach (var index in batch.Indexes)
                {
                    for (; reached < index; reached++) next.MoveNext();
                    var view = next.Current;
                    var time = range.IsByArrival ? view.ArrivalTime : view.EventTime;
                    if (time >= since && time < range.Until && where?.Holds(view) != false)
                        stages.Add(view, new(batch.Position, index), new(batch.Edge, 1, batch.Seq, index));
                }
            }
        }
    }
}
