using System.Globalization;
using System.Text;
using Massif.Domain;
using Massif.Events;
using Massif.Mis.Edge.Inputs;
using Massif.Reb.Kernel;
using Massif.Reb.Overlay;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Simulation.Pairs;

/// <summary>
/// The two machines of an edge (docs/operate/paired-edges.md), with disks that lose what was not synced, a network
/// that breaks, and replicas that agree on
/// everything at once. One seed decides everything.
/// </summary>
public sealed class PairWorld : IDisposable
{
    private const int StepMs = 20;
    private const int QuietMs = 15_000; // Longer than a machine is silent before the other one does its work.

    private readonly DomainKit _kit;
    private readonly RunEpoch _epoch;
    private readonly Trace _trace;
    private readonly Dictionary<(StreamIncarnation Incarnation, ulong Seq), Digest> _published = [];
    private readonly Dictionary<StreamIncarnation, SortedDictionary<ulong, string[]>> _held = [];
    private readonly SortedDictionary<ulong, (StreamIncarnation Incarnation, ulong Last)> _delivered = [];
    private readonly HashSet<string> _lines = [];
    private (StreamIncarnation Incarnation, ulong Last)[] _reported = [];
    private readonly Dictionary<string, HashSet<byte>> _acknowledged = [];
    private (PairMachine Machine, SimulatedDisk.Copy Disk, HashSet<string> Lines)? _backup;
    private ulong _envelopes;
    private int _made;

    /// <summary>Makes the machines; <see cref="Begin"/> starts them.</summary>
    /// <param name="seed">Decides what crashes leave on the disks.</param>
    /// <param name="lines">Takes the trace as text; null when nobody reads it.</param>
    public PairWorld(ulong seed, Action<string>? lines = null)
    {
        _kit = DomainKit.For(4, relays: 0, hasLines: false, gateways: 0);
        _epoch = _kit.FirstEpoch(Workloads.DrawBatches(new(0, 4), new(0)) with { Paths = ChannelPaths.Adaptive });
        _trace = new(new VirtualTime(), lines);
        Edge = _epoch.Domain.Edges[0].Index;
        Prng = new(seed);
        Machines = [new(this, 1, Prng.Fork("machine 1")), new(this, 2, Prng.Fork("machine 2"))];
    }

    /// <summary>Gets the machines.</summary>
    public IReadOnlyList<PairMachine> Machines { get; }

    /// <summary>Gets or sets whether the machines reach each other.</summary>
    public bool AreLinked { get; set; } = true;

    /// <summary>Gets the lines that the replicas have delivered.</summary>
    public IReadOnlySet<string> Delivered => _lines;

    /// <summary>Gets the lines that were acknowledged, with the machines that must have them.</summary>
    public IReadOnlyDictionary<string, HashSet<byte>> Acknowledged => _acknowledged;

    /// <summary>Gets the time of all clocks.</summary>
    public ClockReading Clock { get; private set; } = new(new(VirtualTime.Second), SimulatedClock.WallStart, ClockQuality.Sync, 100);

    internal Prng Prng { get; }

    internal DomainDescription Domain => _epoch.Domain;

    internal NodeIndex Edge { get; }

    /// <summary>Runs one seed.</summary>
    public static SeedOutcome Run(RunSettings settings, Action<string>? lines = null)
    {
        using var world = new PairWorld(settings.Seed, lines);
        var (property, detail) = SeedOutcome.Judge(world.RunToTheEnd);
        return new(
            settings.Seed, property, detail, world._trace.Hash(), world._trace.Entries, world._lines.Count, world.Clock.Now.Nanoseconds);
    }

    /// <summary>Starts both machines.</summary>
    public void Begin()
    {
        foreach (var machine in Machines) machine.Start();
    }

    /// <inheritdoc />
    public void Dispose() => _trace.Dispose();

    /// <summary>Lets time pass, in steps in which messages, syncs and answers arrive.</summary>
    public void Pass(int milliseconds)
    {
        for (var passed = 0; passed < milliseconds; passed += StepMs)
        {
            Clock = Clock with
            {
                Now = Clock.Now.PlusMilliseconds(StepMs),
                WallNanoseconds = Clock.WallNanoseconds + (StepMs * VirtualTime.Millisecond),
            };
            _reported = [.. _delivered.Values]; // So both machines can send before either hears of it.
            foreach (var machine in Machines) machine.Turn();
            foreach (var machine in Machines)
            {
                var other = OtherThan(machine);
                while (machine.Said.TryDequeue(out var message))
                    if (AreLinked && other.IsAlive) other.Step(message);
            }
        }
    }

    /// <summary>Returns the other machine.</summary>
    public PairMachine OtherThan(PairMachine machine) => Machines[2 - machine.Number];

