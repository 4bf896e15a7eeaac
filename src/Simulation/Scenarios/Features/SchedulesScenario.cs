using Massif.Cep;
using Massif.Cep.Schedules;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Mis.Core.Feeds;
using Massif.Query;
using Massif.Query.Stages;
using Massif.Replicated.Schedules;

namespace Massif.Simulation;

/// <summary>Votes on the runs of a scheduled search for each core. The alarms must count each event once (J1 to J5).</summary>
/// <remarks>
/// All cores search one copy of the feed. In each run, one correct core has a gap, and the Byzantine ones agree on forged rows.
/// In some seeds, all correct cores have a gap in the second run, which must then fail.
/// </remarks>
internal sealed class SchedulesScenario(DomainWorld world, Prng prng) : Driver
{
    private const string RuleId = "failed-logins";

    private readonly List<FedBatch> _batches = [];
    private readonly SortedDictionary<long, ulong> _endsByTime = [];
    private readonly long? _failingRun = prng.OneIn(3) ? 2 : null;
    private ulong _next = 1;
    private int _posts;

    public static Scenario Definition { get; } = new(
        "Schedules",
        "A scheduled search runs while cores forge its rows, lack events, crash and are replaced.",
        Draw);

    private static RuleSet Rules { get; } = RuleSet.Of(new RuleDefinition
    {
        Id = RuleId,
        Version = 1,
        Title = "Failed logins",
        Where = "",
        Schedule = new("event.outcome:failure | stats count by source.ip", EverySeconds: 10, OverSeconds: 86_400),
        Key = ["source.ip"],
    });

    /// <summary>Members change while a run is open.</summary>
    public override bool? IsEpochChangeDue => !world.HasHealed && Running.Any(core => SchedulesOf(core).ListOpen().Count > 0);

    private IEnumerable<CoreProcess> Running => world.Cores.Where(core =>
        core is { Alive: true, IsMember: true, Host.Replica.Order.LacksStart: false } && core.Domain.Epoch == world.Domain.Epoch);

    public override void OnOperatorTurn()
    {
        foreach (var core in Running.Where(core => !core.IsByzantine)) ReadFeed(core);
        foreach (var core in Running.Where(_ => prng.OneIn(3)).ToList())
        {
            if (SchedulesOf(core).ListPending(core.Name) is not [var run] || run.End >= _next) continue;
            _endsByTime[run.Inputs!.Context.Now!.Value / TimeSpan.NanosecondsPerTick] = run.End;
            var key = world.Kit.KeysOf(core.Name, core.KeysSince).Signature;
            var time = DateTimeOffset.UnixEpoch.AddSeconds(++_posts);
            var body = ScheduleVote.ToPost([VoteOf(core, run)]);
            if (world.Trace.IsRead) world.Trace.Write($"{core.Name} votes on run {run.Number}, up to position {run.End}");
            world.Administration.Submit(Claim.SignPost(world.Domain, Claim.NameOfCore(core.Name), key, time, ScheduleVote.Topic, body));
        }
    }

    public override string? Missing()
    {
        foreach (var core in world.CorrectCores) ReadFeed(core);
        var end = FailedLogins().Select(login => login.Position).DefaultIfEmpty().Max();
        var isCovered = world.CorrectCores.All(core =>
            SchedulesOf(core).Describe().Rules is [{ Last: { Outcome: RunOutcome.Confirmed } last }]
            && _endsByTime.GetValueOrDefault((last.Time - DateTimeOffset.UnixEpoch).Ticks) >= end
            && (_failingRun is null || AlarmsOf(core).Any(alarm => alarm.RuleId == BuiltInRule.SearchFailed.Id)));
        return isCovered ? null : "no confirmed run has covered the last events, or a failed run has raised no alarm";
    }

    public override void CheckEnd()
    {
        var alarms = AlarmsOf(world.CorrectCores.First()).ToLookup(alarm => alarm.RuleId);
        var failures = alarms[BuiltInRule.SearchFailed.Id].Count();
        Demand.That(failures == (_failingRun is null ? 0 : 1), "NoSuppressedRun", $"{failures} runs have failed");

        var expected = FailedLogins().ToLookup(login => login.Address, login => login.Id);
        var raised = alarms[RuleId].GroupBy(alarm => alarm.Id).ToList();
        var keys = raised.Select(revisions => revisions.First().Key[0].Value).Order(StringComparer.Ordinal).ToList();
        var wanted = expected.Select(one => one.Key).Order(StringComparer.Ordinal);
        Demand.That(keys.SequenceEqual(wanted), "ReferenceRows", $"there are alarms for {string.Join(", ", keys)}");
        foreach (var revisions in raised) CheckAlarm([.. revisions], [.. expected[revisions.First().Key[0].Value]]);
    }

