using System.Diagnostics;
using System.Net;
using System.Security.Cryptography;
using Massif.Client;
using Massif.Contracts;

namespace Massif.Integration.Tests.BadDays;

/// <summary>A full disk: senders wait, no accepted event is lost, and work continues when there is room.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class DiskFullTests
{
    private const int Lines = 12_000;
    private const int LineBytes = 1_000;
    private const long Mebibyte = 1024 * 1024;

    [Fact]
    public async Task At_the_spools_limit_tcp_senders_wait_datagrams_are_counted_and_all_goes_on_when_there_is_room()
    {
        await using var domain = new LiveDomain(
            options => options with { Relays = 0 },
            made => made.Edit("edge1", "spool_limit_mib: 10240", "spool_limit_mib: 1"));
        await domain.StartHereAsync("edge1");
        var sender = Senders.SendAsync(domain.Listener("syslog-tcp"), Senders.Numbered("full", Lines, LineBytes));
        await FullAsync(domain);
        var taken = (await domain.MetricsAsync("edge1")).Sum("massif_events_received_total");
        Assert.False(sender.IsCompleted);
        Assert.InRange(taken, 900, Lines - 1_000);
        Assert.InRange((await domain.MetricsAsync("edge1")).Sum("massif_spool_bytes"), Mebibyte, 6 * Mebibyte);
        await Wait.UntilAsync(
            async () =>
            {
                await Senders.SendDatagramAsync(domain.Listener("syslog-udp"), "<13>no room for this");
                return (await domain.MetricsAsync("edge1")).Sum("massif_listener_datagrams_dropped_total", ("reason", "edge_full")) > 0;
            },
            () => "no datagram was counted as dropped");

        await domain.StartHereAsync(domain.Cores);
        await sender;
        foreach (var lines in await domain.DeliveredAsync("full", Lines, domain.Cores))
            Assert.Equal(Senders.Numbered("full", Lines, LineBytes), lines);
        await domain.ReadyAsync("edge1");
        await domain.DeliveredAsync("syslog-udp lost", 1, "core1"); // The loss is reported as an event.
    }

    [Fact]
    public async Task A_stop_while_the_spool_is_full_ends_and_loses_nothing_that_was_taken()
    {
        await using var domain = new LiveDomain(
            options => options with { Relays = 0 },
            made => made.Edit("edge1", "spool_limit_mib: 10240", "spool_limit_mib: 1"));
        await domain.StartHereAsync("edge1");
        var sender = Senders.SendAsync(domain.Listener("syslog-tcp"), Senders.Numbered("halted", Lines, LineBytes));
        await FullAsync(domain);
        var taken = (int)(await domain.MetricsAsync("edge1")).Sum("massif_events_received_total");
        await domain.StopHereAsync("edge1");
        await Assert.ThrowsAnyAsync<IOException>(() => sender);

        await domain.StartHereAsync(["edge1", .. domain.Cores]);
        await domain.ReadyAsync("edge1");
        foreach (var lines in await domain.DeliveredAsync("halted", taken, domain.Cores))
            Assert.Equal(Senders.Numbered("halted", lines.Count - 1, LineBytes), lines[..^1]); // The last line may be incomplete.
    }

    [TmpfsFact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task When_the_file_system_of_the_spool_is_full_tcp_senders_wait_until_there_is_room()
    {
        await using var domain = new LiveDomain(
            options => options with { Relays = 0 },
            made => made.Edit("edge1", "stop_at_free_percent: 5 ", "stop_at_free_percent: 50"));
        await using var disk = await Tmpfs.MountAsync(domain.DataOf("edge1"), 16);
        await domain.StartHereAsync("edge1");
        var sender = Senders.SendAsync(domain.Listener("syslog-tcp"), Senders.Numbered("room", Lines, LineBytes));
        await FullAsync(domain);
        // The last lines may be in the buffers of the kernel. The delivery below shows that they waited there.
        await disk.ResizeAsync(64);
        await domain.StartHereAsync(domain.Cores);
        await sender;
        foreach (var lines in await domain.DeliveredAsync("room", Lines, domain.Cores))
            Assert.Equal(Senders.Numbered("room", Lines, LineBytes), lines);
        await domain.StopHereAsync("edge1");
    }

    [TmpfsFact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_file_system_smaller_than_a_file_of_the_spool_fills_and_empties_again()
    {
        // A twentieth of 12 MiB is less than the batches that are on their way to the disk.
        await using var domain = new LiveDomain(
            options => options with { Relays = 0 },
            made => made.Edit("edge1", "stop_at_free_percent: 5 ", "stop_at_free_percent: 25"));
        await using var disk = await Tmpfs.MountAsync(domain.DataOf("edge1"), 12);
        await domain.StartHereAsync("edge1");
        const int Many = 3 * Lines;
        var sender = Senders.SendAsync(domain.Listener("syslog-tcp"), Senders.Numbered("small", Many, LineBytes));
        await FullAsync(domain);
        await domain.StartHereAsync(domain.Cores);
        await sender.WaitAsync(Wait.Hang);
        foreach (var lines in await domain.DeliveredAsync("small", Many, domain.Cores))
            Assert.Equal(Senders.Numbered("small", Many, LineBytes), lines);
        await domain.ReadyAsync("edge1");
        await domain.StopHereAsync("edge1");
    }

    [TmpfsFact]
    public async Task A_batch_of_which_the_disk_takes_only_a_part_is_completed_when_there_is_room()
    {
        await using var domain = new LiveDomain(
            options => options with { Relays = 0 },
            made => made.Edit("edge1", "stop_at_free_percent: 5 ", "stop_at_free_percent: 0 "));
        var data = domain.DataOf("edge1");
        await using var disk = await Tmpfs.MountAsync(data, 0.25);
        await domain.StartHereAsync("edge1");
        // The edge accepts input while an eighth is free, which is 32 KiB. The long line cannot be packed, and is larger than the rest.
        await File.WriteAllBytesAsync(Path.Combine(data, ".ballast"), new byte[new DriveInfo(data).AvailableFreeSpace - (48 * 1024)]);
        string[] lines = [.. Senders.Numbered("torn", 3)];
        lines[1] += Convert.ToBase64String(RandomNumberGenerator.GetBytes(45_000));
        await Senders.SendAsync(domain.Listener("syslog-tcp"), lines[..2]);
        await Wait.UntilAsync(() => new DriveInfo(data).AvailableFreeSpace == 0);
        await FullAsync(domain);
        Assert.DoesNotContain(lines[1], EventLines.InSpool(data, "torn"));

        await disk.ResizeAsync(16);
        await Senders.SendAsync(domain.Listener("syslog-tcp"), lines[2..]);
        await Wait.UntilAsync(() => EventLines.InSpool(data, "torn").Count >= lines.Length);
        await domain.StopHereAsync("edge1");
        Assert.Equal(lines, EventLines.InSpool(data, "torn"));
    }

    [TmpfsFact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task When_the_file_system_of_one_replica_is_full_the_others_go_on_and_it_follows_when_there_is_room()
    {
        await using var domain = new LiveDomain(
            options => options with { Relays = 0 },
            made => made.Edit("core4", "stop_at_free_percent: 5 ", "stop_at_free_percent: 50"));
        await using var disk = await Tmpfs.MountAsync(domain.DataOf("core4"), 16);
        await domain.StartHereAsync([.. domain.Cores, "edge1"]);
        await domain.ReadyAsync([.. domain.Cores, "edge1"]);
        const int Many = 2 * Lines;
        await Senders.SendAsync(domain.Listener("syslog-tcp"), Senders.Numbered("log", Many, LineBytes));
        foreach (var lines in await domain.DeliveredAsync("log", Many, domain.Cores.SkipLast(1)))
            Assert.Equal(Senders.Numbered("log", Many, LineBytes), lines);
        await Wait.UntilAsync(
            async () => (await ReportAsync(domain, "core4")).DiskTrouble?.Contains("Free up disk space", StringComparison.Ordinal) == true,
            () => "core4 does not say that its disk is full");
        Assert.True(DurableOf(await ReportAsync(domain, "core4")) < DurableOf(await ReportAsync(domain, "core1")));

        await disk.ResizeAsync(128);
        await Wait.UntilAsync(
            async () => await ReportAsync(domain, "core4") is { DiskTrouble: null } report
                && DurableOf(report) == DurableOf(await ReportAsync(domain, "core1")),
            () => "core4 does not follow");
        Assert.Equal(Senders.Numbered("log", Many, LineBytes), await domain.LinesAsync("core4", "log"));
        await domain.AgreeAsync();
        await domain.StopHereAsync("core4");
    }

    private static async Task<ReplicaReport> ReportAsync(LiveDomain domain, string replica)
    {
        ReplicaStatus? said = null;
        await Wait.UntilAsync(
            async () =>
            {
                said = (await domain.Client.GetStatusAsync(CancellationToken.None)).Replicas.Single(one => one.Id == replica);
                return said.Report is not null; // On a busy machine a replica may refuse to answer for a moment.
            },
            () => $"{replica} reports nothing: {said?.Note}");
        return said!.Report!;
    }

    private static ulong DurableOf(ReplicaReport report) => report.Streams.Single(stream => stream.Class == 0).Durable;

    private static Task FullAsync(LiveDomain domain) => Wait.UntilAsync(
        async () => await domain.AskAsync("edge1", "readyz") is { Status: HttpStatusCode.ServiceUnavailable } answer
            && answer.Text.Contains("spool is full", StringComparison.Ordinal),
        () => "the spool does not become full");

    /// <summary>A file system with a fixed size.</summary>
    private sealed class Tmpfs : IAsyncDisposable
    {
        private readonly string _path;

        private Tmpfs(string path) => _path = path;

        public static async Task<Tmpfs> MountAsync(string path, double mebibytes)
        {
            Directory.CreateDirectory(path);
            string[] arguments = ["-t", "tmpfs", "-o", $"size={(long)(mebibytes * Mebibyte)},mode=0700", "massif-test", path];
            Assert.Equal(0, (await Shell.RunAsync("mount", arguments)).Code);
            return new(path);
        }

        public async Task ResizeAsync(int mebibytes) =>
            Assert.Equal(0, (await Shell.RunAsync("mount", ["-o", $"remount,size={mebibytes}m", _path])).Code);

        public async ValueTask DisposeAsync() => await Shell.RunAsync("umount", ["--lazy", _path]);
    }

    /// <summary>A test that needs to mount a file system: root in a machine or container that allows it.</summary>
    [AttributeUsage(AttributeTargets.Method)]
    private sealed class TmpfsFactAttribute : FactAttribute
    {
        public TmpfsFactAttribute()
        {
            if (!CanMount.Value) Skip = "mounting a tmpfs needs root and the right to mount";
        }

        private static Lazy<bool> CanMount { get; } = new(() =>
        {
            var place = Directory.CreateTempSubdirectory("massif-mount-").FullName;
            try
            {
                string[] arguments = ["-t", "tmpfs", "-o", "size=1m", "massif-test", place];
                using var mount = Process.Start(new ProcessStartInfo("mount", arguments) { RedirectStandardError = true })!;
                mount.WaitForExit();
                if (mount.ExitCode != 0) return false;
                using var unmount = Process.Start("umount", [place]);
                unmount.WaitForExit();
                return true;
            }
            finally
            {
                Directory.Delete(place);
            }
        });
    }
}
