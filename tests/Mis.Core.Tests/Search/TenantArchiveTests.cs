using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Core.Keeping;
using Massif.Mis.Core.Search;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Mis.Core.Tests;

public sealed class TenantArchiveTests : IDisposable
{
    private static readonly DomainTenant Acme = new(1, "acme"), Beta = new(2, "beta"), Idle = new(3, "idle");

    private readonly string _directory = Scratch.CreateDirectory("massif-tenants-").FullName;
    private readonly FakeReplica _replica = new("core1");
    private ulong _seq;
    private ulong _reported;
    private long _limitBytes = long.MaxValue;
    private DomainTenant? _holder;
    private volatile IReadOnlyList<ushort>? _full;

    // A batch has as many events as the number of its tenant, plus one.
    public TenantArchiveTests() => _replica.LieInFeed = part => part with
    {
        Entries = [.. part.Entries.Select(entry => entry with { Tenant = (ushort)(entry.Batch!.Batch.Count - 1) })],
    };

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task Each_batch_goes_to_its_tenant_and_an_idle_one_has_no_gap_and_no_file_after_a_restart()
    {
        Deliver(DomainTenant.Default, Acme, Beta, Acme);
        await RunAsync([Acme, Beta, Idle], keeper => Assert.Equal([1, 4, 3, 0], EventsOf(keeper)));

        for (ulong seq = 1; seq <= _seq; seq++) _replica.Forget(seq);
        Deliver(Beta);
        await RunAsync([Acme, Beta, Idle], keeper =>
        {
            Assert.Equal([1, 4, 6, 0], EventsOf(keeper));
            Assert.All(keeper.Archives.All, own => Assert.Equal((1UL, 0), (own.Archive.Range.First, own.Gaps.Count)));
        });
        Assert.Empty(Directory.EnumerateFileSystemEntries(DirectoryOf(Idle)));
    }

    [Fact]
    public async Task After_a_crash_between_the_blocks_and_the_record_of_progress_no_event_is_stored_twice()
    {
        var progress = Path.Combine(_directory, "tenants.json");
        Deliver(Acme);
        await RunAsync([Acme, Beta], _ => { });
        var earlier = await File.ReadAllBytesAsync(progress);
        Deliver(DomainTenant.Default, Acme, Beta);
        await RunAsync([Acme, Beta], _ => { });

        await File.WriteAllBytesAsync(progress, earlier);
        Directory.Delete(DirectoryOf(Beta), recursive: true);
        await RunAsync([Acme, Beta], keeper => Assert.Equal([1, 4, 3], EventsOf(keeper)));
    }

    [Fact]
    public async Task The_lost_files_of_a_tenant_are_a_gap_that_only_it_and_the_provider_see()
    {
        Deliver(Acme, Beta);
        await RunAsync([Acme, Beta], _ => { });
        Directory.Delete(DirectoryOf(Acme), recursive: true);

        await RunAsync([Acme, Beta], keeper =>
        {
            var gap = Assert.Single(keeper.Complete(new(), Acme).Gaps);
            Assert.Equal(gap.Last + 1, keeper.Archives.Find("acme")!.Archive.Range.First);
            Assert.Empty(keeper.Complete(new(), Beta).Gaps);
            Assert.Null(keeper.Complete(new(), Beta).Tenants);
            Assert.Equal([gap], keeper.Complete(new()).Gaps);
            Assert.Equal(new("acme", Gaps: 1), Assert.Single(keeper.Complete(new()).Tenants!));
        });
    }

