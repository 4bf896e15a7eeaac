using Massif.Configuration;
using Massif.Mis.Edge.Processing.Pipeline;

namespace Massif.Mis.Edge.Tests.Pipeline;

/// <summary>Steps that drop, keep, label, sample and limit.</summary>
public sealed class PipelineTests
{
    private const string Failed = "<38>Nov 14 22:13:20 web-1 sshd[7]: Failed password for root from 192.0.2.7 port 5000 ssh2";
    private const string Accepted = "<38>Nov 14 22:13:20 web-1 sshd[7]: Accepted password for alice from 192.0.2.8 port 5000 ssh2";
    private const string Cron = "<78>Nov 14 22:13:20 web-1 cron[9]: job done";

    [Fact]
    public void Steps_drop_with_their_reasons_and_in_their_order()
    {
        var pipeline = new TestPipeline("""
            pipeline:
              - if: process.name == cron
                drop: cron-noise
              - keep: only-failures
                if: event.outcome == failure
            """);
        Assert.Equal(new PipelineResult(StepResult.Dropped, 1), pipeline.TakeResult(Cron));
        Assert.Equal(new PipelineResult(StepResult.Dropped, 2), pipeline.TakeResult(Accepted));
        Assert.Equal(new PipelineResult(StepResult.Passed, 0), pipeline.TakeResult(Failed));
        Assert.Equal(1, pipeline.Counter("massif_pipeline_dropped_events_total{step=\"1\",reason=\"cron-noise\"}"));
        Assert.Equal(1, pipeline.Counter("massif_pipeline_dropped_events_total{step=\"2\",reason=\"only-failures\"}"));
    }

    [Fact]
    public void A_label_replaces_one_of_the_same_name_and_later_steps_see_the_event_as_it_is_then()
    {
        var pipeline = new TestPipeline("""
            pipeline:
              - label: {zone: outside, team: blue}
              - if: user.name == root
                label: {zone: inside}
            """);
        var changed = pipeline.Take(Failed)!.Value;
        Assert.Equal("inside", changed.GetProperty("labels.zone").GetString());
        Assert.Equal("blue", changed.GetProperty("labels.team").GetString());
        Assert.Single(changed.EnumerateObject(), one => one.Name == "labels.zone");
        Assert.Equal(Failed, changed.GetProperty("event.original").GetString());
        Assert.Equal("outside", pipeline.Take(Accepted)!.Value.GetProperty("labels.zone").GetString());
        Assert.Equal(2, pipeline.Counter("massif_pipeline_changed_events_total{step=\"1\",kind=\"label\"}"));
        Assert.Equal(1, pipeline.Counter("massif_pipeline_changed_events_total{step=\"2\",kind=\"label\"}"));
    }

    [Fact]
    public void A_sample_is_the_first_of_every_so_many_events_that_meet_the_condition()
    {
        var pipeline = new TestPipeline("""
            pipeline:
              - if: process.name == cron
                sample: 3
            """);
        var goesOn = new List<bool>();
        for (var i = 0; i < 7; i++)
        {
            goesOn.Add(pipeline.Take(Cron) is not null);
            Assert.NotNull(pipeline.Take(Failed));
        }

        Assert.Equal([true, false, false, true, false, false, true], goesOn);
        Assert.Equal(4, pipeline.Counter("massif_pipeline_dropped_events_total{step=\"1\",reason=\"sample\"}"));
    }

    [Fact]
    public void A_limit_counts_each_key_for_itself_until_its_window_ends()
    {
        var pipeline = new TestPipeline("""
            pipeline:
              - limit: {events: 2, seconds: 60, key: [source.ip]}
            """);
        Assert.Equal([true, true, false], Enumerable.Range(0, 3).Select(_ => pipeline.Take(Failed) is not null));
        pipeline.Seconds = 30;
        Assert.NotNull(pipeline.Take(Accepted)); // From another address.
        Assert.Null(pipeline.Take(Failed));
        for (var i = 0; i < 5; i++) Assert.NotNull(pipeline.Take(Cron)); // Has no address.
        pipeline.Seconds = 60;
        Assert.Equal([true, true, false], Enumerable.Range(0, 3).Select(_ => pipeline.Take(Failed) is not null));
    }

    [Fact]
    public void A_limit_without_a_key_counts_all_events_together()
    {
        var pipeline = new TestPipeline("pipeline:\n  - limit: {events: 2, seconds: 60}");
        Assert.Equal([true, true, false], new[] { Failed, Cron, Accepted }.Select(line => pipeline.Take(line) is not null));
    }

    [Fact]
    public void So_many_keys_that_they_fill_the_memory_make_it_forget_the_oldest_and_drop_nothing_more()
    {
        var pipeline = new TestPipeline("pipeline:\n  - limit: {events: 1, seconds: 60, key: [process.name]}");
        string Line(int number) => $"<13>Nov 14 22:13:20 web-1 app{number}{new string('x', 200)}: text";
        var keys = (int)(pipeline.MemoryBytes / 400);
        for (var i = 0; i < keys; i++) Assert.True(pipeline.TakeResult(Line(i)).GoesOn);
        Assert.Null(pipeline.Take(Line(keys - 1)));
        Assert.NotNull(pipeline.Take(Line(0)));
    }

    [Fact]
    public void Each_error_is_told_with_its_line_and_what_is_allowed()
    {
        var errors = new ConfigErrors();
        TestPipeline.Read(
            """
            pipeline:
              - drop: all
              - {drop: x, if: event.outcome == failed}
              - {if: exists event.category}
              - {keep: x, sample: 4}
              - {label: {method: x, "a b": y}}
              - {sample: 1}
              - {limit: {events: 1, seconds: 0, key: [source.ip, nosuch]}}
              - {aggregate: {seconds: 5}}
              - {sample: 4, colour: blue}
            """,
            errors);
        Assert.Equal(
            [
                "2: pipeline[0].drop: requires an if condition; without one it would drop every event",
                "3: pipeline[1].if: column 18: 'failed' is not a value of 'event.outcome'; allowed are success, failure, unknown",
                "4: pipeline[2]: has no step",
                "5: pipeline[3]: has several steps: keep, sample",
                "6: pipeline[4].label.method: labels.method is set by parsers; choose another name",
                "6: pipeline[4].label.a b: is not a valid label name",
                "7: pipeline[5].sample: is 1",
                "8: pipeline[6].limit.seconds: is 0",
                "8: pipeline[6].limit.key[1]: is \"nosuch\"",
                "9: pipeline[7].aggregate.key: is missing: list the fields to group events by",
                "10: pipeline[8].colour: unknown key",
            ],
            errors.Items.Select(error => $"{error.Line}: {error.Key}: {error.Message}"));
        Assert.All(errors.Items.Where(error => error.Message.StartsWith("is ", StringComparison.Ordinal)), error =>
            Assert.True(error.AllowedRange is not null || error.Message.StartsWith("is missing", StringComparison.Ordinal)));
    }

    [Fact]
    public void An_event_that_was_encoded_continues_as_it_was()
    {
        var pipeline = new TestPipeline("pipeline:\n  - aggregate: {seconds: 5, key: [user.name]}");
        var first = pipeline.Take(Failed)!.Value;
        Assert.Null(pipeline.Take(Failed));
        var second = Assert.Single(pipeline.Released(KeptEvents.All));
        Assert.Equal(
            first.EnumerateObject().Select(one => one.ToString()),
            second.EnumerateObject().Where(one => one.Name is not ("event.start" or "event.end")).Select(one => one.ToString()));
    }
}
