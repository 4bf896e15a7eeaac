using System.Net.Sockets;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Vault.Sharing;

namespace Massif.Integration.Tests.Evidence;

[Trait(Tier.Name, Tier.System)]
public sealed class CustodianTests : IAsyncLifetime
{
    private LiveDomain It { get; } = new(options => options with { Relays = 0 });

    public async Task InitializeAsync()
    {
        await It.StartAllHereAsync();
        await Senders.SendAsync(It.Listener("syslog-tcp"), Senders.BruteForce("203.0.113.77"));
        await Wait.UntilAsync(async () => (await It.Client.GetAlarmsAsync(default)).Alarms.Count > 0, () => "an alarm");
    }

    public async Task DisposeAsync() => await It.DisposeAsync();

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_change_waits_until_a_stopped_custodian_has_its_share()
    {
        await It.StopHereAsync("core4");
        using var hanging = new TcpListener(It["core4"].Core!.ApiListen);
        hanging.Start();
        var (key, wrap) = await GenerateAsync(holders: 3);
        hanging.Stop();
        await Wait.UntilAsync(
            async () => (await It.CommandAsync("check")).Output.Contains("evidence key; missing: core4", StringComparison.Ordinal),
            () => "check names core4");

        using var keys = NodeKeys.Create();
        var replaced = It.Description.Find("core1")! with { EndToEndKeys = keys.Public, Since = 2 };
        var next = DomainText.Of(DomainEdit.Next(It.Description, DomainEdit.Add(It.Description, replaced)));
        await Wait.UntilAsync(
            async () => (await DecideAsync(DecisionKind.Domain, next))
                .Count(answer => answer.Error?.Contains("only 2 shares", StringComparison.Ordinal) == true) == 3,
            () => "three cores reject the change");

        // On a busy machine, the resharing can take longer than the command waits.
        string[] replace = ["domain", "replace", "core1", "--yes", "--force", "--domain", It.Home];
        var result = (Code: 1, Output: "", Error: "");
        var change = Wait.UntilAsync(async () => (result = await InProcess.RunAsync(replace)).Code == 0, () => result.Error);
        await It.StartHereAsync("core4");
        await change;
        await It.StopHereAsync("core1");
        It.ReadDescription();
        await It.StartHereAsync("core1");
        await UnwrapsAsync(key, wrap, "core1", "core4");
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task The_key_survives_a_damaged_share_and_a_recovery_and_is_in_no_backup()
    {
        var file = new ShareFile(It.DataOf("core1")).Location;
        Assert.False(File.Exists(file));
        var (key, wrap) = await GenerateAsync(holders: 4);
        Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite, new FileInfo(file).UnixFileMode);
        Assert.Equal(0, (await InProcess.RunAsync("backup", "-c", It.NodeFile("core1"), It.At("backup.tgz"))).Code);
        var listing = (await Shell.RunAsync("tar", ["tzf", "backup.tgz"], It.At(""))).Output;
        Assert.Matches("node.yaml", listing);
        Assert.DoesNotMatch("key-share", listing);

        await It.StopHereAsync("core1");
        await File.WriteAllTextAsync(file, "{");
        await It.StartHereAsync("core1");
        await UnwrapsAsync(key, wrap, "core1", "core2");
        await HoldersAsync(4);
        Assert.Equal("{", await File.ReadAllTextAsync(file + ".damaged"));

        foreach (var core in It.Cores.Skip(2)) await It.StopHereAsync(core);
        string[] recover = ["domain", "recover", "--lost", "core3", "--lost", "core4", "--state", "core2", "--yes", "--domain", It.Home];
        var result = (Code: 1, Output: "", Error: "");
        await Wait.UntilAsync(async () => (result = await InProcess.RunAsync(recover)).Code == 0, () => result.Error);
        It.ReadDescription();
        await It.StartHereAsync(It.Cores.Skip(2));
        await UnwrapsAsync(key, wrap, "core3", "core4");
    }

    private async Task<(byte[] Key, byte[] Wrap)> GenerateAsync(int holders)
    {
        using var client = Connect();
        await Wait.UntilAsync(
            async () =>
            {
                if ((await client.GetAlarmsAsync(default)).Alarms is [var alarm, ..])
                    await DecideAsync(DecisionKind.Evidence, new EvidenceDecision(new("test", [alarm.Id])).ToString());
                return await new CustodyClient(client).GetStateAsync(default) is { Version: > 0 };
            },
            () => "a key is wanted");
        return KeyWrap.Wrap((await HoldersAsync(holders)).Commitments[0], "seed"u8);
    }

    private VotingClient Connect() =>
        new(It.Options with { Timeout = TimeSpan.FromSeconds(1), LongestTimeout = TimeSpan.FromSeconds(10) });

    private async Task<SharedKey> HoldersAsync(int count)
    {
        using var client = Connect();
        CustodyState? state = null;
        await Wait.UntilAsync(
            async () => (state = await new CustodyClient(client).GetStateAsync(default))?.Key?.Round.Holders.Count == count,
            () => ApiJson.Write(state));
        return state!.Key!;
    }

    private Task UnwrapsAsync(byte[] key, byte[] wrap, params string[] cores) => Wait.UntilAsync(
        () => Task.FromResult(CustodyClient.UnwrapOffline(cores.Select(It.DataOf), wrap)?.SequenceEqual(key) == true),
        () => $"the shares of {string.Join(" and ", cores)}");

    private async Task<IReadOnlyList<PostAnswer>> DecideAsync(string kind, string text)
    {
        var pem = await File.ReadAllTextAsync(Path.Combine(It.Home, "clients", "operator", "key.pem"));
        Assert.True(OperatorKeys.TryReadSignatureKey(pem, out var key));
        using var owned = key;
        var decision = SignedText.Sign(It.Description, kind, "operator", key, DateTimeOffset.UtcNow, text);
        using var client = Connect();
        return await client.DecideAsync(decision.ToBytes(), default);
    }
}
