using System.Text;
using Massif.Domain;
using Massif.Events;
using Massif.Ledger;
using Massif.Reb.Protocol;
using Massif.Replicated.Ledgers;
using Massif.RuleFiles;

namespace Massif.Mis.Core.Tests.Ledgers;

public sealed class AgreedLedgerTests
{
    private const long Second = 1_000_000_000, Start = 1_800_000_000 * Second;

    [Fact]
    public void A_block_is_sealed_two_seconds_after_its_first_item()
    {
        var core = new Core();
        core.Cut(Start, Batch("events", "events"));
        core.Cut(Start + (2 * Second) - 1, Batch("events"));
        Assert.Equal(("epoch", Start + (2 * Second), 2), (core.Kinds, core.Ledger.Deadline, core.Ledger.CoveringSize));
        core.Cut(Start + (2 * Second));
        Assert.Equal(("epoch seal", null, 2), (core.Kinds, core.Ledger.Deadline, core.Ledger.CoveringSize));
        Assert.Equal([(1UL, 2), (2UL, 1)], core.Sealed(1).Select(batch => (batch.Position, batch.Channels.Single().Events)));

        core.Cut(Start + (9 * Second), Batch("events"));
        core.Cut(Start + (11 * Second));
        var next = new Seal(2, core.Leaves[2].Leaf);
        Assert.Equal((3UL, 3UL, 1L), (next.First, next.Last, next.Count));
    }

    [Fact]
    public void During_a_trickle_the_next_round_seals_a_block()
    {
        var core = new Core();
        for (var round = 0; round < 5; round++) core.Cut(Start + (round * Second * 4 / 10), Batch("events"));
        Assert.Equal(Start + (Second * 5 / 2), core.Ledger.Deadline);
        core.Cut(Start + (2 * Second), Batch("events"));
        Assert.Equal(5, core.Sealed(1).Count);
    }

    [Fact]
    public void A_full_block_is_sealed_at_once()
    {
        var core = new Core();
        core.Cut(Start, [.. Enumerable.Repeat(Batch("events"), AgreedLedger.BatchesMax + 1)]);
        Assert.Equal("epoch seal", core.Kinds);
        Assert.Equal(AgreedLedger.BatchesMax, core.Sealed(1).Count);
    }

    [Fact]
    public void Only_the_events_of_a_ledger_channel_get_entries()
    {
        var core = new Core();
        core.Cut(Start, Batch("events", "payments", "events", "payments"));
        Assert.Equal("epoch event event", core.Kinds);
        Assert.Equal(["edge1/7/1/1", "edge1/7/1/3"], core.Leaves.Skip(1).Select(one => Subject.Of(one.Salted.AsSpan(Body.SaltLength))));
    }

    [Fact]
    public void Salts_depend_on_what_only_the_edge_and_the_cores_know()
    {
        var (one, other) = (new Core(), new Core { BootId = new(1, 0, 0, new byte[8]) });
        foreach (var core in new[] { one, other }) core.Cut(Start, Batch("payments", "payments"));
        Assert.Equal(4, one.Leaves.Skip(1).Concat(other.Leaves.Skip(1))
            .Select(leaf => Convert.ToHexString(leaf.Salted, 0, Body.SaltLength)).Distinct().Count());
    }

    [Fact]
    public void A_malformed_batch_and_one_with_too_many_channels_are_sealed_too()
    {
        var core = new Core();
        core.Cut(Start, [1, 2, 3], Batch([.. Enumerable.Range(0, 40).Select(i => $"c{i}")]));
        core.Cut(Start + (2 * Second));
        Assert.Equal(["", "*"], core.Sealed(1).Select(batch => string.Concat(batch.Channels.Select(one => one.Channel))));
    }

    [Fact]
    public void A_restored_core_continues_the_same_log()
    {
        var (one, other) = (new Core(), new Core());
        one.Cut(Start, Batch("payments", "events"));
        other.Restore(one);
        foreach (var core in new[] { one, other })
        {
            core.Cut(Start + Second, Batch("payments"));
            core.Cut(Start + (2 * Second));
        }

        Assert.Equal("event seal", other.Kinds);
        Assert.Equal(one.Leaves.TakeLast(2).Select(leaf => leaf.Leaf.ToBytes()), other.Leaves.Select(leaf => leaf.Leaf.ToBytes()));
        Assert.Equal(one.Origins, other.Origins);
    }

