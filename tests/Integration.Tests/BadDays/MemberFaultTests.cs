using System.Globalization;
using Massif.Client;
using Xunit.Abstractions;

namespace Massif.Integration.Tests.BadDays;

/// <summary>
/// core1 and edge1 have two members each, and edge1 has a partner, all in network namespaces. Under load they are killed, frozen and cut
/// off, and core1 is killed, all at random. MASSIF_MEMBER_FAULTS sets the number of faults, MASSIF_FAULT_SEED which ones.
/// </summary>
[Collection(Collections.Network)]
[Trait(Tier.Name, Tier.System)]
[Trait(Tier.Name, Tier.Deep)]
public sealed class MemberFaultTests(ITestOutputHelper output) : IAsyncLifetime, IDisposable
{
    private const int HealthyAfter = 20; // Faults. Then everything is repaired, and all members must work again.
    private const string PairCut = "of edge1 reports";
    private static readonly TimeSpan BeyondRemoval = TimeSpan.FromSeconds(20); // The cluster removes a member after about 16 s.
    private readonly int _faults = Setting("MASSIF_MEMBER_FAULTS", 100);
    private readonly int _seed = Setting("MASSIF_FAULT_SEED", Random.Shared.Next(10_000));
    private readonly List<string> _past = [];
    private readonly List<Victim> _victims = [];
    private readonly OwnNetwork _network = new();
    private LiveDomain? _domain;

    private enum Fault
    {
        Kill,
        Freeze,
        Cut,
    }

    private LiveDomain It => _domain!;

    private string Past => $"MASSIF_FAULT_SEED={_seed}: {string.Join(", ", _past)}";

    public async Task InitializeAsync()
    {
        await _network.StartAsync();
        _domain = new(options => options with { Address = OwnNetwork.Here, Relays = 0 });
        var machine = await _network.AddAsync();
        await RunAsync("add", "partner", "edge1", "--address", $"1={OwnNetwork.AlsoHere}", "--address", $"2={machine.Address}");
        var file = Path.Combine(It.Home, "partners", "edge1", "node.yaml");
        File.WriteAllText(file, File.ReadAllText(file).Replace($"{OwnNetwork.Here}:", $"{machine.Address}:", StringComparison.Ordinal));
        // A cut separates the partner only from machine 1: it still reaches the cores.
        _victims.Add(new(
            "partner", () => new(It.At("partner.log"), ["edge", "-c", file], machine.Enter),
            isCut => machine.SetCutAsync(isCut, OwnNetwork.AlsoHere)));
        It.StartProcess("core1");
        It.StartProcess("edge1"); // A node must be the same build as its members.
        await It.StartHereAsync(It.Description.Nodes.Select(node => node.Id).Where(id => id is not ("core1" or "edge1")));
        await It.ReadyAsync(It.Description.Nodes.Select(node => node.Id));
    }

    public async Task DisposeAsync()
    {
        foreach (var victim in _victims) victim.Dispose();
        if (_domain is not null) await _domain.DisposeAsync();
    }

    public void Dispose() => _network.Dispose();

    [ToolFact("ip", asRoot: true)]
    public async Task The_status_shows_a_cut_between_the_machines_of_a_pair_while_both_reach_the_cores()
    {
        await HealthyAsync();
        await _victims[0].BreakAsync(Fault.Cut);
        await StatusAsync(status => status.Warnings.Count(warning => warning.Contains(PairCut, StringComparison.Ordinal)) == 2);
        await HealthyAsync();
    }

    [ToolFact("ip", asRoot: true)]
    public async Task Nothing_is_lost_and_every_member_returns_by_itself()
    {
        output.WriteLine($"MASSIF_FAULT_SEED={_seed}");
        foreach (var (node, id) in new[] { ("core1", "m1"), ("core1", "m2"), ("edge1", "p1"), ("edge1", "p2") })
        {
            var machine = await _network.AddAsync();
            await RunAsync("add", "member", node, id, "--address", machine.Address);
            string[] arguments = ["member", "-c", Path.Combine(It.Home, "members", id, "member.yaml")];
            _victims.Add(new(id, () => new(It.At($"{id}.log"), arguments, machine.Enter), machine.SetCutAsync));
        }

        await using var load = new AttackLoad(It);
        await HealthyAsync();
        var random = new Random(_seed);
        while (_past.Count < _faults)
        {
            var faults = _past.Count;
            await ChangeAsync(random);
            await RealTime.PassAsync(TimeSpan.FromMilliseconds(random.Next(600)), because: "faults need no rhythm");
            if (_past.Count == faults || _past.Count % HealthyAfter != 0) continue;
            if (_past.Count % (2 * HealthyAfter) != 0)
                await RealTime.PassAsync(BeyondRemoval, because: "the faults must outlast a limit of the cluster");
            await HealthyAsync();
        }

        await HealthyAsync();
        await load.CheckAsync(Past);
    }

