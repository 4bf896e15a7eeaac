using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json;
using Massif.Archive;
using static Massif.Integration.Tests.Erasures.ErasureCommands;

namespace Massif.Integration.Tests.Erasures;

/// <summary>After an erasure in a tenant, a name is on no core's disk, in no response and in no output.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class ErasedNameTests : IAsyncLifetime
{
    private const string Own = "203.0.113.9", Shared = "203.0.113.10", Leased = "10.0.1.12";

    private const string Rules = """
        rules:
          - {id: by-user, version: 1, title: By user, where: event.outcome == failure, key: [user.name], threshold: 2,
             window_seconds: 3600}
          - {id: new-source, version: 1, title: New source, where: event.outcome == failure, key: [user.name],
             first_seen: source.ip, window_seconds: 86400}
          - {id: first-user, version: 1, title: First user, every: 10s, over: 1h, key: [host.name, last],
             search: 'source.ip:203.0.113.10 | stats max(user.name) as last by host.name'}

        """;

    private static readonly byte[] Name = Encoding.ASCII.GetBytes(Subject);

    private LiveDomain It { get; } = new(options => options with { Relays = 0, PathFaults = 0 });

    public Task InitializeAsync() => It.StartAllHereAsync();

    public async Task DisposeAsync() => await It.DisposeAsync();

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Nothing_has_the_name_once_the_erasure_is_done()
    {
        await It.AddAcmeAsync();
        await It.EditAsync("domain", "add", "gateway", "acme-out", "--address", It.Address, "--tenant", "acme", "--yes");
        await It.StartHereAsync(["acme-out"]);
        using var siem = new Socket(SocketType.Stream, ProtocolType.Tcp);
        siem.Bind(new IPEndPoint(IPAddress.Loopback, 0)); // It refuses connections until it listens.
        await AddOutputsAsync(((IPEndPoint)siem.LocalEndPoint!).Port);
        var incident = await RaiseAlarmsAsync();

        // The first state of the next epoch has the alarms, and core4 never sees it.
        await It.StopHereAsync("core4");
        await It.EditAsync("domain", "add", "operator", "reader", "--role", "analyst", "--yes");
        await It.AwaitAsync("^19\n", "search", "Failed", "--count", "--tenant", "acme");
        Assert.Contains(FindName("core1"), place => place.Contains("journal", StringComparison.Ordinal));
        Assert.Contains("archive", FindName("core1"));

        await It.InAcmeAsync("search", Subject); // Its audit records have the name.
        Assert.Contains("Events erased: 8.", await It.InAcmeAsync("erase", Subject, "--reason", "Request 14", "--yes"));
        await It.AwaitAsync("hidden +done +done +done +verifying", "erase", "status", "--tenant", "acme");
        await It.StartHereAsync("core4");
        await It.AwaitAsync("done +done +done +done +done", "erase", "status", "--tenant", "acme");

        Assert.All(It.Cores, core => Assert.Equal("", string.Join(' ', FindName(core))));
        await CheckResponsesAsync(incident);
        await CheckOutputsAsync(siem);
    }

    private static string Read(string path) => File.Exists(path) ? File.ReadAllText(path) : "";

    private static int Count(string text, string part) => text.Split('\n').Count(line => line.Contains(part, StringComparison.Ordinal));

    private async Task AddOutputsAsync(int port)
    {
        await It.InAcmeAsync("output", "add", "events", "--to", "file", $"path={It.At("out/events.jsonl")}");
        await It.InAcmeAsync("output", "add", "alarms", "--send", "alarms", "--to", "file", $"path={It.At("out/alarms.jsonl")}");
        await It.InAcmeAsync("output", "add", "siem", "--to", "syslog", "host=127.0.0.1", "protocol=tcp", $"port={port}");
        await It.InAcmeAsync("output", "pause", "events");
        await It.InAcmeAsync("output", "pause", "alarms");
    }

    /// <summary>Returns the ID of an alarm with the name in its key, and with other events. Its incident has a case.</summary>
    private async Task<string> RaiseAlarmsAsync()
    {
        await File.WriteAllTextAsync(It.At("rules.yaml"), Rules);
        await It.InAcmeAsync("rules", "add", It.At("rules.yaml"), "--yes");
        await It.SendToAcmeAsync(
        [
            $"<30>1 - gw openvpn 1 - - {Subject}/192.0.2.7:4000 MULTI_sva: pool returned IPv4={Leased}, IPv6=(Not enabled)",
            .. Attack(Own, Subject, 6), .. Attack(Shared, "root", 6), .. Attack(Shared, Subject, 1), .. Attack(Leased, "admin", 6),
        ]);
        await It.AwaitAsync($"{Leased}.*\"links\".*{Subject}", "alarm", "ls", "--json", "--tenant", "acme");
        var alarms = await It.AwaitAsync($"first-user.*{Subject}", "alarm", "ls", "--json", "--tenant", "acme");
        var scheduled = alarms.Split('\n').First(line => line.Contains("first-user", StringComparison.Ordinal));
        var id = JsonElement.Parse(scheduled).GetProperty("id").GetString()!;
        await It.InAcmeAsync("incident", "comment", id, "--text", "Looking");
        await It.InAcmeAsync("incident", "close", id, "--yes");
        Assert.Contains(Subject, await It.InAcmeAsync("search", "Failed", "--count-by", "user.name"), StringComparison.Ordinal);
        return id;
    }

    private async Task CheckResponsesAsync(string incident)
    {
        string[][] commands =
        [
            ["alarm", "ls", "--json", "--all"], ["incident", "ls", "--json", "--all"], ["incident", "ls", "--all"],
            ["incident", "show", incident],
            ["incident", "report", incident], ["fields"], ["search", "Failed"], ["search", "Failed", "--count-by", "user.name"],
            ["ledger", "ls", "--json"], ["history"],
        ];
        foreach (var command in commands)
        {
            // The provider lists the ledger of all tenants.
            var (_, output, error) = await It.TryAsync(command[0] == "ledger" ? command : [.. command, "--tenant", "acme"]);
            Assert.True(output.Length > 0, $"{string.Join(' ', command)}: {error}");
            Assert.DoesNotContain(Subject, output + error, StringComparison.Ordinal);
        }

        var alarms = await It.InAcmeAsync("alarm", "ls", "--json", "--all");
        Assert.All([Shared, Leased, incident], kept => Assert.Contains(kept, alarms, StringComparison.Ordinal));
    }

    private async Task CheckOutputsAsync(Socket siem)
    {
        // The backlog outlasts a restart, and core4 is needed for a quorum.
        await It.StopHereAsync("core1");
        await It.StartHereAsync("core1");
        await It.ReadyAsync(It.Cores);
        await It.StopHereAsync("core2");
        await It.SendToAcmeAsync(["<13>1 - web-1 app - - - afterward"]);

        await It.InAcmeAsync("output", "resume", "events");
        await It.InAcmeAsync("output", "resume", "alarms");
        var (events, alarms) = (It.At("out/events.jsonl"), It.At("out/alarms.jsonl"));
        await Wait.UntilAsync(() => Task.FromResult(Count(Read(events), "afterward") > 0), () => Read(events));
        await Wait.UntilAsync(() => Task.FromResult(Count(Read(alarms), "first-user") > 0), () => Read(alarms));
        Assert.Equal(0, Count(Read(alarms), Subject));
        foreach (var sent in new[] { Read(events), await ReceiveAsync(siem).WaitAsync(Wait.Hang) })
            Assert.Equal((12, 0, 0), (Count(sent, "Failed password"), Count(sent, Subject), Count(sent, "are missing")));

        var skipped = new List<double>();
        foreach (var core in new[] { "core1", "core3" }) skipped.Add((await It.MetricsAsync(core)).Sum("massif_output_skipped_total"));
        Assert.True(skipped.Max() >= 8);
    }

    private static async Task<string> ReceiveAsync(Socket siem)
    {
        siem.Listen();
        using var connection = await siem.AcceptAsync();
        var (received, buffer) = ("", new byte[4096]);
        while (!received.Contains("afterward", StringComparison.Ordinal))
        {
            var length = await connection.ReceiveAsync(buffer);
            Assert.NotEqual(0, length);
            received += Encoding.UTF8.GetString(buffer, 0, length).Replace("<", "\n<", StringComparison.Ordinal);
        }

        return received;
    }

    /// <summary>Returns the files of a core that have the name, and <c>archive</c> if a decompressed block has it.</summary>
    private List<string> FindName(string core)
    {
        var places = new List<string>();
        var (archive, copy) = (Path.Combine(It.DataOf(core), "archive", "tenants", "acme"), It.At($"blocks-{Guid.NewGuid()}"));
        Directory.CreateDirectory(copy);
        foreach (var file in Directory.GetFiles(It.DataOf(core), "*", SearchOption.AllDirectories))
        {
            if (TryRead(file) is not { } bytes) continue;
            if (bytes.AsSpan().IndexOf(Name) >= 0) places.Add(Path.GetRelativePath(It.DataOf(core), file));
            // Without its list of erased events, the copy hides nothing. A view opens only files with the name of a packed one.
            var name = Path.GetFileName(file).Replace(".new", ".events", StringComparison.Ordinal);
            if (Path.GetDirectoryName(file) == archive && !name.StartsWith("erased", StringComparison.Ordinal))
                File.WriteAllBytes(Path.Combine(copy, name), bytes);
        }

        var view = ArchiveView.Open(copy);
        var batches = Enumerable.Range(1, (int)view.Range.Last).SelectMany(position => view.Read((ulong)position));
        if (batches.Any(one => one.Batch.Unpack().Bytes.Span.IndexOf(Name) >= 0)) places.Add("archive");
        return places;
    }

    private static byte[]? TryRead(string file)
    {
        try
        {
            return File.ReadAllBytes(file);
        }
        catch (IOException)
        {
            return null; // It was replaced meanwhile, or is a lock.
        }
    }
}
