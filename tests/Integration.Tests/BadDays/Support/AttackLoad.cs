using System.Globalization;
using System.Net;
using System.Text.Json;
using Massif.Cep;
using Massif.Client;

namespace Massif.Integration.Tests.BadDays;

/// <summary>Sends attacks and numbered lines to edge1, and checks afterwards what the cores made of them.</summary>
internal sealed class AttackLoad : IAsyncDisposable
{
    private const string Marker = "memberload";
    private const int LinesPerAttack = 200;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);
    private readonly LiveDomain _domain;
    private readonly Task _sending;
    private volatile bool _isOver;
    private int _attacks;

    public AttackLoad(LiveDomain domain) => (_domain, _sending) = (domain, SendAsync(domain.Listener("syslog-tcp")));

    /// <summary>Stops. Each line must be delivered once and in order, and core1 must have the same alarms and archive as core2.</summary>
    public async Task CheckAsync(string context = "")
    {
        _isOver = true;
        await _sending;
        var sent = Senders.Numbered(Marker, _attacks * LinesPerAttack).ToList();
        // Each attack has its own connection, and two connections can overtake each other. The sort is stable.
        var attackOf = sent.Index().ToDictionary(line => line.Item, line => line.Index / LinesPerAttack);
        Assert.All(
            await _domain.DeliveredAsync(Marker, sent.Count, "core1", "core2"),
            lines => Assert.Equal(sent, lines.OrderBy(line => attackOf[line])));
        List<AlarmInfo> helped = [], alone = [];
        await Wait.UntilAsync(
            async () =>
            {
                (helped, alone) = (await AlarmsAsync("core1"), await AlarmsAsync("core2"));
                return Attacks(helped) >= _attacks && Attacks(alone) >= _attacks;
            },
            () => $"{_attacks} attacks, core1 has alarms of {Attacks(helped)}, core2 of {Attacks(alone)}. {context}");
        Assert.Equal((_attacks, _attacks), (Attacks(helped), Attacks(alone)));
        var both = Math.Min(helped.Count, alone.Count); // A later revision may have reached only one of them yet.
        Assert.Equal(alone.Take(both).Select(alarm => alarm.Json), helped.Take(both).Select(alarm => alarm.Json));

        await CountAsync(context);
        // With f + 1 cores left, the vote needs the answer of core1.
        foreach (var core in _domain.Cores.Skip(2)) await _domain.StopHereAsync(core);
        await CountAsync($"Without core3 and core4. {context}");
    }

    public async ValueTask DisposeAsync()
    {
        _isOver = true;
        await _sending.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private static int Attacks(List<AlarmInfo> alarms) =>
        alarms.Count(alarm => alarm.Revision == 1 && alarm.Rule != BuiltInRule.NodeDown.Id); // core1 can be down for long.

    private Task CountAsync(string context)
    {
        var (expected, seen) = ((_attacks * LinesPerAttack).ToString(CultureInfo.InvariantCulture), (Code: 0, Output: "", Error: ""));
        return Wait.UntilAsync(
            async () => (seen = await _domain.CommandAsync("search", Marker, "--count")).Output.Trim() == expected,
            () => $"The search does not count {expected}: {seen}. {context}");
    }

    private async Task SendAsync(IPEndPoint listener)
    {
        using var numbered = Senders.Numbered(Marker, int.MaxValue).Chunk(LinesPerAttack).GetEnumerator();
        while (!_isOver && numbered.MoveNext())
        {
            var number = _attacks++;
            var attack = Senders.BruteForce($"198.51.{100 + (number / 250)}.{number % 250}");
            await Senders.SendAsync(listener, attack.Concat(numbered.Current)).WaitAsync(Wait.Hang);
            await RealTime.PassAsync(Pause, because: "the pace of the load");
        }
    }

    /// <summary>Returns all alarms of one core, with each revision, in their order.</summary>
    private async Task<List<AlarmInfo>> AlarmsAsync(string core)
    {
        using var handler = new HttpClientHandler { ServerCertificateCustomValidationCallback = (_, _, _, _) => true };
        handler.ClientCertificates.Add(_domain.Options.Certificate);
        using var http = new HttpClient(handler);
        var api = _domain.Options.Replicas.Single(replica => replica.Id == core);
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
}
