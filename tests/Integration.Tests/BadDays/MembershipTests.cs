using System.Text.Json;
using System.Threading.Channels;
using Massif.Client;

namespace Massif.Integration.Tests.BadDays;

/// <summary>Members and keys change while events flow: nothing is lost, nothing comes twice, and senders notice nothing.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class MembershipTests : IAsyncLifetime
{
    private readonly Channel<string> _lines = Channel.CreateBounded<string>(50);
    private Task _sender = Task.CompletedTask;
    private int _sent;

    private LiveDomain It { get; } = new();

    public async Task InitializeAsync()
    {
        await It.StartAllHereAsync();
        // One connection for the whole test.
        _sender = Senders.SendAsync(It.Listener("syslog-tcp"), _lines.Reader.ReadAllAsync().ToBlockingEnumerable());
    }

    public async Task DisposeAsync()
    {
        _lines.Writer.TryComplete();
        await It.DisposeAsync();
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Two_lost_disks_one_after_the_other_are_replaced_under_load()
    {
        foreach (var id in new[] { "core4", "core3" })
        {
            using var stop = new CancellationTokenSource();
            var load = LoadAsync(stop.Token);
            await It.StopHereAsync(id);
            Directory.Delete(It.DataOf(id), recursive: true);
            await It.StartHereAsync(id); // Without its votes.
            await ChangeAsync("replace", id);
            await It.StopHereAsync(id); // It has ended by itself, because it is no longer part of the domain.
            await It.StartHereAsync(id);
            await It.ReadyAsync(id);
            await stop.CancelAsync();
            await load;
        }

        await EverythingArrivedOnceAsync("core1", "core2");
        var replicas = (await It.Client.GetStatusAsync(CancellationToken.None)).Replicas;
        Assert.All(replicas, replica => Assert.Equal((3u, "ok"), (replica.Report!.Epoch, replica.Report.VoteLog)));
        Assert.Equal(["core core4 replaced: new keys", "core core3 replaced: new keys"], await HistoryAsync());
    }

    [Fact]
    public async Task A_domain_that_lost_two_disks_is_restarted_and_nothing_is_lost()
    {
        using var stop = new CancellationTokenSource();
        var load = LoadAsync(stop.Token);
        foreach (var id in new[] { "core4", "core3" })
        {
            await It.StopHereAsync(id);
            Directory.Delete(It.DataOf(id), recursive: true);
            await It.StartHereAsync(id);
        }

        await Wait.UntilAsync(
            async () => await InProcess.RunAsync(["domain", "recover", "--domain", It.Home, "--yes"]) is { Code: 0 },
            () => "the domain cannot be restarted");
        It.ReadDescription();
        foreach (var id in new[] { "core3", "core4" })
        {
            await It.StopHereAsync(id);
            await It.StartHereAsync(id);
        }

        await It.ReadyAsync("core1", "core2", "core3", "core4");
        await stop.CancelAsync();
        await load;
        await EverythingArrivedOnceAsync("core1", "core2");
        Assert.Equal(["the domain was restarted, because its cores could not agree any more"], await HistoryAsync());
    }

    [Fact]
    public async Task A_core_and_an_edge_are_added_and_the_core_is_removed_again()
    {
        using var stop = new CancellationTokenSource();
        var load = LoadAsync(stop.Token);
        var address = It.Address;
        await ChangeAsync("add", "core", "core5", "--address", address);
        await It.StartHereAsync("core5");
        await ChangeAsync("add", "edge", "edge2", "--address", address);
        await It.StartHereAsync("edge2");
        await It.ReadyAsync("core5", "edge2");
        await ChangeAsync("remove", "core5");
        await ChangeAsync("remove", "edge2");
        await stop.CancelAsync();
        await load;
        await EverythingArrivedOnceAsync("core1", "core2", "core3", "core4");
        Assert.Equal(["core core5 added", "edge edge2 added", "core core5 removed", "edge edge2 removed"], await HistoryAsync());
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task An_edge_that_nobody_can_ask_is_removed_only_by_force()
    {
        await ChangeAsync("add", "edge", "edge2", "--address", It.Address); // It never starts.
        var (code, _, error) = await InProcess.RunAsync(["domain", "remove", "edge2", "--domain", It.Home, "--yes"]);
        Assert.Equal(1, code);
        Assert.Contains("edge2 has no link to the cores, so they do not know what is left in its spool", error, StringComparison.Ordinal);
        await ChangeAsync("remove", "edge2", "--force");
        await It.InEpochAsync();
        Assert.Equal(["edge edge2 added", "edge edge2 removed"], await HistoryAsync());
    }

    private async Task LoadAsync(CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            for (var i = 0; i < 50; i++) await _lines.Writer.WriteAsync($"<13>1 - web-1 load - - - epochs {++_sent:D7}", default);
            await RealTime.PassAsync(TimeSpan.FromMilliseconds(20), because: "the pace of the load", CancellationToken.None);
        }
    }

    private async Task ChangeAsync(params string[] arguments)
    {
        var (code, output, error) = await InProcess.RunAsync(["domain", .. arguments, "--domain", It.Home, "--yes"]);
        Assert.True(code == 0, output + error);
        It.ReadDescription();
    }

    private async Task EverythingArrivedOnceAsync(params string[] replicas)
    {
        _lines.Writer.Complete();
        await _sender.WaitAsync(Wait.Hang);
        await It.InEpochAsync();
        var expected = Enumerable.Range(1, _sent).Select(i => $"<13>1 - web-1 load - - - epochs {i:D7}").ToList();
        foreach (var lines in await It.DeliveredAsync("epochs", _sent, replicas)) Assert.Equal(expected, lines);
        await It.AgreeAsync();
    }

    private async Task<IEnumerable<string?>> HistoryAsync()
    {
        var (code, output, error) = await InProcess.RunAsync(["history", "--json", "--domain", It.Home]);
        Assert.True(code == 0, output + error);
        return output.TrimEnd().Split('\n')
            .Select(line => JsonElement.Parse(line).GetProperty("changes").EnumerateArray().First().GetString());
    }
}
