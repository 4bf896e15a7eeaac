using System.Text;

namespace Massif.Ledger.Tests;

public sealed class HolderTests : IDisposable
{
    private const string Recovered = "massif/test/2";

    private readonly TestLedger _ledger = TestLedger.Of(530);
    private readonly TestHolder _holder = new();

    public void Dispose() => _holder.Dispose();

    [Fact]
    public async Task The_log_has_the_partial_tiles_of_every_checkpoint_until_they_are_full_and_bodies_are_private()
    {
        var ledger = TestLedger.Of(20);
        Assert.True(await _holder.FollowAsync(ledger));
        Assert.False(await _holder.FollowAsync(ledger));
        Assert.Contains("log/tile/entries/000.p/10", _holder.Files.Keys);
        Assert.True(await _holder.FollowAsync(ledger.Grow(250)));
        string[] names =
        [
            "bodies/000", "bodies/001", "log/checkpoint", "log/tile/0/000", "log/tile/0/001.p/14", "log/tile/0/001.p/4",
            "log/tile/1/000.p/1", "log/tile/entries/000", "log/tile/entries/001.p/14", "log/tile/entries/001.p/4", "seals/000", "seals/001",
            "verified",
        ];
        Assert.Equal(names, _holder.Copy.Names);
        Assert.Empty(_holder.Log);
        await AssertCopyAsync(ledger);
        if (OperatingSystem.IsWindows()) return;
        foreach (var folder in Directory.GetDirectories(_holder.Copy.Directory).Where(folder => Path.GetFileName(folder) != "log"))
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute, File.GetUnixFileMode(folder));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task All_300_random_changes_are_detected_never_served_and_repaired()
    {
        await _holder.FollowAsync(_ledger);
        var (good, touched) = (_holder.Files, new HashSet<string>());
        for (var seed = 0; seed < 300; seed++)
        {
            var changed = _holder.Copy.Change(new(seed), seed % 5, [.. good.Keys]);
            touched.UnionWith(changed);
            foreach (var (name, bytes) in good.Where(file => file.Key.StartsWith("log/", StringComparison.Ordinal)))
            {
                var error = await Record.ExceptionAsync(async () => Assert.Equal(bytes, await _holder.It.ReadAsync(name[4..], default)));
                Assert.True(error is null || (error is LedgerGapException && changed.Contains(name)), $"seed {seed}: {name}: {error}");
            }

            _holder.Log.Clear();
            await (seed % 2 == 0 ? _holder.RestartAsync() : _holder.It.ScrubAsync(continuePass: true, default));
            var reported = _holder.Log.Select(line => line.Split(' ')[1].TrimEnd('.'));
            Assert.True(changed.SetEquals(reported), $"seed {seed}: {string.Join(' ', _holder.Log)}");
            var files = _holder.Files;
            Assert.Equal(good.Keys, files.Keys);
            Assert.All(good, file => Assert.True(file.Value.SequenceEqual(files[file.Key]), $"seed {seed}: {file.Key} is not repaired"));
        }

        Assert.True(touched.SetEquals(good.Keys));
    }

    [Fact]
    public async Task A_start_checks_only_what_is_beyond_the_mark_and_the_rolling_pass_finds_the_rest()
    {
        await _holder.FollowAsync(_ledger);
        _holder.Copy.Flip("bodies/000", 99);
        await _holder.ResumeAsync();
        Assert.Equal(0, _holder.Report().CorruptFiles);
        Assert.NotNull(await _holder.It.ReadAsync("checkpoint", default));
        await _holder.It.ScrubAsync(continuePass: true, default);
        Assert.Equal((1, 1), (_holder.Report().CorruptFiles, _holder.Report().RestoredFiles));
    }

    [Fact]
    public async Task A_tile_that_fails_a_read_is_repaired_and_reported_without_a_pass()
    {
        await _holder.FollowAsync(_ledger);
        _holder.Copy.Flip("log/tile/entries/000", 99);
        var corrupt = _holder.Copy.Files.Read("log/tile/entries/000");
        await Assert.ThrowsAsync<LedgerGapException>(() => _holder.It.ReadAsync("tile/entries/000", default));
        await _holder.It.ScrubAsync(continuePass: false, default);
        Assert.Equal(await _ledger.GetTileAsync(new(Tile.Entries, 0), default), await _holder.It.ReadAsync("tile/entries/000", default));
        Assert.Equal(corrupt, _holder.Copy.Files.Read("damaged/log/tile/entries/000"));
        Assert.Equal((1, 1), (_holder.Report().CorruptFiles, _holder.Report().RestoredFiles));
        Assert.Null(await _holder.It.ReadAsync("../bodies/000", default));
    }

