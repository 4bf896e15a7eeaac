using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Massif.Events;

namespace Massif.Cep;

/// <summary>The part of correlation that follows the cases of all processes (docs/detect/processes.md).</summary>
/// <param name="rules">The rules.</param>
/// <param name="limits">The memory limit.</param>
/// <param name="delay">How long live timers wait for events in transit, in nanoseconds.</param>
internal sealed class ProcessEngine(RuleSet rules, CorrelationLimits limits, long delay)
{
    /// <summary>How many cases to load at once.</summary>
    public const int PrefetchCount = 32;

    private const int OriginsMax = 1_024, SpareListsMax = 8_192;
    private const long Tick = 250_000_000; // An idle domain needs a round of agreement for each deadline, so deadlines are rounded up.

    private readonly ProcessState?[] _byRule = new ProcessState?[rules.Rules.Length];
    private readonly Dictionary<EventOrigin, InstanceOrigin> _origins = [];
    private readonly Stack<List<InstanceEvent>> _spareLists = new(); // A new list per event would live long enough to be costly to collect.
    private InstanceOrigin? _origin;
    private bool _hasAdoptedRules;
    private long _bytes;

    /// <summary>Gets the processes that have had an event, in that order.</summary>
    public List<ProcessState> Processes { get; } = [];

    /// <summary>Gets the alarms that the caller has yet to publish.</summary>
    public Queue<Alarm> Raised { get; } = new();

    /// <summary>Gets how many active cases this instance has evicted; not part of the state.</summary>
    public long Evicted { get; private set; }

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

    /// <summary>Adapts a restored state to the rules, which may differ from those that wrote it. It must precede other changes.</summary>
    public void AdoptRules()
    {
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

            if (!model.Bytes.SequenceEqual(process.Current.Model.Bytes))
            {
                Release(process, long.MaxValue);
                ProcessMigration.Apply(process, new(model, rule.Definition.Version), Raised);
            }

            (_byRule[index], process.Rule, process.Current.Number) = (process, rule.Definition, rule.Definition.Version);
        }

        _bytes = Processes.SelectMany(process => process.Tables).SelectMany(table => table.Instances).Sum(one => (long)one.Bytes);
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
        var (rule, isReplayed) = (match.Rule, match.IsReplayed);
        var (process, edge) = (_byRule[rule] ??= Add(rules.Rules[rule]), item.Link.Origin.Stream.Edge);
        var table = isReplayed ? process.TableOf(edge) : process.Live;
        var one = table.ByKey.Find(key, match.KeyHash);
        var before = one?.Bytes ?? 0;
        if (one is null)
        {
            var due = item.Time + process.Current.Model.FirstTimer;
            table.Add(one = new(key.ToArray(), ++process.Started, process.Current, edge) { Last = item.Time, Due = due });
        }

        if (isReplayed || process.Current.Model.Grace == 0) Monitor(process, table, one).Apply(item);
        else Hold(process, one, item);
        _bytes += one.Bytes - before;
        KeepWithinLimit();
    }

    /// <summary>Advances live cases to an agreed time.</summary>
    public void OnTime(long now)
    {
        foreach (var process in Processes)
        {
            Release(process, now);
            PassTime(process, process.Live, now - delay);
        }

        KeepWithinLimit();
    }

    /// <summary>Advances the replayed cases of an edge to the time of its latest line.</summary>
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
                if (!one.Is(InstanceMarks.Finished)) process.Evicted++;
            }

            table.Compact();
        }

        bool HasErased(ProcessInstance one) =>
            one.Trail.ToArray().Concat(one.Held?.Select(held => held.Link) ?? []).Any(link => isErased(link.Id));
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

    private void Hold(ProcessState process, ProcessInstance one, in InstanceEvent item)
    {
        if (one.Held is null) process.Live.Hold(one, item.Arrived + one.Model.Grace);
        var held = one.Held ??= _spareLists.TryPop(out var spare) ? spare : new(1);
        if (held.Count == ProcessInstance.HeldMax) Monitor(process, process.Live, one).Apply(GraceOrder.TakeNext(one, held));
        GraceOrder.Insert(held, item);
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
            Monitor(process, process.Live, one).Apply(GraceOrder.TakeNext(one, held));
        if (held.Count > 0) process.Live.Hold(one, held[0].Arrived + one.Model.Grace);
        else one.Held = null;
        if (held.Count == 0 && _spareLists.Count < SpareListsMax) _spareLists.Push(held);
        _bytes += one.Bytes - before;
    }

    private void PassTime(ProcessState process, InstanceTable table, long now)
    {
        while (table.FirstDue is { } one && one.Due < now)
        {
            var monitor = Monitor(process, table, one);
            _bytes -= one.Bytes;
            if (one.Held is null && !monitor.PassTime(now))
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
            _bytes -= one.Bytes;
            var monitor = Monitor(process, table, one);
            while (one.Held is [_, ..] held) monitor.Apply(GraceOrder.TakeNext(one, held));
            monitor.WithdrawAll(one.Last);
            table.Remove(one);
            if (InstanceEviction.IsActive(one)) Evicted++;
            if (!one.Is(InstanceMarks.Finished)) process.Evicted++;
        }

        foreach (var table in Processes.SelectMany(process => process.Tables)) table.Compact();
    }
}
