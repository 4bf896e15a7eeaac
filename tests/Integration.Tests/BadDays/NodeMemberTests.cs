using Massif.Client;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Integration.Tests.BadDays;

/// <summary>Members of a core and of an edge, as separate processes, are added, killed, drained and removed under load.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class NodeMemberTests : IAsyncLifetime
{
    private readonly Dictionary<string, TestProcess> _members = [];

    private LiveDomain It { get; } = new(options => options with { Relays = 0 });

    public Task InitializeAsync() => It.StartAllHereAsync();

    public async Task DisposeAsync()
    {
        foreach (var member in _members.Values) member.Dispose();
        await It.DisposeAsync();
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Alarms_and_searches_stay_the_same_while_members_come_and_go()
    {
        await using var load = new AttackLoad(It);
        await AddAsync("core1", "m1", "m2");
        await AddAsync("edge1", "p1", "p2");
        foreach (var id in new[] { "m1", "m2", "p1", "p2" }) Start(id);
        foreach (var id in _members.Keys) await SeenAsync(id, seen => seen is { Trouble: null, Mode: "active", Batches: > 0 });
        await SeenAsync("m1", seen => seen?.StoredBytes > 0);

        foreach (var id in new[] { "m1", "p1" }) _members[id].Kill();
        foreach (var id in new[] { "m1", "p1" }) await SeenAsync(id, seen => seen?.Trouble is not null);
        var status = (await It.CommandAsync("status")).Output;
        Assert.Contains("WARNING: member m1 of core1", status, StringComparison.Ordinal);
        Assert.Contains("WARNING: member p1 of edge1", status, StringComparison.Ordinal);
        await RunAsync("remove", "p1");
        Start("m1");
        await SeenAsync("m1", seen => seen is { Trouble: null });

        await RunAsync("drain", "m1");
        await SeenAsync("m1", seen => seen is { Mode: "draining", StoredBytes: 0 });
        await RunAsync("remove", "m1");
        await SeenAsync("m1", seen => seen?.Mode is null);
        await SeenAsync("p1", seen => seen is null);
        await load.CheckAsync();
    }

    [Fact]
    public async Task A_removed_member_and_a_member_of_another_node_are_rejected_by_name()
    {
        await AddAsync("core1", "m1", "m2");
        await AddAsync("core2", "stranger");
        var core1 = MemberOptions.Load(FileOf("m1"), new())!.Node;
        File.WriteAllText(FileOf("stranger"), (MemberOptions.Load(FileOf("stranger"), new())! with { Node = core1 }).ToYaml());
        Directory.Move(Path.GetDirectoryName(FileOf("m1"))!, It.At("m1")); // As on another machine.
        await RunAsync("remove", "m1");
        await SeenAsync("m1", seen => seen is null);
        Start("m1", Path.Combine(It.At("m1"), MemberOptions.FileName));
        Start("stranger");
        foreach (var id in _members.Keys)
            await SeenAsync(id, seen => seen?.Trouble?.Contains("not in members.yaml", StringComparison.Ordinal) == true);
        await Senders.SendAsync(It.Listener("syslog-tcp"), Senders.BruteForce("198.51.100.1")).WaitAsync(Wait.Hang);
        await It.AgreeAsync(1);
    }

    private string FileOf(string id) => Path.Combine(It.Home, "members", id, MemberOptions.FileName);

    private void Start(string id, string? file = null)
    {
        _members.GetValueOrDefault(id)?.Dispose();
        _members[id] = new(It.At($"{id}.log"), ["member", "-c", file ?? FileOf(id)]);
    }

    private Task AddAsync(string node, params string[] ids) =>
        RunAsync(["add", "member", node, .. ids, "--address", It.Address]);

    private Task SeenAsync(string id, Func<MemberReport?, bool> holds)
    {
        IReadOnlyList<MemberStatus> seen = [];
        return Wait.UntilAsync(
            async () =>
            {
                var status = await It.Client.GetStatusAsync(CancellationToken.None);
                seen = status.Members;
                return status.Replicas.All(replica => replica.Report is not null)
                    && holds(seen.FirstOrDefault(one => one.Node != "core2" && one.Member.Id == id)?.Member);
            },
            () => $"Waiting for {id}: {string.Join(", ", seen)}. {_members.GetValueOrDefault(id)?.LastWords()}");
    }

    private async Task RunAsync(params string[] arguments)
    {
        var (code, output, error) = await InProcess.RunAsync(["domain", .. arguments, "--domain", It.Home, "--yes"]);
        Assert.True(code == 0, output + error);
    }
}
