using Massif.Archive.Members;
using Massif.Archive.Search;
using Massif.Events;
using Massif.Query.Stages;

namespace Massif.Archive.Tests;

/// <summary>An archive with members answers exactly like one without, or not at all.</summary>
public sealed class MemberTests : IDisposable
{
    private readonly FakeMembers _members = new();
    private readonly TestArchive _plain = new();
    private readonly TestArchive _core = new(fileBytes: 64 * 1024, channels: new KeptChannel("payments", 30, null));
    private DateTimeOffset _now = DateTimeOffset.UnixEpoch.AddTicks(TestArchive.Received / 100);
    private int _lines;

    public MemberTests() => _core.Reopen(_members);

    public void Dispose()
    {
        _core.Dispose();
        _plain.Dispose();
        _members.Dispose();
    }

    [Theory]
    [Trait(Tier.Name, Tier.Deep)]
    [InlineData(1)]
    [InlineData(2)]
    public Task Random_histories_keep_the_answers_and_leave_no_orphans(int seed) => Task.Run(() =>
    {
        var random = new Random(seed);
        for (var step = 0; step < Tier.Cases(150, fast: 50); step++)
        {
            switch (random.Next(20))
            {
                case < 5: Add(1); break;
                case < 10 when _members.InFlight > 0: _members.Deliver(random.Next(_members.InFlight), random.Next(5) == 0); break;
                case 10: _members.Set($"m{random.Next(1, 3)}", random.Next(4) > 0, random.Next(3) == 0); break;
                case 11: _core.Reopen(); break;
                case 12: CrashBeforeDeletions(); break;
                case 13 when random.Next(4) == 0: _core.Open.Tidy(_now, _core.Open.Range.Bytes * 9 / 10); break;
                case 14: Compare(mayAbstain: !_members.Listed.All(member => member.IsAvailable)); break;
                default: Step(); break;
            }
        }

        _members.Set("m1");
        _members.Set("m2");
        Settle();
        _now += TimeSpan.FromHours(1); // Requests from before a crash can arrive after the first inventory.
        Settle();
        Compare();
        Assert.Equal(0, _core.Open.Backlog);
        Assert.Equal(_core.Open.Range.MemberBytes, BytesOf("m1") + BytesOf("m2"));
    });

    [Fact]
    public Task Blocks_spread_evenly_and_a_drain_moves_them_to_the_other_member_and_then_to_the_core() => Task.Run(() =>
    {
        Add(12);
        Settle();
        Assert.Empty(_core.Files);
        Assert.InRange(BytesOf("m1"), BytesOf("m2") * 0.8, BytesOf("m2") * 1.2);
        foreach (var member in new[] { "m1", "m2" })
        {
            Assert.Equal(BytesOf(member), _core.Open.BytesOn(member));
            _members.Set(member, isLeaving: true);
            Settle();
            Assert.Equal((0, 0), (BytesOf(member), _core.Open.BytesOn(member)));
            Compare();
        }

        _core.Reopen();
        Assert.Equal(_plain.Open.Range.Events, _core.Open.Range.Events);
        _members.Set("m1");
        Settle();
        Assert.Empty(_core.Files);
        Compare();
    });

    [Fact]
    public void A_leaving_member_is_not_empty_while_a_transfer_can_still_reach_it()
    {
        Add(2);
        Step();
        _members.Set("m1", isLeaving: true);
        Step();
        Assert.NotEqual(0, _core.Open.BytesOn("m1"));
    }

