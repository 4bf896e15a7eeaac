using System.Text;
using Massif.Archive;
using Massif.Contracts;
using Massif.Ledger;
using Massif.Mis.Core.Ledgers;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Mis.Core.Tests.Cold;

/// <summary>A ledger has three full bundles. Each leaf seals one batch, whose seq is its index.</summary>
public sealed class ColdSealsTests : IDisposable
{
    private const int Size = (3 * Tile.FullWidth) + 5;

    private readonly string _home = Scratch.CreateDirectory("massif-seals-").FullName;
    private readonly DateTimeOffset _start = DateTimeOffset.UtcNow.AddDays(-10);
    private readonly MemoryStore _store = new();
    private int _cores;

    public void Dispose()
    {
        _store.Dispose();
        Directory.Delete(_home, recursive: true);
    }

    [Fact]
    public async Task Cores_share_one_locked_copy_and_keep_the_newest_lists()
    {
        Core one = await MovedAsync(), other = Create(localBytes: Create().Files.Read("seals/002")!.Length * 3 / 2);
        await other.Cold.StepAsync(false, default);
        Assert.Equal(["seals/003"], one.Local);
        Assert.Equal(["seals/002", "seals/003"], other.Local);
        Assert.Equal(3, _store.Objects.Count);
        Assert.All(_store.Objects.Values, bytes => Assert.Empty(BundleSeals.Unpack(bytes)));
        Assert.All(_store.Locks.Values, until => Assert.InRange(until!.Value, _start.AddDays(30), _start.AddDays(31)));
        await one.AssertCompleteAsync();
    }

    [Theory]
    [InlineData("is down")]
    [InlineData("read back")]
    [InlineData("ignored the lock")]
    public async Task Nothing_leaves_for_a_faulty_store(string error)
    {
        (_store.IsDown, _store.AltersUploads, _store.DropsLocks) = (error == "is down", error == "read back", error == "ignored the lock");
        var core = await MovedAsync();
        Assert.Contains(error, core.Cold.Error, StringComparison.Ordinal);
        Assert.Equal(4, core.Local.Count);
    }

    [Fact]
    public async Task An_outage_is_neither_absence_nor_damage()
    {
        Core core = await MovedAsync(), added = Create([core, await MovedAsync()], isEmpty: true);
        _store.IsDown = true;
        Assert.Contains("is down", Assert.Throws<LedgerGapException>(() => core.Find(7)).Message, StringComparison.Ordinal);
        await Assert.ThrowsAsync<LedgerGapException>(() => core.Files.GetBodiesAsync(0, ofSeals: true, default));
        Assert.Equal([Size - 1], core.Find(Size - 1));
        await core.CheckAsync();
        await added.CheckAsync();
        Assert.Equal((0, 0, null, 3), (core.Scrubber.Incomplete, core.Scrubber.Corrupt, core.Cold.Error, added.Scrubber.Incomplete));
        _store.IsDown = false;
        await core.AssertCompleteAsync();
    }

    [Fact]
    public async Task A_new_core_adopts_what_two_list_without_reading_it()
    {
        var added = Create([await MovedAsync(), await MovedAsync()], isEmpty: true);
        foreach (var bytes in _store.Objects.Values) bytes[20] ^= 1;
        await added.CheckAsync();
        Assert.Null(added.Cold.Error);
        Assert.Equal(["seals/003"], added.Local);
        foreach (var bytes in _store.Objects.Values) bytes[20] ^= 1;
        await added.AssertCompleteAsync();
    }

    [Fact]
    public async Task What_only_one_core_lists_is_verified_in_the_store()
    {
        var wrong = await MovedAsync();
        (MovedSeals.Read(wrong.Files, 0)! with { Subjects = "" }).Write(wrong.Files);
        var added = Create([wrong], isEmpty: true);
        await added.CheckAsync();
        Assert.Equal(["seals/003"], added.Local);
        await added.AssertCompleteAsync();
    }

