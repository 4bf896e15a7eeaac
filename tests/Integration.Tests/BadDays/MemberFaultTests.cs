using System.Globalization;
using System.Text.Json;
using Massif.Cep;
using Massif.Client;
using Massif.Integration.Tests.Cli;
using Xunit.Abstractions;

namespace Massif.Integration.Tests.BadDays;

/// <summary>
/// core1 has two members on machines of their own. While attacks go on, members are killed and frozen, their links are cut, and core1 is
/// killed, all at random. Its alarms are those of core2, which has no members. MASSIF_MEMBER_FAULTS sets the number of faults,
/// MASSIF_FAULT_SEED which ones.
/// </summary>
[Collection(BadDaysCollection.Name)]
[Trait(Tier.Name, Tier.System)]
[Trait(Tier.Name, Tier.Deep)]
public sealed class MemberFaultTests(ITestOutputHelper output) : IAsyncLifetime
{
    private const int HealthyAfter = 20; // Faults. Then all is repaired, and both members must help again.
    private static readonly TimeSpan PauseOfAttackers = TimeSpan.FromMilliseconds(100);
    private readonly int _faults = Setting("MASSIF_MEMBER_FAULTS", 100);
    private readonly int _seed = Setting("MASSIF_FAULT_SEED", Random.Shared.Next(10_000));
    private readonly List<string> _past = [];
    private readonly List<Member> _members = [];
    private Task _attacks = Task.CompletedTask;
    private volatile bool _isOver;
    private volatile int _attackers;

    private LiveDomain It { get; } = new();

    private string Past => $"MASSIF_FAULT_SEED={_seed}: {string.Join(", ", _past)}";

    public async Task InitializeAsync()
    {
        It.StartProcess("core1");
        await It.StartHereAsync(It.Description.Nodes.Select(node => node.Id).Where(id => id != "core1"));
        await It.ReadyAsync(It.Description.Nodes.Select(node => node.Id));
    }

    public async Task DisposeAsync()
    {
        _isOver = true;
        foreach (var member in _members) member.Dispose();
        await It.DisposeAsync();
    }

    [ToolFact("ip", asRoot: true)]
    public async Task Alarms_are_those_of_a_core_without_members()
    {
        output.WriteLine($"MASSIF_FAULT_SEED={_seed}");
        await AddMembersAsync();
        await HealthyAsync();
        _attacks = AttackAsync();
        var random = new Random(_seed);
        while (_past.Count < _faults)
        {
            var faults = _past.Count;
            await ChangeAsync(random);
            if (_past.Count > faults && _past.Count % HealthyAfter == 0) await HealthyAsync();
            await Task.Delay(random.Next(200)); // Faults need no rhythm.
        }

        await HealthyAsync();
        _isOver = true;
        await _attacks;
        List<AlarmInfo> helped = [], alone = [];
        await Wait.UntilAsync(
            async () =>
            {
                (helped, alone) = (await AlarmsAsync("core1"), await AlarmsAsync("core2"));
                return Attacks(helped) >= _attackers && Attacks(alone) >= _attackers;
            },
            () => $"{_attackers} attacks, core1 has alarms of {Attacks(helped)}, core2 of {Attacks(alone)}. {Past}");
        Assert.Equal((_attackers, _attackers), (Attacks(helped), Attacks(alone)));
        var both = Math.Min(helped.Count, alone.Count); // A later revision may have reached only one of them yet.
        Assert.Equal(alone.Take(both).Select(alarm => alarm.Json), helped.Take(both).Select(alarm => alarm.Json));
        output.WriteLine($"{_attackers} attacks. {Past}");
    }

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