    private static int Setting(string name, int standard) =>
        Environment.GetEnvironmentVariable(name) is { Length: > 0 } text ? int.Parse(text, CultureInfo.InvariantCulture) : standard;

    /// <summary>Breaks something that works, or repairs something that does not. So faults overlap.</summary>
    private async Task ChangeAsync(Random random)
    {
        if (random.Next(50) == 0)
        {
            _past.Add("kill core1");
            It.Process("core1").Kill();
            It.StartProcess("core1");
            return;
        }

        var victim = _victims[random.Next(_victims.Count)];
        var fault = random.Next(8) switch { < 2 => Fault.Kill, < 5 => Fault.Freeze, _ => Fault.Cut };
        if (fault == Fault.Cut ? victim.IsCut : victim.Process is null || victim.IsFrozen) await victim.RepairAsync(fault);
        else _past.Add(await victim.BreakAsync(fault));
    }

    /// <summary>Repairs everything, and waits until the pair is together and all members are available.</summary>
    private async Task HealthyAsync()
    {
        foreach (var victim in _victims)
        {
            await victim.RepairAsync(Fault.Cut);
            await victim.RepairAsync(Fault.Kill);
        }

        await It.MetricAsync("edge1", metrics => (int)metrics.Sum("massif_pair_together") == 1, $"the pair is not together. {Past}");
        var before = new Dictionary<string, long>();
        await StatusAsync(status =>
        {
            // An edge reports its counters only once a minute, so progress is required only of the members of the core.
            foreach (var (node, member) in status.Members) before.TryAdd(member.Id, node == "core1" ? member.Batches : -1);
            return status.Members.Count == _victims.Count - 1
                && status.Members.All(one => one.Member.Trouble is null && one.Member.Batches > before[one.Member.Id])
                && !status.Warnings.Any(warning => warning.Contains("machine", StringComparison.Ordinal));
        });
    }

    private Task StatusAsync(Func<DomainStatus, bool> holds)
    {
        DomainStatus? seen = null;
        return Wait.UntilAsync(
            async () => holds(seen = await It.Client.GetStatusAsync(CancellationToken.None)),
            () => $"{string.Join(", ", seen!.Members)}. Warnings: {string.Join("; ", seen.Warnings)}. {Past}");
    }

    private async Task RunAsync(params string[] arguments)
    {
        var (code, said, error) = await InProcess.RunAsync(["domain", .. arguments, "--domain", It.Home, "--yes"]);
        Assert.True(code == 0, said + error);
    }

    private sealed class Victim(string id, Func<TestProcess> start, Func<bool, Task> setCut) : IDisposable
    {
        public TestProcess? Process { get; private set; }

        public bool IsFrozen { get; private set; }

        public bool IsCut { get; private set; }

        public async Task<string> BreakAsync(Fault fault)
        {
            if (fault == Fault.Cut) await setCut(true);
            else if (fault == Fault.Freeze) Process!.Freeze();
            else Dispose();
            (IsFrozen, IsCut) = (IsFrozen || fault == Fault.Freeze, IsCut || fault == Fault.Cut);
            return $"{fault} {id}";
        }

        public async Task RepairAsync(Fault fault)
        {
            if (fault == Fault.Cut)
            {
                if (IsCut) await setCut(false);
                IsCut = false;
                return;
            }

            if (IsFrozen) Process!.Resume();
            IsFrozen = false;
            Process ??= start();
        }

        public void Dispose()
        {
            Process?.Dispose();
            Process = null;
        }
    }
}
