using System.Text;
using Massif.Ledger;
using Massif.Mis.Core.Ledgers;
using Massif.Reb.Protocol;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Mis.Core.Tests;

/// <summary>The way of leaves through the staging log into the files of a core, with crashes.</summary>
public sealed class LedgerKeeperTests : IDisposable
{
    private const string Origin = "massif/test/1";

    private readonly string _directory = Scratch.CreateDirectory("massif-keeper-").FullName;
    private readonly List<(byte[] Leaf, byte[] Salted)> _leaves = [];
    private MemoryDisk _disk = new();
    private LedgerStaging _staging;
    private TreeEdge _edge = new();
    private string _origin = Origin;

    public LedgerKeeperTests()
    {
        _staging = new(_disk);
        _staging.Begin(Origin, 0, _edge);
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task After_a_power_failure_the_copy_is_rebuilt_from_the_staging_log_and_the_replay()
    {
        for (var seed = 0; seed < 8; seed++)
        {
            var snapshot = Seal(40);
            _disk.Sync(0);
            await KeepAsync();
            Seal(30);
            foreach (var file in Directory.GetFiles(Path.Combine(_directory, "bodies")).Order(StringComparer.Ordinal).TakeLast(seed % 2))
                await File.AppendAllBytesAsync(file, [1, 2, 3]); // A write that the failure has cut off.
            Restart(_disk.Crash(new(seed)), snapshot, Origin, replays: true);
            await AssertCompleteAsync(await KeepAsync());
        }
    }

    [Fact]
    public async Task A_body_longer_than_a_record_arrives_whole()
    {
        Add(LeafKind.Event, new string('x', 2_500_000));
        Seal(1);
        await AssertCompleteAsync(await KeepAsync());
    }

    [Fact]
    public async Task An_erased_body_leaves_the_copy_and_the_staging_log_and_a_restart_does_not_bring_it_back()
    {
        Add(LeafKind.Alarm, "personal data");
        Seal(300);
        Add(LeafKind.Erase, null, "0");
        var snapshot = Seal(1);
        await KeepAsync(until: () => _staging.EndTurn() >= 0 && _disk.Files.Count == 1);
        Assert.DoesNotContain("personal data", Encoding.ASCII.GetString(_disk.Content(_disk.Files[0])), StringComparison.Ordinal);
        _disk.Sync(0);
        Restart(_disk.Crash(new(1)), snapshot, Origin, replays: true);
        await AssertCompleteAsync(await KeepAsync(), erased: 0);
    }

    [Fact]
    public async Task A_new_origin_replaces_the_leaves_that_a_recovery_has_dropped()
    {
        var snapshot = Seal(100);
        Seal(200);
        await KeepAsync();
        _disk.Sync(0);
        Restart(_disk.Crash(new(1)), snapshot, "massif/test/2", replays: false);
        Seal(210);
        await AssertCompleteAsync(await KeepAsync());
    }

    private void Add(string kind, string? data, params string[] fields)
    {
        byte[] salted = data is null ? [] : [.. new byte[Body.SaltLength], .. Encoding.ASCII.GetBytes(data)];
        _leaves.Add((new Leaf(kind, 1, 0, fields, data is null ? null : Digest.Of(salted)).ToBytes(), salted));
        Stage(_leaves[^1]);
    }

    private void Stage((byte[] Leaf, byte[] Salted) one)
    {
        if (_staging.NeedsBegin) _staging.Begin(_origin, 0, _edge);
        _staging.Add(_edge.Size, one.Leaf, one.Salted);
        _edge.Add(one.Leaf);
    }

    /// <summary>Adds a block, and returns the size of the tree.</summary>
    private int Seal(int alarms)
    {
        for (var i = 0; i < alarms; i++) Add(LeafKind.Alarm, $"{_origin} {_leaves.Count}");
        Add(LeafKind.Seal, "batches");
        return _leaves.Count;
    }

    /// <summary>Does what a replica does at its start: it restores a snapshot, and repeats what followed.</summary>
    private void Restart(MemoryDisk disk, int snapshot, string origin, bool replays)
    {
        (_disk, _staging, _edge, _origin) = (disk, new(disk), new(), origin);
        if (!replays) _leaves.RemoveRange(snapshot, _leaves.Count - snapshot);
        foreach (var (leaf, _) in _leaves.Take(snapshot)) _edge.Add(leaf);
        _staging.Begin(origin, snapshot, _edge);
        foreach (var one in _leaves.Skip(snapshot)) Stage(one);
    }

    /// <summary>Runs a new keeper until it has published everything. The disk is not thread-safe, so nothing is added meanwhile.</summary>
    private async Task<LedgerReader> KeepAsync(Func<bool>? until = null)
    {
        _staging.EndTurn();
        var keeper = new LedgerKeeper(_staging, new(new(_directory), [], Path.Combine(_directory, "key"), NullLogger.Instance));
        using var stop = new CancellationTokenSource();
        var run = keeper.RunAsync(stop.Token);
        await Wait.UntilAsync(() => run.IsCompleted || (keeper.Published?.SealedSize == _leaves.Count && until?.Invoke() != false));
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => run);
        return keeper.Published!.Reader;
    }

    private async Task AssertCompleteAsync(LedgerReader reader, long erased = -1)
    {
        Assert.Equal(new(_origin, _leaves.Count, _edge.ComputeRoot()), reader.Tree.Head);
        var entries = await reader.ReadAsync(0, leaf => leaf.Commitment is not null, default).ToListAsync();
        Assert.All(entries, entry => Assert.Equal(entry.Index == erased, entry.Body is null));
        var files = new LedgerFiles(_directory);
        for (var bundle = 0; bundle < reader.Tree.Bundles; bundle++)
            Assert.Distinct(files.ReadBodies(bundle, ofSeals: false, () => Assert.Fail("corrupt")).Select(body => body.Index));
    }
}
