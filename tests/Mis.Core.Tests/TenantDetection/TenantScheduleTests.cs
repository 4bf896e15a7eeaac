using Massif.Cep.Schedules;
using Massif.Domain;
using Massif.Mis.Core.Schedules;
using Massif.Replicated;
using Massif.Replicated.Schedules;
using Microsoft.Extensions.Logging.Abstractions;
using static Massif.Mis.Core.Tests.TenantDetection.DetectionRig;

namespace Massif.Mis.Core.Tests.TenantDetection;

public sealed class TenantScheduleTests
{
    private readonly DetectionRig _rig = new(File(Search("first"), Search("second"), Search("third")));

    [Fact]
    public void A_tick_begins_the_runs_of_an_idle_tenant_unless_it_never_had_events()
    {
        _rig.Send(OfAcme, [5]);
        _rig.Pass(1);
        _rig.Pass(10);
        Assert.Equal([3, 3, 0], OpenRuns());
    }

    [Fact]
    public void A_post_counts_only_in_the_tenant_that_it_names()
    {
        OpenRunsEverywhere();
        var votes = ScheduleVote.ToPost([ScheduleVote.Abstain(SchedulesOf(_rig.Acme).ListOpen().Min(), SearchFailure.NoArchive)]);
        _rig.Order(_rig.Sign(Post.Kind, Claim.NameOfCore("core1"), $"acme/{ScheduleVote.Topic}\n{votes}\n"));

        Assert.Equal([3, 2, 3], OpenRuns());
        Assert.DoesNotContain(_rig.Test.Counters.All(), one => one.Name.StartsWith("massif_posts_rejected", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_core_searches_for_the_tenants_in_turn_and_posts_to_each()
    {
        OpenRunsEverywhere();
        var searcher = new Searcher();
        var posted = new HashSet<string>();
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var runner = new ScheduleRunner(searcher, PostAsync, TimeProvider.System, NullLogger.Instance);
        foreach (var tenant in new[] { _rig.Acme, _rig.Beta })
            runner.Update(SchedulesOf(tenant).ListPending("core1"), SchedulesOf(tenant).ListOpen(), tenant.Domain.Tenant.Name);

        using var end = new CancellationTokenSource();
        var running = runner.RunAsync(end.Token);
        await Task.WhenAny(done.Task, running);
        await end.CancelAsync();
        await running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        Assert.Equal(["acme", "beta", "acme", "beta", "acme", "beta"], searcher.Served);
        Assert.Equal(["acme", "beta"], posted.Order());

        Task PostAsync(string tenant, string body, CancellationToken cancel)
        {
            if (posted.Add(tenant) && posted.Count == 2) done.SetResult();
            return Task.CompletedTask;
        }
    }

    private static string Search(string id) =>
        $"  - {{id: {id}, version: 1, title: T, search: '* | stats count by source.ip', every: 10s, over: 1h, key: [source.ip]}}\n";

    private static AgreedSchedules SchedulesOf(ReplicatedState tenant) => tenant.Get<AgreedSchedules>();

    private int[] OpenRuns() => [.. _rig.State.AllTenants.Select(tenant => SchedulesOf(tenant).ListOpen().Count)];

    private void OpenRunsEverywhere()
    {
        _rig.Send(OfAcme, [5]);
        _rig.Send(OfBeta, [5]);
        _rig.Pass(1);
        _rig.Pass(10);
    }

    private sealed class Searcher : IRunSearcher
    {
        public List<string> Served { get; } = [];

        public Coverage Check(PendingRun run) => Coverage.Complete;

        public Task<ScheduledResult?> SearchAsync(PendingRun run, CancellationToken cancel)
        {
            Served.Add(run.Tenant);
            return Task.FromResult<ScheduledResult?>(null);
        }
    }
}
