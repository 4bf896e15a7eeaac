using System.Text;
using System.Text.Json;
using Massif.Archive.Search;
using Massif.Events;
using Massif.Query.Results;
using Massif.Query.Stages;

namespace Massif.Archive.Tests;

/// <summary>Searches by when events happened, in every form in which an archive keeps them.</summary>
public sealed class EventTimeTests
{
    private const long Second = 1_000_000_000, Minute = 60 * Second, Hour = 60 * Minute;
    private const int Batches = 40, PerBatch = 12;

    [Theory]
    [InlineData(1, true)]
    [InlineData(2, true)]
    [InlineData(3, true)]
    [InlineData(3, false)]
    public void Ranges_intervals_and_pages_follow_the_event_time(int level, bool isPacked)
    {
        using var archive = new TestArchive(level, isPacked ? 1_200 : 64 * 1024 * 1024);
        var events = Fill(archive);
        if (isPacked) archive.Open.Tidy(DateTimeOffset.UnixEpoch.AddTicks(archive.Ordered / 100), long.MaxValue);
        Check(archive, events);
    }

    [Fact]
    public void Cold_objects_follow_the_event_time()
    {
        using var store = new MemoryStore();
        using var core = new ColdCore(store, keepsApart: false);
        var events = Fill(core.Archive);
        Assert.Equal(0, core.Offload().LocalBytes);
        Check(core.Archive, events);
    }

    [Fact]
    public void Blocks_that_arrived_before_the_range_or_the_newest_page_are_not_read()
    {
        using var archive = new TestArchive(fileBytes: 1_200);
        Fill(archive);
        archive.Open.Tidy(DateTimeOffset.UnixEpoch.AddTicks(archive.Ordered / 100), long.MaxValue);
        archive.Reopen();
        var question = archive.All(limit: 3) with { Clock = EventClock.Event, NewestFirst = true };
        archive.Ask(question);
        archive.Ask(question with { Result = SearchResult.Table, Stages = Plan("head 1") });
        archive.Ask(question with { Result = SearchResult.Times, Step = Minute, Since = archive.Ordered - Minute });

        // A block knows its times once it has been opened.
        var early = archive.Open.View.Blocks.Where(block => block.Head.Events > 0 && block.Head.Last < Batches / 4).ToList();
        Assert.NotEmpty(early);
        Assert.All(early, block => Assert.Equal(TimeBounds.All, block.KnownOwnTimes));
    }

    private static void Check(TestArchive archive, List<(long Time, int Number)> events)
    {
        var random = new Random(1);
        for (var round = 0; round < 20; round++)
        {
            var since = round % 5 == 0 ? long.MinValue : events[random.Next(events.Count)].Time;
            var until = round % 4 == 0 ? long.MaxValue : events[random.Next(events.Count)].Time + 1;
            var expected = events.Where(one => one.Time >= since && one.Time < until).Order().ToList();
            var (numbers, question) = (expected.ConvertAll(one => one.Number), archive.All(limit: 37) with { Clock = EventClock.Event });
            question = question with { Since = since, Until = until };
            Assert.Equal(numbers, Pages(question));
            numbers.Reverse();
            Assert.Equal(numbers, Pages(question with { NewestFirst = true }));
            Assert.Equal(numbers, Rows(question, "table message"));
            Assert.Equal(numbers.Take(1), Rows(question, "head 1"));
            Assert.Equal(numbers.Take(1), Rows(question, "dedup host.name"));
            Assert.Equal(numbers.Count, Ask(question with { Result = SearchResult.Count }).GetProperty("count").GetInt32());

            var perHour = expected.CountBy(one => one.Time / Hour).Select(one => one.Value).ToList();
            Assert.Equal(perHour, CountsIn(Ask(question with { Result = SearchResult.Times, Step = Hour }), "times"));
            var stages = Plan("stats count() as count by bin(@timestamp, 1h)");
            Assert.Equal(perHour, CountsIn(Ask(question with { Result = SearchResult.Table, Stages = stages, Limit = 1_000 }), "rows"));
        }

        JsonElement Ask(SearchQuestion question) => JsonElement.Parse(archive.Ask(question));

        IEnumerable<int> Pages(SearchQuestion question, TimeCursor? from = null)
        {
            var page = Ask(from is { } cursor ? question.StartingAt(cursor) : question);
            var rest = page.TryGetProperty("next", out var next) ? Pages(question, TimeCursor.Parse(next.GetString()!)!.Value) : [];
            return [.. NumbersIn(page, "events"), .. rest];
        }

        IEnumerable<int> Rows(SearchQuestion question, string stages, string? from = null)
        {
            var page = Ask(question with { Result = SearchResult.Table, Stages = Plan(stages), Cursor = from });
            return [.. NumbersIn(page, "rows"), .. page.TryGetProperty("next", out var next) ? Rows(question, stages, $"{next}") : []];
        }
    }

    private static StagePlan Plan(string stages) => StagePlan.Parse(stages, new() { IsExact = true, IsByEventTime = true });

    private static IEnumerable<int> CountsIn(JsonElement page, string list) =>
        page.GetProperty(list).EnumerateArray().Select(one => one.GetProperty("count").GetInt32());

    private static IEnumerable<int> NumbersIn(JsonElement page, string list) =>
        page.GetProperty(list).EnumerateArray().Select(one => JsonElement.Parse($"{one.GetProperty("message")}"[1..]).GetInt32());

    /// <summary>Adds live, late and wrongly stamped events. Returns when each happened, and the number in its message.</summary>
    private static List<(long Time, int Number)> Fill(TestArchive archive)
    {
        var (events, random) = (new List<(long Time, int Number)>(), new Random(1));
        for (var batch = 0; batch < Batches; batch++)
        {
            archive.Time.Pass(TimeSpan.FromMinutes(10));
            var arrival = archive.Ordered = TestArchive.Received + (batch * 10 * Minute);
            var isImport = batch is 11 or 12;
            var lines = Enumerable.Range(events.Count, PerBatch).Select(i => Encoding.UTF8.GetBytes($"<13>1 - host app - - - n{i}"));
            archive.Add(Samples.Batch(arrival, [.. lines], draft =>
            {
                draft.TimeObserved = arrival;
                if (isImport) draft.Flags |= EventFlags.Replayed;
                var late = arrival - (random.Next(30) * 10 * Minute);
                (draft.Time, var happened) = (isImport ? 2 : random.Next(12)) switch
                {
                    0 => (default(long?), arrival),
                    1 => (Second, Second),
                    2 => (long.MaxValue, arrival),
                    3 => (arrival + EventTimes.AheadMax + 1, arrival),
                    4 => (arrival + EventTimes.AheadMax, arrival + EventTimes.AheadMax),
                    < 8 => (late, late),
                    _ => (arrival - Second, arrival - Second),
                };
                events.Add((happened, events.Count));
            }));
            archive.Open.Commit((ulong)batch + 2);
        }

        return events;
    }
}
