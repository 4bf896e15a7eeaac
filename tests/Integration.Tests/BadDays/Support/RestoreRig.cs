using System.Text.Json;
using Massif.Backup;
using Massif.Client;
using Massif.Provisioning;

namespace Massif.Integration.Tests.BadDays;

/// <summary>A domain with a backup directory, and the steps of losing and restoring it.</summary>
internal sealed class RestoreRig(Func<DomainMakerOptions, DomainMakerOptions> change, Action<LiveDomain>? edit = null) : IAsyncDisposable
{
    public LiveDomain It { get; } = new(options => change(options with { Relays = 0, PathFaults = 0 }), edit);

    public string Backup => It.At("backup");

    public string Identity => It.At("backup.key");

    public List<string> Nodes => [.. It.Description.Members.Select(node => node.Id)];

    public Manifest Manifest => SignedManifest.Read(Path.Combine(Backup, "manifest"))!.Content;

    public async Task<string> CreateRecipientAsync()
    {
        Assert.Equal(0, (await Shell.RunAsync("age-keygen", ["-o", Identity])).Code);
        return (await Shell.RunAsync("age-keygen", ["-y", Identity])).LastLine;
    }

    public async Task FailsAsync(string reason, params string[] arguments)
    {
        var (code, output, error) = await It.TryAsync(arguments);
        Assert.True(code == 1 && error.Contains(reason, StringComparison.Ordinal), $"{code}: {output}{error}");
    }

    /// <summary>Sends numbered lines, and returns their events once they can be searched.</summary>
    public async Task<string[]> SendAsync(string marker, int count)
    {
        await Senders.SendAsync(It.Listener("syslog-tcp"), Senders.Numbered(marker, count));
        string[] found = [];
        await Wait.UntilAsync(async () => (found = await SearchAsync(marker)).Length == count, () => $"{found.Length} lines of {marker}");
        return found;
    }

    public async Task<string[]> SearchAsync(string marker) =>
        (await It.CommandAsync("search", marker, "--json")).Output.Split('\n', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Raises an alarm and keeps it. Returns the IDs of the alarm and of the record.</summary>
    public async Task<(string Alarm, string Record)> KeepAlarmAsync()
    {
        await Senders.SendAsync(It.Listener("syslog-tcp"), Senders.BruteForce("203.0.113.9").Take(5));
        var alarm = "";
        await Wait.UntilAsync(
            async () => (alarm = (await It.Client.GetAlarmsAsync(default)).Alarms is [var one, ..] ? one.Id : "") != "", () => "no alarm");
        await It.RunAsync("incident", "keep", alarm);
        return (alarm, (await new Client.EvidenceClient(It.Client).ListAsync(null, default)).Single().Id);
    }

    public async Task BackUpNodesAsync()
    {
        foreach (var node in Nodes)
        {
            string[] spool = node == "edge1" ? ["--spool"] : [];
            Assert.Equal(0, (await InProcess.RunAsync(["backup", "-c", It.NodeFile(node), It.At($"{node}.tgz"), .. spool])).Code);
        }
    }

    public async Task StopAsync(IEnumerable<string> nodes)
    {
        foreach (var node in nodes) await It.StopHereAsync(node);
    }

    /// <summary>Deletes nodes, and starts them from their backups.</summary>
    public async Task LoseAsync(IEnumerable<string> nodes)
    {
        await StopAsync(nodes);
        await StartFromBackupsAsync(nodes);
    }

    /// <summary>Replaces the directories of stopped nodes with their backups, and starts them.</summary>
    public async Task StartFromBackupsAsync(IEnumerable<string> nodes)
    {
        foreach (var node in nodes)
        {
            var home = Path.GetDirectoryName(It.NodeFile(node))!;
            Directory.Delete(home, recursive: true);
            Assert.Equal(0, (await InProcess.RunAsync("restore", It.At($"{node}.tgz"), home)).Code);
        }

        await It.StartHereAsync(nodes);
    }

    public string FileOf(Part part) => Path.Combine(Backup, "parts", part.Sha256[..2], part.Sha256);

    public static string IdOf(string json) => JsonElement.Parse(json).GetProperty("event.id").GetString()!;

    public ValueTask DisposeAsync() => It.DisposeAsync();
}
