using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Massif.Events;

namespace Massif.Cep;

/// <summary>The part of correlation that follows the cases of all processes (docs/detect/processes.md).</summary>
/// <param name="rules">The rules.</param>
/// <param name="limits">The memory limit.</param>
/// <param name="delay">How long timers wait for events in transit, in nanoseconds.</param>
internal sealed class ProcessEngine(RuleSet rules, CorrelationLimits limits, long delay)
{
    /// <summary>How many cases to load at once.</summary>
    public const int PrefetchCount = 32;

    private const int OriginsMax = 1_024, SpareListsMax = 8_192;
    private const long Tick = 250_000_000; // An idle domain needs a round of agreement for each deadline, so deadlines are rounded up.
    private const long LateWait = 10_000_000_000; // The rest of a backlog follows within seconds, but not in order.

    private readonly ProcessState?[] _byRule = new ProcessState?[rules.Rules.Length];
    private readonly Dictionary<EventOrigin, InstanceOrigin> _origins = [];
    private readonly Stack<List<InstanceEvent>> _spareLists = new(); // A new list per event would live long enough to be costly to collect.
    private InstanceOrigin? _origin;
    private bool _hasAdoptedRules;
    private long _bytes;

    /// <summary>Gets the processes that have had an event, in that order.</summary>
    public List<ProcessState> Processes { get; } = [];

    /// <summary>Gets the alarms that the caller has yet to publish.</summary>
    public RaisedFindings Raised { get; } = new();

    /// <summary>Gets how many active cases this instance has evicted; not part of the state.</summary>
    public long Evicted { get; private set; }

    /// <summary>Gets how many events counted after later ones, because their case no longer had those; not part of the state.</summary>
    public long TooLate { get; private set; }

    /// <summary>Gets the agreed time at which <see cref="OnTime"/> has work; the maximum if it has none.</summary>
    public long Deadline
    {
        get
        {
            var next = long.MaxValue;
            foreach (var process in Processes)
                next = Math.Min(Math.Min(next, process.Live.FirstRelease ?? next), process.Live.FirstDue?.Due + delay ?? next);
            return next == long.MaxValue ? next : ((next / Tick) + 1) * Tick;
        }
    }

    /// <summary>Sets the agreed time, and adapts a restored state to the rules and the level. It must precede other changes.</summary>
    public void AdoptRules(long now)
    {
        Raised.Now = now;
        if (_hasAdoptedRules) return;
        _hasAdoptedRules = true;
        foreach (var process in Processes.ToList())
        {
            var (index, rule) = rules.Rules.Index().FirstOrDefault(one => one.Item.Definition.Id == process.Rule.Id);
            if (rule?.Model is not { } model || !rule.KeyNames.SequenceEqual(process.KeyNames))
            {
                Remove(process);
                continue;
            }

            if (!limits.CountsByArrival) MergeTables(process);
            if (!model.Bytes.SequenceEqual(process.Current.Model.Bytes))
            {
                Release(process, long.MaxValue);
                ProcessMigration.Apply(process, new(model, rule.Definition.Version), Raised);
            }

            (_byRule[index], process.Rule, process.Current.Number) = (process, rule.Definition, rule.Definition.Version);
        }

        CountBytes();
    }

    public InstanceOrigin OriginOf(in EventOrigin origin)
    {
        if (_origin?.Value == origin || _origins.TryGetValue(origin, out _origin)) return _origin;
        if (_origins.Count == OriginsMax) _origins.Clear();
        return _origins[origin] = _origin = new(origin);
    }

    /// <summary>Loads the live cases that the first matches will need, so that their cache misses overlap.</summary>
    /// <returns>A meaningless value. Returning it keeps the compiler from removing the reads.</returns>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public long Prefetch(ReadOnlySpan<RuleMatch> matches)
    {
        var sum = 0L;
        foreach (ref readonly var match in matches[..Math.Min(PrefetchCount, matches.Length)])
        {
            if (_byRule[match.Rule]?.Live.ByKey.SlotOf(match.KeyHash) is not { } one) continue;
            sum += one.Key[^1] + one.Hash + one.Bytes + one.Release + (one.NextInSlot?.Hash ?? 0);
        }

        return sum;
    }

