using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Source;
using Massif.Reb.Wire;
using Massif.Replicated.Detection;

namespace Massif.Simulation;

/// <summary>Holds a whole domain to its promises, by name.</summary>
internal sealed class DomainChecker(DomainWorld world)
{
    private readonly Dictionary<ulong, Digest> _cuts = []; // The chained digest by height: one order for all.
    private readonly Dictionary<(ReplicaId Replica, OrderPosition At, OrderVoteKind Kind), Digest> _orderVotes = [];
    private readonly Dictionary<InstanceId, Batch> _published = [];
    private readonly Dictionary<InstanceId, Batch> _agreed = [];
    private readonly Dictionary<(StreamIncarnation Incarnation, ulong Seq), Batch> _ordered = [];
    private readonly List<StreamIncarnation> _incarnations = [];
    private readonly Dictionary<(ReplicaId Replica, InstanceId Instance, bool Echo), Digest> _votes = [];
    private readonly Dictionary<(ReplicaId Replica, StreamIncarnation Incarnation), Progress> _progress = [];
    private readonly Dictionary<int, ulong> _released = [];
    private readonly Dictionary<int, StreamIncarnation> _incarnationOfEdge = [];
    private readonly List<StreamTip> _tips = [];
    private readonly Dictionary<Digest, ReplicaSet> _wrongMacs = [];

    /// <summary>Gets how many deliveries correct replicas made together.</summary>
    public long Deliveries { get; private set; }

    /// <summary>Gets what is checked when an edge is stolen and replaced.</summary>
    public TheftChecker Theft { get; } = new(world);

    /// <summary>Gets the comparison of the cores' replicated state.</summary>
    public StateChecker States { get; } = new();

    /// <summary>Gets the comparison of the cores' ledgers.</summary>
    public ForkChecker Forks { get; } = new();

    /// <summary>Gets what was sent to the edges.</summary>
    public LineLedger Lines { get; } = new(world.Plan.HasLines);

    /// <summary>The batch of these lines is durable in the spool: from now on they may not be lost.</summary>
    public void Promised(int edge, IReadOnlyList<int> lines)
    {
        Lines.Promise(lines);
        world.Trace.Add(0x600, edge, (ulong)lines.Count, 0);
    }

    /// <summary>A correct edge sends an INITIAL (R0).</summary>
    public void Published(EdgeProcess edge, in InitialMessage message, ulong durable)
    {
        var instance = message.Header.Instance;
        Demand.That(instance.Seq <= durable, "SyncedBeforeSent", $"{edge.Name} sends {instance}, and its spool is synced up to {durable}");
        if (!_published.TryGetValue(instance, out var published))
        {
            _published.Add(instance, new(message.HeaderBytes.ToArray(), message.Payload.ToArray()));
            var earlier = _published.GetValueOrDefault(instance with { Epoch = instance.Epoch - 1 })?.Payload;
            Demand.That(
                earlier is null || message.Payload.SequenceEqual(earlier),
                "Validity",
                $"{edge.Name} publishes another payload as {instance} than in the epoch before");
            _incarnationOfEdge[edge.Index] = instance.Incarnation;
            return;
        }

        var same = message.HeaderBytes.SequenceEqual(published.Header) && message.Payload.SequenceEqual(published.Payload);
        Demand.That(same, "Validity", $"{edge.Name} publishes two batches as {instance}");
    }

    /// <summary>A stolen machine sends an INITIAL. Its spool can have lines of the correct edge that this one never sent.</summary>
    public void PublishedByThief(in InitialMessage message) =>
        _published.TryAdd(message.Header.Instance, new(message.HeaderBytes.ToArray(), message.Payload.ToArray(), IsOfThief: true));

    /// <summary>A correct edge is back with what its spool kept.</summary>
    public void EdgeRestarted(EdgeProcess edge, ulong survived, ulong durable)
    {
        Demand.That(survived >= durable, "NoLoss", $"{edge.Name} comes back with batches up to {survived}, and {durable} were synced");
        if (durable > 0 && _incarnationOfEdge.TryGetValue(edge.Index, out var incarnation))
            Demand.That(edge.Source!.Incarnation == incarnation, "NoLoss", $"{edge.Name} comes back with a new incarnation");
        _incarnationOfEdge[edge.Index] = edge.Source!.Incarnation;
    }

