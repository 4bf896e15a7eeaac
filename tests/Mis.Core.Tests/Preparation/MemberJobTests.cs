using Massif.Cep;
using Massif.Domain;
using Massif.Hosting.Members;
using Massif.Mis.Core.Preparation;
using Massif.Replicated.Preparation;

namespace Massif.Mis.Core.Tests.Preparation;

/// <summary>A member that is slow, dead or wrong.</summary>
public sealed class MemberJobTests
{
    private const string Checks = "massif_member_checks_total";

    private static readonly TimeSpan MaxWait = TimeSpan.FromMilliseconds(500);

    [Theory]
    [InlineData(null, "member 1")]
    [InlineData("m1 became unavailable", "late 1")]
    public async Task The_host_waits_for_a_member_and_is_woken_by_its_reply(string? error, string counts)
    {
        var rig = new PreparationRig(workers: 0, hasMember: true);
        var (batch, reply) = Hold(rig);
        Assert.True(rig.WaitsFor(batch));
        Assert.False(rig.Woken.IsCompleted);
        await reply(error);
        rig.RunActors();
        Assert.True(rig.Woken.IsCompleted);
        Assert.False(rig.WaitsFor(batch));
        rig.Cut([batch]);
        Assert.Equal(counts, rig.Counts());
    }

    [Fact]
    public async Task A_member_that_never_responds_delays_all_its_batches_by_one_wait()
    {
        var rig = new PreparationRig(workers: 0, hasMember: true);
        rig.Members.Transmit = _ => new TaskCompletionSource<MemberReply>().Task;
        TestBatch[] batches = [rig.Deliver(), rig.Deliver()];
        Assert.True(rig.WaitsFor(batches[0]));
        rig.Time.Advance(MaxWait);
        await rig.Woken.WaitAsync(TimeSpan.FromMinutes(1));
        Assert.DoesNotContain(batches, rig.WaitsFor);
        rig.Cut(batches);
        Assert.Equal((2, "late 2", 0), (rig.Alarms, rig.Counts(), rig.Workers.Bytes));
    }

    [Fact]
    public void A_local_worker_takes_over_from_a_member_that_fails()
    {
        var rig = new PreparationRig(workers: 1, hasMember: true);
        rig.Members.Transmit = _ => Task.FromResult(new MemberReply("", default, "m1 became unavailable"));
        Send(rig);
        Assert.Equal((1, "worker 1"), (rig.Alarms, rig.Counts()));
    }

    [Fact]
    public async Task Local_workers_take_over_while_a_member_is_late()
    {
        var rig = new PreparationRig(workers: 1, hasMember: true);
        await MakeLateAsync(rig);
        rig.Members.Transmit = Task.FromResult;
        Send(rig);
        Assert.Equal(("late 8, worker 1", 8), (rig.Counts(), rig.Members.Requests));

        for (var batch = 0; batch < 32; batch++) Send(rig);
        Assert.Equal(10, rig.Members.Requests); // The trial, and the batch after it.
    }

