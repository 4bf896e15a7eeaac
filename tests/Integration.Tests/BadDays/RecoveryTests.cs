using System.Net;
using System.Text.Json;
using Massif.Client;
using Massif.Domain;
using Massif.Hosting;
using Massif.Provisioning;
using Massif.Reb.Protocol;
using Massif.Telemetry;

namespace Massif.Integration.Tests.BadDays;

/// <summary>More than f cores are lost, and an operator restarts the domain with what is left.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class RecoveryTests : IAsyncLifetime
{
    private const int Before = 50;
    private const int Later = 60;
    private const int After = 40;

    private LiveDomain It { get; } = new();

    public async Task InitializeAsync()
    {
        await It.StartAllHereAsync();
        await SendAsync("before", Before);
        await It.DeliveredAsync("before", Before, It.Cores);
    }

    public async Task DisposeAsync() => await It.DisposeAsync();

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task What_only_one_core_has_is_used_if_the_operator_says_so()
    {
        await LoseAllButOneCopyAsync();
        var (code, _, error) = await RecoverAsync();
        Assert.Equal(1, code);
        Assert.Matches("core3 ha(d|s) an empty disk", error);
        Assert.Matches(@"--state core1: restart from what core1 has\.\n +Fewer than f \+ 1 cores confirm \d+ batch(es)? of edge1\.", error);
        Assert.Matches(@"--state core2: restart from what core2.* ha(s|ve)\.\n +It lacks \d+ batch(es)? of edge1\.", error);

        await RecoveredAsync("--state", "core1");
        await GoesOnAsync("core1");
        Assert.Equal(0, await LostAsync());
        Assert.Equal(Before, (await It.LinesAsync("core1", "before")).Count);
        Assert.Equal(Later, (await It.LinesAsync("core1", "later")).Count);
        Assert.Matches(@"edge1: \d+ batch(es)? not confirmed by f \+ 1 cores, only by core1", await HistoryAsync());
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_core_that_misses_a_later_epoch_keeps_its_archive_and_tells_no_empty_state()
    {
        await LoseAllButOneCopyAsync();
        await RecoveredAsync("--state", "core1");
        await GoesOnAsync("core1");
        var restarted = Path.Combine(It.DataOf("core1"), "archive", "restarted");
        await ArchivedAsync();
        Assert.Equal("2", await File.ReadAllTextAsync(restarted)); // Otherwise the next start would remove what came since.

        await It.StopHereAsync("core1");
        var (code, output, error) = await InProcess.RunAsync(["domain", "rotate", "--domain", It.Home, "--yes"]);
        Assert.True(code == 0, output + error);
        It.ReadDescription();
        string[] others = ["core2", "core3", "core4"];
        foreach (var id in others) await It.StopHereAsync(id);
        await It.StartHereAsync("core1");
        using var alone = new VotingClient(It.Options with { Faults = 0, Replicas = [It.Options.Replicas[0]] });
        Assert.Null(await alone.GetRulesAsync(default));
        Assert.False((await alone.GetCommandsAsync(null, default)).Answered);
        Assert.Null(await alone.GetOutputsAsync(default));
        Assert.Null(await alone.GetPeopleAsync(default));
        Assert.Null(await alone.GetHistoryAsync(default));
        Assert.False((await alone.GetAlarmsAsync(default)).Answered);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await StatusOfFirstAsync("v1/feed?limit=0&from=now"));
        Assert.Equal(HttpStatusCode.ServiceUnavailable, await StatusOfFirstAsync("v1/stream/feed?from=now"));
        await It.MetricAsync("core1", metrics => metrics.Sum("massif_api_refused_total") >= 2, "it does not count its refusals");

        await It.StartHereAsync(others);
        await Wait.UntilAsync(async () => await alone.GetRulesAsync(default) is not null, () => "core1 tells no rules");
        await ArchivedAsync();
        Assert.Equal("2", await File.ReadAllTextAsync(restarted));

        Task ArchivedAsync() =>
            It.MetricAsync("core1", metrics => metrics.Sum("massif_archive_events") >= Before + Later + After, "its archive lacks events");
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task What_only_one_core_has_is_left_out_if_the_operator_says_so_and_its_edge_reports_the_gap()
    {
        var origin = await LedgerOriginAsync();
        await LoseAllButOneCopyAsync();
        await RecoveredAsync("--state", "core2");
        await GoesOnAsync("core2");
        Assert.NotEqual(origin, await LedgerOriginAsync());
        Assert.Contains(origin, (await InProcess.RunAsync(["ledger", "ls", "--domain", It.Home])).Output, StringComparison.Ordinal);
        Assert.Matches(@"edge1: \d+ batch(es)? left out, because core2.* did not have them", await HistoryAsync());
        var lost = await LostAsync();
        Assert.True(lost > 0);
        var report = (await It.DeliveredAsync("which is missing", 1, "core2"))[0];
        Assert.Contains($"which is missing {lost} batches of this edge", report[0], StringComparison.Ordinal);
        Assert.Empty(await It.LinesAsync("core2", "later"));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Cores_that_do_not_answer_must_be_named_as_lost()
    {
        foreach (var id in new[] { "core3", "core4" }) await It.StopHereAsync(id);
        var (code, _, error) = await RecoverAsync();
        Assert.Equal(1, code);
        Assert.Contains("gone for good: --lost core3 --lost core4", error, StringComparison.Ordinal);
        await RecoveredAsync("--lost", "core3", "--lost", "core4");
        await It.StartHereAsync(["core3", "core4"]); // From the new directories.
        await GoesOnAsync("core1");
        Assert.Equal(0, await LostAsync());
        Assert.Equal(Before, (await It.LinesAsync("core1", "before")).Count);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task The_other_nodes_follow_a_single_core_only_when_they_get_its_description_by_hand()
    {
        string[] lost = ["core2", "core3", "core4"];
        foreach (var id in lost) await It.StopHereAsync(id);
        var advice = await RecoveredAsync([.. lost.SelectMany(id => new[] { "--lost", id }), "--state", "core1"]);
        Assert.Contains("/etc/massif/start-wardens/ID", advice, StringComparison.Ordinal);
        await It.StartHereAsync(lost);
        await It.ReadyAsync(It.Cores);
        var (_, health) = await It.AskAsync("edge1", "readyz");
        Assert.NotEqual("ok", health.Trim());
        foreach (var node in It.Description.Members.Where(node => node.Role != NodeRole.Core))
        {
            await It.StopHereAsync(node.Id);
            await It.StartHereAsync(node.Id); // With the new domain.yaml, which the command has put into each directory.
        }

        await GoesOnAsync("core1");
        Assert.Equal(0, await LostAsync());
        Assert.Equal(Before, (await It.LinesAsync("core1", "before")).Count);
    }

    [Fact]
    public async Task A_restart_that_only_one_core_got_goes_on_when_the_command_is_given_again()
    {
        foreach (var id in new[] { "core3", "core4" })
        {
            await It.StopHereAsync(id);
            Directory.Delete(It.DataOf(id), recursive: true);
            await It.StartHereAsync(id);
        }

        using var client = new RestartClient(It.Options);
        Assert.True(OperatorKeys.TryReadSignatureKey(
            await File.ReadAllTextAsync(Path.Combine(It.Home, "clients", "operator", "key.pem")), out var key));
        using var owned = key;
        string? sent = null;
        await Wait.UntilAsync(
            async () =>
            {
                // As the command does: the answer can be lost when the core restarts, and the core passes one state at a time.
                var hasBegun = sent is null ? false : await client.HasBegunAsync("core1", It.Description.Epoch, sent, default);
                if (hasBegun != false) return hasBegun == true;
                if (await client.GetStateAsync("core1", CancellationToken.None) is not { } state) return false;
                var next = DomainEdit.Restart(It.Description, It.Description.Nodes, Digest.Of(state.Span), "operator");
                var signed = SignedText.Sign(
                    It.Description, DecisionKind.Domain, "operator", key, DateTimeOffset.UtcNow, DomainText.Of(next));
                var directory = new DomainDirectory(It.Home);
                directory.Prepare(next, signed, [], "");
                directory.KeepState(state.Span);
                var seen = Digest.Of(state.Span).ToString();
                sent = signed.ToString();
                return (await client.RestartAsync("core1", signed.ToBytes(), state, seen, CancellationToken.None)).Error is null;
            },
            () => "core1 takes no restart");

        Assert.Contains("core1 began an earlier restart", await RecoveredAsync(), StringComparison.Ordinal);
        await GoesOnAsync("core1");
        Assert.Equal(0, await LostAsync());
    }

    /// <summary>The edge has deleted events that three cores had, and two of these lose their disks.</summary>
    private async Task LoseAllButOneCopyAsync()
    {
        await It.StopHereAsync("core2");
        for (var part = 1; part <= 3; part++) await SendAsync("later", Later / 3);
        await It.DeliveredAsync("later", Later, "core1", "core3", "core4");
        await It.MetricAsync("edge1", IsReleased, "its spool is not empty");
        foreach (var id in new[] { "core3", "core4" })
        {
            await It.StopHereAsync(id);
            Directory.Delete(It.DataOf(id), recursive: true);
        }

        await It.StartHereAsync(["core2", "core3", "core4"]);
        static bool IsReleased(MetricsText metrics) =>
            metrics.Sum("massif_batches_released_total") >= metrics.Sum("massif_batches_published_total");
    }

    /// <summary>Restarts the domain, and returns what the command printed.</summary>
    private async Task<string> RecoveredAsync(params string[] options)
    {
        var last = "";
        await Wait.UntilAsync(
            async () =>
            {
                (var code, var output, last) = await RecoverAsync(options);
                last += output;
                return code == 0;
            },
            () => $"the domain cannot be restarted: {last}");
        It.ReadDescription();
        return last;
    }

    /// <summary>New events are delivered. The core is one that has all batches from before the restart.</summary>
    private async Task<string> LedgerOriginAsync()
    {
        var (code, policy, error) = await InProcess.RunAsync(["ledger", "policy", "--domain", It.Home]);
        Assert.True(code == 0, error);
        return policy.Split("\nlog ")[1].Split('+')[0];
    }

    private async Task GoesOnAsync(string core)
    {
        await It.ReadyAsync(It.Cores);
        await SendAsync("after", After);
        await It.DeliveredAsync("after", After, core);
        await It.AgreeAsync();
    }

    private async Task<HttpStatusCode> StatusOfFirstAsync(string path)
    {
        var handler = new HttpClientHandler { ServerCertificateCustomValidationCallback = (_, _, _, _) => true };
        handler.ClientCertificates.Add(It.Options.Certificate);
        using var http = HttpClients.Create(Wait.Hang, handler);
        var api = It.Options.Replicas[0];
        using var answer = await http.GetAsync(new Uri($"https://{api.Host}:{api.Port}/{path}"), HttpCompletionOption.ResponseHeadersRead);
        return answer.StatusCode;
    }

    private async Task<double> LostAsync() => (await It.MetricsAsync("edge1")).Sum("massif_batches_lost_total");

    private Task SendAsync(string marker, int count) =>
        Senders.SendAsync(It.Listener("syslog-tcp"), Senders.Numbered(marker, count)).WaitAsync(Wait.Hang);

    private Task<(int Code, string Output, string Error)> RecoverAsync(params string[] options) =>
        InProcess.RunAsync(["domain", "recover", "--domain", It.Home, "--yes", .. options]);

    private async Task<string> HistoryAsync()
    {
        var (code, output, error) = await InProcess.RunAsync(["history", "--json", "--domain", It.Home]);
        Assert.True(code == 0, output + error);
        return string.Join('\n', JsonElement.Parse(output.TrimEnd().Split('\n')[^1]).GetProperty("changes").EnumerateArray());
    }
}