    /// <summary>What a correct edge released must be durable at f + 1 correct replicas.</summary>
    public void Released(EdgeProcess edge, SourceHost source)
    {
        Demand.That(
            source.SpoolBytes <= world.Plan.SpoolLimit + DomainWorld.SpoolSlack,
            "BoundedMemory",
            $"the spool of {edge.Name} has {source.SpoolBytes} bytes");
        if (source.Released <= _released.GetValueOrDefault(edge.Index)) return;
        _released[edge.Index] = source.Released;
        var holders = world.CorrectCores.Count(core =>
            _progress.TryGetValue((core.Replica, source.Incarnation), out var p) && p.Durable >= source.Released);
        Demand.That(
            holders > edge.Domain.Quorums.Faults,
            "NoLoss",
            $"{edge.Name} released {source.Released}, durable at {holders} correct replicas");
    }

    /// <summary>A Byzantine edge made a batch with wrong MAC entries for these replicas: none of them may vouch for it (R12).</summary>
    public void MadeWithWrongMacs(in Digest digest, ReplicaSet replicas) => _wrongMacs[digest] = replicas;

    /// <summary>A correct replica sends a vote.</summary>
    public void Voted(CoreProcess core, in Vote vote)
    {
        var echo = vote.Kind == VoteKind.Echo;
        var isRepeat = !_votes.TryAdd((core.Replica, vote.Instance, echo), vote.Digest);
        var first = _votes[(core.Replica, vote.Instance, echo)];
        if (echo && core.LostVotes) // An old log may repeat what it said before.
            Demand.That(isRepeat && first == vote.Digest, "NoEchoAfterLoss", $"{core.Name} lost votes and sends {vote}");
        if (echo && _wrongMacs.TryGetValue(vote.Digest, out var wrong))
            Demand.That(!wrong.Contains(core.Replica), "Authenticity", $"{core.Name} sends {vote}, whose MAC entry for it is wrong");
        if (core.LostState) return; // READY and DONE may be computed anew.
        Demand.That(first == vote.Digest, "VoteOnce", $"{core.Name} said {first.A:x} and now {vote}");
    }

    /// <summary>A correct replica votes on a cut: for one value in a view, however often it starts (T3).</summary>
    public void Voted(CoreProcess core, OrderVote vote)
    {
        var key = (core.Replica, vote.At, vote.Kind);
        if (_orderVotes.TryAdd(key, vote.Digest) || core.LostState) return;
        Demand.That(_orderVotes[key] == vote.Digest, "OneVote", $"{core.Name} sends a second {vote.Kind} at {vote.At}");
    }

    /// <summary>A correct replica reports how far it is: what it calls durable must be there after every restart.</summary>
    public void Reported(CoreProcess core, in StreamStatus status)
    {
        var progress = ProgressOf(core, status.Incarnation);
        progress.Durable = Math.Max(progress.Durable, status.Durable);
    }

    /// <summary>
    /// A correct replica lost its disk, or gets an old copy of it back; <paramref name="knownStart"/> is the last start that the copy
    /// knows, 0 without a copy.
    /// </summary>
    public void DiskLost(CoreProcess core, ulong knownStart)
    {
        core.LostState = true;
        core.LostVotes |= core.SettledStart > knownStart;
        foreach (var incarnation in _incarnations) ProgressOf(core, incarnation).Durable = 0;
    }

    /// <summary>A correct core is replaced by a new machine with new keys: it has said nothing yet.</summary>
    public void Replaced(CoreProcess core)
    {
        foreach (var incarnation in _incarnations) ProgressOf(core, incarnation).Durable = 0;
    }

    /// <summary>The spool of a correct edge is gone: it begins a new incarnation, and what was not delivered may be lost.</summary>
    public void SpoolLost(EdgeProcess edge)
    {
        Lines.GiveUp(edge.Index);
        _released.Remove(edge.Index);
        _incarnationOfEdge.Remove(edge.Index);
    }

