using System.Text;
using Massif.Events;
using Massif.Outputs.Gateway;
using Massif.Reb.Protocol;

namespace Massif.Outputs.Tests.Sorting;

/// <summary>The sequence of a sorted output that waits 2 s (F12, F13).</summary>
public sealed class TimeSorterTests
{
    private const long Hour = 3_600_000;

    private static readonly TimeSpan TwoSeconds = TimeSpan.FromSeconds(2);

    private readonly SampleFeed _feed = new();

    [Fact]
    public void Events_leave_by_time_once_agreed_time_has_passed_them_by_the_wait()
    {
        _feed.Batch(1000, edge: 1, 900, 700, 950).Batch(1100, edge: 0, 800, 1000).Frontier(2920);
        Assert.Equal("700 800 900", Written());
        Assert.Equal((0UL, 3UL), (Run()[^1].Progress.Position, Run()[^1].Progress.Consumed));
        _feed.Frontier(2990);
        Assert.Equal(1UL, Run()[^1].Progress.Position);
        _feed.Frontier(3001);
        Assert.Equal("700 800 900 950 1000", Written());
        Assert.Equal(5UL, Run()[^1].Progress.Position);
    }

    [Fact]
    public void Equal_times_are_sorted_by_id()
    {
        _feed.Batch(1000, edge: 1, 900, 900).Batch(1000, edge: 0, 900).Batch(1000, edge: 1, 900).Frontier(4000);
        var ids = Run().SelectMany(step => step.Events).Select(one => $"{one.Key.Edge}/{one.Key.Seq}/{one.Key.Index}");
        Assert.Equal(["0/2/0", "1/1/0", "1/1/1", "1/3/0"], ids);
    }

    [Fact]
    public void A_wrong_clock_marks_only_its_own_events_and_holds_nothing_back()
    {
        _feed.Batch(5000, edge: 0, 4900).Batch(5000, edge: 1, Hour, 5900, 2999, 3000).Batch(5100, edge: 0, 4800, 5000).Frontier(8000);
        Assert.Equal($"{Hour}:Early 2999:Late 3000 4800 4900 5000 5900", Written());
        Assert.Equal(4UL, Run()[^1].Progress.Position);
    }

    [Fact]
    public void A_full_buffer_shortens_the_wait_but_not_to_the_time_that_a_flooding_edge_claims()
    {
        _feed.Batch(5000, edge: 1, 4990, 5900).Batch(5010, edge: 1, 5950).Batch(5020, edge: 1, 5960).Batch(5030, edge: 0, 5005, 4980);
        _feed.Frontier(9000);
        Assert.Equal("4990 5900:Early 4980:Late 5005 5950 5960", Written(maxBytes: 2 * BytesOfFirst()));
    }

    [Fact]
    public void No_event_waits_for_more_positions_than_a_core_visits_after_an_erasure()
    {
        _feed.Batch(1000, edge: 0, 900);
        for (var i = 1; i < SortCursor.MaxSpan; i++) _feed.Nothing();
        Assert.Equal("", Written());
        _feed.Nothing();
        Assert.Equal("900", Written());
    }

    [Fact]
    public void What_waits_is_written_before_a_gap()
    {
        _feed.Batch(1000, edge: 0, 900, 800).Gap();
        Assert.Equal("800 900 gap", Written());
        Assert.Equal(4UL, Run()[^1].Progress.Position);
    }

    [Fact]
    public void After_a_reset_of_time_nothing_stalls_and_new_events_are_not_late()
    {
        _feed.Batch(Hour, edge: 0, Hour - 10).Frontier(1000).Batch(1100, edge: 0, 1050, 1020).Frontier(4000);
        Assert.Equal($"{Hour - 10} 1020 1050", Written());
    }

    [Fact]
    public void An_output_that_no_longer_sorts_writes_only_what_still_waited()
    {
        var stop = RunOf(_feed.Batch(1000, edge: 0, 950, 700, 900).Frontier(2800))[^1].Progress;
        var rest = RunOf(_feed.Batch(3000, edge: 0, 2900), stop, sorts: false);
        Assert.Equal("900 950 item", TextOf(rest));
        Assert.Equal(new(3, 3), rest[^1].Progress);
    }