        var member = _members[random.Next(_members.Count)];
        var fault = random.Next(8) switch { < 2 => Fault.Kill, < 5 => Fault.Freeze, _ => Fault.Cut };
        if (fault == Fault.Cut ? member.IsCut : member.Process is null || member.IsFrozen) await member.RepairAsync(fault);
        else _past.Add(await member.BreakAsync(fault));
    }

    /// <summary>Repairs everything and waits until both members find matches again.</summary>
    private async Task HealthyAsync()
    {
        foreach (var member in _members) await member.RepairAsync();
        var before = new Dictionary<string, long>();
        var seen = "";
        await Wait.UntilAsync(
            async () =>
            {
                var status = await It.Client.GetStatusAsync(CancellationToken.None);
                var members = status.Replicas[0].Report?.Members ?? [];
                seen = string.Join(", ", members);
                foreach (var member in members) before.TryAdd(member.Id, member.Batches);
                return members.Count == _members.Count
                    && members.All(member => member.Trouble is null && (_attackers == 0 || member.Batches > before[member.Id]));
            },
            () => $"core1 says: {seen}. {Past}");
    }

    private async Task AddMembersAsync()
    {
        File.WriteAllText(
            Path.Combine(It.Home, "nodes", "core1", "members.yaml"), $"listen: {OwnMachine.Here}:7949\nmembers: []\n");
        foreach (var id in new[] { "m1", "m2" })
        {
            var machine = await OwnMachine.CreateAsync(_members.Count + 1);
            _members.Add(new(id, machine, It));
            var (code, said, error) = await CommandLineTests.Run(
                ["domain", "add", "member", "core1", id, "--address", machine.Address, "--domain", It.Home, "--yes"]);
            Assert.True(code == 0, said + error);
        }
    }

    /// <summary>Sends one attack after another, each from an address of its own and over a connection of its own.</summary>
    private async Task AttackAsync()
    {
        while (!_isOver)
        {
            var number = _attackers++;
            await Senders.SendAsync(
                It.Listener("syslog-tcp"), Senders.BruteForce($"198.51.{100 + (number / 250)}.{number % 250}")).WaitAsync(Wait.Hang);
            await Task.Delay(PauseOfAttackers);
        }
    }

    private static int Attacks(List<AlarmInfo> alarms) =>
        alarms.Count(alarm => alarm.Revision == 1 && alarm.Rule != BuiltInRule.NodeDown.Id); // core1 can be down for long.

    /// <summary>Returns all alarms of one core, with each revision, in their order.</summary>
    private async Task<List<AlarmInfo>> AlarmsAsync(string core)
    {
        using var handler = new HttpClientHandler { ServerCertificateCustomValidationCallback = (_, _, _, _) => true };
        handler.ClientCertificates.Add(It.Options.Certificate);
        using var http = new HttpClient(handler);
        var api = It.Options.Replicas.Single(replica => replica.Id == core);
        var (all, next) = (new List<AlarmInfo>(), 0L);
        while (true)
        {
            using var page = JsonDocument.Parse(
                await http.GetStringAsync(new Uri($"https://{api.Host}:{api.Port}/v1/alarms?after={next}")));
            var alarms = page.RootElement.GetProperty("alarms");
            if (alarms.GetArrayLength() == 0) return all;
            all.AddRange(alarms.EnumerateArray().Select(alarm => AlarmInfo.Parse(alarm.GetProperty("alarm").GetRawText())));
            next = page.RootElement.GetProperty("next").GetInt64();
        }
    }

    private static int Setting(string name, int standard) =>
        Environment.GetEnvironmentVariable(name) is { Length: > 0 } text ? int.Parse(text, CultureInfo.InvariantCulture) : standard;

    private enum Fault
    {
        Kill,
        Freeze,
        Cut,
    }

    private sealed class Member(string id, OwnMachine machine, LiveDomain domain) : IDisposable
    {
        public TestProcess? Process { get; private set; }

        public bool IsFrozen { get; private set; }

        public bool IsCut { get; private set; }

        public async Task<string> BreakAsync(Fault fault)
        {
            if (fault == Fault.Cut) await machine.CutAsync();
            else if (fault == Fault.Freeze) Process!.Freeze();
            else Kill();
            (IsFrozen, IsCut) = (IsFrozen || fault == Fault.Freeze, IsCut || fault == Fault.Cut);
            return $"{fault} {id}";
        }

        public async Task RepairAsync()
        {
            await RepairAsync(Fault.Cut);
            await RepairAsync(Fault.Kill);
        }

        public async Task RepairAsync(Fault fault)
        {
            if (fault == Fault.Cut)
            {
                await machine.ConnectAsync();
                IsCut = false;
                return;
            }

            if (IsFrozen) Process!.Resume();
            IsFrozen = false;
            Process ??= new(
                domain.At($"{id}.log"), ["member", "-c", Path.Combine(domain.Home, "members", id, "member.yaml")], machine.Enter);
        }

        public void Dispose()
        {
            Kill();
            machine.Dispose();
        }

        private void Kill()
        {
            Process?.Dispose();
            Process = null;
        }
    }
}