    /// <summary>A correct replica is back: what it had said it holds, it holds.</summary>
    public void Restarted(CoreProcess core)
    {
        var application = core.Host!.Deliveries;
        Demand.That(core.Domain.RestartState is null, "NoGivenUpRestart", $"{core.Name} begins epoch {core.Domain.Epoch} with a restart");
        world.Reached(core.Epoch);
        OutputChecker.Restarted(core);
        core.AwaitsStart = core.Host.Replica.Order.LacksStart;
        foreach (var incarnation in _incarnations)
        {
            var progress = ProgressOf(core, incarnation);
            var applied = application.Applied(incarnation);
            Demand.That(
                applied >= progress.Durable || core.AwaitsStart, // Then the state that it awaits has all of it.
                "HonestStatus",
                $"{core.Name} comes back with {applied} of {incarnation}, {progress.Durable} were durable");
            progress.Applied = applied;
            progress.Ordered = Math.Min(progress.Ordered, core.Host.Replica.Order.Core.HandedOn(incarnation));
        }

        if (core.LostState) return;
        foreach (var ((replica, instance, echo), digest) in _votes)
        {
            if (replica != core.Replica || !echo || instance.Epoch != core.Domain.Epoch) continue;
            if (instance.Seq <= application.Applied(instance.Incarnation)) continue;
            Demand.That(
                core.Host.Replica.TryRead(instance, digest, out _),
                "HoldsWhatItSays",
                $"{core.Name} sent ECHO for {instance} and does not have it after its restart");
        }
    }

    /// <summary>Looks at a correct replica after a turn.</summary>
    public void Observe(CoreProcess core)
    {
        world.Outputs.Observe(core);
        Theft.Observe(core);
        States.Observe(core);
        _tips.Clear();
        var replica = core.Host!.Replica;
        replica.Core.CopyTips(_tips);
        var agreed = replica.Order.Core.Agreed;
        var hasBegun = core.AwaitsStart && !replica.Order.LacksStart;
        core.AwaitsStart = replica.Order.LacksStart;
        if (hasBegun) CheckStart(core, agreed);
        foreach (var tip in _tips)
        {
            var progress = ProgressOf(core, tip.Incarnation);
            progress.Durable = Math.Max(progress.Durable, Math.Min(tip.Durable, agreed.OrderedOf(tip.Incarnation)));
            if (hasBegun) progress.Applied = tip.Delivered; // With the state of others: these batches are in it, and not here.
            var applied = core.Host.Deliveries.Applied(tip.Incarnation);
            // A crash may cut off the first snapshot of an epoch behind the incarnations. The state that is awaited then has the rest.
            Demand.That(
                applied >= tip.Delivered || core.AwaitsStart,
                "Fifo",
                $"{core.Name} delivered {tip.Incarnation}#{tip.Delivered} and applied {applied}");
            while (progress.Applied < applied)
                Delivered(core, new(core.Domain.Epoch, tip.Incarnation.Stream, tip.Incarnation.Number, ++progress.Applied));
            var handedOn = replica.Order.Core.HandedOn(tip.Incarnation);
            while (progress.Ordered < handedOn) Ordered(core, tip.Incarnation, ++progress.Ordered);
        }

        var written = core.Disk.AppendedBytes;
        Demand.That(written < DomainWorld.AppendedMax, "BoundedWriting", $"{core.Name} has written {written} bytes");
        var (held, bound) = (replica.Core.Footprint, replica.Core.Bound(world.Kit.Edges));
        Demand.That(
            held.Incarnations <= bound.Incarnations
                && held.Instances <= bound.Instances
                && held.Digests <= bound.Digests
                && held.NamedIncarnations <= bound.NamedIncarnations
                && held.Payloads <= bound.Payloads,
            "BoundedMemory",
            $"{core.Name} holds {held}");
        if (!_cuts.TryAdd(agreed.Height, agreed.Chain))
            Demand.That(_cuts[agreed.Height] == agreed.Chain, "OneOrder", $"{core.Name} has another cut {agreed.Height} or one before it");
        if (replica.Kernel.Evidence.Count != core.EvidenceSeen) CheckEvidence(core, replica.Kernel.Evidence);
    }

