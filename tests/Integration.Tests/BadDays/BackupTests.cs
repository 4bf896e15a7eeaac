using System.Net;

namespace Massif.Integration.Tests.BadDays;

/// <summary>Nodes are backed up while they run, are killed and deleted, and come back: every event arrives once.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class BackupTests : IAsyncLifetime
{
    private const string Marker = "backed-up";
    private readonly List<string> _sent = [];

    private LiveDomain It { get; } = new(
        options => options with { Relays = 0, PathFaults = 0 },
        it => it.Edit("edge1", "\nedge:\n", $"\nedge:\n  files: [{{name: logs, paths: [{it.At("app.log")}]}}]\n"));

    public async Task InitializeAsync()
    {
        await It.StartHereAsync(["core1", "core2", "core3"]);
        It.StartProcess("core4");
        It.StartProcess("edge1");
        await It.ReadyAsync([.. It.Cores, "edge1"]);
    }

    public async Task DisposeAsync() => await It.DisposeAsync();

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_restored_edge_loses_nothing_of_its_backup_and_sends_nothing_twice()
    {
        await SendAsync(100);
        await AllAsync(It.Cores);

        // Without a majority the next events stay in the spool, and the backup has them.
        await It.StopHereAsync("core1");
        await It.StopHereAsync("core2");
        await SendAsync(50);
        // The edge has read the last line when its sender is gone, and writes it some milliseconds later.
        await Wait.UntilAsync(() => EventLines.InSpool(It.DataOf("edge1"), _sent[^1]).Count == 1);
        await BackUpAsync("edge1", "--spool");
        await DestroyAndRestoreAsync("edge1");
        await It.StartHereAsync(["core1", "core2"]);
        await AllAsync(It.Cores);

        // The same backup again: the replicas have all of it, and more in a later incarnation.
        await SendAsync(30);
        await AllAsync(It.Cores);
        await DestroyAndRestoreAsync("edge1");
        await SendAsync(20);
        await AllAsync(It.Cores);

        // An old backup: the replicas have more of its own incarnation.
        File.Delete(It.At("edge1.tgz"));
        await BackUpAsync("edge1", "--spool");
        await SendAsync(30);
        await AllAsync(It.Cores);
        await DestroyAndRestoreAsync("edge1");
        await SendAsync(20);
        await AllAsync(It.Cores);
        await It.MetricAsync("edge1", metrics => metrics.Sum("massif_spool_lost_total") >= 1, "did not notice that its spool is old");
    }

    [Fact]
    public async Task A_restored_edge_goes_on_in_a_file_where_the_cores_have_last_seen_it()
    {
        Append(200);
        await AllAsync(It.Cores);
        var position = Path.Combine(It.DataOf("edge1"), "inputs", "logs", "position");
        var isRead = $"\"Offset\":{new FileInfo(It.At("app.log")).Length},";
        await Wait.UntilAsync(() => File.Exists(position) && File.ReadAllText(position).Contains(isRead, StringComparison.Ordinal));
        await BackUpAsync("edge1", "--spool");
        Append(100);
        await AllAsync(It.Cores);
        await DestroyAndRestoreAsync("edge1");
        Append(50); // What was read twice would be delivered before them.
        await AllAsync(It.Cores);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_restored_core_says_that_it_has_lost_its_votes_and_catches_up()
    {
        await SendAsync(100);
        await AllAsync(It.Cores);
        await BackUpAsync("core4");
        await DestroyAndRestoreAsync("core4");
        await SendAsync(100);
        await AllAsync(It.Cores);
        var (_, output, _) = await It.CommandAsync("check", "--json");
        Assert.Contains("core4 has lost its votes", output, StringComparison.Ordinal);
    }

    private async Task SendAsync(int count) => await Senders.SendAsync(It.Listener("syslog-tcp"), Next(count));

    private void Append(int count) => File.AppendAllLines(It.At("app.log"), Next(count));

    private string[] Next(int count)
    {
        var first = _sent.Count;
        string[] lines = [.. Senders.Numbered(Marker, first + count).Skip(first)];
        _sent.AddRange(lines);
        return lines;
    }

    /// <summary>Waits until each replica has as many lines as were sent, and compares them.</summary>
    private async Task AllAsync(IEnumerable<string> replicas)
    {
        foreach (var lines in await It.DeliveredAsync(Marker, _sent.Count, replicas))
            Assert.Equal(_sent, lines.Order(StringComparer.Ordinal));
    }

    private async Task BackUpAsync(string id, params string[] more)
    {
        var (code, _, error) = await InProcess.RunAsync(["backup", "-c", It.NodeFile(id), It.At(id + ".tgz"), .. more]);
        Assert.Equal((0, ""), (code, error));
    }

    private async Task DestroyAndRestoreAsync(string id)
    {
        It.Process(id).Kill();
        var home = Path.GetDirectoryName(It.NodeFile(id))!;
        Directory.Delete(home, recursive: true);
        var (code, _, error) = await InProcess.RunAsync("restore", It.At(id + ".tgz"), home);
        Assert.Equal((0, ""), (code, error));
        It.StartProcess(id);
        await Wait.UntilAsync(async () => (await It.AskAsync(id, "healthz")).Status == HttpStatusCode.OK, () => It.LastWords(id));
    }
}
