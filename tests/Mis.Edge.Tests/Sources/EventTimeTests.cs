using System.Text;
using System.Text.Json;
using Massif.Events;
using Massif.Get.Sources;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Mis.Edge.Sources;
using Massif.Mis.Edge.Tests.Agent;

namespace Massif.Mis.Edge.Tests.Sources;

/// <summary>The times that an edge writes, and what it says about them.</summary>
public sealed class EventTimeTests
{
    private static readonly DateTime Start = new(2023, 11, 14, 22, 13, 20, DateTimeKind.Utc);

    [Fact]
    public void A_clock_that_is_set_back_is_corrected_and_reported_once()
    {
        using var both = new AgentAndEdge();
        var events = Send(both, second => $"{Start.AddSeconds(second).AddDays(second == 0 ? 0 : -30):s}Z");
        var last = events.FindLast(one => Text(one, "event.dataset") != "massif");
        Assert.Equal(Text(last, "event.created")[..18], Text(last, "@timestamp")[..18]);
        Assert.StartsWith("2023-10-15T22:13:39", Text(last, "labels.original_time"), StringComparison.Ordinal);
        var report = Assert.Single(events, one => Text(one, "event.action") == "source_clock_wrong");
        Assert.Equal(("web-1", "-2592000"), (Text(report, "host.name"), Text(report, "labels.clock_offset_s")));
        Assert.Equal(-2_592_000, Assert.Single(SourcePage.Of(both.Edge.Sources, default).Sources).ClockOffsetSeconds);
    }

    [Fact]
    public void The_zone_behind_an_agent_is_learned_and_survives_a_restart()
    {
        using var both = new AgentAndEdge();
        var last = Send(both, second => $"{Start.AddSeconds(second).AddMinutes(-570):s}")[^1];
        Assert.Equal(("2023-11-14T22:13:39", "-09:30 learned"), (Text(last, "@timestamp")[..19], Text(last, "labels.clock_zone")));
        Assert.Equal("-09:30 learned", Assert.Single(SourcePage.Of(both.Edge.Sources, default).Sources).ClockZone);

        using var next = new AgentAndEdge();
        var saved = JsonSerializer.Serialize(both.Edge.Sources.Save(default));
        next.Edge.Sources.Restore(JsonSerializer.Deserialize<SavedSources>(saved)!, default);
        var first = Send(next, _ => "2023-11-13T00:00:00").Find(one => Text(one, "event.dataset") != "massif");
        Assert.Equal("2023-11-13T09:30:00", Text(first, "@timestamp")[..19]);
    }

    [Theory]
    [InlineData("<13>2023-11-14T22:13:20Z web-1 shop: level=warn msg=refused user=x time=2020-01-01T00:00:00Z")]
    [InlineData("<13>2023-11-14T22:13:20Z web-1 shop: 2020-01-01T00:00:00Z ERROR is no known user")]
    [InlineData("<13>2023-11-14T22:13:20Z web-1 sshd[1]: Invalid user time=2020-01-01T00:00:00Z from 192.0.2.7 port 22")]
    [InlineData("""192.0.2.7 - x [01/Jan/2020:00:00:00 +0000] [14/Nov/2023:22:13:20 +0000] "GET / HTTP/1.1" 401 1 "-" "curl" """)]
    [InlineData("""192.0.2.7 - - [14/Nov/2023:22:13:20 +0000] "GET /?time=2020-01-01T00:00:00Z HTTP/1.1" 200 1 "-" "curl" """)]
    [InlineData("""192.0.2.7 - x [01/01/2020:00:00:00 -0000] " [11/14/2023:22:13:20 -0000] "GET /" FAILED LOGIN cpaneld: no user""")]
    public void The_text_of_a_visitor_does_not_set_the_time(string line)
    {
        var draft = new EventDraft();
        ParserSet.Standard.Translator.Translate(Encoding.UTF8.GetBytes(line.TrimEnd()), default, draft);
        Assert.Equal((Start - DateTime.UnixEpoch).Ticks * 100, draft.Time);
    }

    private static List<JsonElement> Send(AgentAndEdge both, Func<int, string> stamp)
    {
        for (var second = 0; second < 20; second++)
        {
            both.Read($"{stamp(second)} web-1 app: text", new() { MayHaveHeader = true });
            both.Deliver();
            both.Pass(990);
        }

        return both.Deliver();
    }

    private static string Text(JsonElement one, string name) => one.TryGetProperty(name, out var value) ? $"{value}" : "";
}
