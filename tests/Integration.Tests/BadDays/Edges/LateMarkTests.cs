using System.Text.Json;

namespace Massif.Integration.Tests.BadDays;

/// <summary>Events that wait in the spool while the cores are down are all delivered, and marked as late.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class LateMarkTests : IAsyncLifetime
{
    private const string Late = "massif.time.late_ms";
    private const int Spooled = 400;

    private LiveDomain It { get; } = new(
        options => options with { Gateways = 1 },
        domain => File.AppendAllText(domain.NodeFile("edge1"), "  pipeline: [{channel: urgent, if: message contains hurry}]\n"));

    private string Output => It.At("out/events.jsonl");

    public async Task InitializeAsync()
    {
        await It.StartAllHereAsync();
        var (code, _, error) = await InProcess.RunAsync(["output", "add", "all", "--to", "file", $"path={Output}", "--domain", It.Home]);
        Assert.True(code == 0, error);
    }

    public async Task DisposeAsync() => await It.DisposeAsync();

    [Fact]
    public async Task Spooled_events_are_marked_everywhere_and_events_in_time_are_not()
    {
        await SendInTimeAsync("calm");
        await SendInTimeAsync("hurry");

        foreach (var core in It.Cores) await It.StopHereAsync(core);
        await SendAsync("spooled", Spooled - 1);
        await SendAsync("spooled hurry", 1);
        var clockError = (await It.MetricsAsync("edge1")).Sum("massif_clock_error_seconds");
        await RealTime.PassAsync(TimeSpan.FromSeconds(2.5 + clockError), because: "the outage must last beyond both deadlines");
        await It.StartHereAsync(It.Cores);

        var written = await WrittenAsync("spooled", Spooled);
        Assert.All(written, one => Assert.True(one.Late > (one.IsUrgent ? 1_500 : 0), $"{one}"));
        var found = "";
        await Wait.UntilAsync(
            async () => (found = (await It.CommandAsync("search", $"spooled exists {Late}", "--json", "--limit", "1000")).Output)
                .Count(letter => letter == '\n') == Spooled,
            () => $"found {found.Length} characters");
        Assert.Equal(written.Order(), Read(found, "spooled").Order());
        foreach (var core in It.Cores)
            await It.MetricAsync(core, metrics => metrics.Sum("massif_events_late_total") >= Spooled, "counts too few late events");
    }

    private static List<(string Id, bool IsUrgent, long? Late)> Read(string lines, string marker) =>
    [
        .. lines.Split('\n')[..^1].Where(line => line.Contains(marker, StringComparison.Ordinal))
            .Select(line => JsonSerializer.Deserialize<JsonElement>(line))
            .Select(one => (
                one.GetProperty("event.id").GetString()!,
                one.GetProperty("massif.channel").ValueEquals("urgent"),
                one.TryGetProperty(Late, out var late) ? late.GetInt64() : default(long?))),
    ];

    /// <summary>Sends single events until one is in time. On a busy machine, some really are late.</summary>
    private Task SendInTimeAsync(string marker)
    {
        var sent = 0;
        return Wait.UntilAsync(
            async () =>
            {
                await SendAsync(marker, 1);
                var last = (await WrittenAsync(marker, ++sent))[^1];
                Assert.Equal(marker == "hurry", last.IsUrgent);
                return last.Late is null;
            },
            () => $"all {sent} events are marked");
    }

    private Task SendAsync(string marker, int count) => Senders.SendAsync(It.Listener("syslog-tcp"), Senders.Numbered(marker, count));

    private async Task<List<(string Id, bool IsUrgent, long? Late)>> WrittenAsync(string marker, int count)
    {
        List<(string, bool, long?)> events = [];
        await Wait.UntilAsync(
            async () => File.Exists(Output) && (events = Read(await File.ReadAllTextAsync(Output), marker)).Count == count,
            () => $"the gateway wrote {events.Count} of {count} events");
        return events;
    }
}