    [Fact]
    public void Erasing_a_waiting_event_loses_and_repeats_no_other()
    {
        var stop = RunOf(_feed.Batch(1000, edge: 0, 700, 900).Batch(1000, edge: 1, 750, 950).Frontier(2800))[^1].Progress;
        var erased = new SampleFeed().Nothing().Batch(1000, edge: 1, 750, 950).Frontier(2800).Frontier(4000);
        Assert.Equal("950", TextOf(RunOf(erased, stop)));
    }

    [Theory]
    [InlineData(1, TimeSorter.MaxBytes)]
    [InlineData(2, 20_000)]
    [InlineData(3, 600_000)]
    public void A_sorter_that_begins_after_any_step_takes_the_same_further_steps(int seed, long maxBytes)
    {
        var (random, agreed) = (new Random(seed), 100_000L);
        for (var i = 0; i < 40; i++)
        {
            agreed += i == 25 ? -30_000 : random.Next(400);
            var times = Enumerable.Range(0, i % 15 == 3 ? 1_100 : 1 + random.Next(20)).Select(_ => agreed + (100 * random.Next(-25, 14)));
            if (i == 12) _feed.Gap();
            else if (random.Next(5) == 0) _feed.Frontier(agreed).Nothing();
            else _feed.Batch(agreed, (ushort)random.Next(3), times);
        }

        var all = RunOf(_feed.Frontier(agreed + 4_000), maxBytes: maxBytes);
        Assert.Equal(_feed.Items[^1].Position, all[^1].Progress.Position);
        for (var done = 1; done <= all.Count; done++)
        {
            var rest = RunOf(_feed, all[done - 1].Progress, maxBytes);
            Assert.Equal(all.Skip(done).Where(Writes).Select(KeysOf), rest.Where(Writes).Select(KeysOf));
        }

        static bool Writes(Step step) => step.Events.Count > 0 || step.Passed is not null;

        static (SortKey, EventPlacement)[] KeysOf(Step step) => [.. step.Events.Select(one => (one.Key, one.Placement))];
    }

    [Fact]
    public void A_liar_cannot_move_the_cursor_of_a_new_gateway_beyond_that_of_a_correct_core()
    {
        SortCursor beforeReset = new(10, new(Hour)), afterReset = new(20, new(1000));
        Assert.Equal(afterReset, SortCursor.Vote([beforeReset, afterReset, new(99, new(long.MaxValue))], faults: 1));
        Assert.Equal(afterReset, SortCursor.Vote([afterReset, afterReset, new(0, default)], faults: 1));
    }

    private static List<Step> RunOf(SampleFeed feed, FeedProgress from = default, long maxBytes = TimeSorter.MaxBytes, bool sorts = true)
    {
        var sorter = new TimeSorter(sorts ? TwoSeconds : null, maxBytes, OutputProgress.Behind(0).At(from));
        var steps = new List<Step>();
        foreach (var item in feed.Items.Where(item => item.Position > from.Position))
        {
            for (sorter.Offer(item); sorter.HasWork;)
            {
                var leaving = new List<SortedEvent>();
                steps.Add(new(leaving, sorter.Step(leaving), sorter.Progress));
            }
        }

        return steps;
    }

    private static string TextOf(List<Step> steps) => string.Join(' ', steps.SelectMany(
        step => step.Passed is { } item ? [item.GapFrom > 0 ? "gap" : "item"] : step.Events.Select(TextOf)));

    private static string TextOf(SortedEvent one) =>
        Encoding.UTF8.GetString(one.Batch.Events[one.Number].Raw) + (one.Placement == EventPlacement.InOrder ? "" : $":{one.Placement}");

    private List<Step> Run() => RunOf(_feed);

    private string Written(long maxBytes = TimeSorter.MaxBytes) => TextOf(RunOf(_feed, maxBytes: maxBytes));

    private int BytesOfFirst() => WaitingBatch.Of(1, _feed.Items[0].Head!.Value, _feed.Items[0].Payload.Span, new())!.Bytes;

    private sealed record Step(List<SortedEvent> Events, WriterItem? Passed, FeedProgress Progress);
}