    public void Take(in RuleMatch match, ReadOnlySpan<byte> key, in InstanceEvent item)
    {
        var (rule, isReplayed) = (match.Rule, match.IsReplayed && limits.CountsByArrival);
        var (process, edge) = (_byRule[rule] ??= Add(rules.Rules[rule]), item.Link.Origin.Stream.Edge);
        var table = isReplayed ? process.TableOf(edge) : process.Live;
        var one = table.ByKey.Find(key, match.KeyHash);
        var before = one?.Bytes ?? 0;
        if (one is null)
        {
            var due = item.Time + process.Current.Model.FirstTimer + LagOf(item.Time, item.Arrived);
            table.Add(one = new(key.ToArray(), ++process.Started, process.Current, edge) { Last = item.Time, Due = due });
            if (!limits.CountsByArrival) one.History = new(ModelPosition.New, from: EventTime.Never);
        }

        var isLate = !limits.CountsByArrival && AlarmTiming.Of(item.Time, item.Arrived).LateSeconds > 0;
        if (!limits.CountsByArrival && InstanceRevision.IsTooLate(one, item.Time)) TooLate++;
        if (isLate) Hold(process, one, item with { Arrived = item.Arrived + LateWait }, InstanceHistory.EventsMax);
        else if (isReplayed || (process.Current.Model.Grace == 0 && one.Held is null)) Apply(process, table, one, item);
        else Hold(process, one, item, ProcessInstance.HeldMax);
        _bytes += one.Bytes - before;
        KeepWithinLimit();
    }

    /// <summary>Advances the cases to an agreed time.</summary>
    public void OnTime(long now)
    {
        foreach (var process in Processes)
        {
            Release(process, now);
            PassTime(process, process.Live, now - delay);
        }

        KeepWithinLimit();
    }

    /// <summary>Advances the replayed cases of an edge to the time of its latest line, below feature level 5.</summary>
    public void OnReplayedTime(string edge, long time)
    {
        foreach (var process in Processes) PassTime(process, process.TableOf(edge), time);
        KeepWithinLimit();
    }

    /// <summary>Removes the live cases with an event after a time. None may hold events.</summary>
    public void ForgetAfter(long time)
    {
        foreach (var process in Processes)
        {
            foreach (var one in process.Live.Instances.Where(one => one.Last > time).ToList())
            {
                _bytes -= one.Bytes;
                Monitor(process, process.Live, one).WithdrawAll(one.Last);
                process.Live.Remove(one);
            }

            foreach (var one in process.Live.Instances.Where(one => one.Last + one.Lag > time).ToList())
            {
                one.Lag = time - one.Last;
                process.Live.SetDue(one, Monitor(process, process.Live, one).Due);
            }
        }
    }

    /// <summary>
    /// Removes the cases with an erased event. Their predictions stay, because a withdrawal would repeat the key.
    /// </summary>
    public void Erase(Func<EventId, bool> isErased)
    {
        foreach (var (process, table) in Processes.SelectMany(process => process.Tables, (process, table) => (process, table)))
        {
            foreach (var one in table.Instances.Where(HasErased).ToList())
            {
                _bytes -= one.Bytes;
                table.Remove(one);
                if (one.IsRunning) process.Evicted++;
            }

            table.Compact();
        }

        bool HasErased(ProcessInstance one) => (one.Held ?? []).Concat(one.History?.Events ?? []).Select(item => item.Link)
            .Concat(one.Trail.ToArray()).Any(link => isErased(link.Id));
    }