    [Fact]
    public async Task An_object_with_other_lists_is_reported_and_replaced_from_another_core()
    {
        var core = await MovedAsync([Create()]);
        _store.Objects[MovedSeals.Read(core.Files, 0)!.Name] = _store.Objects[MovedSeals.Read(core.Files, 1)!.Name];
        Assert.Throws<LedgerGapException>(() => core.Find(7));
        Assert.Contains("lost or altered", core.Cold.Error, StringComparison.Ordinal);
        for (var i = 0; i < 2; i++) await core.Cold.StepAsync(false, default);
        Assert.Equal((null, 1, 4), (core.Cold.Error, core.Local.Count, _store.Objects.Count));
        await core.AssertCompleteAsync();
    }

    [Fact]
    public async Task A_comparison_finds_lost_seals_which_stay_known_until_they_are_written_off_or_back()
    {
        var core = await MovedAsync();
        var name = MovedSeals.Read(core.Files, 1)!.Name;
        _store.IsDown = true;
        Assert.NotNull(await core.Cold.CompareAsync(default));
        Assert.Equal(0, core.Cold.CountLost());

        _store.IsDown = false;
        Assert.True(_store.Objects.TryRemove(name, out var bytes));
        Assert.Null(await core.Cold.CompareAsync(default));
        var loss = Assert.Single((await core.Cold.ListLossesAsync(default)).Losses);
        Assert.Equal((256UL, 511UL, TimeSpan.FromSeconds(510)), (loss.First, loss.Last, loss.Until - loss.Since));
        core.Cold.Lost.Save();
        Assert.Equal([1], new LostSeals($"{core.Files.Name}.lost").All);

        core.Cold.WriteOffs = () => new([new(loss, "gone", "ann", default, 1)], 1);
        Assert.Equal(0, core.Cold.CountLost());
        Assert.True(core.Cold.Lost.Overlaps(loss.First, loss.Last));
        Assert.False(core.Cold.Lost.Overlaps(0, loss.First - 1));
        _store.Objects[name] = bytes;
        Assert.Null(await core.Cold.CompareAsync(default));
        Assert.Empty(core.Cold.Lost.All);
    }

    [Fact]
    public async Task A_comparison_finds_seals_that_are_overwritten_or_archived()
    {
        var core = await MovedAsync();
        var name = MovedSeals.Read(core.Files, 0)!.Name;
        _store.Objects[name] = new byte[_store.Objects[name].Length];
        _store.Archived.Add(MovedSeals.Read(core.Files, 2)!.Name);
        Assert.Null(await core.Cold.CompareAsync(default));
        Assert.Equal([0, 2], core.Cold.Lost.All);
    }

    [Fact]
    public async Task Seals_count_as_locked_only_once_the_older_ones_are()
    {
        var core = await MovedAsync();
        var restarted = Restart(core, new byte[32]);
        _store.Locks.Clear();
        _store.DropsLocks = true;
        Assert.Null(await restarted.CompareAsync(default));
        Assert.False(restarted.AreLocked);
        _store.DropsLocks = false;
        Assert.Null(await restarted.CompareAsync(default));
        Assert.Equal((true, 3), (restarted.AreLocked, _store.Locks.Count));
    }

    [Fact]
    public async Task Seals_whose_key_is_lost_can_be_written_off()
    {
        var restarted = Restart(await MovedAsync(), [.. Enumerable.Repeat((byte)1, 32)]);
        Assert.Null(await restarted.CompareAsync(default));
        var loss = Assert.Single((await restarted.ListLossesAsync(default)).Losses);
        restarted.WriteOffs = () => new([new(loss, "gone", "ann", default, 1)], 1);
        await restarted.StepAsync(false, default);
        Assert.Equal((767UL, null), (loss.Last, restarted.Error));
    }

    [Fact]
    public async Task A_recovery_into_a_cold_bundle_brings_its_lists_back()
    {
        var core = await MovedAsync();
        Follow(core.Scrubber, 300, isEmpty: true);
        await core.CheckAsync();
        Assert.Null(MovedSeals.Read(core.Files, 1));
        Assert.Equal(300 - Tile.FullWidth, core.Files.ReadBodies(1, ofSeals: true).Count());
    }