    [Fact]
    public void A_new_epoch_keeps_the_origin_and_a_recovery_starts_another()
    {
        var (first, next, recovered) = (new Core(), new Core(epoch: 2), new Core(epoch: 2, restart: Digest.Of([1])));
        first.Cut(Start, Batch("events"));
        first.Cut(Start + (2 * Second));
        foreach (var core in new[] { next, recovered })
        {
            core.Restore(first);
            Assert.True(core.Ledger.Deadline < Start + (3 * Second));
            core.Cut(Start + (3 * Second));
        }

        Assert.Equal(("epoch", first.Ledger.Origin), (next.Kinds, next.Ledger.Origin));
        Assert.NotEqual(first.Ledger.Origin, recovered.Ledger.Origin);
        var root = Merkle.Root([.. first.Leaves.Select(one => Merkle.Leaf(one.Leaf.ToBytes()))]);
        Assert.Equal([first.Ledger.Origin!, "2", Base64Text.Of(root)], recovered.Leaves[0].Leaf.Fields);
        Assert.Equal("restart epoch change", recovered.Kinds);
        Assert.DoesNotContain(recovered.Leaves, one => one.Leaf.IsErasable);
    }

    [Theory]
    [InlineData(FeatureLevels.Level4, 50UL, 50UL)]
    [InlineData(FeatureLevels.Level4, 1UL, 2UL)]
    [InlineData(FeatureLevels.Level3, 50UL, 2UL)]
    [InlineData(FeatureLevels.Newest, 50UL, 50UL)]
    [InlineData(FeatureLevels.Newest, 1UL, 2UL)]
    public void A_restore_continues_after_newer_cold_objects_and_no_seal_covers_those(int level, ulong noted, ulong continues)
    {
        string[] notes = ["restored from the backup of 2027-01-15T08:00:00Z", FeedContinuation.NoteOf(noted)];
        var first = new Core(level: level);
        var restored = new Core(epoch: 2, restart: Digest.Of([1]), level, notes);
        first.Cut(Start, Batch("events"), Batch("events"));
        restored.Restore(first);
        restored.Cut(Start + Second);
        restored.Cut(Start + Second + 1, Batch("events"));
        restored.Cut(Start + (9 * Second));
        Assert.Equal(continues + 2, restored.Test.Feed.Head); // The restart itself, and the batch.

        var seals = restored.Leaves.Index().Where(one => one.Item.Leaf.Kind == LeafKind.Seal).Select(one => one.Index).ToList();
        var ranges = seals.Select(index => new Seal(index, restored.Leaves[index].Leaf)).Select(seal => (seal.First, seal.Last));
        (ulong, ulong)[] expected = continues == 2 ? [(1, 4)] : [(1, 2), (51, 52)];
        Assert.Equal(expected, ranges);
        Assert.Equal([1UL, 2UL, continues + 2], seals.SelectMany(restored.Sealed).Select(batch => batch.Position));
        Assert.Equal(continues == 2 ? -1 : 50, restored.Leaves[0].Leaf.NumberAt(3));
    }

    [Fact]
    public void Only_an_administrator_erases_and_only_entries_that_exist()
    {
        var core = new Core();
        core.Cut(Start, Batch("payments"));
        Assert.Equal(RejectionCodes.Forbidden, core.Erase("guest", "1").Rejection?.Code);
        Assert.Equal(RejectionCodes.Invalid, core.Erase("admin", "1, 2").Rejection?.Code);
        Assert.Equal(RejectionCodes.Invalid, core.Erase("admin", "-1").Rejection?.Code);
        var (rejection, decision) = core.Erase("admin", "1");
        Assert.Equal((null, "epoch event decision erase"), (rejection, core.Kinds));
        Assert.Equal(decision.ToBytes(), core.Leaves[2].Salted[Body.SaltLength..]);
        Assert.Equal([1L], core.Leaves[3].Leaf.Erases);
    }

