using System.Globalization;
using System.Threading.Channels;
using Massif.Cep;
using Massif.Client;

namespace Massif.Integration.Tests.BadDays;

/// <summary>
/// Cores and the gateway fail at random while events flow, never more than f cores at once. Every line stands in the gateway's file once,
/// and each fault's brute force raises one alarm. MASSIF_FAULTS sets the number of faults, MASSIF_FAULT_SEED which ones.
/// </summary>
[Trait(Tier.Name, Tier.System)]
[Trait(Tier.Name, Tier.Deep)]
public sealed class RandomFaultTests : IAsyncLifetime
{
    private const string Gateway = "gateway1";
    private readonly int _faults = Setting("MASSIF_FAULTS", 6);
    private readonly int _seed = Setting("MASSIF_FAULT_SEED", 1);
    private readonly Channel<string> _lines = Channel.CreateBounded<string>(50);
    private readonly List<string> _past = [];
    private Task _sender = Task.CompletedTask;
    private int _sent;

    private LiveDomain It { get; } = new(options => options with { Gateways = 1 });

    private NumberedOutput Written => new(It.At("out/events.jsonl"), "number");

    public async Task InitializeAsync()
    {
        await It.StartHereAsync("edge1");
        foreach (var id in It.Cores.Append(Gateway)) It.StartProcess(id);
        await It.ReadyAsync([.. It.Cores, Gateway, "edge1"]);
        await CommandAsync("output", "add", "archive", "--to", "file", $"path={Written.Path}");
        _sender = Senders.SendAsync(It.Listener("syslog-tcp"), _lines.Reader.ReadAllAsync().ToBlockingEnumerable());
    }

    public async Task DisposeAsync()
    {
        _lines.Writer.TryComplete();
        await It.DisposeAsync();
    }

    [Fact]
    public async Task Nothing_is_lost_or_repeated()
    {
        var random = new Random(_seed);
        using var stop = new CancellationTokenSource();
        var load = LoadAsync(stop.Token);
        for (var i = 1; i <= _faults; i++)
        {
            var fault = random.Next(10) switch { 0 => Fault.LostDisk, < 5 => Fault.Freeze, _ => Fault.Kill };
            var id = random.Next(5) is > 0 and var core ? $"core{core}" : Gateway;
            _past.Add($"{fault} {id}");
            await BreakAsync(fault, id, () => EventsFlowAsync(i, id));
            await It.ReadyAsync(It.Cores.Append(Gateway));
        }

        await stop.CancelAsync();
        await load;
        _lines.Writer.Complete();
        await _sender.WaitAsync(Wait.Hang);
        var expected = Enumerable.Range(1, _sent).ToList();
        await Wait.UntilAsync(() => Task.FromResult(Written.Last() >= _sent), () => $"{Written.Last()} of {_sent}. {Past}");
        Assert.True(expected.SequenceEqual(Written.All()), $"The file differs from the {_sent} lines that were sent. {Past}");
        await Wait.UntilAsync(async () => await AttacksAsync() >= _faults, () => $"An alarm is missing. {Past}");
        await It.AgreeAsync(alarms: _faults);
        Assert.Equal(_faults, await AttacksAsync());
    }

    /// <summary>Counts the alarms of attacks. The relays, which are never started, raise alarms too.</summary>
    private async Task<int> AttacksAsync() =>
        (await It.Client.GetAlarmsAsync(CancellationToken.None)).Alarms.Count(alarm => alarm.Rule != BuiltInRule.NodeDown.Id);

    private string Past => $"Seed {_seed}: {string.Join(", ", _past)}";

    private async Task BreakAsync(Fault fault, string id, Func<Task> meanwhile)
    {
        if (fault == Fault.Freeze)
        {
            It.Process(id).Freeze();
            await meanwhile();
            It.Process(id).Resume();
            return;
        }

        It.Process(id).Kill();
        if (fault == Fault.LostDisk) Directory.Delete(It.DataOf(id), recursive: true);
        await meanwhile();
        if (fault == Fault.LostDisk)
        {
            await CommandAsync("domain", "replace", id, "--yes");
            It.ReadDescription();
        }

        It.StartProcess(id);
    }

    /// <summary>Sends failed logins from an address of its own. Returns when what was sent before them has reached the file.</summary>
    private async Task EventsFlowAsync(int number, string broken)
    {
        var sent = _sent;
        foreach (var line in Senders.BruteForce($"198.51.{100 + (number / 250)}.{number % 250}")) await _lines.Writer.WriteAsync(line);
        if (broken == Gateway) return;
        await Wait.UntilAsync(() => Task.FromResult(Written.Last() >= sent), () => $"{Written.Last()} of {sent}. {Past}");
    }

    private async Task LoadAsync(CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            for (var i = 0; i < 10; i++) await _lines.Writer.WriteAsync($"<13>1 - web-1 load - - - number {++_sent}", default);
            await RealTime.PassAsync(TimeSpan.FromMilliseconds(20), because: "the pace of the load", CancellationToken.None);
        }
    }

    private async Task CommandAsync(params string[] arguments)
    {
        var (code, output, error) = await It.TryAsync(arguments);
        Assert.True(code == 0, $"{code}: {output}{error}{Past}");
    }

    private static int Setting(string name, int standard) =>
        Environment.GetEnvironmentVariable(name) is { Length: > 0 } text ? int.Parse(text, CultureInfo.InvariantCulture) : standard;

    private enum Fault
    {
        Kill,
        Freeze,
        LostDisk,
    }
}
