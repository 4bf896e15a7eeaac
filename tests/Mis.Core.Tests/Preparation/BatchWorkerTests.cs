using System.Collections.Concurrent;
using Massif.Domain;
using Massif.Events;
using Massif.Mis.Core.Preparation;

namespace Massif.Mis.Core.Tests.Preparation;

/// <summary>Whatever its workers finish, a core has the state of one without workers. Each cut of the rig checks that.</summary>
public sealed class BatchWorkerTests
{
    public static TheoryData<int, bool> LevelsAndMembers()
    {
        var cases = new TheoryData<int, bool>();
        foreach (var level in Enumerable.Range(1, FeatureLevels.Newest))
        {
            cases.Add(level, false);
            cases.Add(level, true);
        }

        return cases;
    }

    [Theory]
    [InlineData(1, 0)]
    [InlineData(2, 0)]
    [InlineData(3, 1)]
    [InlineData(16, 14)]
    [InlineData(256, 32)]
    public void Workers_start_from_three_processors(int processors, int workers) =>
        Assert.Equal(workers, BatchWorkers.CountFor(processors));

    [Fact]
    public void Without_workers_and_members_there_are_no_jobs()
    {
        var rig = new PreparationRig(workers: 0);
        rig.Cut([rig.Deliver()]);
        Assert.Equal((1, ""), (rig.Alarms, rig.Counts()));
    }

