namespace Massif.Ledger.Tests;

public sealed class RepairTests : IDisposable
{
    private readonly TestLedger _ledger = TestLedger.Of(530);
    private readonly TestCopy _copy = new();

    public void Dispose() => _copy.Dispose();

    [Fact]
    public async Task An_empty_copy_is_filled_and_a_second_pass_changes_nothing()
    {
        await _copy.FillAsync(_ledger);
        _copy.Files.Sync();
        string[] names =
        [
            "bodies/000", "bodies/001", "bodies/002", "log/tile/0/000", "log/tile/0/001", "log/tile/0/002.p/18", "log/tile/1/000.p/2",
            "log/tile/entries/000", "log/tile/entries/001", "log/tile/entries/002.p/18", "seals/000", "seals/001", "seals/002",
        ];
        Assert.Equal(names, _copy.Names);
        Assert.Equal(names.Select(name => (RepairStep.Restored, name)), _copy.Steps.OrderBy(step => step.Name, StringComparer.Ordinal));
        Assert.Equal(530, await CountTrueBodiesAsync(await _copy.OpenAsync(_ledger.Tree.Head)));
        _copy.Steps.Clear();
        await _copy.FillAsync(_ledger);
        Assert.Empty(_copy.Steps);
    }

    [Fact]
    public async Task A_copy_is_a_source_for_another_and_serves_bodies_beyond_one_response()
    {
        for (var i = 0; i < 3; i++) _ledger.Add(LeafKind.Event, new byte[LedgerFiles.ResponseBytes * 3 / 4]);
        await _copy.FillAsync(_ledger);
        Assert.Single(await _copy.Files.GetBodiesAsync(530, ofSeals: false, default));
        using var second = new TestCopy();
        var tree = (await _copy.OpenAsync(_ledger.Tree.Head)).Tree;
        Assert.Equal(0, await second.RepairFrom(_copy.Files).CheckAsync(tree, 0, default));
        var own = new LedgerSources([second.Files]);
        Assert.Equal(533, await CountTrueBodiesAsync(new(tree.With(own.FetchAsync), own)));
    }

    [Fact]
    [Trait(Tier.Name, Tier.FastAndDeep)]
    public async Task Random_changes_are_never_returned_and_are_all_repaired()
    {
        await _copy.FillAsync(_ledger);
        var good = _copy.Names.ToDictionary(name => name, name => _copy.Files.Read(name)!);
        for (var seed = 0; seed < Tier.Cases(300); seed++)
        {
            var changed = _copy.Change(new(seed), seed % 5, [.. good.Keys]);
            var error = await Record.ExceptionAsync(async () => await CountTrueBodiesAsync(await _copy.OpenAsync(_ledger.Tree.Head)));
            Assert.True(error is null or LedgerGapException, $"seed {seed}: {error}");
            _copy.Steps.Clear();
            await _copy.FillAsync(_ledger);
            Assert.True(changed.SetEquals(_copy.Steps.Select(step => step.Name)), $"seed {seed}: {string.Join(", ", _copy.Steps)}");
            foreach (var (name, bytes) in good)
                Assert.True(bytes.SequenceEqual(_copy.Files.Read(name)), $"seed {seed}: {name} is not repaired");
        }
    }

    [Fact]
    public async Task A_false_body_in_an_intact_frame_is_not_returned_and_is_set_aside()
    {
        await _copy.FillAsync(_ledger);
        _copy.Files.KeepBodies(0, ofSeals: false, body => body.Index != 3);
        _copy.Files.AppendBodies(0, ofSeals: false, [_ledger.Bodies[4] with { Index = 3 }]);
        var (corrupt, reader) = (_copy.Files.Read("bodies/000"), await _copy.OpenAsync(_ledger.Tree.Head));
        Assert.Null((await reader.ReadAsync(3, default)).Body);
        _copy.Steps.Clear();
        await _copy.FillAsync(_ledger);
        Assert.Equal([(RepairStep.Corrupt, "bodies/000"), (RepairStep.Restored, "bodies/000")], _copy.Steps);
        Assert.Equal(corrupt, _copy.Files.Read("damaged/bodies/000"));
        Assert.Equal(530, await CountTrueBodiesAsync(reader));
    }

    [Fact]
    public async Task What_no_source_has_is_counted_as_incomplete()
    {
        await _copy.FillAsync(_ledger);
        _copy.Files.Delete("seals/000");
        Assert.Equal(0, await _copy.RepairFrom().CheckAsync(_ledger.Tree, 0, default));
        _copy.Files.Delete("bodies/000");
        Assert.Equal(1, await _copy.RepairFrom().CheckAsync(_ledger.Tree, 0, default));
        _copy.Flip("log/tile/entries/001", 100);
        Assert.True(await _copy.RepairFrom().CheckAsync(_ledger.Tree, 0, default) > 1);
    }

    [Fact]
    public async Task A_pass_for_an_earlier_tree_keeps_newer_bodies()
    {
        var earlier = _ledger.Tree;
        _ledger.AddAlarm("newer");
        await _copy.FillAsync(_ledger);
        _copy.Files.AppendBodies(2, ofSeals: false, [_ledger.Bodies[520]]);
        Assert.Equal(0, await _copy.RepairFrom().CheckAsync(earlier, 0, default));
        Assert.Single(_copy.Files.ReadBodies(2, ofSeals: false), body => body.Index == 520);
        Assert.Equal(531, await CountTrueBodiesAsync(await _copy.OpenAsync(_ledger.Tree.Head)));
    }