    /// <summary>A machine gets an empty disk: what only it had is gone.</summary>
    public void LoseDisk(PairMachine machine)
    {
        machine.Stop();
        machine.Disk.Wipe();
        foreach (var holders in _acknowledged.Values) holders.Remove(machine.Number);
    }

    /// <summary>Returns how many incarnations the replicas know whose numbers are those of a machine.</summary>
    public int IncarnationsOf(PairMachine machine) => _delivered.Keys.Count(number => (number & 1) == machine.Number - 1UL);

    internal void Say(PairMachine machine, string news)
    {
        if (_trace.IsRead) Write($"machine {machine.Number} says: {news}");
    }

    internal PairwiseKeys KeysOf(int node) => _epoch.Keys.Of(node);

    internal string NextLine() => string.Create(CultureInfo.InvariantCulture, $"line {++_made} of the pair");

    internal void Acknowledge(string line, PairMachine machine)
    {
        _acknowledged.Add(line, machine.IsTogether ? [1, 2] : [machine.Number]);
        _trace.Add(1, machine.Number, (ulong)_acknowledged.Count, machine.IsTogether ? 1UL : 0);
        if (_trace.IsRead) Write($"{line} is acknowledged by {machine.Number}, together: {machine.IsTogether}");
    }

    /// <summary>The replicas get a batch, or a question. Two machines may never publish different batches under one number.</summary>
    internal void Publish(PairMachine from, ReadOnlySpan<byte> frame)
    {
        if (!Envelope.TryOpen(frame, out var envelope)) return;
        if (envelope.Content == EnvelopeContent.DeliveredQuestion) from.Answers.Enqueue(AnswerTo(envelope.Body));
        if (!InitialMessage.TryRead(envelope.Body, out var initial)) return;
        var (incarnation, seq, digest) = (initial.Header.Instance.Incarnation, initial.Header.Instance.Seq, Digest.Of(initial.HeaderBytes));
        if (!_published.TryAdd((incarnation, seq), digest))
        {
            Demand.That(_published[(incarnation, seq)] == digest, "Validity", $"two batches have the number {incarnation}#{seq}");
            return;
        }

        var lines = LinesOf(initial);
        _trace.Add(2, 0, incarnation.Number, seq);
        if (_trace.IsRead) Write($"{incarnation}#{seq} has {string.Join(", ", lines)}");
        if (!_held.TryGetValue(incarnation, out var held)) _held.Add(incarnation, held = []);
        held.Add(seq, lines);
        var low = _delivered.GetValueOrDefault(incarnation.Number).Last;
        for (; held.TryGetValue(low + 1, out var next); low++)
            foreach (var line in next) Demand.That(_lines.Add(line), "NoDuplicate", $"{line} comes again with {incarnation}#{low + 1}");
        _delivered[incarnation.Number] = (incarnation, low);
    }

    /// <summary>Returns what three replicas say to the edge.</summary>
    internal IEnumerable<EdgeInput> Statuses()
    {
        var statuses = _reported.Select(
            one => new StreamStatus(1, one.Incarnation, one.Last + 1, one.Last + 17, one.Last, default));
        foreach (var some in statuses.Chunk(StatusFrame.MaxStatuses))
        {
            var body = StatusFrame.BuildForSource(some, canAgree: true);
            foreach (var input in FromReplicas(EnvelopeContent.Status, body)) yield return input;
        }
    }

    /// <summary>Returns what three replicas send to a machine.</summary>
    internal IEnumerable<EdgeInput> FromReplicas(EnvelopeContent content, byte[] body)
    {
        for (ushort replica = 0; replica < 3; replica++)
        {
            var address = new EnvelopeAddress(new(replica), 1, ++_envelopes, content, 0, default);
            var frame = Envelope.Build(address, [Edge], Digest.Of(body), body, KeysOf(replica));
            yield return new(EdgeInputKind.Bus, HostInput.OfFrame(new(replica), frame));
        }
    }

    private byte[] AnswerTo(ReadOnlySpan<byte> question)
    {
        var batches = DeliveredBodies.ReadQuestion(question, out var incarnation, out var number)!;
        var last = _delivered.GetValueOrDefault(incarnation.Number).Last;
        var delivered = batches.Select(batch => batch.Seq <= last && _published[(incarnation, batch.Seq)] == batch.Digest);
        return DeliveredBodies.BuildAnswer(number, delivered.Select(has => has ? DeliveredAnswer.Yes : DeliveredAnswer.No));
    }

    private static string[] LinesOf(in InitialMessage initial)
    {
        var lines = new List<string>();
        var bytes = new PackedBatch(initial.Payload.ToArray(), initial.Header.UnpackedLength).Unpack().Bytes.Span;
        Demand.That(BatchReader.TryOpen(bytes, out var reader, out _), "Integrity", $"a batch cannot be read");
        foreach (var entry in reader)
            if (!entry.Dataset.SequenceEqual(Datasets.Massif.Utf8)) lines.Add(Encoding.UTF8.GetString(entry.Raw)["<13>".Length..]);
        return [.. lines];
    }