    [Theory]
    [InlineData("unreachable")]
    [InlineData("removed")]
    [InlineData("missing")]
    [InlineData("damaged")]
    public Task A_core_abstains_only_for_the_blocks_that_a_member_does_not_provide(string fault) => Task.Run(() =>
    {
        Add(4);
        Settle();
        if (fault == "unreachable") _members.Set("m2", isAvailable: false);
        if (fault == "removed") _members.States.Remove("m2");
        foreach (var file in _members.FilesOf("m2"))
        {
            if (fault == "damaged") File.WriteAllBytes(file, [.. File.ReadAllBytes(file).Select((one, i) => i == 80 ? (byte)~one : one)]);
            if (fault == "missing") File.Delete(file);
        }

        var error = Assert.Throws<MemberException>(() => _core.Ask(_core.All())).Message;
        Assert.Matches($"^member m2: .*{fault}", error);
        Assert.Equal(fault == "removed" ? ["m2"] : [], _core.Open.RemovedHolders().Select(held => held.Key));
        Assert.Equal(_plain.Ask(_plain.All(limit: 2)), _core.Ask(_core.All(limit: 2)));
    });

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public Task A_full_core_disk_deletes_nothing_while_members_are_slow_or_unreachable(bool areAvailable) => Task.Run(() =>
    {
        FillMembers();
        foreach (var member in new[] { "m1", "m2" }) _members.Set(member, areAvailable);
        _core.FreeBytes = 0;
        Add(20);
        Step();
        var local = _core.Open.Range.Bytes - _core.Open.Range.MemberBytes;
        foreach (var member in new[] { "m1", "m2" }) _members.Set(member);
        Settle();
        Assert.InRange(_core.Open.Range.Bytes - _core.Open.Range.MemberBytes, 0, local - 1);
        Assert.Equal((1UL, _plain.Open.Range.Events), (_core.Open.Range.First, _core.Open.Range.Events));
        Compare();
    });

    [Fact]
    public Task Nothing_is_deleted_when_the_core_and_all_members_are_full() => Task.Run(() =>
    {
        FillMembers();
        foreach (var member in new[] { "m1", "m2" }) _members.States[member] = _members.States[member] with { IsFull = true };
        (_core.FreeBytes, var held) = (0, _core.Open.Range.MemberBytes);
        Add(4);
        Settle();
        Assert.InRange(_core.Open.Range.MemberBytes, held, long.MaxValue);
        Assert.Equal((1UL, _plain.Open.Range.Events), (_core.Open.Range.First, _core.Open.Range.Events));
        Compare();
    });

    [Fact]
    public Task A_drain_that_does_not_fit_on_the_core_moves_and_deletes_nothing() => Task.Run(() =>
    {
        FillMembers();
        var (range, held) = (_core.Open.Range, _core.Open.BytesOn("m1"));
        _core.FreeBytes = ((1L << 30) / 100 * 5) + (range.MemberBytes / 2);
        Step();
        foreach (var member in new[] { "m1", "m2" }) _members.Set(member, isLeaving: true);
        Settle();
        Assert.Equal((range.Events, held), (_core.Open.Range.Events, _core.Open.BytesOn("m1")));
        Assert.Contains(_members.Warnings, warning => warning.EndsWith("do not fit on the core", StringComparison.Ordinal));
    });

    [Fact]
    public Task Files_that_a_search_misses_count_as_lost_until_they_are_back() => Task.Run(() =>
    {
        Add(4);
        Settle();
        var (file, aside) = (_members.FilesOf("m2")[0], Path.Combine(_plain.Directory, "aside"));
        File.Move(file, aside);
        Assert.Throws<MemberException>(() => _core.Ask(_core.All()));
        Settle();
        Assert.Equal((0, 1), (_core.Open.FilesLostBy("m1"), _core.Open.FilesLostBy("m2")));
        File.Move(aside, file);
        Settle();
        Assert.Equal(0, _core.Open.FilesLostBy("m2"));
    });

    [Fact]
    public Task Damage_to_the_last_change_of_the_catalog_is_an_error() => Task.Run(() =>
    {
        Add(4);
        Settle();
        var path = Path.Combine(_core.Directory, "catalog");
        var bytes = File.ReadAllBytes(path);
        bytes[^40] ^= 1;
        File.WriteAllBytes(path, bytes);
        var error = Assert.Throws<IOException>(() => new Catalog(_core.Directory, null));
        Assert.Contains("is damaged", error.Message, StringComparison.Ordinal);
    });