    [Fact]
    public async Task Bodies_that_a_copy_does_not_keep_are_deleted()
    {
        await _copy.FillAsync(_ledger);
        var repair = new LedgerRepair(_copy.Files, new([_ledger]), (_, name) => Assert.Fail(name)) { Keeps = leaf => leaf.Kind == "seal" };
        Assert.Equal(0, await repair.CheckAsync(_ledger.Tree, 0, default));
        Assert.Equal(53, await CountTrueBodiesAsync(await _copy.OpenAsync(_ledger.Tree.Head)));
    }

    [Theory]
    [InlineData("the partial tiles")]
    [InlineData("tile/entries/001")]
    [InlineData("bodies from entry 256 on")]
    public async Task A_source_that_serves_false_data_is_named_and_skipped(string what)
    {
        var named = new List<(string, string)>();
        var sources = new LedgerSources([new FalseSource(_ledger, what), _ledger])
        {
            OnFalseData = (who, data) => named.Add((who, data)),
            Clock = new TestClock(),
        };
        var tree = await sources.OpenAsync(_ledger.Tree.Head, default);
        Assert.Equal(0, await new LedgerRepair(_copy.Files, sources, (_, _) => { }).CheckAsync(tree, 0, default));
        Assert.Equal([("false", what)], named);
        var own = new LedgerSources([_copy.Files]) { OnFalseData = (_, data) => Assert.Fail(data) };
        Assert.Equal(530, await CountTrueBodiesAsync(new(tree.With(own.FetchAsync), own)));
    }

    [Theory]
    [InlineData(9_000, 9_000)]
    [InlineData(0, 100)]
    public async Task A_source_that_trickles_valid_data_delays_a_pass_only_briefly(int tileMs, int bodyMs)
    {
        var clock = new TestClock();
        var slow = new SlowSource(_ledger, isTile => clock.Advance(TimeSpan.FromMilliseconds(isTile ? tileMs : bodyMs)));
        var repair = new LedgerRepair(_copy.Files, new([slow, _ledger]) { Clock = clock }, (_, _) => { });
        Assert.Equal(0, await repair.CheckAsync(_ledger.Tree, 0, default));
        Assert.InRange(clock.GetElapsedTime(0).TotalSeconds, 0.1, 9);
        var alone = new LedgerSources([slow]) { Clock = clock };
        Assert.Equal(530, await CountTrueBodiesAsync(new(_ledger.Tree, alone)));
    }

    [Fact]
    public async Task The_damaged_version_of_a_file_with_seals_expires_with_them()
    {
        await _copy.FillAsync(_ledger);
        _copy.Flip("seals/000", ^1);
        await _copy.FillAsync(_ledger);
        Assert.Contains("damaged/seals/000", _copy.Names);
        var repair = new LedgerRepair(_copy.Files, new([_ledger]), (_, _) => { }) { Keeps = leaf => leaf.Kind != "seal" };
        await repair.CheckAsync(_ledger.Tree, 0, default);
        Assert.DoesNotContain(_copy.Names, name => name.Contains("seals", StringComparison.Ordinal));
    }

    /// <summary>Reads everything, and fails if anything differs from the ledger.</summary>
    private async Task<int> CountTrueBodiesAsync(LedgerReader reader)
    {
        var (next, bodies) = (0, 0);
        await foreach (var (index, leaf, body) in reader.ReadAsync(0, _ => true, default))
        {
            var expected = _ledger.Leaves[next];
            Assert.Equal(next++, index);
            Assert.True(leaf.Fields.SequenceEqual(expected.Fields) && leaf with { Fields = expected.Fields } == expected);
            if (body is not { } found) continue;
            Assert.True(found.Salted.Span.SequenceEqual(_ledger.Bodies[index].Salted.Span));
            bodies++;
        }

        Assert.Equal(_ledger.Leaves.Count, next);
        return bodies;
    }

    /// <summary>Serves a ledger with a delay, and one body per response.</summary>
    private sealed class SlowSource(TestLedger ledger, Action<bool> delay) : ILedgerSource
    {
        public string Name => "slow";

        public Task<byte[]?> GetTileAsync(Tile tile, CancellationToken cancel)
        {
            delay(true);
            return ledger.GetTileAsync(tile, cancel);
        }

        public async Task<IReadOnlyList<Body>> GetBodiesAsync(long first, bool ofSeals, CancellationToken cancel)
        {
            delay(false);
            return [.. (await ledger.GetBodiesAsync(first, ofSeals, cancel)).Take(1)];
        }
    }

    /// <summary>Serves a ledger with one well-formed but false part.</summary>
    private sealed class FalseSource(TestLedger ledger, string what) : ILedgerSource
    {
        public string Name => "false";

        public async Task<byte[]?> GetTileAsync(Tile tile, CancellationToken cancel)
        {
            var bytes = (await ledger.GetTileAsync(tile, cancel))!.ToArray();
            if (tile.Path == what || (what == "the partial tiles" && tile.Level == 1)) bytes[5] ^= 1;
            return bytes;
        }

        public async Task<IReadOnlyList<Body>> GetBodiesAsync(long first, bool ofSeals, CancellationToken cancel) =>
        [
            .. (await ledger.GetBodiesAsync(first, ofSeals, cancel))
                .Select(body => body.Index == 300 && what.StartsWith('b') ? ledger.Bodies[301] with { Index = 300 } : body),
        ];
    }
}
