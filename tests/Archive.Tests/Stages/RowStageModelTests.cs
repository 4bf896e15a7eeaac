using System.Buffers;
using System.Text.Json;
using Massif.Query.Stages;
using static Massif.Archive.Tests.StageRig;

namespace Massif.Archive.Tests;

/// <summary>Compares stages with a plain model, page by page, while the events come in shuffled parts.</summary>
public sealed class RowStageModelTests
{
    private const int Rounds = 25;

    [Fact]
    public void Eventstats_adds_the_aggregates_of_the_whole_group() => Check((events, _) =>
    (
        "eventstats count as c, sum(n) as s by u | table id, c, s",
        from one in Enumerable.Reverse(events)
        let peers = events.FindAll(other => other.User == one.User)
        select one.User is null ? Row(one.Id, null, null) : Row(one.Id, peers.Count, SumOf(peers))
    ));

    [Fact]
    public void Streamstats_adds_the_aggregates_of_a_window() => Check((events, random) =>
    {
        var size = random.Next(5);
        var hasCurrent = random.Next(2) == 0;
        var isGlobal = random.Next(2) == 0;
        var options = $"window={size} current={hasCurrent} global={isGlobal}";
        var stages = $"sort _time | streamstats {options} count as c, sum(n) as s, first(id) as f by u | table id, c, s, f";
        return (stages, events.Select(RowOf));

        string RowOf(Sent one)
        {
            if (one.User is null) return Row(one.Id, null, null, null);
            var seen = events.Take(hasCurrent ? one.Id + 1 : one.Id).Where(other => isGlobal || other.User == one.User);
            var window = seen.TakeLast(size == 0 ? events.Count : size).Where(other => other.User == one.User).ToList();
            return Row(one.Id, window.Count, SumOf(window), window.FirstOrDefault()?.Id);
        }
    });

    [Fact]
    public void Transaction_joins_successive_events() => Check((events, random) =>
    {
        var span = random.Next(3, 20);
        var pause = random.Next(2, 8);
        var most = random.Next(1, 6);
        var hasMarks = random.Next(2) == 0;
        var all = new List<List<Sent>>();
        foreach (var one in events.Where(one => one.User is not null))
        {
            var last = all.FindLast(other => other[0].User == one.User);
            var fits = last is not null && one.Id - last[0].Id <= span && one.Id - last[^1].Id <= pause && last.Count < most;
            if (fits && !(hasMarks && (one.Number < 2 || last![^1].Number > 3))) last!.Add(one);
            else all.Add([one]);
        }

        if (hasMarks) all.RemoveAll(one => !(one[0].Number < 2 && one[^1].Number > 3));
        var marks = hasMarks ? "startswith=(n<2) endswith=eval(n > 3)" : "";
        return (
            $"transaction u maxspan={span}s maxpause={pause}s maxevents={most} {marks} | table id, duration, eventcount",
            Enumerable.Reverse(all).Select(one =>
                Row(one.Count == 1 ? one[0].Id : one.Select(row => row.Id), one[^1].Id - one[0].Id, one.Count)));
    });

    [Theory]
    [InlineData("mvexpand a")]
    [InlineData("spath input=j output=a list{}.v | mvexpand a")]
    public void Mvexpand_makes_a_row_for_each_item(string stages) => Check((events, _) =>
        ($"{stages} | fillnull value=-1 | table id, a", Expanded(Enumerable.Reverse(events)).Select(one => Row(one.Id, one.Item ?? -1))));

    [Fact]
    public void Head_takes_the_first_rows_of_the_newest_events() => Check((events, _) =>
        ("mvexpand a | head 11 | table id, a", Expanded(Enumerable.Reverse(events)).Take(11).Select(one => Row(one.Id, one.Item))));

    [Fact]
    public void A_sort_keeps_the_items_of_an_event_in_order() => Check((events, _) =>
        ("mvexpand a | sort _time | table id, a", Expanded(events).Select(one => Row(one.Id, one.Item))));