    /// <summary>The state with which an epoch begins has everything that this replica had called durable before (T13).</summary>
    private void CheckStart(CoreProcess core, AgreedOrder start)
    {
        foreach (var incarnation in _incarnations)
        {
            var (begins, durable) = (start.OrderedOf(incarnation), ProgressOf(core, incarnation).Durable);
            Demand.That(begins >= durable, "HonestStatus", $"{core.Name} begins with {begins} of {incarnation}, {durable} were durable");
        }
    }

    /// <summary>Evidence must never speak against who is correct.</summary>
    private void CheckEvidence(CoreProcess core, EvidenceLog evidence)
    {
        core.EvidenceSeen = evidence.Count;
        foreach (var piece in evidence.Latest())
        {
            var accused = world.NodeOf(piece.Against);
            var isCorrect = accused switch
            {
                EdgeProcess edge => !Theft.IsStolen(edge.Node, core.Domain.Epoch),
                ByzantineReplica liar => liar.IsDormant && liar.LiedIn < core.Domain.Epoch,
                CoreProcess other => !other.LostState,
                _ => false,
            };
            Demand.That(!isCorrect, "NoFalseEvidence", $"{core.Name} has {piece}");
        }
    }

    /// <summary>Returns what is missing at the end; null when every correct replica has everything.</summary>
    public string? Missing() => MissingMember() ?? MissingDelivery() ?? MissingInOrder() ?? FalseAlarm();

    /// <summary>Returns who is not in the last epoch, or does not vote in it although it lost no vote there.</summary>
    private string? MissingMember()
    {
        foreach (var node in world.Nodes)
            if (node.IsMember && node.Domain.Epoch < world.Domain.Epoch) return $"{node.Name} is still in epoch {node.Domain.Epoch}";
        foreach (var core in world.CorrectCores)
        {
            if (core.Host?.Replica.Start is not { IsSettled: true, EchoForbidden: var isForbidden }) return $"{core.Name} has not started";
            if (core.Host.Replica.Order.LacksStart) return $"{core.Name} lacks the state with which epoch {core.Domain.Epoch} began";
            if (isForbidden && !core.LostState) return $"{core.Name} does not vote";
            if (!isForbidden && world.CorrectCores.FirstOrDefault(peer => peer.ProvesLossOf(core)) is { } witness)
                return $"{core.Name} votes although {witness.Name} has a mark that its journal lacks";
        }

        return null;
    }

    /// <summary>Returns who says that nothing can be agreed on, although at most f replicas are faulty or lost their disks.</summary>
    private string? FalseAlarm() => world.CorrectCores
        .Select(core => (core.Name, core.Host?.Replica.Voters.Health.Error))
        .Concat(world.Edges.Select(edge => (edge.Name, edge.Source?.Error)))
        .Select(said => said.Error is { } error ? $"{said.Name} says: {error}" : null)
        .FirstOrDefault(said => said is not null);

    /// <summary>Returns who has not handed on in order everything that is delivered.</summary>
    private string? MissingInOrder()
    {
        foreach (var core in world.CorrectCores)
        {
            if (core.Host is not { } host) return $"{core.Name} is down";
            var order = host.Replica.Order.Core;
            var open = _incarnations.Where(incarnation => order.HandedOn(incarnation) < HighestOf(incarnation)).ToList();
            if (open.Count > 0 || host.Correlation.Waiting > 0)
                return $"{core.Name} has not handed on all of {string.Join(", ", open)}, {host.Correlation.Waiting} batches wait; "
                    + string.Join("; ", world.CorrectCores.Select(one => $"{one.Name} {one.Host?.Replica.Order.Core}"));
        }

        return null;
    }

