using System.Text.RegularExpressions;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Integration.Tests.BadDays;
using static Massif.Integration.Tests.Erasures.ErasureCommands;

namespace Massif.Integration.Tests.Erasures;

/// <summary>A restore or recovery repeats the erasures and holds that its state lacks.</summary>
public sealed class RepeatedErasureTests
{
    private const string Withheld = "core1: events that a restore hides from searches without an erasure: 3";

    private static readonly string[] Lines = [.. Attack("203.0.113.9", Subject, 3), .. Attack("203.0.113.10", "root", 2)];
    private static readonly string[] Lost = ["core1", "core2", "core3"];

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_restore_hides_a_tenants_erased_events_while_their_erasure_waits_for_approval()
    {
        await using var rig = new RestoreRig(options => options with { Replicas = 1 });
        var it = rig.It;
        await BackUpUnderApprovalRuleAsync(rig);

        var (code, proposed) = await TryAsync(it, "erase", Subject, "--reason", "Request 1", "--yes", "--tenant", "acme");
        Assert.Equal((6, "5"), (code, await CountAsync(it)));
        Assert.Contains("no longer find the events", await ApproveAsync(it, proposed), StringComparison.Ordinal);
        Assert.Equal("2", await CountAsync(it));
        await ApproveAsync(it, (await TryAsync(it, "hold", "add", "case", "--since", "1h", "--tenant", "acme")).Printed);

        await rig.LoseAsync(rig.Nodes);
        string[] restore = ["domain", "restore", rig.Backup, "--yes"];
        var waiting = await ApproveAsync(it, (await TryAsync(it, restore)).Printed);
        Assert.Contains("still has 3 events that had been erased", waiting, StringComparison.Ordinal);
        Assert.Equal("2", await CountAsync(it));
        Assert.Contains(Withheld, (await TryAsync(it, "status")).Printed, StringComparison.Ordinal);
        Assert.Contains(Withheld, (await TryAsync(it, "check")).Printed, StringComparison.Ordinal);

        // They stay hidden in the next epoch.
        await ApproveAsync(it, (await TryAsync(it, "domain", "add", "operator", "carol", "--role", "admin", "--yes")).Printed);
        await it.SendToAcmeAsync(["<38>1 - web-1 app - - - in the next epoch"]);
        await it.AwaitAsync("^1\n", "search", "next", "--count", "--tenant", "acme");
        Assert.Equal("2", await CountAsync(it));
        Assert.Contains(Withheld, (await TryAsync(it, "status")).Printed, StringComparison.Ordinal);

        await ApproveAsync(it, (await TryAsync(it, restore)).Printed);
        (code, waiting) = await TryAsync(it, restore);
        Assert.True(code == 1 && waiting.Contains("The hold case of acme is not in effect", StringComparison.Ordinal), waiting);
        await ApproveAsync(it, waiting);
        Assert.Contains("The domain is restored.", await it.RunAsync(restore), StringComparison.Ordinal);
        await it.AwaitAsync("3 +done +done +Repeated", "erase", "status", "--tenant", "acme");
        Assert.Equal("2", await CountAsync(it));
        Assert.Contains("case", await it.InAcmeAsync("hold", "ls", "--json"), StringComparison.Ordinal);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_core_that_copies_the_events_from_its_peers_hides_them_too()
    {
        await using var rig = new RestoreRig(options => options);
        var it = rig.It;
        await BackUpUnderApprovalRuleAsync(rig);
        string[] erase = ["erase", Subject, "--reason", "Request 1", "--yes", "--tenant", "acme"];
        await ApproveAsync(it, (await TryAsync(it, erase)).Printed);
        await rig.LoseAsync(rig.Nodes);
        await ApproveAsync(it, (await TryAsync(it, "domain", "restore", rig.Backup, "--yes")).Printed);
        await AwaitCountAsync(it, 2);

        await it.StopHereAsync("core1");
        Directory.Delete(Path.Combine(it.DataOf("core1"), "archive"), recursive: true);
        await it.StartHereAsync("core1");
        await Wait.UntilAsync(
            async () => (await TryAsync(it, "status")).Printed.Contains(Withheld, StringComparison.Ordinal),
            () => "core1 does not hide the events");
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_recovery_repeats_holds_and_an_erasure_whose_command_was_killed()
    {
        await using var it = new LiveDomain(options => options with { Relays = 0, PathFaults = 0 });
        await it.StartAllHereAsync();
        await it.AddAcmeAsync();
        await it.SendToAcmeAsync(Lines);
        await AwaitCountAsync(it, 5);
        await it.RunAsync("domain", "backup", it.At("backup")); // It waits until the events are sealed.
        await Wait.UntilAsync(
            async () => (await new BackupClient(it.Client.In("acme")).GetAsync("core4", SearchApi.Archive.Path, default))
                .As<ArchiveResponse>()?.Events >= Lines.Length,
            () => "core4 lacks the events");
        foreach (var node in new[] { "core4", "edge1", "acme1" }) await it.StopHereAsync(node);

        // This stands for the first decision of a large erasure.
        string[] first = ["erase", $"{Subject} source.port:40001", "--reason", "Request 1", "--yes", "--tenant", "acme"];
        using (new TestProcess(it.At("erase.log"), [.. first, "--domain", it.Home]))
            await it.AwaitAsync("Request 1", "erase", "status", "--tenant", "acme");
        Assert.Contains("Events erased: 2.", await it.InAcmeAsync("erase", Subject, "--reason", "Request 1", "--yes"));
        await it.InAcmeAsync("hold", "add", "late", "--since", "1h");
        await it.RunAsync("hold", "add", "early", "--since", "1h");

        foreach (var core in Lost) await it.StopHereAsync(core);
        await it.StartHereAsync("core4");
        await RecoverAsync(it);

        // The next disaster comes before the command is repeated.
        foreach (var core in Lost) await it.StopHereAsync(core);
        await RecoverAsync(it);
        await it.AwaitAsync("in effect again", "domain", "recover");
        await AwaitCountAsync(it, 2);
        Assert.Matches("(?s)early.*late", await it.RunAsync("hold", "ls", "--tenant", "all"));
        Assert.False(File.Exists(Path.Combine(it.Home, "recovery.pending")));
    }

    private static async Task BackUpUnderApprovalRuleAsync(RestoreRig rig)
    {
        var it = rig.It;
        await it.StartAllHereAsync();
        await it.AddAcmeAsync();
        await it.EditAsync("domain", "add", "operator", "bob", "--role", "admin", "--yes");
        await File.WriteAllTextAsync(it.At("new.yaml"), DomainText.Of(it.Description) + "approvals:\n  erasure: {admins: 2}\n");
        await it.EditAsync("domain", "apply", it.At("new.yaml"), "--yes");
        await it.SendToAcmeAsync(Lines);
        await AwaitCountAsync(it, 5);
        await it.RunAsync("domain", "backup", rig.Backup);
        await rig.BackUpNodesAsync();
    }

    /// <summary>Recovers from core4 alone, and starts the new cores. The erasures and holds remain due.</summary>
    private static async Task RecoverAsync(LiveDomain it)
    {
        string[] recover = ["domain", "recover", "--state", "core4", "--yes", .. Lost.SelectMany(core => new[] { "--lost", core })];
        var (code, printed) = (0, "");
        await Wait.UntilAsync(
            async () =>
            {
                (code, printed) = await TryAsync(it, recover);
                return printed.Contains("repeat them with", StringComparison.Ordinal);
            },
            () => printed);
        Assert.Equal(1, code);
        Assert.True(Regex.IsMatch(printed, @"(?s)\(events: 1\).*\(events: 2\).*hold late of acme.*hold early of default"), printed);
        Assert.Matches(@"(?s)has begun.*recovery\.pending", printed);

        it.ReadDescription();
        await it.StartHereAsync(Lost);
        await it.ReadyAsync(it.Cores);
        await AwaitCountAsync(it, 5);
    }

    private static Task<string> AwaitCountAsync(LiveDomain it, int count) =>
        it.AwaitAsync($"^{count}\n", "search", "Failed", "--count", "--tenant", "acme");

    private static async Task<string> CountAsync(LiveDomain it) =>
        (await it.InAcmeAsync(["search", "Failed", "--count", .. InProcess.Patient])).Trim();

    private static async Task<(int Code, string Printed)> TryAsync(LiveDomain it, params string[] arguments)
    {
        var (code, output, error) = await it.TryAsync(arguments);
        return (code, output + error);
    }

    /// <summary>Bob signs the last proposal that a command printed, and the operator submits it. Returns the output.</summary>
    private static async Task<string> ApproveAsync(LiveDomain it, string printed)
    {
        var file = Regex.Match(printed, "Proposal: (.*)", RegexOptions.RightToLeft).Groups[1].Value;
        Assert.True(file.Length > 0, printed);
        var bob = Path.Combine(it.Home, "clients", "bob");
        File.Copy(Path.Combine(it.Home, "domain.yaml"), Path.Combine(bob, "domain.yaml"), overwrite: true);
        var (code, _, error) = await InProcess.RunAsync("proposal", "sign", file, "--yes", "--domain", bob);
        Assert.True(code == 0, error);
        return (await TryAsync(it, "proposal", "submit", file)).Printed;
    }
}