    [Fact]
    public async Task Planted_files_are_removed_and_a_rolled_back_checkpoint_is_replaced()
    {
        await _holder.FollowAsync(_ledger);
        var old = _holder.Copy.Files.Read("log/checkpoint");
        await _holder.FollowAsync(_ledger.Grow(10));
        var good = _holder.Files;
        _holder.Copy.Files.Write("log/checkpoint", old);
        foreach (var name in new[] { "log/tile/0/000.p/1", "log/tile/0/009", "log/tile/x" }) _holder.Copy.Files.Write(name, new byte[32]);
        await _holder.RestartAsync();
        Assert.Equal(good, _holder.Files);
        Assert.Contains("damaged/log/tile/0/000.p/1", _holder.Copy.Names);
    }

    [Fact]
    public async Task A_checkpoint_without_f_plus_1_cosignatures_is_rejected()
    {
        var (own, other) = (TestHolder.Domain.Sign(_ledger.Tree.Head, "core1"), new LedgerDomain("other").Sign(_ledger.Tree.Head, "core2"));
        _holder.Cores = _ledger;
        var error = await Assert.ThrowsAsync<LedgerGapException>(
            () => _holder.It.FollowAsync(own with { Signatures = [.. own.Signatures, other.Signatures[1]] }, default));
        Assert.Contains("1 of the 2 required", error.Message, StringComparison.Ordinal);
        Assert.Empty(_holder.Copy.Names);
    }

    [Theory]
    [InlineData(10, null)]
    [InlineData(230, null)]
    [InlineData(600, null)]
    [InlineData(10, Recovered)]
    [InlineData(600, Recovered)]
    public async Task A_fork_is_rejected_and_both_checkpoints_are_kept(int more, string? origin)
    {
        await _holder.FollowAsync(_ledger);
        var (good, fork) = (_holder.Files, TestLedger.Of(300).Grow(more, "forged"));
        if (origin is not null) fork.Recover(origin);
        var error = await Assert.ThrowsAsync<LedgerForkException>(() => _holder.FollowAsync(fork));
        Assert.Contains($"whose first {Math.Min(530, 300 + more)} have the root", error.Message, StringComparison.Ordinal);
        Assert.Equal(good, _holder.Files);
        var folder = Path.GetDirectoryName(_holder.Copy.Names.Single(name => name.EndsWith("/reason", StringComparison.Ordinal)));
        Assert.Equal(_ledger.Tree.Head, Checkpoint.Parse(_holder.ReadText($"{folder}/endorsed"))!.Head);
        var offered = Checkpoint.Parse(_holder.ReadText($"{folder}/offered"))!;
        Assert.Equal(fork.Tree.Head, offered.Head);
        Assert.Null(Policy.Parse(_holder.ReadText($"{folder}/policy")).Check(offered));
        await _holder.RestartAsync();
        Assert.Equal(_ledger.Tree.Head, _holder.Report().Head);
        Assert.NotNull(_holder.Report().Fork);
    }

    [Fact]
    public async Task Deleting_the_copy_or_the_record_does_not_make_the_holder_endorse_a_fork()
    {
        await _holder.FollowAsync(_ledger);
        var fork = _holder.Cores = TestLedger.Of(300).Grow(600, "forged");
        _holder.State.Flip("checkpoint", 20);
        await _holder.RestartAsync();
        await Assert.ThrowsAsync<LedgerForkException>(() => _holder.FollowAsync(fork));
        Directory.Delete(_holder.Copy.Files.PathOf("log"), recursive: true);
        await Assert.ThrowsAsync<LedgerGapException>(_holder.RestartAsync);
        await Assert.ThrowsAsync<LedgerForkException>(() => _holder.FollowAsync(fork));
    }