    private string? MissingDelivery()
    {
        foreach (var incarnation in _incarnations)
        {
            var highest = HighestOf(incarnation);
            foreach (var core in world.CorrectCores)
            {
                var applied = ProgressOf(core, incarnation).Applied;
                if (applied < highest)
                {
                    var replica = core.Host?.Replica;
                    var holders = string.Join(", ", HoldersOf(incarnation, applied + 1).Select(holder => holder.Name));
                    return $"{core.Name} has {applied} of {highest} of {incarnation}, settled {replica?.IsSettled}, " +
                        $"start {replica?.StartCounter}; the next is held by {holders}";
                }
            }
        }

        return null;
    }

    /// <summary>Everything has arrived: what must be equal at the end, and what may not be missing.</summary>
    public void CheckEnd()
    {
        Lines.CheckEnd();
        CheckHistory();
        if (world.Plan.HasLines) CheckAlarms();
    }

    private void CheckHistory()
    {
        static IEnumerable<string> Of(CoreProcess core) =>
            core.Host!.History.Decisions.Select(one => $"{one.Number} {one.Time} {one.Epoch}");
        var expected = Of(world.CorrectCores.First()).ToList();
        foreach (var core in world.CorrectCores)
        {
            Demand.That(
                Of(core).SequenceEqual(expected),
                "EqualHistory",
                $"{core.Name} knows {string.Join(", ", Of(core))}, and the others {string.Join(", ", expected)}");
        }

        var changes = world.CorrectCores.First().Host!.History.Decisions.Count(one => one.Kind == "domain");
        Demand.That(changes + 1 == world.Domain.Epoch, "EqualHistory", $"{changes} decisions led to epoch {world.Domain.Epoch}");
    }

    private void CheckAlarms()
    {
        var expected = AlarmsOf(world.CorrectCores.First().Host!.Correlation);
        world.Trace.Add(0x601, 0, (ulong)expected.Count, 0);
        foreach (var core in world.CorrectCores)
        {
            if (_incarnations.Any(incarnation => IsBehind(core, incarnation))) continue;
            Demand.That(
                AlarmsOf(core.Host!.Correlation).SequenceEqual(expected),
                "EqualAlarms",
                $"{core.Name} has other alarms than the others");
        }
    }

    private IEnumerable<CoreProcess> HoldersOf(StreamIncarnation incarnation, ulong seq) =>
        world.CorrectCores.Where(core => core.Host is { } host && host.Replica.TryRead(incarnation, seq, out _));

    private ulong HighestOf(StreamIncarnation incarnation) => world.CorrectCores.Max(core => ProgressOf(core, incarnation).Applied);

    private bool IsBehind(CoreProcess core, StreamIncarnation incarnation) =>
        ProgressOf(core, incarnation).Applied < HighestOf(incarnation);

    private static List<string> AlarmsOf(Correlation application)
    {
        var alarms = new List<string>();
        for (var after = 0L; ;)
        {
            var page = application.Store.After(after, 1_000);
            if (page.Alarms.IsEmpty) break;
            foreach (var stored in page.Alarms) alarms.Add(Convert.ToHexString(stored.Bytes.Span));
            after = page.Next;
        }

        alarms.Sort(StringComparer.Ordinal);
        return alarms;
    }

    private void Delivered(CoreProcess core, in InstanceId instance)
    {
        Deliveries++;
        foreach (var driver in world.Drivers) driver.OnDelivered(core, instance.Seq);
        world.Trace.Add(0x602, core.Index, instance.Seq, instance.IncarnationNumber + instance.Stream.Source);
        if (world.Trace.IsRead) world.Trace.Write($"{core.Name} delivers {instance}");
        if (!core.Host!.Replica.TryRead(instance.Incarnation, instance.Seq, out var batch))
        {
            Demand.That(world.Plan.Has(NodeFaults.Retention), "HoldsWhatItSays", $"{core.Name} delivered {instance} and cannot read it");
            if (_published.TryGetValue(instance, out var lost)) Agreed(instance, lost);
            return;
        }

        Theft.Delivered(core, instance, batch.Payload.Span);
        if (_agreed.TryGetValue(instance, out var agreed))
        {
            var same = batch.Header.Span.SequenceEqual(agreed.Header) && batch.Payload.Span.SequenceEqual(agreed.Payload);
            Demand.That(same, "Agreement", $"{core.Name} delivered other bytes as {instance}");
            return;
        }

        if (world.IsCorrectEdge(instance.Stream.Source) && !Theft.IsStolen(new(instance.Stream.Source), instance.Epoch))
        {
            Demand.That(
                _published.TryGetValue(instance, out var published)
                    && batch.Header.Span.SequenceEqual(published.Header) && batch.Payload.Span.SequenceEqual(published.Payload),
                "Integrity",
                $"{core.Name} delivered {instance}, which its edge did not publish like this");
        }

        Agreed(instance, new(batch.Header.ToArray(), batch.Payload.ToArray()));
    }

