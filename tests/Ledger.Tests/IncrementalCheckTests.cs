namespace Massif.Ledger.Tests;

public sealed class IncrementalCheckTests : IDisposable
{
    private readonly TestCopy _copy = new(), _node = new();
    private readonly List<long> _checked = [];
    private TestLedger _ledger = TestLedger.Of(800);
    private LedgerRepair _repair = null!;
    private long _keptFrom;

    public void Dispose()
    {
        _copy.Dispose();
        _node.Dispose();
    }

    [Fact]
    public async Task A_start_checks_only_new_bundles_and_the_rolling_pass_continues_where_it_was()
    {
        _ledger = TestLedger.Of((IncrementalCheck.StepBundles + 2) * Tile.FullWidth);
        var check = await StartAsync();
        Assert.False(await check.StepAsync(_ledger.Tree, default));
        check.Save();
        _copy.Flip("bodies/032", 99);
        _ledger.Grow(300);

        check = await StartAsync();
        Assert.Equal([34], _checked);
        Assert.DoesNotContain((RepairStep.Corrupt, "bodies/032"), _copy.Steps);
        Assert.True(await check.StepAsync(_ledger.Tree, default));
        Assert.Equal([34, 32, 33, 34], _checked);
        Assert.Contains((RepairStep.Corrupt, "bodies/032"), _copy.Steps);
    }

    [Theory]
    [InlineData("other node")]
    [InlineData("damaged")]
    [InlineData("fork")]
    [InlineData("shorter")]
    public async Task A_mark_that_does_not_fit_causes_the_whole_check(string reason)
    {
        await StartAsync();
        if (reason == "other node") _node.Flip("key", 0);
        if (reason == "damaged") _copy.Flip("verified", ^3);
        if (reason == "fork") _ledger = TestLedger.Of(790).Grow(20, "forged");
        if (reason == "shorter") _ledger = TestLedger.Of(790);
        await StartAsync();
        Assert.Equal([0, 1, 2], _checked);
    }

    [Fact]
    public async Task An_erasure_before_the_mark_is_remembered()
    {
        _ledger.AddErasure(5);
        _ledger.Grow(600);
        await StartAsync();
        await (await StartAsync()).RetryAsync(_ledger.Tree, [0], default); // The source still has the body.
        Assert.DoesNotContain(_copy.Files.ReadBodies(0, ofSeals: false), body => body.Index == 5);
    }

    [Fact]
    public async Task What_was_incomplete_stays_so_after_a_start_until_it_is_restored()
    {
        _ledger.Bodies.Remove(5, out var body);
        await StartAsync();
        var check = await StartAsync();
        Assert.Equal([0], _repair.Incomplete);
        _ledger.Bodies[5] = body;
        await check.RetryAsync(_ledger.Tree, [], default);
        Assert.Empty(_repair.Incomplete);
    }

    [Fact]
    public async Task The_size_is_known_after_a_start_and_follows_the_expiry_of_seals()
    {
        await StartAsync();
        var check = await StartAsync();
        Assert.Equal(new(BytesIn("log/tile") + BytesIn("bodies"), BytesIn("seals")), check.Bytes);
        Assert.Equal(check.Bytes.Permanent, await check.BytesPerDayAsync(_ledger.Tree, default));
        _keptFrom = TestLedger.Time + 500;
        await check.ExpireAsync(_ledger.Tree, default);
        Assert.Equal(["seals/001", "seals/002", "seals/003"], _copy.Files.NamesIn("seals").Order(StringComparer.Ordinal));
        Assert.Equal(BytesIn("seals"), check.Bytes.Seals);
    }

    [Fact]
    public async Task Leaves_from_a_wrong_time_mislead_neither_expiry_nor_a_search_by_time()
    {
        const long Second = 1_000_000_000;
        _ledger = TestLedger.Of(256);
        foreach (var (leaves, ahead) in new[] { (1_024, 9_999), (256, 10), (300, 20) })
        {
            _ledger.Ahead = ahead * Second;
            _ledger.Add(LeafKind.Epoch, [1]);
            _ledger.Grow(leaves - 1);
        }

        var check = await StartAsync();
        _keptFrom = TestLedger.Time + (15 * Second);
        await check.ExpireAsync(_ledger.Tree, default);
        Assert.Equal([6, 7], _copy.Files.NamesIn("seals").Select(name => name[^1] - '0').Order());
        var (reader, start) = (new LedgerReader(_ledger.Tree, new([])), _ledger.Leaves[0].When);
        Assert.Equal(256, await reader.FindSinceAsync(start.AddSeconds(5), default));
        Assert.Equal(1_536, await reader.FindSinceAsync(start.AddSeconds(15), default));
    }

    [Theory]
    [InlineData(256)]
    [InlineData(300)]
    public async Task Seals_from_a_wrong_time_age_from_the_reset_and_are_not_fetched_again(int wrong)
    {
        const long Day = 86_400_000_000_000;
        _ledger = TestLedger.Of(256);
        _ledger.Ahead = 365 * Day;
        _ledger.Grow(wrong).Ahead = Day;
        _keptFrom = _ledger.Leaves[(int)_ledger.Add(LeafKind.Epoch, [1])].Time;
        _ledger.Ahead = 2 * Day;
        _ledger.Grow(600);
        await (await StartAsync()).ExpireAsync(_ledger.Tree, default);
        Assert.Equal(265, FirstSeal());

        _keptFrom++;
        var restarted = await StartAsync();
        await restarted.ExpireAsync(_ledger.Tree, default);
        Assert.Null(_copy.Files.Read("seals/001"));
        await restarted.StepAsync(_ledger.Tree, default);
        Assert.Equal(256 + wrong + 10, FirstSeal());

        long FirstSeal() =>
            Enumerable.Range(0, 3).SelectMany(bundle => _copy.Files.ReadBodies(bundle, ofSeals: true)).Min(body => body.Index);
    }

    private long BytesIn(string folder) => _copy.Files.NamesIn(folder).Sum(name => _copy.Files.Read(name)!.Length);

    private async Task<IncrementalCheck> StartAsync()
    {
        _checked.Clear();
        _repair = new(_copy.Files, new([_ledger]), (step, name) => _copy.Steps.Add((step, name)))
        {
            Keeps = leaf => leaf.Kind != LeafKind.Seal || leaf.Time >= _keptFrom,
        };
        var check = new IncrementalCheck(_copy.Files, _repair, _node.Files.PathOf("key")) { OnChecked = _checked.Add };
        await check.ResumeAsync(_ledger.Tree, default);
        await check.CheckNewAsync(_ledger.Tree, long.MaxValue, default);
        check.Save();
        return check;
    }
}