    [Fact]
    public Task A_core_that_lost_its_catalog_deletes_nothing() => Task.Run(() =>
    {
        Add(4);
        Settle();
        var files = _members.FilesOf("m1");
        File.Delete(Path.Combine(_core.Directory, "catalog"));
        _core.Reopen();
        Settle();
        Assert.Equal(files, _members.FilesOf("m1"));
        Assert.Contains(_members.Warnings, warning => warning.Contains("does not know", StringComparison.Ordinal));
    });

    [Fact]
    public Task Rewind_cuts_a_block_on_a_member() => Task.Run(() =>
    {
        Add(6);
        Settle();
        Assert.Equal(_plain.Open.Rewind(1, 3), _core.Open.Rewind(1, 3));
        _core.Reopen();
        Assert.Equal((1UL, 3UL), (_core.Open.Range.First, _core.Open.Range.Last));
        Compare();
    });

    [Fact]
    public void At_level_1_members_get_nothing()
    {
        _core.ReopenAt(1);
        Add(4);
        Settle();
        Assert.Empty(_members.FilesOf("m1"));
        Assert.False(File.Exists(Path.Combine(_core.Directory, "catalog")));
    }

    [Fact]
    public void A_store_reports_a_full_disk() =>
        Assert.EndsWith("is full", new BlockStore(_plain.Directory, () => 0).Error, StringComparison.Ordinal);

    private long BytesOf(string member) => _members.FilesOf(member).Sum(file => new FileInfo(file).Length);

    private void Add(int batches)
    {
        for (var i = 0; i < batches; i++)
        {
            string[] lines = [.. Enumerable.Range(0, 4).Select(_ => $"<13>Nov 20 12:30:00 host{++_lines % 3} app: line {_lines}")];
            _plain.With(lines);
            _core.With(lines);
        }
    }

    private void FillMembers()
    {
        _core.Reopen(_members, packedFileBytes: 256);
        Add(40);
        Settle();
    }

    private void Step()
    {
        _core.Open.Exchange(_now += TimeSpan.FromSeconds(2));
        _core.Open.Tidy(_now, long.MaxValue);
    }

    // The catalog has recorded the transfers, but their local originals still exist.
    private void CrashBeforeDeletions()
    {
        var before = _core.Files.ToDictionary(file => file, File.ReadAllBytes);
        _core.Open.Exchange(_now);
        foreach (var (file, bytes) in before.Where(file => !File.Exists(file.Key))) File.WriteAllBytes(file, bytes);
        _core.Reopen();
    }

    private void Settle()
    {
        for (var round = 0; round < 40; round++)
        {
            Step();
            while (_members.InFlight > 0) _members.Deliver();
        }
    }

    private void Compare(bool mayAbstain = false)
    {
        var (all, some) = (_core.All(), _core.All("message contains \"1\""));
        SearchQuestion[] questions =
        [
            all,
            some with { NewestFirst = true, Limit = 5, From = new(all.Last - 1, 2) },
            some with { Result = SearchResult.Count },
            all with { Result = SearchResult.Values, Field = EventField.Host },
            all with { Result = SearchResult.Times, Step = 1_000_000_000 },
            all with { Result = SearchResult.Table, Stages = StagePlan.Parse("timechart dc(message), max(now()) by host.name", new(7, 5)) },
            some with { Result = SearchResult.Table, Stages = StagePlan.Parse("head 9 | dedup host.name", new()) },
            all with { Result = SearchResult.Fields, Sample = 11 },
            all with { Result = SearchResult.Rows, Sql = "SELECT host_name, count(*) AS n FROM events GROUP BY ALL ORDER BY 1" },
        ];
        foreach (var question in questions.SkipLast(mayAbstain ? 1 : 0))
        {
            try
            {
                Assert.Equal(_plain.Ask(question), _core.Ask(question));
            }
            catch (MemberException) when (mayAbstain)
            {
                // The other cores answer.
            }
        }
    }
}