    private static RunPlan Draw(RunSettings settings, Prng prng)
    {
        var plan = Workloads.DrawLines(Workloads.WithByzantine(settings, prng), prng).WithEpochs(prng).WithMinutes();
        return plan.WithDriver("schedules", (world, choices) => new SchedulesScenario(world, choices)) with
        {
            Rules = Rules,
            Faults = FaultKinds.Crash | FaultKinds.PowerCut,
            More = plan.More & ~NodeFaults.Retention, // The copy of the feed is read from the journals.
            JournalLimit = 64 * 1024 * 1024,
            LinesPerEdge = 100,
            FaultyPeriod = 25 * VirtualTime.Second,
            MeanPause = 2 * VirtualTime.Second,
            ProgressWithin = 3 * plan.ProgressWithin,
        };
    }

    private static AgreedSchedules SchedulesOf(CoreProcess core) => core.Host!.State.Get<AgreedSchedules>();

    private static IEnumerable<Alarm> AlarmsOf(CoreProcess core) => core.Host!.Correlation.Store.After(0, 1_000).Alarms
        .DistinctBy(stored => (stored.Id, stored.Revision)).Select(stored => stored.Read());

    private void CheckAlarm(List<Alarm> revisions, HashSet<EventId> events)
    {
        var listed = revisions.SelectMany(alarm => alarm.Events).ToList();
        var isGenuine = listed.Count > 0 && listed.Distinct().Count() == listed.Count && events.IsSupersetOf(listed);
        Demand.That(isGenuine, "EventsOnce", $"alarm {revisions[0].Id} lists no event, a wrong one, or one twice");
        // What arrived for a failed run may be missing from the count.
        var count = revisions[^1].Count;
        var isRight = _failingRun is null ? count == events.Count : count <= events.Count;
        Demand.That(isRight, "EventsOnce", $"alarm {revisions[0].Id} counts {count} of {events.Count} events");
    }

    private ScheduleVote VoteOf(CoreProcess core, PendingRun run)
    {
        var correct = world.CorrectCores.ToList();
        var hasGap = run.Number == _failingRun || core == correct[(int)(run.Number % correct.Count)];
        if (hasGap && !core.IsByzantine) return ScheduleVote.Abstain(run.Number, SearchFailure.MissingEvents);
        if (core.IsByzantine && run.Number % 3 == 0) return ScheduleVote.Abstain(run.Number, SearchFailure.Timeout);
        var result = run.Search.Run(run.Inputs!, ScanRange, _ => { });
        return ScheduleVote.For(run, result.ToBytes());

        // The current period is a day, and has all events.
        void ScanRange(EventFilter? where, StagePlan plan, StageRun stages, RunRange range)
        {
            if (!range.IsOnlyNew) Scan(run.End, core.IsByzantine, where!, stages);
        }
    }

    private void Scan(ulong end, bool forges, EventFilter where, StageRun stages)
    {
        foreach (var batch in _batches.TakeWhile(batch => batch.Position <= end))
        {
            if (!BatchReader.TryOpen(batch.Bytes.Span, out var events, out _)) continue;
            var index = 0;
            for (var next = events.GetEnumerator(); next.MoveNext(); index++)
            {
                var id = batch.IdOf(index);
                if (where.Holds(next.Current)) stages.Add(next.Current, new(batch.Position, index), forges ? id with { Seq = 0 } : id);
            }
        }
    }

    private List<(ulong Position, EventId Id, string Address)> FailedLogins()
    {
        var found = new List<(ulong, EventId, string)>();
        foreach (var batch in _batches)
        {
            if (!BatchReader.TryOpen(batch.Bytes.Span, out var events, out _)) continue;
            var index = 0;
            for (var next = events.GetEnumerator(); next.MoveNext(); index++)
            {
                if (next.Current.Outcome == EventOutcome.Failure && next.Current.TryGetAddress(EventField.SourceAddress, out var address))
                    found.Add((batch.Position, batch.IdOf(index), address.ToString()));
            }
        }

        return found;
    }

    private void ReadFeed(CoreProcess core)
    {
        var host = core.Host!;
        var reader = new FeedReader(
            host.Feed,
            OutputContent.Events,
            tenant: 0,
            host.Deliveries.StreamOf,
            (batches, _) => Task.FromResult(batches.Select(one => host.Replica.Locate(one.Source, one.Seq)).ToArray()));
        while (_next <= host.Feed.Head)
        {
            var part = reader.ReadAsync(_next, CancellationToken.None).GetAwaiter().GetResult();
            if (part.IsGap || part.Next == _next) return; // Another core has it.
            foreach (var entry in part.Entries)
                _batches.Add(new(entry.Position, entry.Batch!.Stream, entry.Batch.Seq, entry.Batch.Batch.Unpack().Bytes));
            _next = part.Next;
        }
    }

    private sealed record FedBatch(ulong Position, SourceStream Stream, ulong Seq, ReadOnlyMemory<byte> Bytes)
    {
        public EventId IdOf(int index) => new(Stream.Edge, Stream.Incarnation, Seq, index);
    }
}