    /// <summary>Applies all held events without waiting.</summary>
    public void Finish()
    {
        foreach (var process in Processes) Release(process, long.MaxValue);
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static long Prefetch(ReadOnlySpan<ProcessInstance> holding)
    {
        var sum = 0L;
        foreach (var one in holding) sum += one.Held!.Count + one.Position.Net + one.Deadlines.Length + one.Persons.Length + one.Bytes;
        foreach (var one in holding) sum += one.Held![0].Arrived + one.Held[0].Count + (one.Trail is [.., var last] ? (long)last.Place : 0);
        return sum;
    }

    private InstanceMonitor Monitor(ProcessState process, InstanceTable table, ProcessInstance one) => new(process, table, one, Raised);

    private long LagOf(long time, long now) => limits.CountsByArrival || now >= EventTime.Max ? 0 : Math.Max(0, now - time - delay);

    private void Apply(ProcessState process, InstanceTable table, ProcessInstance one, in InstanceEvent item)
    {
        if (limits.CountsByArrival) Monitor(process, table, one).Apply(item);
        else new InstanceRevision(process, table, one, Raised).Apply(item, LagOf(item.Time, item.Arrived));
    }

    /// <summary>Moves the replayed cases of an earlier feature level to the others. Those take precedence.</summary>
    private void MergeTables(ProcessState process)
    {
        foreach (var (table, one) in process.Tables.Skip(1).SelectMany(table => table.Instances.ToList(), (table, one) => (table, one)))
        {
            table.Remove(one);
            if (process.Live.ByKey.Find(one.Key, one.Hash) is not null)
            {
                Monitor(process, table, one).WithdrawAll(one.Last);
                if (one.IsRunning) process.Evicted++;
                continue;
            }

            process.Mark(one, InstanceMarks.Replayed);
            one.Lag = LagOf(one.Last, Raised.Now);
            one.Due += one.Lag;
            process.Live.Add(one);
        }

        process.Tables.RemoveRange(1, process.Tables.Count - 1);
    }

    private ProcessState Add(Rule rule)
    {
        Processes.Add(new(rule.Definition, rule.KeyNames) { Versions = { new(rule.Model!, rule.Definition.Version) } });
        return Processes[^1];
    }

    private void Remove(ProcessState process)
    {
        Release(process, long.MaxValue);
        foreach (var table in process.Tables)
            foreach (var one in table.Instances) Monitor(process, table, one).WithdrawAll(one.Last);
        Processes.Remove(process);
    }

    private void Hold(ProcessState process, ProcessInstance one, in InstanceEvent item, int most)
    {
        if (one.Held is null) process.Live.Hold(one, item.Arrived + one.Model.Grace);
        var held = one.Held ??= _spareLists.TryPop(out var spare) ? spare : new(1);
        if (held.Count >= most) Apply(process, process.Live, one, GraceOrder.TakeNext(one, held));
        GraceOrder.Insert(held, item, reach: limits.CountsByArrival ? long.MaxValue : one.Model.Grace);
    }

    private void Release(ProcessState process, long now)
    {
        while (process.Live.FirstRelease <= now)
        {
            var cases = CollectionsMarshal.AsSpan(process.Live.TakeFirstHolding());
            for (var i = 0; i < cases.Length; i++)
            {
                if (i % PrefetchCount == 0) _ = Prefetch(cases[i..Math.Min(i + PrefetchCount, cases.Length)]);
                Release(process, cases[i], now);
            }
        }
    }

    private void Release(ProcessState process, ProcessInstance one, long now)
    {
        var (before, held) = (one.Bytes, one.Held!);
        while (held.Count > 0 && held[0].Arrived + one.Model.Grace <= now)
            Apply(process, process.Live, one, GraceOrder.TakeNext(one, held));
        if (held.Count > 0) process.Live.Hold(one, held[0].Arrived + one.Model.Grace);
        else one.Held = null;
        if (held is { Count: 0, Capacity: <= ProcessInstance.HeldMax } && _spareLists.Count < SpareListsMax) _spareLists.Push(held);
        _bytes += one.Bytes - before;
    }

    private void PassTime(ProcessState process, InstanceTable table, long now)
    {
        while (table.FirstDue is { } one && one.Due < now)
        {
            var monitor = Monitor(process, table, one);
            _bytes -= one.Bytes;
            if (one.Held is null && !monitor.PassTime(now - one.Lag) && (limits.CountsByArrival || monitor.Due < now))
            {
                table.Remove(one);
                continue;
            }

            // A held event may be the response, so the timers wait for it.
            table.SetDue(one, one.Held is null ? monitor.Due : one.Release);
            _bytes += one.Bytes;
        }
    }

    private void KeepWithinLimit()
    {
        if (_bytes <= limits.InstanceBytes) return;
        foreach (var (process, table, one) in InstanceEviction.Choose(Processes, limits.InstanceBytes / 4 * 3))
        {
            var monitor = Monitor(process, table, one);
            while (one.Held is [_, ..] held) Apply(process, table, one, GraceOrder.TakeNext(one, held));
            monitor.WithdrawAll(one.Last);
            table.Remove(one);
            if (InstanceEviction.IsActive(one)) Evicted++;
            if (one.IsRunning) process.Evicted++;
        }

        foreach (var table in Processes.SelectMany(process => process.Tables)) table.Compact();
        CountBytes();
    }

    private void CountBytes() =>
        _bytes = Processes.SelectMany(process => process.Tables).SelectMany(table => table.Instances).Sum(one => (long)one.Bytes);
}