    [Fact]
    public async Task The_host_waits_for_a_late_member_only_after_a_quick_reply()
    {
        var rig = new PreparationRig(workers: 0, hasMember: true);
        await MakeLateAsync(rig);
        var (batch, reply) = Hold(rig);
        Assert.False(rig.WaitsFor(batch));
        rig.Cut([batch]);
        await reply(null);
        Assert.True(rig.WaitsFor(Hold(rig).Batch));
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task A_late_member_beside_a_quick_one_gets_only_trials_that_nobody_waits_for()
    {
        var rig = new PreparationRig(workers: 0, hasMember: true);
        rig.Members.Listed = [new("slow", IsAvailable: true), new("quick", IsAvailable: true)];
        var (isSlow, waits) = (true, new List<bool>());
        await SendAsync(64);
        Assert.Equal([.. Enumerable.Repeat(true, 8), false, false], waits);

        isSlow = false;
        waits.Clear();
        await SendAsync(34);
        Assert.Equal([false, true], waits);

        async Task SendAsync(int batches)
        {
            for (var sent = 0; sent < batches; sent++)
            {
                var (held, reply) = (new TaskCompletionSource<MemberReply>(), default(MemberReply));
                rig.Members.Transmit = computed =>
                {
                    reply = computed;
                    return held.Task;
                };
                var batch = rig.Deliver();
                if (reply!.Member == "slow") waits.Add(rig.WaitsFor(batch));
                if (reply.Member == "slow" && isSlow) rig.Time.Advance(MaxWait);
                await Task.Run(() => held.SetResult(reply));
                rig.RunActors();
                rig.Cut([batch]);
            }
        }
    }

    [Fact]
    public void After_a_divergence_no_wrong_result_is_used()
    {
        var rig = new PreparationRig(workers: 0, hasMember: true);
        rig.Workers.CheckAllResults();
        for (var batch = 0; batch < 5; batch++) Send(rig);
        rig.Members.Transmit = WithWrongHash;
        Send(rig);
        Assert.Equal("equal 5, wrong 1", rig.Counts(Checks));
    }

    [Fact]
    public void The_host_does_not_wait_for_local_workers()
    {
        var rig = new PreparationRig(workers: 1);
        Assert.False(rig.WaitsFor(rig.Deliver()));
    }

    [Fact]
    public void A_member_cannot_make_the_core_drop_a_batch()
    {
        var rig = new PreparationRig(workers: 0, hasMember: true);
        Send(rig);
        rig.Members.Transmit = reply => Task.FromResult(reply with { Body = MemberResponse.ToBytes(PreparedBatch.Rejected) });
        Send(rig);
        Assert.Equal((2, "equal 1, wrong 1"), (rig.Alarms, rig.Counts(Checks)));
    }

    [Fact]
    public void A_batch_that_is_delivered_twice_is_sent_once()
    {
        var rig = new PreparationRig(workers: 0, hasMember: true);
        rig.Deliver(rig.Deliver());
        Assert.Equal(1, rig.Members.Requests);
    }

    [Fact]
    public void A_member_that_is_wrong_from_the_start_never_affects_the_state()
    {
        var rig = new PreparationRig(workers: 0, hasMember: true);
        rig.Members.Transmit = WithWrongHash;
        Send(rig);
        Send(rig);
        Assert.Equal((2, "wrong 1", 1), (rig.Alarms, rig.Counts(Checks), rig.Members.Requests));
    }

    [Fact]
    public void A_member_is_checked_again_for_new_rules()
    {
        var rig = new PreparationRig(workers: 0, hasMember: true);
        Send(rig);
        rig.ReplaceRules(PreparationRig.RulesText.Replace("Texts", "Others", StringComparison.Ordinal));
        rig.Members.Transmit = WithWrongHash;
        Send(rig);
        Assert.Equal("equal 1, wrong 1", rig.Counts(Checks));
    }

    [Fact]
    public void A_sample_finds_a_member_that_turns_wrong_and_its_waiting_results_are_not_used()
    {
        var rig = new PreparationRig(workers: 0, hasMember: true);
        Send(rig);
        rig.Members.Transmit = WithWrongHash;
        var (sample, batches) = (rig.Next("Accepted"), new List<TestBatch>());
        while (rig.Members.CanRoute && batches.Count < 2_000) // All of them escape the checks once in 10^13 runs.
        {
            batches.Add(rig.Deliver(rig.Next(sample.Payload, sample.Header.UnpackedLength)));
            rig.RunActors();
        }

        Assert.Equal("equal 1, wrong 1", rig.Counts(Checks));
        rig.Cut(batches);
    }

    [Fact]
    public void An_excluded_member_that_is_listed_again_stays_excluded()
    {
        var rig = new PreparationRig(workers: 0, hasMember: true);
        rig.Members.Transmit = WithWrongHash;
        Send(rig);
        (rig.Members.CanRoute, rig.Members.Transmit) = (true, Task.FromResult);
        Send(rig);
        Assert.Equal((false, "late 2"), (rig.Members.CanRoute, rig.Counts()));
    }

    [Fact]
    public void A_malformed_response_is_checked_at_once()
    {
        var rig = new PreparationRig(workers: 0, hasMember: true);
        Send(rig);
        rig.Members.Transmit = reply => Task.FromResult(reply with { Body = reply.Body[..^1] });
        Send(rig);
        Assert.Equal("equal 1, wrong 1", rig.Counts(Checks));
    }

    [Fact]
    public void A_response_with_a_channel_that_a_seal_cannot_name_is_malformed()
    {
        var rig = new PreparationRig(workers: 0);
        var setup = rig.Prepared.Setup;
        var response = new PreparationWorker(setup).Respond(new(rig.Next("Invalid user", "audit", "events").Packed, [])).ToArray();
        Assert.Equal(["audit", "events"], MemberResponse.Read(response, setup, [])?.Stripes?.Select(content => content.Channel));
        response[response.AsSpan().IndexOf("audit"u8)] = (byte)' ';
        Assert.Null(MemberResponse.Read(response, setup, []));
    }

    [Fact]
    public void A_member_rejects_text_that_does_not_give_the_rules_of_the_core()
    {
        var setup = PreparationWork.SetupOf(new MatchSetup(FeatureLevels.Newest, ["events"], RuleSet.Empty), PreparationRig.RulesText);
        Assert.Throws<InvalidDataException>(() => new PreparationWork().Prepare(setup));
    }

    private static void Send(PreparationRig rig)
    {
        var batch = rig.Deliver();
        rig.RunActors();
        rig.Cut([batch]);
    }

    /// <summary>Delivers a batch, and returns the function that lets its reply or an error arrive.</summary>
    private static (TestBatch Batch, Func<string?, Task> Reply) Hold(PreparationRig rig)
    {
        var (held, reply) = (new TaskCompletionSource<MemberReply>(), default(MemberReply));
        rig.Members.Transmit = computed =>
        {
            reply = computed;
            return held.Task;
        };

        // Without the test's context, the reply is handled within the call.
        return (rig.Deliver(), error => Task.Run(() => held.SetResult(reply! with { Error = error })));
    }

    private static async Task MakeLateAsync(PreparationRig rig)
    {
        for (var late = 0; late < 8; late++)
        {
            var (batch, reply) = Hold(rig);
            rig.Time.Advance(MaxWait);
            rig.Cut([batch]);
            await reply(null);
        }
    }

    private static Task<MemberReply> WithWrongHash(MemberReply reply)
    {
        var body = reply.Body.ToArray();
        body[100] ^= 1; // Among the hashes of the stripes, so the response is well-formed.
        return Task.FromResult(reply with { Body = body });
    }
}
