using Massif.Archive;

namespace Massif.Simulation;

/// <summary>Checks G11 for the cold tier, against the record of what was ordered and what the store really holds.</summary>
internal sealed class KeepingChecker(ColdWorld world)
{
    private readonly Dictionary<string, DateTimeOffset> _expiredBefore = new() { [""] = default, [ColdPlan.Payments] = default };
    private readonly Dictionary<(string Channel, DateTimeOffset Since), DateTimeOffset> _expiredAfterHolds = [];
    private readonly Dictionary<string, List<HeldPeriod>> _holds = []; // Of each channel, at the last note of expiry.

    /// <summary>Gets the number of events that were within their retention, summed over all checks of searches.</summary>
    public long CheckedEvents { get; private set; }

    /// <summary>Notes what has expired. It stays so if the retention is lengthened later.</summary>
    public void NoteExpiry()
    {
        foreach (var (channel, before) in _expiredBefore.ToList())
        {
            var cutoff = world.Context.Time.AddDays(-world.Operator.Retention.DaysOf(channel));
            var holds = _holds[channel] = world.Holds?.Of(channel) ?? [];
            if (LastExpiredAfter(DateTimeOffset.MinValue) is var last && last > before) _expiredBefore[channel] = last;
            foreach (var end in holds.Select(hold => hold.Until).OfType<DateTimeOffset>())
            {
                if (LastExpiredAfter(end) > _expiredAfterHolds.GetValueOrDefault((channel, end)))
                    _expiredAfterHolds[(channel, end)] = LastExpiredAfter(end);
            }

            DateTimeOffset LastExpiredAfter(DateTimeOffset time) =>
                holds.Where(hold => !(hold.Until <= time)).Select(hold => hold.Since).Append(cutoff).Min();
        }
    }

    public bool HasExpired(ColdObject entry) => HasExpired(entry.Channel, ColdObject.TimeOf(entry.Ordered));

    /// <summary>A correct core deletes nothing that is within its retention, or that any correct core lists.</summary>
    public void CheckDeletion(string core, string name, StoredVersion version)
    {
        if (!world.Store.IsGenuine(name, version) || ColdObject.ParseName(name) is not var (tag, end)) return;
        var channel = _expiredBefore.Keys.Single(one => ColdObject.TagOf(one) == tag);
        Demand.That(HasExpired(channel, end.AddSeconds(-1)), "ObjectKept", $"{core} deletes {name} within its retention");
        var user = world.CorrectCores.FirstOrDefault(
            other => other.View.Cold.Find(channel, 0, long.MaxValue).Any(entry => entry.Name == name && entry.Version == version.Id));
        Demand.That(user is null, "ObjectKept", $"{core} deletes {name}, which {user?.Id} still lists");
    }

    /// <summary>A local block is dropped only while its object is intact in the store, and locked if that is set.</summary>
    public void CheckDroppedCopies(ColdCore core, ArchiveView before)
    {
        if (core.View.Range.Bytes >= before.Range.Bytes) return;
        foreach (var block in before.Blocks.Where(block => block.File.IsRemoved))
        {
            var channel = block.File.Channel;
            var ordered = ColdObject.TimeOf(block.Head.Ordered);
            if (HasExpired(channel, ordered)) continue;
            var entry = core.View.Cold.Find(channel, block.Head.First, block.Head.Last).FirstOrDefault();
            Demand.That(
                entry is not null && world.Store.IsIntact(entry), "CopyKept",
                $"{core.Id} drops position {block.Head.First}, whose object is not intact: {entry?.Name}");
            world.Context.Note(ColdOccurrence.DroppedCopy, $"{core.Id}, {entry!.Name}");

            // By a wrong clock the retention is over. The scrub of any core sets the lock later.
            if (!world.Plan.HasLocks || core.ClockError != TimeSpan.Zero) continue;
            var until = ordered.AddDays(world.Operator.Retention.DaysOf(channel));
            // A hold sets no lock, which nobody could lift.
            if (until <= world.Context.Time && IsHeld(channel, ordered)) continue;
            Demand.That(world.Store.Find(entry.Name, entry.Version)!.LockedUntil >= until, "Locked", $"{core.Id} relies on {entry.Name}");
        }
    }

    /// <summary>A core calls only those positions expired whose events are beyond their retention, and not held.</summary>
    public void CheckHoles(ColdCore core)
    {
        var holes = core.Archive.Range.Expired;
        var due = world.History.Events.FirstOrDefault(one => holes.Covers(one.Channel, one.Position, one.Position) && IsDue(one));
        Demand.That(due is null, "HoleHasExpired", $"{core.Id} calls {due} expired");
    }

