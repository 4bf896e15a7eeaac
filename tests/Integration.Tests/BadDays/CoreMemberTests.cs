using Massif.Contracts;
using Massif.Integration.Tests.Cli;

namespace Massif.Integration.Tests.BadDays;

/// <summary>A further machine helps a core, dies, and is removed; the alarms are those of all cores.</summary>
[Collection(BadDaysCollection.Name)]
[Trait(Tier.Name, Tier.System)]
public sealed class CoreMemberTests : IAsyncLifetime
{
    private int _attackers;

    private LiveDomain It { get; } = new();

    public async Task InitializeAsync()
    {
        await It.StartHereAsync(It.Description.Nodes.Select(node => node.Id));
        await It.ReadyAsync(It.Description.Nodes.Select(node => node.Id));
    }

    public async Task DisposeAsync() => await It.DisposeAsync();

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_member_is_added_helps_dies_and_is_removed_while_the_cores_agree()
    {
        var address = It.Description.Replicas[0].Addresses[0].Host;
        var (code, output, error) = await RunAsync("add", "member", "core1", "m1", "--address", address);
        Assert.True(code == 0, output + error);
        Assert.Contains("massif member -c member.yaml", output, StringComparison.Ordinal);
        using var member = new TestProcess(It.At("m1.log"), ["member", "-c", Path.Combine(It.Home, "members", "m1", "member.yaml")]);
        await MemberAsync(seen => seen is { Trouble: null }, member);
        await Wait.UntilAsync(
            async () =>
            {
                await AttackAsync();
                return await SeenAsync() is { Batches: > 0 };
            },
            () => $"m1 finds nothing. {member.LastWords()}");

        member.Kill();
        await AttackAsync();
        await MemberAsync(seen => seen?.Trouble == "does not answer", member);
        await AttackAsync();
        Directory.Move(Path.Combine(It.Home, "members", "m1"), It.At("m1")); // As on another machine.
        (code, output, error) = await RunAsync("remove", "m1");
        Assert.True(code == 0, output + error);
        await MemberAsync(seen => seen is null, member);

        using var removed = new TestProcess(It.At("removed.log"), ["member", "-c", Path.Combine(It.At("m1"), "member.yaml")]);
        await MemberAsync(seen => seen is { Id: "m1", Trouble: "is rejected: its key is not in members.yaml" }, removed);
        await Wait.UntilAsync(() => removed.LastWords().Contains("core1 rejects m1", StringComparison.Ordinal));
    }

    private async Task AttackAsync()
    {
        await Senders.SendAsync(It.Listener("syslog-tcp"), Senders.BruteForce($"198.51.100.{++_attackers}")).WaitAsync(Wait.Hang);
        await It.AgreeAsync(_attackers);
    }

    private Task MemberAsync(Func<MemberReport?, bool> holds, TestProcess member)
    {
        var seen = default(MemberReport);
        return Wait.UntilAsync(async () => holds(seen = await SeenAsync()), () => $"core1 says: {seen}. {member.LastWords()}");
    }

    private async Task<MemberReport?> SeenAsync()
    {
        ReplicaReport? report = null;
        await Wait.UntilAsync( // On a busy machine a replica may refuse to answer for a moment.
            async () => (report = (await It.Client.GetStatusAsync(CancellationToken.None)).Replicas[0].Report) is not null,
            () => "core1 reports nothing");
        return report!.Members.SingleOrDefault();
    }

    private Task<(int Code, string Output, string Error)> RunAsync(params string[] arguments) =>
        CommandLineTests.Run(["domain", .. arguments, "--domain", It.Home, "--yes"]);
}
