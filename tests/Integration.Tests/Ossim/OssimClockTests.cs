using Massif.Cli;

namespace Massif.Integration.Tests.Ossim;

/// <summary>The timing vulnerabilities that MASSIF D5.1.1, appendix A, found in OSSIM. libfaketime sets one process's clock.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class OssimClockTests
{
    [ToolFact("faketime")]
    public async Task SVu06_An_edge_clock_that_is_set_back_is_reported_and_neither_hides_nor_reorders_events()
    {
        await using var domain = await StartAsync("edge1", "+0");
        var lines = Senders.Numbered("ordered", 20).ToList();
        await Senders.SendAsync(domain.Listener("syslog-tcp"), lines[..10]);
        await domain.DeliveredAsync("ordered", 10, domain.Cores);
        SetClock(domain, "-30d");
        await Senders.SendAsync(domain.Listener("syslog-tcp"), [.. lines[10..], .. Senders.BruteForce("203.0.113.6")]);

        Assert.All(await domain.DeliveredAsync("ordered", 20, domain.Cores), delivered => Assert.Equal(lines, delivered));
        await domain.PrintsAsync("clock-changed", "alarm", "ls", "--json");
        await domain.PrintsAsync("203.0.113.6", "alarm", "ls");
    }

    [ToolFact("faketime")]
    public async Task SVu07_A_core_whose_clock_is_stepped_during_an_attack_raises_the_same_alarm()
    {
        await using var domain = await StartAsync("core1", "+0");
        var sent = 0;
        foreach (var line in Senders.BruteForce("203.0.113.7"))
        {
            SetClock(domain, sent % 2 == 0 ? "+0" : "+3h");
            await Senders.SendAsync(domain.Listener("syslog-tcp"), [line]);
            await domain.DeliveredAsync("Failed password", ++sent, domain.Cores);
        }

        await domain.PrintsAsync("203.0.113.7", "alarm", "ls");
        await domain.AgreeAsync(alarms: 1);
        await domain.PrintsAsync("the clock of core1 is 3.0 hours ahead", "check");
    }

    [ToolFact("faketime")]
    public async Task SVu08_A_false_time_source_is_reported_although_the_time_daemon_trusts_it()
    {
        await using var domain = await StartAsync("edge1", "-50");
        await domain.PrintsAsync("behind the cores", "search", "event.action == clock_skewed and host.name == edge1", "--json");
        await domain.MetricAsync("edge1", metrics => metrics.Sum("massif_edge_clock_skewed") == 1, "it trusts its clock");
    }

    /// <summary>Starts a domain in which one node has a clock of its own, and a chronyc that reports it as synchronized.</summary>
    private static async Task<LiveDomain> StartAsync(string id, string offset)
    {
        var domain = new LiveDomain(options => options with { Relays = 0 });
        SetClock(domain, offset);
        Scripts.Write(domain.At("chronyc"), "#!/bin/sh\necho C0000201,192.0.2.1,2,0,0.0001,0,0,0,0,0,0.001,0.001,64,Normal\n");
        await domain.StartHereAsync(domain.Description.Members.Select(node => node.Id).Where(other => other != id));
        domain.StartWith(
            [
                "env", "LD_PRELOAD=/usr/$LIB/faketime/libfaketimeMT.so.1", $"FAKETIME_TIMESTAMP_FILE={domain.At("clock")}",
                "FAKETIME_NO_CACHE=1", "FAKETIME_DONT_FAKE_MONOTONIC=1", "FAKETIME_FORCE_MONOTONIC_FIX=0", "NO_FAKE_STAT=1",
                $"PATH={domain.At("")}:{Environment.GetEnvironmentVariable("PATH")}", .. SelfCommand.Line,
            ],
            id);
        await domain.ReadyAsync(offset == "+0" ? domain.Cores.Append("edge1") : domain.Cores);
        return domain;
    }

    private static void SetClock(LiveDomain domain, string offset)
    {
        File.WriteAllText(domain.At("clock.new"), offset);
        File.Move(domain.At("clock.new"), domain.At("clock"), overwrite: true);
    }
}
