using System.Text.Json;
using Massif.Mis.Edge.Processing.Pipeline;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Tests.Pipeline;

/// <summary>Like events become one, and none is lost or counted twice.</summary>
public sealed class AggregateTests
{
    private const string ByUser = """
        pipeline:
          - aggregate: {seconds: 10, key: [user.name]}
          - if: massif.count > 2
            label: {many: 'yes'}
        """;

    [Fact]
    public void The_first_goes_on_at_once_and_the_others_when_the_window_ends()
    {
        var pipeline = new TestPipeline(ByUser);
        Assert.NotNull(pipeline.Take(Failed("root")));
        Assert.NotNull(pipeline.Take(Failed("alice")));
        Assert.Equal(new Instant(10_000_000_000), pipeline.NextRelease);
        for (pipeline.Seconds = 1; pipeline.Seconds < 5; pipeline.Seconds++)
            Assert.Null(pipeline.Take(Failed("root", $"14 22:13:2{(int)pipeline.Seconds}")));
        pipeline.Seconds = 9.9;
        Assert.Empty(pipeline.Released());
        pipeline.Seconds = 10;
        var merged = Assert.Single(pipeline.Released());
        Assert.Equal(4, CountOf(merged));
        Assert.Equal("2023-11-14T22:13:21.000000000Z", merged.GetProperty("event.start").GetString());
        Assert.Equal("2023-11-14T22:13:24.000000000Z", merged.GetProperty("event.end").GetString());
        Assert.Equal("yes", merged.GetProperty("labels.many").GetString()); // The next steps see it with its count.
        Assert.Equal(3, pipeline.Counter("massif_pipeline_changed_events_total{step=\"1\",kind=\"aggregate\"}"));
        Assert.Null(pipeline.NextRelease);
        Assert.NotNull(pipeline.Take(Failed("root")));
    }

    [Theory]
    [InlineData("sshd[7]: Accepted password for root from 192.0.2.7 port 5 ssh2")]
    [InlineData("sshd[7]: Disconnected from user root 192.0.2.7 port 5")]
    [InlineData("su[7]: pam_unix(su:auth): authentication failure; logname= uid=0 euid=0 tty= ruser= rhost=  user=root")]
    [InlineData("sshd[7]: error: PAM: Authentication failure for root from 192.0.2.7")] // Rules do not count it as an attempt.
    public void Events_of_another_kind_are_not_merged_whatever_the_key_is(string other)
    {
        var pipeline = new TestPipeline(ByUser);
        pipeline.Take(Failed("root"));
        Assert.Null(pipeline.Take(Failed("root")));
        Assert.NotNull(pipeline.Take($"<38>Nov 14 22:13:20 web-1 {other}"));
        Assert.Null(pipeline.Take($"<38>Nov 14 22:13:20 web-1 {other}"));
        Assert.Null(pipeline.Take(Failed("root")));
        Assert.Equal([2, 1], pipeline.Released(KeptEvents.All).Select(CountOf));
    }

    [Fact]
    public void Events_that_already_count_several_are_added_up()
    {
        var pipeline = new TestPipeline(ByUser);
        pipeline.Take(Failed("root"));
        Assert.Null(pipeline.Take(Failed("root")));
        var repeated = Failed("root").Replace("]: ", "]: message repeated 3 times: [ ", StringComparison.Ordinal) + "]";
        Assert.Null(pipeline.Take(repeated));
        Assert.Equal(4, CountOf(Assert.Single(pipeline.Released(KeptEvents.All))));
    }

    [Fact]
    public void Events_for_which_a_sender_waits_go_on_when_it_asks_and_their_window_stays_open()
    {
        var pipeline = new TestPipeline(ByUser);
        foreach (var user in new[] { "root", "alice" }) pipeline.Take(Failed(user));
        Assert.Equal(StepResult.Kept, pipeline.TakeResult(Failed("alice")).Result);
        Assert.Equal(StepResult.Kept, pipeline.TakeResult(Failed("root")).Result);
        Assert.Equal(StepResult.Merged, pipeline.TakeResult(Failed("root"), isAwaited: true).Result);
        var awaited = Assert.Single(pipeline.Released(KeptEvents.Awaited));
        Assert.Equal((2, "root"), (CountOf(awaited), awaited.GetProperty("user.name").GetString()));
        Assert.Equal(StepResult.Kept, pipeline.TakeResult(Failed("root")).Result);
        Assert.Empty(pipeline.Released(KeptEvents.Awaited));
        pipeline.Seconds = 10;
        Assert.Equal([1, 1], pipeline.Released().Select(CountOf));
    }