    [Fact]
    public async Task Lists_are_deleted_once_no_core_has_their_events()
    {
        Core other = Create(firstArchived: 300), core = Create([other], firstArchived: 600);
        await core.Cold.StepAsync(false, default);
        await core.CheckAsync();
        Assert.Equal(["cold/002"], core.Files.NamesIn("cold"));
        _store.Locks.Clear();
        await core.Cold.StepAsync(sweeps: true, default);
        Assert.Equal(3, _store.Objects.Count); // The other core does not know its needs yet.
        await other.CheckAsync();
        await core.Cold.StepAsync(sweeps: true, default);
        Assert.Equal(2, _store.Objects.Count);
        Assert.Equal([600], core.Find(600));
    }

    private async Task<Core> MovedAsync(Core[]? peers = null)
    {
        var core = Create(peers);
        await core.Cold.StepAsync(false, default);
        return core;
    }

    private ColdSeals Restart(Core core, byte[] key)
    {
        var shelf = new ColdShelf(new(_store, () => [key]) { ObjectLock = true }, 30);
        return new(core.Scrubber, shelf, new((_, _) => Task.FromResult<ColdSealsResponse?[]>([]), 1), localBytes: 0);
    }

    private Core Create(Core[]? peers = null, bool isEmpty = false, long localBytes = 0, ulong firstArchived = 0)
    {
        var (home, others, now) = (Path.Combine(_home, $"{++_cores}"), peers ?? [], DateTimeOffset.UtcNow);
        var scrubber = new LedgerScrubber(new(home), [.. others.Select(peer => peer.Files)], $"{home}.key", NullLogger.Instance)
        {
            Retention = () => new([(now, 0)], firstArchived, now),
        };
        var shelf = new ColdShelf(new(_store, () => [new byte[32]]) { ObjectLock = true }, 30);
        var cold = new ColdSeals(scrubber, shelf, new(ListAsync, 1), localBytes) { Lost = new($"{home}.lost") };
        cold.Attach();
        Follow(scrubber, Size, isEmpty);
        return new(scrubber, cold);

        async Task<ColdSealsResponse?[]> ListAsync(long first, CancellationToken cancel) =>
            await Task.WhenAll(others.Select(peer => peer.Cold.ListAsync(first, cancel)));
    }

    private void Follow(LedgerScrubber scrubber, int size, bool isEmpty)
    {
        var edge = new TreeEdge();
        for (var index = 0u; index < size; index++)
        {
            var (time, salt) = (_start.AddSeconds(2 * index).ToUnixTimeSeconds() * 1_000_000_000, new byte[Body.SaltLength]);
            var line = Encoding.ASCII.GetBytes(new SealedBatch(index + 1, time, new("edge1", 7, index, 0), 2_000, []) { Salt = salt }.Line);
            byte[] salted = [.. salt, .. line];
            if (!isEmpty) scrubber.Files.AppendBodies(index / Tile.FullWidth, ofSeals: true, [new(index, salted)]);
            var leaf = new Leaf(LeafKind.Seal, time, index + 1, Seal.FieldsOf(index + 1, line), Massif.Reb.Protocol.Digest.Of(salted));
            edge.Add(leaf.ToBytes(), (tile, bytes) => scrubber.Files.Write(LedgerFiles.NameOf(tile), bytes));
        }

        scrubber.Reset(hasSkipped: false, rewritten: 0);
        scrubber.Follow(new("massif/test/1", edge, scrubber.ReadOwnAsync));
    }

    private sealed record Core(LedgerScrubber Scrubber, ColdSeals Cold)
    {
        public LedgerFiles Files => Scrubber.Files;

        public List<string> Local => [.. Files.NamesIn("seals").Order(StringComparer.Ordinal)];

        public Task CheckAsync() => Scrubber.RunRoundAsync(() => TimeSpan.Zero, default);

        public List<long> Find(int seq) => [.. new SubjectIndex(Files).Find($"edge1/7/{seq}/0", Size, default)];

        public async Task AssertCompleteAsync()
        {
            Assert.Equal([7], Find(7));
            var seals = new LedgerReader(Scrubber.Tree!, new([Files])).ReadSealsAsync(0, default);
            Assert.Equal(Size, await seals.CountAsync(seal => seal.Batches is [_]));
        }
    }
}
