using Massif.Cli;

namespace Massif.Integration.Tests.Clocks;

/// <summary>The clocks of all cores step forward by more than the retention. libfaketime sets them.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class SteppedClockTests
{
    private const int Lines = 300;

    private static readonly string[] Ahead =
    [
        "env", "LD_PRELOAD=/usr/$LIB/faketime/libfaketimeMT.so.1", "FAKETIME=+200d", "FAKETIME_DONT_FAKE_MONOTONIC=1",
        "FAKETIME_FORCE_MONOTONIC_FIX=0", "NO_FAKE_STAT=1", .. SelfCommand.Line,
    ];

    [ToolFact("faketime")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_core_that_is_replaced_meanwhile_keeps_the_history()
    {
        await using var domain = new LiveDomain(options => options with { Relays = 0, PathFaults = 0 });
        var sent = 0;
        await domain.StartAllHereAsync();
        await SendAsync("before");
        foreach (var core in domain.Cores) await domain.StopHereAsync(core);
        foreach (var core in domain.Cores) domain.StartWith(Ahead, core);
        await domain.ReadyAsync(domain.Cores);
        await SendAsync("ahead");

        await domain.Process("core4").TerminateAsync();
        string[] replace = ["domain", "replace", "core4", "--yes", "--domain", domain.Home];
        using var command = new TestProcess(domain.At("replace.log"), replace, program: Ahead);
        await Wait.UntilAsync(() => Task.FromResult(command.HasEnded), command.LastWords);
        domain.ReadDescription();
        Assert.True(domain.Description.Epoch == 2, command.LastWords());
        await StartAndSendAsync("replaced");

        // It has events of its own from here on, and a start applies the retention.
        await domain.Process("core4").TerminateAsync();
        await StartAndSendAsync("restarted");

        async Task StartAndSendAsync(string word)
        {
            domain.StartWith(Ahead, "core4");
            await domain.ReadyAsync("core4");
            await SendAsync(word);
        }

        async Task SendAsync(string word)
        {
            sent += Lines;
            await Senders.SendAsync(domain.Listener("syslog-tcp"), Senders.Numbered(word, Lines));
            await Task.WhenAll(domain.Cores.Select(
                core => domain.MetricAsync(core, all => all.Sum("massif_archive_events") >= sent, "it lacks events")));
        }
    }
}