    [Fact]
    public void Equal_events_that_are_taken_at_once_are_each_expanded()
    {
        var run = new StageRun(StagePlan.Parse("mvexpand a | stats count by a", new()), 10, null, _ => { });
        Assert.True(run.TakesRepeats);
        FeedColumns(run, Batches(Enumerable.Repeat("a=[1,2,1]", 500))[0]);
        Assert.Equal("{'a':1,'count':1000},{'a':2,'count':500}", RowsOf(ResponseOf(run).GetRawText()));
    }

    private static IEnumerable<(int Id, int? Item)> Expanded(IEnumerable<Sent> events) =>
        events.SelectMany(one => one.Items.Cast<int?>().DefaultIfEmpty().Select(item => (one.Id, item)));

    private static int? SumOf(List<Sent> events) => events.Exists(one => one.Number is not null) ? events.Sum(one => one.Number) : null;

    private static string Row(params object?[] values) => JsonSerializer.Serialize(values);

    private static void Check(Func<List<Sent>, Random, (string Stages, IEnumerable<string> Rows)> model)
    {
        var rows = 0;
        for (var seed = 0; seed < Rounds; seed++)
        {
            var random = new Random(seed);
            var events = Enumerable.Range(0, 60).Select(id => Sent.Create(id, random)).ToList();
            var (stages, expected) = model(events, random);
            var batches = Batches(events.Select(one => one.Labels), size: random.Next(1, 9));
            var actual = AllPages(StagePlan.Parse(stages, new()), batches, random);
            Assert.Equal($"{stages}: {string.Join(' ', expected)}", $"{stages}: {string.Join(' ', actual)}");
            rows += actual.Count;
        }

        Assert.True(rows > Rounds);
    }

    private static List<string> AllPages(StagePlan plan, List<byte[]> batches, Random random)
    {
        var rows = new List<string>();
        string? cursor = null;
        do
        {
            var limit = random.Next(1, 30);
            var run = InShuffledParts(() => new(plan, limit, cursor, _ => { }), batches, random);
            var other = InShuffledParts(() => new(plan, limit, cursor, _ => { }), batches, random);
            Assert.Equal(run.ToPart(isCanonical: true), other.ToPart(isCanonical: true));
            var page = ResponseOf(run);
            Assert.Equal(page.GetRawText(), ResponseOf(other).GetRawText());
            foreach (var row in page.GetProperty("rows").EnumerateArray())
                rows.Add(Row([.. row.EnumerateObject().Select(one => one.Value)]));
            cursor = page.TryGetProperty("next", out var next) ? next.GetString() : null;
            Assert.True(rows.Count < 1_000, "The pages do not end.");
        }
        while (cursor is not null);
        return rows;
    }

    // Like a scan, it skips the positions that a run says it does not need.
    private static StageRun InShuffledParts(Func<StageRun> create, List<byte[]> batches, Random random)
    {
        var shuffled = batches.Index().ToArray();
        random.Shuffle(shuffled);
        var whole = create();
        foreach (var division in shuffled.Chunk(random.Next(1, 6)))
        {
            var part = create();
            foreach (var batch in division)
            {
                var position = (ulong)batch.Index + 1;
                if (position >= Math.Max(part.FirstPosition, whole.FirstPosition) && position <= part.LastPosition) Feed(part, batch);
            }

            whole.Merge(part.ToPart());
        }

        return whole;
    }

    private static JsonElement ResponseOf(StageRun run)
    {
        var bytes = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(bytes))
        {
            json.WriteStartObject();
            run.Write(json, () => false);
            json.WriteEndObject();
        }

        return JsonElement.Parse(bytes.WrittenSpan);
    }

    /// <summary>An event, whose ID is also its time in seconds.</summary>
    private sealed record Sent(int Id, string? User, int? Number, int[] Items)
    {
        public string Labels => string.Join(
            ';',
            $"id={Id}",
            User is null ? "" : $"u={User}",
            Number is null ? "" : $"n={Number}",
            $"a={JsonSerializer.Serialize(Items)}",
            $"j={JsonSerializer.Serialize(new { other = "]}\"", list = Items.Select(v => new { v }) })}");

        public static Sent Create(int id, Random random) => new(
            id,
            random.GetItems<string?>(["a", "a", "b", "c", null], 1)[0],
            random.Next(7) is var number and < 6 ? number : null,
            random.GetItems([1, 2, 3], random.Next(5)));
    }
}
