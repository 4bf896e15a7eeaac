using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Vault;
using NSec.Cryptography;
using Xunit.Abstractions;

namespace Massif.Integration.Tests.Evidence;

/// <summary>The cores' side of resilient storage, on real nodes.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class ResilientStorageTests(ITestOutputHelper output)
{
    private const string Marker = "topsecretmarker";

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_record_outlives_journal_and_archive_and_a_damaged_piece_is_rebuilt()
    {
        await using var it = await StartAsync(replicas: 4);
        var alarm = await RaiseAsync(it);
        await Senders.SendAsync(it.Listener("syslog-tcp"), Senders.Numbered(Marker, 1_000));
        string[] found = [];
        await Wait.UntilAsync(
            async () => (found = (await it.CommandAsync("search", Marker, "--json")).Output.TrimEnd().Split('\n')).Length == 1_000,
            () => "lines are missing");
        var ids = found.Select(line => EventId.Parse(JsonElement.Parse(line).GetProperty("event.id").GetString()!))
            .OrderBy(id => (id.Seq, id.Index)).ToList();
        var record = await KeepAsync(it, alarm, $"{ids[0]}..{ids[^1]}");
        await Wait.UntilAsync(() => it.Cores.All(core => PiecesOf(it, core).Length == 1));
        var pieces = it.Cores.Select(core => File.ReadAllBytes(PiecesOf(it, core)[0])).ToList();
        Assert.InRange(pieces.Sum(piece => piece.Length), 2 * record.Bytes, 2.02 * record.Bytes);
        Assert.All(pieces, piece => Assert.DoesNotContain(Marker, Encoding.Latin1.GetString(piece), StringComparison.Ordinal));
        Assert.Null(await PieceClient.GetAsync(it.Client, "core1", record.Id, default));
        var damaged = PiecesOf(it, "core1")[0];
        await KeepAsync(it, alarm, $"{ids[1]}..{ids[^1]}");

        var segments = it.Cores.SelectMany(core => Directory.GetFiles(it.DataOf(core), "journal-*.log")).ToList();
        Assert.NotEmpty(segments);
        await Wait.UntilAsync(
            async () =>
            {
                var last = RandomNumberGenerator.GetString("ghijklmnop", 16);
                var noise = Enumerable.Range(0, 1_000).Select(_ => $"<14>1 - h a - - - {RandomNumberGenerator.GetHexString(6_000)}");
                await Senders.SendAsync(it.Listener("syslog-tcp"), noise.Append($"<14>1 - h a - - - {last}"));
                await PrintsAsync(it, last, "search", last, "--json");
                return !segments.Exists(File.Exists);
            },
            () => "the journal still has the events");
        var archived = await KeepAsync(it, alarm, [.. ids.Select(id => $"{id}")]);
        foreach (var core in it.Cores)
        {
            await it.StopHereAsync(core);
            Directory.Delete(Path.Combine(it.DataOf(core), "archive"), recursive: true);
        }

        await File.WriteAllBytesAsync(damaged, pieces[0][..^1]);
        await it.StartHereAsync(it.Cores);
        await it.ReadyAsync(it.Cores);
        await it.MetricAsync("core1", all => all.Sum("massif_vault_rebuilt_pieces_total") > 0, "the piece is not rebuilt");
        Assert.Equal(pieces[0], await File.ReadAllBytesAsync(damaged));
        Assert.True((await KeepAsync(it, alarm, $"{ids[0]}")).Header!.ReadManifest() is { Events: 0, Missing: > 1 });
        var events = await ReadAsync(it, record, "core1", "core4");
        Assert.Equal(1_000, events.Count(line => line.Contains(Marker, StringComparison.Ordinal)));
        Assert.Equal(events[1..], (await ReadAsync(it, archived, "core2", "core3"))[1..]); // The first line has the salt.
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Records_are_recoded_when_f_grows_and_force_cannot_destroy_them()
    {
        await using var it = await StartAsync(replicas: 1);
        var record = await KeepAsync(it, await RaiseAsync(it));
        await RunAsync(it, "domain", "add", "core", "core2", "core3", "core4", "--address", it.Address, "--yes");
        it.ReadDescription();
        await it.StartHereAsync(["core2", "core3", "core4"]);
        await StatusAsync(it, status => status.Lacking.Count == 0);
        await ListAsync(it, null, all => all is [{ Holders.Count: 4 }]);
        await Wait.UntilAsync(
            async () => await new CustodyClient(it.Client).GetStateAsync(default) is { Round: null, Key.Round.Holders.Count: 4 },
            () => "all cores have a key share");
        await Wait.UntilAsync(() => PiecesOf(it, "core1").Length == 1);
        Assert.Contains("Failed password", (await ReadAsync(it, record, "core3", "core4"))[0], StringComparison.Ordinal);
        await it.StopHereAsync("core2");
        await it.StopHereAsync("core3");
        await PrintsAsync(it, "does not override", "domain", "replace", "core1", "--yes", "--force");
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_flood_stops_at_the_quota_of_its_rule_and_only_a_release_deletes_pieces()
    {
        await using var it = await StartAsync(replicas: 4);
        var first = await KeepAsync(it, await RaiseAsync(it));
        await DecideAsync(
            it, DecisionKind.Retention, new RetentionDecision(Limits: EvidenceLimits.Default with { Rule = new(100, 1 << 30) }));
        await DecideAsync(it, DecisionKind.Rules,
            "rules: [{id: each, version: 1, title: Each, where: exists source.ip, key: [source.ip], close_seconds: 0, keep: 1s}]\n");
        await Senders.SendAsync(
            it.Listener("syslog-tcp"), Enumerable.Range(0, 2_000).Select(i => Senders.BruteForce($"198.18.{i >> 8}.{i & 255}").First()));
        await Wait.UntilAsync(() => it.Cores.All(core => PiecesOf(it, core).Length >= 101));
        await StatusAsync(it, status => status is { Used.Records: 101, Building: 0, Lacking: [], Rejected: [{ Count: 1_900 }] });
        await PrintsAsync(it, "rule/each: 1,900 not kept", "check");
        var all = await ListAsync(it, null, records => records.Count == 101);
        await PrintsAsync(it, "1 alarm and 1 event,", "evidence", "show", all[0].Id);
        await Wait.UntilAsync(() => all[0].Until.AddSeconds(1) < DateTimeOffset.UtcNow);
        await DecideAsync(it, DecisionKind.Retention, new RetentionDecision([.. all.Select(one => one.Id).Except([first.Id])]));
        await Wait.UntilAsync(() => it.Cores.All(core => PiecesOf(it, core).Length == 1));
        Assert.NotEmpty(await ReadAsync(it, first, "core1", "core2"));
    }

    [Fact]
    public async Task A_lost_key_is_replaced_on_request_and_the_alarm_is_kept_again()
    {
        await using var it = await StartAsync(replicas: 1);
        var request = new KeepRequest("case", [await RaiseAsync(it)]);
        var first = await KeepAgainAsync();
        await it.StopHereAsync("core1");
        File.Delete(new ShareFile(it.DataOf("core1")).Location);
        await it.StartHereAsync("core1");
        await PrintsAsync(it, "massif evidence replace-key", "check");
        await PrintsAsync(it, "generating a new key", "evidence", "replace-key", "--yes");
        var second = await KeepAgainAsync();
        Assert.NotEqual(first.Id, second.Id);
        Assert.Contains("Failed password", (await ReadAsync(it, second, "core1"))[0], StringComparison.Ordinal);

        Task<EvidenceRecord> KeepAgainAsync() =>
            new EvidenceClient(it.Client).KeepAsync(request, text => DecideAsync(it, DecisionKind.Evidence, text), default);
    }

    private static async Task<LiveDomain> StartAsync(int replicas)
    {
        var it = new LiveDomain(options => options with { Replicas = replicas, Relays = 0, PathFaults = 0, DiskLimitMebibytes = 32 });
        await it.StartAllHereAsync();
        return it;
    }

    private static async Task<string> RaiseAsync(LiveDomain it)
    {
        await Senders.SendAsync(it.Listener("syslog-tcp"), Senders.BruteForce("203.0.113.9").Take(5)); // No later revision.
        await it.AgreeAsync(alarms: 1);
        string? id = null;
        await Wait.UntilAsync(
            async () => (id = (await it.Client.GetAlarmsAsync(default)).Alarms is [var one, ..] ? one.Id : null) is not null,
            () => "an alarm");
        return id!;
    }

    private async Task<EvidenceRecord> KeepAsync(LiveDomain it, string alarm, params string[] events)
    {
        var (request, watch) = (new KeepRequest("case", [alarm], Events: events), Stopwatch.StartNew());
        await DecideAsync(it, DecisionKind.Evidence, new EvidenceDecision(request));
        var record = (await ListAsync(it, request.Subject(), all => all is [var one] && one.Holders.Count == it.Cores.Count()))[0];
        output.WriteLine($"on all cores after {watch.ElapsedMilliseconds} ms: {record.Header!.Manifest}");
        return record;
    }

    private static async Task<IReadOnlyList<EvidenceRecord>> ListAsync(
        LiveDomain it, string? match, Func<IReadOnlyList<EvidenceRecord>, bool> holds)
    {
        EvidencePage? page = null;
        await Wait.UntilAsync(
            async () => (page = await it.Client.QueryAsync(EvidenceApi.List, new(Match: match), default)) is not null
                && holds(page.Records),
            () => ApiJson.Write(page));
        return page!.Records;
    }

    private static Task PrintsAsync(LiveDomain it, string expected, params string[] arguments)
    {
        var printed = "";
        return Wait.UntilAsync(
            async () => (printed = await RunAsync(it, arguments)).Contains(expected, StringComparison.Ordinal), () => printed);
    }

    private static async Task<string[]> ReadAsync(LiveDomain it, EvidenceRecord record, params string[] cores)
    {
        using var reader = Key.Create(KeyAgreementAlgorithm.X25519);
        var read = new ReadRequest(record.Id, Convert.ToBase64String(reader.PublicKey.Export(KeyBlobFormat.RawPublicKey)));
        await DecideAsync(it, DecisionKind.Evidence, new EvidenceDecision(Read: read));
        var joiner = new PieceJoiner(record.Header!);
        foreach (var core in cores)
        {
            byte[]? piece = null;
            await Wait.UntilAsync(
                async () => (piece = await PieceClient.GetAsync(it.Client, core, record.Id, default)) is not null, () => core);
            joiner.Add(core, piece);
        }

        var answers = await new CustodyClient(it.Client).CollectAsync(read.CustodyId(), reader, _ => true, Wait.Hang, default);
        return Encoding.UTF8.GetString(RecordCodec.Open(record.Header!, joiner.Ciphertext, answers.Key).Files[1].Content.Span).Split('\n');
    }

    private static async Task DecideAsync(LiveDomain it, string kind, object text)
    {
        var pem = await File.ReadAllTextAsync(Path.Combine(it.Home, "clients", "operator", "key.pem"));
        Assert.True(OperatorKeys.TryReadSignatureKey(pem, out var key));
        using (key) Assert.Empty(await DecisionMaker.MakeAsync(it.Client, it.Description, kind, "operator", key, $"{text}", default));
    }

    private static Task StatusAsync(LiveDomain it, Func<EvidenceStatus, bool> holds)
    {
        EvidenceStatus? status = null;
        return Wait.UntilAsync(
            async () => (status = await it.Client.QueryAsync(EvidenceApi.Status, Empty.Value, default)) is not null && holds(status),
            () => ApiJson.Write(status));
    }

    private static string[] PiecesOf(LiveDomain it, string core) =>
        Directory.GetFiles(Path.Combine(it.DataOf(core), Piece.DirectoryName), $"*{Piece.Extension}");

    private static async Task<string> RunAsync(LiveDomain it, params string[] arguments)
    {
        var (code, printed, error) = await it.TryAsync(arguments);
        return code == 0 ? printed : printed + error;
    }
}