    [Fact]
    public async Task The_first_tenant_lacks_nothing_and_a_domain_without_one_has_no_new_file()
    {
        Deliver(DomainTenant.Default);
        await RunAsync([], _ => { });
        Assert.Empty(Directory.EnumerateFileSystemEntries(_directory, "tenants*"));

        _replica.Forget(1);
        Deliver(Acme);
        await RunAsync([Acme], keeper => Assert.Equal((1UL, 2), (keeper.Archives.Find("acme")!.Archive.Range.First, EventsOf(keeper)[1])));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_archive_of_a_removed_tenant_is_deleted_unless_it_is_held(bool isHeld)
    {
        Deliver(Acme, Beta);
        await RunAsync([Acme, Beta], _ => { });
        Deliver(Acme, Beta);

        await RunAsync([Acme with { IsRemoved = true }, Beta], keeper => Assert.Equal([0, 6], EventsOf(keeper)), isHeld);
        Assert.Equal(isHeld, Directory.Exists(DirectoryOf(Acme)));
    }

    [Fact]
    public void A_tenant_that_grows_gets_only_the_free_room_and_at_most_its_quota()
    {
        const long Gib = 1024 * 1024 * 1024, Budget = 100 * Gib;
        var shares = new ArchiveShares();
        ArchiveDemand[] all = [new(0, 80 * Gib, null), new(1, 0, null), new(2, 0, 5 * Gib)];
        Assert.Equal(94 * Gib, shares.Grant(0, Budget, all));

        all[1] = all[1] with { Bytes = 500 * Gib };
        Assert.Equal(80 * Gib, Budget - shares.Grant(1, Budget, all) - shares.Grant(2, Budget, all));
        Assert.Equal(80 * Gib, shares.Grant(0, Budget, all));

        // The room of a file that it has evicted stays with it.
        all[0] = all[0] with { Bytes = (80 * Gib) - (Gib / 16) };
        shares.Grant(0, Budget, all);
        Assert.Equal(15 * Gib, shares.Grant(1, Budget, all));
        Assert.Equal(5 * Gib, shares.Grant(2, Budget, all));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(200)]
    public void New_tenants_take_room_from_a_full_core_only_as_they_store_events(int added)
    {
        const long Gib = 1024 * 1024 * 1024, Budget = 10 * Gib;
        var shares = new ArchiveShares();
        List<ArchiveDemand> all = [new(0, 5 * Gib, null), new(1, Gib, null)];
        all[0] = all[0] with { Bytes = shares.Grant(0, Budget, all) }; // It grows until its next turn.
        all.AddRange(Enumerable.Range(2, added).Select(tenant => new ArchiveDemand((ushort)tenant, 0, null)));
        Assert.All(all.AsEnumerable().Reverse(), one => Assert.True(shares.Grant(one.Tenant, Budget, all) >= one.Bytes));

        all[2] = all[2] with { Bytes = Gib / 100 };
        Assert.True(shares.Grant(2, Budget, all) >= all[2].Bytes);
        var ofOthers = shares.Grant(0, Budget, all) + shares.Grant(1, Budget, all);
        Assert.InRange(ofOthers, Budget - (Gib / 100) - 2, Budget - (Gib / 100));
    }

    [Fact]
    public async Task Only_the_tenant_whose_hold_leaves_no_room_is_full_and_it_loses_nothing()
    {
        Deliver(DomainTenant.Default, Acme, Beta);
        await RunAsync([Acme, Beta], _ => Assert.Empty(_full!));
        (_limitBytes, _holder) = (6, Acme);
        await RunAsync([Acme, Beta], keeper => Assert.Equal(2, EventsOf(keeper)[1]));
        Assert.Equal([Acme.Number], _full);
        _holder = null;
        await RunAsync([Acme, Beta], _ => Assert.Empty(_full!));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task An_archive_that_cannot_be_written_or_opened_withdraws_nothing_also_after_a_restart(bool isOpened)
    {
        Deliver(DomainTenant.Default, Acme);
        await RunAsync([Acme, Beta], _ => { });
        var obstruction = isOpened ? Path.Combine(DirectoryOf(Beta), "00000000000000000001.new") : DirectoryOf(Beta);
        Directory.Delete(DirectoryOf(Beta));
        if (isOpened) Directory.CreateDirectory(obstruction);
        else await File.WriteAllTextAsync(obstruction, "");
        Deliver(Beta);

        using var shared = new OpenArchive();
        var pauses = false;
        var keeper = new ArchiveKeeper(_replica, new(_directory, 36_500, _limitBytes), TimeProvider.System, NullLogger.Instance)
        {
            Tenants = [Acme, Beta],
            Shared = shared,
            IsColumnar = true,
            IsLimiting = () => true,
            OnOutOfSpace = isOut => pauses = isOut,
        };
        for (var attempt = 0; attempt < 2; attempt++)
        {
            await Assert.ThrowsAnyAsync<SystemException>(() => keeper.RunAsync(default));
            Assert.Equal([1, 2], keeper.Archives.All.Take(2).Select(CountOf));
            Assert.Contains(obstruction, keeper.Error, StringComparison.Ordinal);
            Assert.Equal((true, !isOpened), (pauses, keeper.Error!.Contains("not open", StringComparison.Ordinal)));
        }

        if (isOpened) Directory.Delete(obstruction);
        else File.Delete(obstruction);
        using var stop = new CancellationTokenSource();
        var run = keeper.RunAsync(stop.Token);
        await Wait.UntilAsync(() => run.IsCompleted || keeper.Error is null);
        await stop.CancelAsync();
        await run;
        Assert.Equal([1, 2, 3], keeper.Archives.All.Select(CountOf));

        static int CountOf(TenantArchive own)
        {
            var count = 0;
            own.Archive.View.Export(new(1, own.Archive.Range.Last), _ => count++, default);
            return count;
        }
    }

    [Fact]
    public void On_a_filling_disk_only_the_tenants_wait_that_take_more_than_their_share()
    {
        long[] sizes = [1, 80, 12];
        var (filling, roomy) = (new Archive.ArchiveSpace(FreeBytes: 7 << 20, TotalBytes: 100 << 20), 8 << 20);
        Assert.Equal([false, true, false], sizes.Select(size => Crowds(filling, size << 20)));
        Assert.False(Crowds(filling with { FreeBytes = roomy }, 80 << 20));
        Assert.False(ArchiveTidier.CrowdsOthers(filling, 1 << 20, [1 << 20, 0])); // Other files fill the disk.

        bool Crowds(Archive.ArchiveSpace space, long bytes) => ArchiveTidier.CrowdsOthers(space, bytes, sizes.Select(size => size << 20));
    }

    private static long[] EventsOf(ArchiveKeeper keeper) => [.. keeper.Archives.All.Select(own => own.Archive.Range.Events)];

    private string DirectoryOf(DomainTenant tenant) => Path.Combine(_directory, "tenants", tenant.Name);

    private void Deliver(params DomainTenant[] tenants)
    {
        foreach (var tenant in tenants) _replica.Deliver(++_seq, FakeReplica.Logins(10 * (long)_seq, tenant.Number + 1));
    }

    /// <summary>Starts a keeper, waits until it has stored the whole feed, and stops it after a check.</summary>
    private async Task RunAsync(DomainTenant[] tenants, Action<ArchiveKeeper> check, bool isHeld = false)
    {
        var (end, _) = await _replica.OpenFeed(Contracts.OutputContent.Events).FindAsync(null, default);
        using var stop = new CancellationTokenSource();
        (_reported, _full) = (0, null);
        var holds = new HoldsResponse([new("case", DateTimeOffset.UnixEpoch, "ann", DateTimeOffset.UnixEpoch, [])], 1);
        var keeper = new ArchiveKeeper(_replica, new(_directory, 36_500, _limitBytes), TimeProvider.System, NullLogger.Instance)
        {
            Tenants = tenants,
            IsColumnar = true,
            HasSegments = true,
            IsLimiting = () => true,
            IsHeld = (_, _) => Task.FromResult(isHeld),
            HoldsOf = tenant => tenant == _holder ? new StateHolds(() => holds, () => true) : null,
            OnFull = (full, _) => Task.FromResult(_full = full),
            OnProgress = (next, _, _) =>
            {
                Volatile.Write(ref _reported, next);
                return Task.CompletedTask;
            },
        };
        var run = keeper.RunAsync(stop.Token);
        try
        {
            // The first report can come before each archive has had its turn.
            bool HasReported() => _holder is null ? tenants.Length == 0 || _full is not null : _full is [_, ..];
            await Wait.UntilAsync(() => run.IsCompleted || (Volatile.Read(ref _reported) >= end && HasReported()));
            if (!run.IsCompleted) check(keeper);
        }
        finally
        {
            await stop.CancelAsync();
            await run;
        }
    }
}
