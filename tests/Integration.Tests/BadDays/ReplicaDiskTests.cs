using System.Net;
using System.Text.Json;
using Massif.Client;

namespace Massif.Integration.Tests.BadDays;

/// <summary>A replica that restarts with another disk detects this, sends no more ECHO, and catches up.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class ReplicaDiskTests : IAsyncLifetime
{
    private LiveDomain It { get; } = new(options => options with { Relays = 0 });

    public async Task InitializeAsync()
    {
        await It.StartHereAsync([.. It.Cores, "edge1"]);
        await It.ReadyAsync([.. It.Cores, "edge1"]);
        await Senders.SendAsync(It.Listener("syslog-tcp"), Senders.BruteForce("192.0.2.1"));
        await It.AgreeAsync(alarms: 1);
    }

    public async Task DisposeAsync() => await It.DisposeAsync();

    [Fact]
    public async Task A_replica_with_a_wiped_disk_says_so_catches_up_and_alarms_stay_equal()
    {
        await It.StopHereAsync("core4");
        Directory.Delete(It.DataOf("core4"), recursive: true);
        await It.StartHereAsync("core4");
        await IsKnownAsLostAsync();
    }

    [Fact]
    public async Task A_replica_with_an_old_copy_of_its_disk_says_so_catches_up_and_alarms_stay_equal()
    {
        await It.StopHereAsync("core4");
        DirectoryCopy.Make(It.DataOf("core4"), It.At("backup"));
        await It.StartHereAsync("core4");
        await It.ReadyAsync("core4");
        await Senders.SendAsync(It.Listener("syslog-tcp"), Senders.Numbered("between", 100));
        await It.DeliveredAsync("between", 100, It.Cores);

        await It.StopHereAsync("core4");
        Directory.Delete(It.DataOf("core4"), recursive: true);
        DirectoryCopy.Make(It.At("backup"), It.DataOf("core4"));
        await It.StartHereAsync("core4");
        await IsKnownAsLostAsync();
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Two_wiped_disks_end_the_domain_and_every_node_says_so()
    {
        foreach (var id in new[] { "core4", "core3" })
        {
            await It.StopHereAsync(id);
            Directory.Delete(It.DataOf(id), recursive: true);
            await It.StartHereAsync(id);
            await Wait.UntilAsync(
                async () =>
                {
                    var status = await It.Client.GetStatusAsync(CancellationToken.None);
                    return status.Replicas.Single(one => one.Id == id).Report?.VoteLog == "lost";
                },
                () => $"{id} does not notice that its votes are lost");
        }

        const string Reason = "new events cannot be agreed on: 2 of 4 replicas can vote, 3 are needed. core3 and core4 lost their votes. "
            + "Run: massif domain recover";
        foreach (var id in It.Cores) await IsNotReadyAsync(id, Reason);
        await Wait.UntilAsync(
            async () => await It.CommandAsync("status") is (1, var output, _)
                && output.Contains($"NOT AGREED\n{Reason}\n", StringComparison.Ordinal),
            () => "status does not say why");
        await Senders.SendAsync(It.Listener("syslog-tcp"), Senders.Numbered("stuck", 1));
        await IsNotReadyAsync("edge1", "events stalled for over 5 s: 0 of 4 replicas have stored the oldest batch");
    }

    private Task IsNotReadyAsync(string id, string reason) => Wait.UntilAsync(
        async () => await It.AskAsync(id, "readyz") is { Status: HttpStatusCode.ServiceUnavailable } answer
            && answer.Text.StartsWith(reason, StringComparison.Ordinal),
        () => $"{id} does not say: {reason}");

    private async Task IsKnownAsLostAsync()
    {
        // The three others still agree on new batches, and the fourth catches up.
        await Senders.SendAsync(It.Listener("syslog-tcp"), Senders.BruteForce("192.0.2.2"));
        await It.DeliveredAsync("192.0.2.2", 6, It.Cores);
        await It.AgreeAsync(alarms: 2);
        await LinkedAsync(); // The fourth can catch up from its peers before the edge has dialled it again.

        var (code, output, _) = await It.CommandAsync("status");
        Assert.Equal(0, code);
        Assert.Contains("WARNING: core4 lost its votes: run massif domain replace core4\n", output, StringComparison.Ordinal);
        await WhatTheySayOfThemselvesAsync();

        (code, output, _) = await It.CommandAsync("alarm", "ls", "--json");
        Assert.Equal(0, code);
        var keys = output.TrimEnd().Split('\n')
            .Select(line => JsonElement.Parse(line).GetProperty("key").GetProperty("source.ip").GetString());
        Assert.Equal(["192.0.2.1", "192.0.2.2"], keys.Order(StringComparer.Ordinal));
    }

    private Task LinkedAsync() => Wait.UntilAsync(
        async () =>
        {
            var status = await It.Client.GetStatusAsync(CancellationToken.None);
            return status.Replicas.All(replica => replica.Report?.Peers.All(peer => peer.Up) == true);
        },
        () => $"not all peers are up. {It.LastWords("core4")}");

    private async Task WhatTheySayOfThemselvesAsync()
    {
        var (_, output, _) = await It.CommandAsync("status", "--json");
        var reports = JsonElement.Parse(output).GetProperty("replicas").EnumerateArray()
            .Select(replica => replica.GetProperty("report"))
            .ToArray();
        Assert.Equal(["ok", "ok", "ok", "lost"], reports.Select(report => report.GetProperty("vote_log").GetString()));
        Assert.All(reports, report =>
        {
            Assert.Equal(Environment.ProcessId, report.GetProperty("process_id").GetInt32());
            Assert.Equal(1, report.GetProperty("epoch").GetInt32());
            Assert.Equal(2, report.GetProperty("alarms").GetInt64());
            Assert.True(report.GetProperty("journal_bytes").GetInt64() > 0);
            Assert.Equal(JsonValueKind.Null, report.GetProperty("disk_trouble").ValueKind);
            Assert.Equal(64, report.GetProperty("rules_digest").GetString()!.Length);
            var streams = report.GetProperty("streams").EnumerateArray().Select(stream => stream.GetProperty("edge").GetString());
            Assert.Equal(["edge1", "edge1"], streams); // Events, and what it says of itself.
            Assert.Equal(4, report.GetProperty("peers").GetArrayLength());
            Assert.All(report.GetProperty("peers").EnumerateArray(), peer => Assert.True(peer.GetProperty("up").GetBoolean()));
            // Votes that arrive after the decision of the others change nothing.
            var reasons = report.GetProperty("reasons").EnumerateArray().Select(reason => reason.GetProperty("reason").GetString());
            Assert.DoesNotContain("massif_verdicts_total{input=\"votes\",verdict=\"old\"}", reasons);
        });
        Assert.Equal(1UL, reports[0].GetProperty("start_counter").GetUInt64());
    }
}