    [Fact]
    public async Task Cores_that_lag_are_no_fork_and_an_unrelated_origin_is_one()
    {
        await _holder.FollowAsync(_ledger);
        await Assert.ThrowsAsync<LedgerGapException>(() => _holder.FollowAsync(TestLedger.Of(520)));
        Assert.Null(_holder.It.Fork);
        var renamed = TestHolder.Domain.Sign((_holder.Cores = _ledger).Tree.Head with { Origin = Recovered }, "core1", "core2");
        var error = await Assert.ThrowsAsync<LedgerForkException>(() => _holder.It.FollowAsync(renamed, default));
        Assert.Contains("records no recovery", error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(250)]
    [InlineData(512)]
    [InlineData(530)]
    public async Task A_recovery_is_followed_and_the_entries_that_it_drops_stay_provable(int kept)
    {
        await _holder.FollowAsync(_ledger);
        var next = TestLedger.Of(kept).Recover(Recovered).Grow(290);
        Assert.True(await _holder.FollowAsync(next));
        await AssertCopyAsync(next);
        Assert.Equal(kept < 530, Assert.Single(_holder.Log).Contains($"entries {kept} to 529", StringComparison.Ordinal));
        await Assert.ThrowsAsync<LedgerGapException>(() => _holder.FollowAsync(_ledger));
        var folder = Assert.Single(Directory.GetDirectories(_holder.Copy.Files.PathOf("evidence")));
        Assert.Equal(_ledger.Tree.Head, Checkpoint.Parse(await File.ReadAllTextAsync($"{folder}/log/checkpoint"))!.Head);
        if (kept == 530) return;
        var (checkpoint, reader) = await TestHolder.OpenAsync(folder);
        Assert.Equal(530 - kept, await reader.ReadAsync(0, _ => true, default).CountAsync(entry => entry.Body is not null));
        var (proof, _) = await CopyReader.ProveAsync(checkpoint, reader, LeafKind.Alarm, "alarm-528", default);
        Assert.Equal("alarm-528", ProofVerifier.Verify(proof, Policy.Parse(await File.ReadAllTextAsync($"{folder}/policy"))).Id);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task An_interruption_at_any_request_loses_nothing_and_is_not_reported_as_corruption(bool isRecovery)
    {
        var next = isRecovery ? TestLedger.Of(250).Recover(Recovered).Grow(600) : TestLedger.Of(530).Grow(600);
        for (var (requests, isDone) = (0, false); !isDone; requests++)
        {
            using var holder = new TestHolder();
            await holder.FollowAsync(_ledger);
            holder.RequestsLeft = requests;
            isDone = await Record.ExceptionAsync(() => holder.FollowAsync(next)) is not OperationCanceledException;
            holder.RequestsLeft = int.MaxValue;
            await holder.RestartAsync();
            await holder.FollowAsync(next);
            await AssertCopyAsync(next, holder);
            Assert.DoesNotContain(holder.Log, line => line.Contains("corrupt", StringComparison.Ordinal));
            if (!isRecovery) continue;
            var (_, old) = await TestHolder.OpenAsync(Directory.GetDirectories(holder.Copy.Files.PathOf("evidence"))[0]);
            Assert.Equal(280, await old.ReadAsync(0, _ => true, default).CountAsync(entry => entry.Body is not null));
        }
    }

    [Fact]
    public async Task An_erasure_is_applied_and_the_copy_then_proves_only_the_other_entries()
    {
        await _holder.FollowAsync(_ledger);
        _ledger.AddErasure(123);
        await _holder.FollowAsync(_ledger);
        Assert.DoesNotContain(_holder.Copy.Files.ReadBodies(0, ofSeals: false), body => body.Index == 123);
        var (checkpoint, reader) = await TestHolder.OpenAsync(_holder.Copy.Directory);
        Task<(Proof Proof, long Unread)> ProveAsync(string id) => CopyReader.ProveAsync(checkpoint, reader, LeafKind.Alarm, id, default);
        await Assert.ThrowsAsync<LedgerGapException>(() => ProveAsync("alarm-123"));
        await Assert.ThrowsAsync<LedgerGapException>(() => ProveAsync("alarm-"));
        Assert.Equal("alarm-122", ProofVerifier.Verify((await ProveAsync("alarm-122")).Proof, TestHolder.Domain.Policy).Id);
        Assert.Equal(0, (await ProveAsync("alarm-122")).Unread);
        _holder.Copy.Files.Delete("bodies/002");
        Assert.Equal(16, (await ProveAsync("alarm-122")).Unread);
    }

    [Fact]
    public async Task A_restricted_holder_keeps_only_its_channel_and_is_complete()
    {
        using var customer = new TestHolder("customer");
        var own = _ledger.Add(LeafKind.Event, Encoding.UTF8.GetBytes("own"), "events", "0");
        _ledger.Add(LeafKind.Event, Encoding.UTF8.GetBytes("other"), "payments", "1");
        await customer.FollowAsync(_ledger);
        var (_, reader) = await TestHolder.OpenAsync(customer.Copy.Directory);
        Assert.Equal(own, (await reader.ReadAsync(0, _ => true, default).SingleAsync(entry => entry.Body is not null)).Index);
        Assert.Equal(0, customer.It.Incomplete);
    }

    [Fact]
    public async Task The_copy_of_another_holder_is_not_taken_over()
    {
        using var other = new TestHolder("holder2");
        await other.FollowAsync(_ledger);
        _holder.Copy.Files.Write("log/checkpoint", other.Copy.Files.Read("log/checkpoint"));
        await Assert.ThrowsAsync<InvalidDataException>(_holder.RestartAsync);
    }

    private async Task AssertCopyAsync(TestLedger ledger, TestHolder? holder = null)
    {
        var (checkpoint, reader) = await TestHolder.OpenAsync((holder ?? _holder).Copy.Directory);
        Assert.Equal(ledger.Tree.Head, checkpoint.Head);
        Assert.Equal(ledger.Bodies.Count, await reader.ReadAsync(0, _ => true, default).CountAsync(entry => entry.Body is not null));
    }
}