    private void RunToTheEnd()
    {
        if (Prng.OneIn(4)) BeginWithOneDisk();
        else Begin();
        var mayLoseDisk = Prng.OneIn(3);
        for (var step = 0; step < 60; step++)
        {
            Disturb(Machines[Prng.Below(2)], ref mayLoseDisk);
            Pass(Prng.OneIn(4) ? Prng.Below(12_000) : Prng.Below(200));
        }

        AreLinked = true;
        if (Prng.OneIn(3)) GoOnWithout(Machines[Prng.Below(2)]);
        else GoOnTogether();
        foreach (var (line, holders) in _acknowledged)
            Demand.That(holders.Count == 0 || _lines.Contains(line), "NoLoss", $"{line} was acknowledged and never delivered");
    }

    /// <summary>Somebody has copied the disk of one machine to the other one.</summary>
    private void BeginWithOneDisk()
    {
        var first = Machines[Prng.Below(2)];
        first.Start();
        first.Receive();
        Pass(5_000);
        first.Stop();
        OtherThan(first).Disk.Restore(first.Disk.Duplicate());
        Begin();
        foreach (var machine in Machines) machine.Receive();
        Pass(5_000);
    }

    /// <summary>A machine is gone for good. What it had acknowledged while the two were together is on the other one.</summary>
    private void GoOnWithout(PairMachine gone)
    {
        LoseDisk(gone);
        var other = OtherThan(gone);
        other.ReachesCores = true;
        if (!other.IsAlive) other.Start();
        Pass(QuietMs);
    }

    private void GoOnTogether()
    {
        foreach (var machine in Machines)
        {
            machine.ReachesCores = false;
            if (!machine.IsAlive) machine.Start();
        }

        Pass(QuietMs); // Without the replicas only the other machine can confirm anything.
        foreach (var machine in Machines)
            Demand.That(machine.IsTogether, "Progress", $"machine {machine.Number} does not work together with the other one at the end");
        foreach (var machine in Machines) machine.ReachesCores = true;
        Pass(QuietMs);
    }

    private void Disturb(PairMachine machine, ref bool mayLoseDisk)
    {
        var what = Prng.Below(14);
        if (_trace.IsRead)
            Write($"machine {machine.Number}: {what}; alive {machine.IsAlive}, cores {machine.ReachesCores}, linked {AreLinked}");
        switch (what)
        {
            case < 6 when machine.IsAlive: machine.Receive(); break;
            case 6: AreLinked = !AreLinked; break;
            case 7: machine.ReachesCores = !machine.ReachesCores; break;
            case 8 when machine.IsAlive: machine.CutPower(); break;
            case 9 or 10 when !machine.IsAlive: machine.Start(); break;
            case 11 when mayLoseDisk:
                mayLoseDisk = false;
                LoseDisk(machine);
                break;
            case 12 when mayLoseDisk && machine.IsAlive: // Lightning strikes both, just after an event came.
                mayLoseDisk = false;
                machine.ReachesCores = false;
                machine.Receive();
                Pass((int)Prng.Between(3, 9) * StepMs);
                OtherThan(machine).CutPower();
                LoseDisk(machine);
                break;
            case 13 when _backup is null && HasNotedCopies(machine.Disk.Duplicate()):
                _backup = (machine, machine.Disk.Duplicate(), [.. _acknowledged.Keys]);
                break;
            case 13 when mayLoseDisk && _backup?.Machine == machine:
                mayLoseDisk = false;
                GoBack(_backup.Value);
                break;
            default: break;
        }
    }

    /// <summary>
    /// Returns whether a disk knows that the other machine has batches of its incarnation. A copy from before that cannot be recognised
    /// (docs/operate/paired-edges.md).
    /// </summary>
    private static bool HasNotedCopies(SimulatedDisk.Copy disk)
    {
        const string Spool = "spool_bulk_";
        var names = disk.Files.Select(file => file.Name).ToList();
        var newest = names.Where(name => name.StartsWith(Spool, StringComparison.Ordinal)).Max(StringComparer.Ordinal);
        return newest is not null && names.Contains($"pair_shared_bulk_{newest.AsSpan(Spool.Length, 16)}");
    }

    /// <summary>A machine gets an old copy of its disk. What it has stored since is gone.</summary>
    private void GoBack((PairMachine Machine, SimulatedDisk.Copy Disk, HashSet<string> Lines) backup)
    {
        backup.Machine.Stop();
        backup.Machine.Disk.Wipe();
        backup.Machine.Disk.Restore(backup.Disk);
        foreach (var (line, holders) in _acknowledged)
            if (!backup.Lines.Contains(line)) holders.Remove(backup.Machine.Number);
    }

    private void Write(string text) => _trace.Write($"{Clock.Now.Nanoseconds / VirtualTime.Millisecond} {text}");
}