    [Theory]
    [MemberData(nameof(LevelsAndMembers))]
    public void The_host_uses_the_results_for_all_kinds_of_batches(int level, bool hasMember)
    {
        var rig = new PreparationRig(workers: hasMember ? 0 : 2, hasMember, level);
        TestBatch[] batches =
        [
            rig.Next(), rig.Next("Accepted"), rig.Next("Invalid user", "audit"), rig.Next("Invalid user", "audit", "events", "other"),
            rig.Next([1, 2, 3], 3), rig.Next([1, 2, 3], 500), rig.Next([1, 2, 3], 2 * BatchBuilder.BytesMax),
        ];
        foreach (var batch in batches)
        {
            rig.Deliver(batch);
            rig.RunActors();
        }

        rig.Cut(batches);
        Assert.Equal((3, $"{(hasMember ? "member" : "worker")} 7", 0), (rig.Alarms, rig.Counts(), rig.Workers.Bytes));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_batch_with_an_invalid_frame_is_rejected_before_it_is_unpacked(bool hasMember)
    {
        var rig = new PreparationRig(workers: 1, hasMember);
        var payload = Enumerable.Repeat((byte)0xFF, 200).ToArray();
        payload[0] = (byte)Enumerable.Range(0, 256).First(marker => PackedBatch.IsShaped([(byte)marker, .. payload], 999));
        var batch = rig.Deliver(rig.Next(payload, 999));
        rig.RunActors();
        Assert.True(rig.Prepared.IsRejected(batch.Header));
        rig.Cut([batch]);
        Assert.Equal(0, rig.Workers.Bytes);
    }

    [Fact]
    public void The_host_takes_back_what_no_worker_has_begun()
    {
        var rig = new PreparationRig(workers: 1);
        var batch = rig.Deliver();
        var offered = rig.Workers.Bytes;
        rig.Cut([batch], () =>
        {
            rig.RunActors();
            Assert.Equal(offered, rig.Workers.Bytes);
        });
        Assert.Equal((1, "late 1"), (rig.Alarms, rig.Counts()));
    }

    [Fact]
    public void Workers_begin_with_the_batch_that_the_host_needs_last()
    {
        var woken = new List<int>();
        var queue = new JobQueue(workers: 2, woken.Add);
        var jobs = Enumerable.Range(0, 3).Select(_ => queue.Add(default, [])!).ToList();
        jobs.ForEach(queue.Enqueue);
        Assert.Equal([0, 1], woken);
        Assert.Same(jobs[2], queue.Next(0));
        Assert.Equal([true, true, false], jobs.Select(job => job.TryCancel()));
        Assert.Null(queue.Next(1));
        queue.Enqueue(queue.Add(default, [])!);
        Assert.Equal([0, 1, 1], woken);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Matches_of_earlier_rules_are_not_used(bool hasMember)
    {
        var rig = new PreparationRig(workers: 1, hasMember);
        TestBatch[] batches = [rig.Deliver(), rig.Deliver(rig.Next("Accepted")), rig.Deliver(rig.Next("Accepted"))];
        rig.RunActors();
        rig.Cut(batches, () => rig.ReplaceRules(PreparationRig.RulesText.Replace("Invalid", "Accepted", StringComparison.Ordinal)));
        Assert.Equal(2, rig.Alarms);
    }

    [Fact]
    public void Undecided_matches_are_not_corrected_for_another_setup()
    {
        var rig = new PreparationRig(workers: 1);
        rig.ReplaceRules($"rules: [{{id: costly, version: 1, title: Costly, where: '{CostlyPattern.InLine(2_000)}', key: [source.ip]}}]\n");
        var batch = rig.Deliver(rig.Next(new string('x', 5_000)));
        rig.RunActors();
        Assert.NotEmpty(rig.Prepared.Release(batch.Header, batch.Payload).Matches.Undecided);
        rig.Prepared.Use(rig.Prepared.Setup with { Disabled = ["costly"] }, new(rig.Prepared.Setup.Rules, rig.Prepared.Setup.Channels));
        Assert.Empty(rig.Prepared.Release(batch.Header, batch.Payload).Matches.Undecided);
    }

    [Fact]
    public void A_result_is_not_used_for_another_batch_with_the_same_number()
    {
        var rig = new PreparationRig(workers: 1);
        var offered = rig.Deliver();
        rig.RunActors();
        var ordered = rig.Next("Accepted");
        rig.Cut([ordered with { Header = ordered.Header with { Instance = offered.Header.Instance } }]);
        Assert.Equal((0, 0), (rig.Alarms, rig.Workers.Bytes));
    }

    [Fact]
    public void Jobs_and_their_results_stay_within_the_memory_limit()
    {
        var queue = new JobQueue(workers: 1, _ => { });
        var large = new PackedBatch(new byte[BatchBuilder.BytesMax], BatchBuilder.BytesMax);
        var jobs = Enumerable.Range(0, 200).Select(_ => queue.Add(large, [])).OfType<BatchJob>().ToList();
        Assert.InRange(jobs.Count, 100, 128);
        queue.Finish(jobs[0], new(new() { Stripes = [new("events", 1, large.Bytes)] }));
        Assert.Null(jobs[0].Result);
        jobs[1].End();
        queue.Finish(jobs[2], new(new() { Stripes = [new("events", 1, large.Bytes)] }));
        Assert.NotNull(jobs[2].Result);
        Assert.InRange(queue.Bytes, 0, JobQueue.MaxBytes);
        Assert.False(queue.HasSpaceForEvents);
    }

    [Fact]
    public void A_state_transfer_ends_the_jobs_for_batches_that_it_may_skip()
    {
        var rig = new PreparationRig(workers: 1);
        rig.Deliver();
        rig.RunActors();
        rig.Helped.Restore(rig.Alone.Snapshot());
        Assert.Equal(0, rig.Workers.Bytes);
    }

    [Fact]
    public void A_job_ends_if_its_batch_is_never_ordered()
    {
        var rig = new PreparationRig(workers: 1);
        rig.Deliver();
        for (var cut = 0; cut < 1_000; cut++) rig.Prepared.EndCut();
        Assert.NotEqual(0, rig.Workers.Bytes);
        for (var cut = 0; cut < 2_000; cut++) rig.Prepared.EndCut();
        Assert.Equal(0, rig.Workers.Bytes);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Workers_on_threads_can_race_with_the_host()
    {
        var running = new ConcurrentQueue<Task>();
        var rig = new PreparationRig(workers: 4, start: _ => work => running.Enqueue(Task.Run(work)));
        for (var cut = 0; cut < 20; cut++)
        {
            var batches = Enumerable.Range(0, 8).Select(_ => rig.Next("Invalid user", "events", "other")).ToList();
            batches.ForEach(batch => rig.Deliver(batch));
            if (cut % 4 == 0) await Task.WhenAll(running);
            rig.Cut(batches);
        }

        await Task.WhenAll(running);
        Assert.Contains("worker", rig.Counts(), StringComparison.Ordinal);
        Assert.Equal((160, 0), (rig.Alarms, rig.Workers.Bytes));
    }
}