    [Fact]
    public void Alarms_and_faults_have_entries_whose_bytes_are_fixed_for_the_feature_level()
    {
        var core = new Core(level: FeatureLevels.Level2);
        core.Cut(Start, Batch("payments", "events"));
        core.Test.Feed.Accuse(new(Start, 1, "core1", "echo_equivocation", ["core2"], false));
        core.Cut(Start + Second, Batch("alarming"));
        core.Cut(Start + (5 * Second));
        Assert.Equal("epoch event fault alarm seal", core.Kinds);
        Assert.All(core.Leaves, one => Assert.True(Ascii.IsValid(one.Salted.AsSpan(Body.SaltLength))));
        // Cores that run different programs at one feature level must agree on this root.
        var root = Base64Text.Of(Merkle.Root([.. core.Leaves.Select(one => Merkle.Leaf(one.Leaf.ToBytes()))]));
        Assert.StartsWith("KUF0XzQlSajQphTF9kylkI9ZrFPpfqkz", root, StringComparison.Ordinal);
    }

    private static byte[] Batch(params string[] channels)
    {
        var draft = new EventDraft();
        var builder = PerThread.Of<BatchBuilder>();
        builder.Reset();
        foreach (var channel in channels)
        {
            draft.Reset("a line by Zo\u00eb"u8.ToArray());
            draft.TimeObserved = Start;
            draft.SetText(EventField.UserName, draft.Raw);
            draft.Channel = EventChannel.Encode(channel);
            Assert.True(builder.TryAdd(draft));
        }

        return builder.Build();
    }

    private sealed class Core : ILedgerStore
    {
        private const string Rules =
            "rules: [{id: one, version: 1, title: One, where: 'massif.channel == \"alarming\"', key: [user.name]}]\n";

        private ulong _seq;
        private long _time;

        public Core(uint epoch = 1, Digest? restart = null, int level = FeatureLevels.Newest, string[]? notes = null)
        {
            DomainNode Node(int index, string id, NodeRole role) =>
                new(new((ushort)index), id, role, [], null, default, NodePublicKeys.None);
            var events = new DomainChannel("events", StreamClass.Bulk, ChannelPaths.One);
            DomainChannel[] channels = [events, events with { Name = "payments", Ledger = true }];
            DomainNode[] nodes = [Node(0, "core1", NodeRole.Core), Node(1, "edge1", NodeRole.Edge)];
            var domain = new DomainDescription("test", 0, 0, 0, epoch, false, nodes, channels, new(), level)
            {
                Operators = [new("admin", OperatorRole.Admin, null!), new("guest", OperatorRole.Analyst, null!)],
                RestartState = restart,
                RestartNotes = notes ?? [],
                RestartedBy = restart is null ? null : "admin",
            };
            Test = new(domain, RuleFile.Parse("rules", Rules, new())!, this);
        }

        public TestState Test { get; }

        public Guid BootId { get; init; }

        public AgreedLedger Ledger => Test.State.Ledger!;

        public List<(Leaf Leaf, byte[] Salted)> Leaves { get; } = [];

        public List<string> Origins { get; } = [];

        public string Kinds => string.Join(' ', Leaves.Select(one => one.Leaf.Kind));

        public bool NeedsBegin => false;

        public void Begin(string origin, long sealedSize, TreeEdge edge) => Origins.Add(origin);

        public void Add(long index, ReadOnlySpan<byte> leaf, ReadOnlySpan<byte> salted) => Leaves.Add((Leaf.Parse(leaf), salted.ToArray()));

        public IReadOnlyList<SealedBatch> Sealed(int index) => Seal.BatchesOf(Leaves[index].Salted.AsSpan(Body.SaltLength));

        public void Restore(Core other)
        {
            Test.Restore(other.Test.Snapshot());
            _seq = other._seq;
        }

        public void Cut(long time, params byte[][] batches)
        {
            _time = time;
            foreach (var application in Test.State.Applications) application.BeginCut(time);
            foreach (var batch in batches)
            {
                var instance = new InstanceId(1, new(1, StreamClass.Bulk), 7, ++_seq);
                foreach (var application in Test.State.Applications)
                    application.Apply(new(instance, 0, batch.Length, batch.Length, Digest.Of(batch), time, 0, BootId), batch);
            }

            foreach (var application in Test.State.Applications) application.EndCut();
        }

        public (Rejection? Rejection, SignedText Decision) Erase(string who, string indexes)
        {
            var signed = DateTimeOffset.UnixEpoch.AddTicks((_time += 1_000) / 100);
            var decision = new SignedText(Leaf.LedgerDecision, 1, who, signed, $"erase: [{indexes}]\n", new byte[64]);
            return (Test.OrderAt(decision, _time), decision);
        }
    }
}
