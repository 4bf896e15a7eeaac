using System.Text.Json;

namespace Massif.Integration.Tests.BadDays;

/// <summary>The ledger of a running domain, used through the command line.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class LedgerTests : IAsyncLifetime
{
    private const int Payments = 600; // More than two full entry bundles.

    private LiveDomain It { get; } = new();

    public Task InitializeAsync() => It.StartAllHereAsync();

    public async Task DisposeAsync() => await It.DisposeAsync();

    [Fact]
    public async Task An_alarm_and_its_event_verify_offline_and_an_erasure_leaves_other_proofs_valid()
    {
        await Senders.SendAsync(It.Listener("syslog-tcp"), Senders.BruteForce("203.0.113.9"));
        var alarm = (await EntriesAsync("alarm", 1))[0];
        var (id, body) = (IdOf(alarm), JsonSerializer.Deserialize<JsonElement>(alarm.GetProperty("body").GetString()!));
        var eventId = body.GetProperty("events")[0].GetString()!;
        await It.RunAsync("ledger", "policy", "--out", It.At("policy"));
        Assert.Contains("ssh-bruteforce", await ProveAsync(id[..8]), StringComparison.Ordinal);
        Assert.Contains("Failed password for root from 203.0.113.9", await ProveAsync(eventId), StringComparison.Ordinal);

        Assert.Contains("stated by the cores", (await VerifyAsync("proof")).Output, StringComparison.Ordinal);
        await It.RunAsync("ledger", "prove", eventId, "--form", "batch", "--out", It.At("batch"));
        Assert.Contains("hashed into the log", (await VerifyAsync("batch")).Output, StringComparison.Ordinal);

        var proof = await File.ReadAllBytesAsync(It.At("proof"));
        proof[proof.Length / 3] ^= 1;
        await File.WriteAllBytesAsync(It.At("changed"), proof);
        var (code, output, error) = await VerifyAsync("changed");
        Assert.Equal((1, ""), (code, output));
        Assert.StartsWith("NOT VERIFIED: ", error, StringComparison.Ordinal);

        await Wait.UntilAsync( // The alarm's last revision counts all six logins.
            async () => (await EntriesAsync("alarm", 1))[^1].GetProperty("body").GetString()!
                .Contains("\"count\":6", StringComparison.Ordinal),
            () => "the last revision is missing");
        await It.RunAsync("ledger", "erase", id, "--yes");
        Assert.All(await EntriesAsync("alarm", 1), entry => Assert.Equal("erased", entry.GetProperty("missing").GetString()));
        Assert.Equal(1, (await It.TryAsync("ledger", "prove", id)).Code);
        Assert.Equal(0, (await VerifyAsync("proof")).Code);
        Assert.Contains(eventId, await ProveAsync(eventId), StringComparison.Ordinal);
        Assert.Contains(
            "cannot be erased", (await It.TryAsync("ledger", "erase", "--entry", "0", "--yes")).Error, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_damaged_core_and_a_replaced_one_restore_their_copies_and_serve_proofs_without_the_others()
    {
        await AddLedgerChannelAsync();
        var first = IdOf((await EntriesAsync("event", Payments))[0]);

        await It.StopHereAsync("core1");
        var tile = Path.Combine(It.DataOf("core1"), "ledger", "log", "tile", "entries", "000");
        var good = await File.ReadAllBytesAsync(tile);
        await File.WriteAllBytesAsync(tile, [.. good[..^2], (byte)(good[^2] ^ 1), good[^1]]);
        await It.StartHereAsync("core1");
        await It.ReadyAsync("core1");
        await It.StopHereAsync("core2");
        await It.RunAsync("domain", "replace", "core2", "--yes");
        It.ReadDescription();
        await It.StartHereAsync("core2");
        await It.InEpochAsync();
        await Wait.UntilAsync(async () => (await It.TryAsync("ledger", "status")).Code == 0, () => "a copy is incomplete");
        Assert.Equal(good, await File.ReadAllBytesAsync(tile));
        Assert.Equal(good, await File.ReadAllBytesAsync(tile.Replace("core1", "core2", StringComparison.Ordinal)));

        await It.StopHereAsync("core3");
        await It.RunAsync("ledger", "policy", "--out", It.At("policy"));
        Assert.Contains("payment", await ProveAsync(first), StringComparison.Ordinal);
        Assert.Equal(1, (await It.TryAsync("ledger", "status")).Code);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_restricted_operator_proves_only_its_channels_and_an_erased_event_is_not_proved_through_its_seal()
    {
        await AddLedgerChannelAsync();
        var ids = (await EntriesAsync("event", Payments)).ConvertAll(IdOf);
        Assert.Equal(ids, (await PageBackwardAsync()).AsEnumerable().Reverse());
        foreach (var channel in new[] { "payments", "events" })
            await It.ChangeAsync("domain", "add", "operator", $"reads-{channel}", "--role", "analyst", "--channel", channel);
        foreach (var (channel, mayRead) in new[] { ("payments", true), ("events", false) })
        {
            var home = Path.Combine(It.Home, "clients", $"reads-{channel}");
            Assert.Equal(mayRead ? 0 : 1, (await InProcess.RunAsync(["ledger", "prove", ids[0], "--domain", home])).Code);
            var (code, listed, _) = await InProcess.RunAsync(["ledger", "ls", "--json", "--domain", home]);
            Assert.Equal((0, mayRead), (code, listed.Contains(ids[0], StringComparison.Ordinal)));
        }

        await It.RunAsync("ledger", "erase", ids[0], "--yes");
        Assert.Contains("has been erased", (await It.TryAsync("ledger", "prove", ids[0])).Error, StringComparison.Ordinal);
        var other = (Code: 1, Output: "", Error: "");
        await Wait.UntilAsync( // A busy machine can need longer for the next checkpoint than the command waits.
            async () =>
            {
                other = await It.TryAsync("ledger", "prove", ids[1]);
                return !other.Error.StartsWith("No current checkpoint", StringComparison.Ordinal);
            },
            () => other.Error);
        Assert.Equal((0, ""), (other.Code, other.Error));
    }

    [Fact]
    public async Task Holders_endorse_proofs_and_their_copies_serve_without_any_core()
    {
        await It.ChangeAsync("domain", "add", "operator", "bank", "court", "--role", "holder");
        string[] KeepOf(string id) => ["ledger", "keep", It.At(id), "--once", "--domain", Path.Combine(It.Home, "clients", id)];
        Assert.Equal(2, (await It.TryAsync("ledger", "keep", It.At("bank"), "--once")).Code);
        var refused = await InProcess.RunAsync("alarm", "ls", "--domain", Path.Combine(It.Home, "clients", "bank"));
        Assert.Contains("bank is a holder", refused.Error, StringComparison.Ordinal);
        await Senders.SendAsync(It.Listener("syslog-tcp"), Senders.BruteForce("203.0.113.9"));
        var alarm = (await EntriesAsync("alarm", 1))[0];
        var (id, body) = (IdOf(alarm), JsonSerializer.Deserialize<JsonElement>(alarm.GetProperty("body").GetString()!));
        var eventId = body.GetProperty("events")[0].GetString()!;

        // Holders that have never run do not affect the default policy.
        await It.RunAsync("ledger", "policy", "--out", It.At("policy"));
        Assert.Contains("stated by the cores", await ProveAsync(eventId), StringComparison.Ordinal);
        await It.RunAsync("ledger", "policy", "--holders", "--out", It.At("policy"));
        Assert.Contains("0 of the 2 required cosignatures of Holders", (await VerifyAsync("proof")).Error, StringComparison.Ordinal);
        Assert.Equal(1, (await It.TryAsync("ledger", "prove", eventId, "--wait", "1s")).Code);

        // The two end at different sizes, and the proof uses one that both have signed.
        Assert.Equal(0, (await InProcess.RunAsync(KeepOf("bank"))).Code);
        await Senders.SendAsync(It.Listener("syslog-tcp"), Senders.Numbered("later", 1));
        await It.DeliveredAsync("later", 1, It.Cores);
        Assert.Equal(0, (await InProcess.RunAsync(KeepOf("court"))).Code);
        Assert.Contains("bank, court", await ProveAsync(eventId, "--form", "batch"), StringComparison.Ordinal);
        var (code, written, _) = await It.TryAsync("ledger", "prove", eventId, "--policy", It.At("policy"));
        var others = code != 0 ? 0 : Ledger.ProofVerifier.Verify(Ledger.Proof.Parse(written), await ReadPolicyAsync()).OtherEvents;
        Assert.Equal(0, others); // A policy that needs the batch gets it only if the event is alone there.
        await It.RunAsync("ledger", "prove", eventId, "--form", "statement", "--out", It.At("stated"));
        Assert.Contains("--form batch", (await VerifyAsync("stated")).Error, StringComparison.Ordinal);
        Assert.Matches(@"\nbank +\d+ +\d+ s ago +0 +0 +0 +all", (await It.TryAsync("ledger", "status")).Output);
        var denied = await InProcess.RunAsync(["ledger", "prove", eventId, "--domain", Path.Combine(It.Home, "clients", "bank")]);
        Assert.Contains("holder can prove only events that have their own entries", denied.Error, StringComparison.Ordinal);

        foreach (var core in It.Cores) await It.StopHereAsync(core);
        await It.RunAsync("ledger", "policy", "--copy", It.At("bank"), "--out", It.At("policy"));
        string[] copy = ["--copy", It.At("bank"), "--policy", It.At("policy")];
        Assert.Contains(id, (await InProcess.RunAsync(["ledger", "ls", .. copy])).Output, StringComparison.Ordinal);
        Assert.Equal(0, (await InProcess.RunAsync(["ledger", "prove", id[..8], "--out", It.At("proof"), .. copy])).Code);
        Assert.Contains("ssh-bruteforce", (await VerifyAsync("proof")).Output, StringComparison.Ordinal);
        Assert.Equal(0, (await InProcess.RunAsync(["ledger", "prove", "--entry", "0", "--out", It.At("proof"), .. copy])).Code);
        Assert.StartsWith("VALID: epoch", (await VerifyAsync("proof")).Output, StringComparison.Ordinal);
    }

    private static string IdOf(JsonElement entry) => entry.GetProperty("id").GetString()!;

    /// <summary>Returns the IDs of all event entries, as the console reads them.</summary>
    private async Task<List<string>> PageBackwardAsync()
    {
        var (ledger, ids) = (new Client.LedgerClient(It.Client, It.Description), new List<string>());
        var reader = await ledger.OpenAsync(await ledger.GetCheckpointAsync(default), default);
        for (long? before = long.MaxValue; before is { } end;)
        {
            var page = await Client.LedgerBrowser.ReadNewestAsync(reader, end, 170, leaf => leaf.Channel is not null, _ => true, default);
            ids.AddRange(page.Entries.Select(entry => Ledger.Subject.Of(entry.Body!.Value.Data.Span)!));
            before = page.Older;
        }

        return ids;
    }

    private async Task AddLedgerChannelAsync()
    {
        await It.ChangeAsync("domain", "add", "channel", "payments", "--ledger");
        await It.StopHereAsync("edge1");
        await File.AppendAllTextAsync(It.NodeFile("edge1"), "  pipeline: [{channel: payments, if: message contains payment}]\n");
        await It.StartHereAsync("edge1");
        await It.ReadyAsync("edge1");
        await Senders.SendAsync(It.Listener("syslog-tcp"), Senders.Numbered("payment", Payments));
    }

    private async Task<List<JsonElement>> EntriesAsync(string kind, int count)
    {
        string[] lines = [];
        await Wait.UntilAsync(
            async () => (lines = (await It.TryAsync("ledger", "ls", "--kind", kind, "--json")).Output.Split('\n')[..^1]).Length >= count,
            () => $"the ledger has {lines.Length} entries of the kind {kind}");
        return [.. lines.Select(line => JsonSerializer.Deserialize<JsonElement>(line))];
    }

    private async Task<string> ProveAsync(string id, params string[] options)
    {
        await It.RunAsync(["ledger", "prove", id, "--out", It.At("proof"), .. options]);
        var (code, output, error) = await VerifyAsync("proof");
        Assert.True(code == 0, error);
        return output;
    }

    private async Task<Ledger.Policy> ReadPolicyAsync() => Ledger.Policy.Parse(await File.ReadAllTextAsync(It.At("policy")));

    private Task<(int Code, string Output, string Error)> VerifyAsync(string file) =>
        InProcess.RunAsync(["verify", It.At(file), "--policy", It.At("policy")]);
}