    private void Agreed(in InstanceId instance, Batch batch)
    {
        _agreed.TryAdd(instance, batch);
    }

    /// <summary>A correct replica has handed a batch to the ordered applications. Of each seq there is one, whatever the epoch.</summary>
    private void Ordered(CoreProcess core, StreamIncarnation incarnation, ulong seq)
    {
        Batch batch;
        if (core.Host!.Replica.TryRead(incarnation, seq, out var read)) batch = new(read.Header.ToArray(), read.Payload.ToArray());
        else if (FindPublished(incarnation, seq) is { } published) batch = published; // Dropped since, or only in a checkpoint.
        else
        {
            // Lines that are passed over here would seem lost, or late when another replica hands them on.
            Demand.That(!world.IsCorrectEdge(incarnation.Stream.Source), "Integrity", $"nobody published {incarnation}#{seq}");
            return;
        }

        if (batch.IsOfThief) world.Trace.Mark(Marks.KnownOnlyFromThief);
        if (_ordered.TryAdd((incarnation, seq), batch))
        {
            if (world.IsCorrectEdge(incarnation.Stream.Source) && !Theft.IsOfThief(batch.Payload))
                Lines.Deliver(new(core.Domain.Epoch, incarnation.Stream, incarnation.Number, seq), batch.Header, batch.Payload);
            return;
        }

        var same = batch.Payload.AsSpan().SequenceEqual(_ordered[(incarnation, seq)].Payload);
        Demand.That(same, "Agreement", $"{core.Name} handed on another batch {seq} of {incarnation}");
    }

    /// <summary>Returns the payload of a batch that was handed on in order; null if no correct replica could read it then.</summary>
    public byte[]? PayloadOf(StreamIncarnation incarnation, ulong seq) => _ordered.GetValueOrDefault((incarnation, seq))?.Payload;

    /// <summary>The same for its header.</summary>
    public byte[]? HeaderOf(StreamIncarnation incarnation, ulong seq) => _ordered.GetValueOrDefault((incarnation, seq))?.Header;

    private Batch? FindPublished(StreamIncarnation incarnation, ulong seq)
    {
        for (var epoch = world.Domain.Epoch; epoch > 0; epoch--)
            if (_published.TryGetValue(new(epoch, incarnation.Stream, incarnation.Number, seq), out var batch)) return batch;
        return null;
    }

    private Progress ProgressOf(CoreProcess core, StreamIncarnation incarnation)
    {
        if (_progress.TryGetValue((core.Replica, incarnation), out var progress)) return progress;
        if (!_incarnations.Contains(incarnation)) _incarnations.Add(incarnation);
        _progress.Add((core.Replica, incarnation), progress = new());
        return progress;
    }

    private sealed record Batch(byte[] Header, byte[] Payload, bool IsOfThief = false);

    private sealed class Progress
    {
        /// <summary>Gets or sets the highest seq seen applied in this incarnation of the replica.</summary>
        public ulong Applied { get; set; }

        /// <summary>Gets or sets the highest seq that was seen handed on in order.</summary>
        public ulong Ordered { get; set; }

        /// <summary>Gets or sets the highest seq that the replica called durable.</summary>
        public ulong Durable { get; set; }
    }
}
