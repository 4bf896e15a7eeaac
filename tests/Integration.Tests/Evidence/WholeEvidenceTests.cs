using System.Text.Json;
using System.Text.RegularExpressions;
using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Events;

namespace Massif.Integration.Tests.Evidence;

[Trait(Tier.Name, Tier.System)]
public sealed class WholeEvidenceTests
{
    private const string Rules = """
        rules:
          - {id: burst, version: 1, title: Burst, where: event.outcome == failure, key: [source.ip], threshold: 5}
          - {id: names, version: 1, title: Names, where: user.name starts_with u, key: [source.ip], distinct: user.name, threshold: 10}
          - {id: kept, version: 1, title: Kept, where: user.name == kept, key: [source.ip], threshold: 5, keep: 1y}
        """;

    private static readonly DateTime Logged = DateTime.UtcNow.AddHours(-1);

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_record_has_all_events_of_an_attack_of_any_size()
    {
        await using var it = await StartAsync(hasArchive: true);
        int[] sizes = [5, 17, 45, 90, 91, 100, 101, 140, 3_000];
        foreach (var (index, size) in sizes.Index())
        {
            var listener = it.Listener(size == 91 ? "replay" : "syslog-tcp");
            await Senders.SendAsync(listener, Attack(index, size, i => size is 45 or 140 ? $"u{i / 2}" : "root"));
        }

        await Senders.SendAsync(it.Listener("syslog-tcp"), Attack(99, 80, _ => "kept"));
        foreach (var (index, size) in sizes.Index())
        {
            var (output, folder) = await KeepAndExportAsync(it, await AlarmAsync(it, "burst", index, size));
            Assert.Equal(size, File.ReadLines(Path.Combine(folder, "events.jsonl")).Count());
            Assert.DoesNotContain("WARNING: Events", output, StringComparison.Ordinal);
            Assert.DoesNotMatch("omit|Events (that|of)", await File.ReadAllTextAsync(Path.Combine(folder, "README.txt")));
        }

        // A rule keeps the unlisted events too. On a slow machine, the later revisions go into a second record.
        var alarm = await AlarmAsync(it, "kept", 99, 80);
        var record = await new EvidenceClient(it.Client).WaitAsync(
            new KeepRequest(alarm, [alarm]).Subject(), RecordState.Safe, default);
        var manifest = record.Header!.ReadManifest()!;
        Assert.Equal((manifest.Unlisted, 0), (record.UnlistedEvents ?? 0L, manifest.Missing));
        Assert.True(manifest.Unlisted > 0 && manifest.Events > manifest.Unlisted);
        Assert.DoesNotContain("cannot keep", await RunAsync(it, "evidence", "show", record.Id), StringComparison.Ordinal);
        await RunAsync(it, "evidence", "export", record.Id, "--out", it.At("rule"));
        Assert.DoesNotContain("not in this record", await File.ReadAllTextAsync(it.At("rule/README.txt")), StringComparison.Ordinal);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_record_counts_the_events_that_no_archive_has()
    {
        await using var it = await StartAsync(hasArchive: false);
        await Senders.SendAsync(it.Listener("syslog-tcp"), Attack(1, 90, i => $"u{i}"));
        await AlarmAsync(it, "names", 1, 90);
        var (output, folder) = await KeepAndExportAsync(it, await AlarmAsync(it, "burst", 1, 90));
        var manifest = ApiJson.TryRead<EvidenceManifest>(await File.ReadAllBytesAsync(Path.Combine(folder, "manifest.json")))!;
        Assert.True(manifest.Missing > 0);
        Assert.Equal(90, manifest.Events + manifest.Missing);
        foreach (var text in new[] { output, await File.ReadAllTextAsync(Path.Combine(folder, "README.txt")) })
            Assert.Contains($"did not fit: {manifest.Missing}.", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Many_events_become_several_requests_that_each_fit()
    {
        var ids = Enumerable.Range(0, 40_000).Select(i => new EventId(new('e', 40), ulong.MaxValue, (ulong)(1 + (i / 500)), 2 * (i % 500)));
        var parts = KeepRequests.Split(ids.Select(id => KeyValuePair.Create($"{id}", 1_000)), listed: 100, lacking: 0);
        Assert.Equal(ids.Select(id => $"{id}"), parts.SelectMany(part => part));
        Assert.All(parts, part => Assert.InRange(part.Sum(range => range.Length + 3), 1, 400_000));
    }

    private static IEnumerable<string> Attack(int attacker, int size, Func<int, string> user) => Enumerable.Range(0, size).Select(i =>
        $"<38>{Logged:s}Z db-{attacker} sshd[{i}]: Failed password for {user(i)} from 198.51.{attacker}.9 port {1024 + i} ssh2");

    private static async Task<LiveDomain> StartAsync(bool hasArchive)
    {
        var it = new LiveDomain(options => options with { Replicas = 1, Relays = 0 }, made =>
        {
            if (hasArchive) return;
            var file = File.ReadAllText(made.NodeFile("core1"));
            if (!file.Contains("\n  archive:", StringComparison.Ordinal)) file = Regex.Replace(file, "\ncore:", "$0\n  archive:");
            File.WriteAllText(made.NodeFile("core1"), Regex.Replace(file, "\n  archive:.*", "$0\n    enabled: false"));
        });
        await it.StartAllHereAsync();
        await File.WriteAllTextAsync(it.At("new.yaml"), Rules);
        string[][] commands = [["rules", "apply", it.At("new.yaml")], ["domain", "add", "operator", "ann", "--role", "analyst"]];
        foreach (var command in commands)
        {
            var (code, output, error) = await InProcess.RunAsync([.. command, "--yes", "--domain", it.Home]);
            Assert.True(code == 0, output + error);
        }

        await it.NextEpochAsync();
        return it;
    }

    private static async Task<string> AlarmAsync(LiveDomain it, string rule, int attacker, int count)
    {
        AlarmInfo? alarm = null;
        await Wait.UntilAsync(
            async () => (alarm = (await it.Client.GetAlarmsAsync(default)).Alarms
                .FirstOrDefault(one => one.Rule == rule && one.Key[0].Value == $"198.51.{attacker}.9"))?.Count == count,
            () => $"{rule} with the count {count}: {alarm?.Json}");
        return alarm!.Id;
    }

    private static async Task<(string Output, string Folder)> KeepAndExportAsync(LiveDomain it, string alarm)
    {
        var kept = await RunAsync(it, "incident", "keep", alarm, "--json");
        var record = JsonElement.Parse(kept.Split('\n')[0]).GetProperty("id").GetString()!;
        return (kept + await RunAsync(it, "evidence", "export", record, "--out", it.At(record)), it.At(record));
    }

    // An analyst generates no RSA key, which would take long. Exports then have no signature, and the exit code 1.
    private static async Task<string> RunAsync(LiveDomain it, params string[] arguments)
    {
        var (_, output, error) = await Task.Run(() =>
            InProcess.RunAsync([.. arguments, "--domain", Path.Combine(it.Home, "clients", "ann")]));
        return output + error;
    }
}