    /// <summary>Each event is found by f + 1 correct cores, unless it is written off or the others report a loss of the store.</summary>
    public void CheckSearchable(IReadOnlyList<ColdSearch> searches) =>
        CheckFound(world.History.Events.Where(one => !world.IsWrittenOff(one)), searches, "Searchable");

    /// <summary>After a restore or an adoption, the same holds for what the backup or the store had, even if it is written off.</summary>
    public void CheckCameBack(IEnumerable<OrderedEvent> events)
    {
        world.Turns();
        CheckFound(events, world.SearchAll(), "Restored");
        world.Turns();
    }

    /// <summary>Long after the last fault, every correct core finds whatever is intact in the store or on another correct core.</summary>
    public void CheckRecovered(IReadOnlyList<ColdSearch> searches)
    {
        var inStore = world.Uploads.FindVouchedByLedger();
        foreach (var search in searches)
        {
            var core = search.Core;
            Demand.That(core.Tier.Status.PendingBytes == 0, "Uploaded", $"{core.Id} does not upload: {core.Report.Error}");
            foreach (var due in world.History.Events.Where(IsDue).Except(search.Found))
            {
                if (!world.IsWrittenOff(due)) Explain(core, due, "Recovered");
                else Demand.That(!inStore.Contains(due), "Recovered", $"a write-off hides {due} on {core.Id}, although it is in the store");
            }

            foreach (var entry in core.ListAll().Where(entry => entry.IsDamaged && IsDue(entry)))
            {
                var isInStore = world.Store.IntactCopiesOf(entry).Count > 0;
                Demand.That(!isInStore, "Repaired", $"{core.Id} does not use the intact copy of {entry.Name}");
                var events = world.Uploads.EventsIn(entry);
                var source = searches.FirstOrDefault(other => events.Count > 0 && other.Found.IsSupersetOf(events))?.Core;
                Demand.That(source is null, "Repaired", $"{core.Id} does not replace {entry.Name}, whose events {source?.Id} has");
            }
        }
    }

    /// <summary>Long after everything has expired, the store has only what it refuses to delete.</summary>
    public void CheckAllDeleted()
    {
        var (left, _) = world.Store.List("").Find(one => !one.Version.IsUndeletable);
        Demand.That(left is null, "ExpiredDeleted", $"{left} stays in the store forever");
    }

    private bool HasExpired(string channel, DateTimeOffset time) => time <= _expiredBefore[channel]
        || _expiredAfterHolds.Any(period => period.Key.Channel == channel && time >= period.Key.Since && time <= period.Value);

    private bool IsHeld(string channel, DateTimeOffset time) =>
        _holds.GetValueOrDefault(channel, []).Exists(hold => time >= hold.Since && !(time >= hold.Until));

    private bool IsDue(OrderedEvent one) => !HasExpired(one.Channel, one.Time);

    private bool IsDue(ColdObject entry) => world.Uploads.EventsIn(entry).TrueForAll(IsDue);

    private void CheckFound(IEnumerable<OrderedEvent> events, IReadOnlyList<ColdSearch> searches, string property)
    {
        foreach (var due in events.Where(IsDue))
        {
            CheckedEvents++;
            var lacking = searches.Where(search => !search.Found.Contains(due)).ToList();
            if (searches.Count - lacking.Count > world.Faults) continue;
            foreach (var search in lacking) Explain(search.Core, due, property);
        }
    }

    /// <summary>Demands that a core lacks an event because the store has lost an object, and that it reports that.</summary>
    private void Explain(ColdCore core, OrderedEvent due, string property)
    {
        // A search fails as a whole, so the object of another channel at the same position counts too.
        var lost = core.ListAll().Where(entry => entry.First <= due.Position && entry.Last >= due.Position && !world.Store.IsIntact(entry))
            .ToList();
        if (lost.Count > 0)
        {
            Demand.That(lost.Exists(entry => entry.IsDamaged), "LossReported", $"{core.Id} cannot read {due}, and reports no damage");
            return;
        }

        // A gap also hides all earlier events of its files, until it is written off.
        var files = world.Plan.FilesOf(due.Channel);
        var range = core.Archive.Range;
        var first = range.Channels.GetValueOrDefault(files, range.First);
        var end = Math.Max(first - 1, due.Position);
        Demand.That(world.Uploads.HasLost(files, end, end), property, $"{core.Id} does not find {due}, which the store has not lost");
        if (end == due.Position && world.IsWrittenOff(due)) return;
        var isReported = core.ListGaps().Any(gap => gap.Channel == files && gap.Last >= due.Position);
        Demand.That(isReported, "LossReported", $"{core.Id} lacks {due}, and reports no gap");
    }
}