    [Fact]
    public void Replayed_events_are_like_only_if_their_own_times_are_near()
    {
        var pipeline = new TestPipeline(ByUser);
        string At(string time) => $"<38>1 2001-02-03T{time}Z web-1 sshd 7 - - Failed password for root from 192.0.2.7 port 5 ssh2";
        Assert.NotNull(pipeline.Take(At("04:00:00"), replay: true));
        Assert.Null(pipeline.Take(At("04:00:09"), replay: true));
        Assert.NotNull(pipeline.Take(At("04:00:10"), replay: true));
        Assert.Equal("2001-02-03T04:00:09.000000000Z", Assert.Single(pipeline.Released()).GetProperty("event.end").GetString());
    }

    [Fact]
    public void Replayed_events_may_be_further_apart_than_a_number_of_64_bits_can_say()
    {
        var pipeline = new TestPipeline(ByUser);
        foreach (var time in (string[])["1900-01-01T00:00:00", "2192-04-10T23:47:16.854775808"])
            Assert.NotNull(pipeline.Take($"<38>1 {time}Z web-1 sshd 7 - - Failed password for root from ::1 port 5 ssh2", replay: true));
    }

    [Fact]
    public void Whatever_comes_each_event_is_counted_once_and_the_memory_stays_bounded()
    {
        var random = new Random(20261223);
        var pipeline = new TestPipeline("""
            pipeline:
              - aggregate: {seconds: 10, key: [process.name]}
              - aggregate: {seconds: 30, key: [host.name]}
            """);
        var (sent, received, most) = (0L, 0L, 0);
        for (; sent < 10_000; pipeline.Seconds += random.Next(3) * 0.005)
        {
            var line = $"<13>Nov 14 22:13:20 host{random.Next(5)} app{random.Next(2000)}: {new string('x', random.Next(20_000))}";
            if (pipeline.Take(line) is { } one) received += CountOf(one);
            sent++;
            if (!(pipeline.NextRelease <= pipeline.Now)) continue;
            var released = pipeline.Released();
            most = Math.Max(most, released.Count);
            received += released.Sum(CountOf);
        }

        Assert.True(most > 0, "No window ended before the end.");
        Assert.True(received < sent, "Nothing was kept.");
        Assert.Equal(sent, received + pipeline.Released(KeptEvents.All).Sum(CountOf));
        Assert.Empty(pipeline.Released(KeptEvents.All));
    }

    [Theory]
    [InlineData("aggregate: {seconds: 10")]
    [InlineData("limit: {events: 1, seconds: 10")]
    public void A_key_can_be_any_label(string step)
    {
        var pipeline = new TestPipeline($"pipeline:\n  - {step}, key: ['labels.\"the tenant\"']}}");
        Assert.Equal([true, true, false], "aba".Select(name => pipeline.Take($$"""{"the tenant":"{{name}}"}""") is not null));
    }

    [Fact]
    public void A_backlog_is_merged_by_its_own_times()
    {
        var pipeline = new TestPipeline(ByUser);
        foreach (var day in new[] { 10, 11, 12 }) Assert.NotNull(pipeline.Take(Failed("root", $"{day} 08:00:00")));
        foreach (var second in new[] { 3, 5 }) Assert.Null(pipeline.Take(Failed("root", $"12 08:00:0{second}")));
        pipeline.Seconds = 10;
        var merged = Assert.Single(pipeline.Released());
        Assert.Equal("2023-11-12T08:00:03.000000000Z", merged.GetProperty("@timestamp").GetString());
        Assert.Equal("2023-11-12T08:00:05.000000000Z", merged.GetProperty("event.end").GetString());
    }

    [Fact]
    public void A_live_event_is_not_merged_into_replayed_ones()
    {
        var pipeline = new TestPipeline(ByUser);
        Assert.NotNull(pipeline.Take(Failed("root"), replay: true));
        Assert.Null(pipeline.Take(Failed("root"), replay: true));
        Assert.NotNull(pipeline.Take(Failed("root")));
    }

    private static string Failed(string user, string time = "14 22:13:20") =>
        $"<38>Nov {time} web-1 sshd[7]: Failed password for {user} from 192.0.2.7 port 5 ssh2";

    private static long CountOf(JsonElement one) => one.GetProperty("massif.count").GetInt64();
}
