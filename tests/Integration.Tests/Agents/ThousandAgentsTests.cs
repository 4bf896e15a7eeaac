using System.Diagnostics;
using Massif.Contracts;
using Massif.Mis.Edge.Agent;
using Massif.Mis.Edge.Inputs.Central;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit.Abstractions;

namespace Massif.Integration.Tests.Agents;

/// <summary>Prints how long a fleet takes to converge. Its agents have real keys, files and connections, but no inputs or queues.</summary>
[Collection(Collections.Heavy)]
[Trait(Tier.Name, Tier.Deep)]
public sealed class ThousandAgentsTests(ITestOutputHelper output)
{
    private const int Count = 1_000;

    [Fact]
    public async Task A_thousand_agents_enroll_and_converge()
    {
        await using var it = FleetDomain.Create();
        await it.StartHereAsync([.. it.Cores, "edge1"]);
        await it.ReadyAsync([.. it.Cores, "edge1"]);
        var token = AgentToken.Parse(await it.InviteAgentAsync("--uses", "1000"))!;
        using var end = new CancellationTokenSource(2 * Wait.Hang);
        var (watch, agents) = (Stopwatch.StartNew(), new Task[Count]);
        try
        {
            await Parallel.ForAsync(0, Count, new ParallelOptions { MaxDegreeOfParallelism = 100 }, async (i, _) =>
            {
                Assert.Null(await new AgentJoin(token, $"a{i}", it.At($"a{i}")).RunAsync(end.Token));
                agents[i] = SimulateAsync(new(token.Address, []) { Identity = AgentIdentity.Load(it.At($"a{i}")) }, end.Token);
            });
            await it.InventoryAsync(all => all.Count == Count);
            output.WriteLine($"enrolled and listed in {watch.Elapsed.TotalSeconds:0.0} s");
            foreach (var revision in Enumerable.Range(1, 3))
            {
                watch.Restart();
                await it.ConfigureAgentsAsync($"pipeline: [{{drop: noise, if: process.name == cron{revision}}}]\n");
                await it.InventoryAsync(all => all.Count(one => one.Configuration?.Revision == revision) == Count);
                output.WriteLine($"revision {revision} converged in {watch.Elapsed.TotalSeconds:0.0} s");
            }
        }
        finally
        {
            await end.CancelAsync();
            await Task.WhenAll(agents.OfType<Task>());
        }
    }

    private static Task SimulateAsync(AgentOptions options, CancellationToken cancel)
    {
        var (slot, log) = (new CentralSlot { Status = new(0) }, NullLogger.Instance);
        var polls = new CommandConnection(options, options.Identity!.Domain, _ => default, log) { Central = slot, Backlog = () => 0 };
        var messages = new EdgeConnection(options, _ => default, log) { Backlog = () => 0 };
        return Task.WhenAll(RepeatAsync(polls.RunAsync), RepeatAsync(messages.RunAsync), RepeatAsync(_ =>
        {
            slot.Status = new(slot.Offered?.Number ?? 0);
            return Task.CompletedTask;
        }));

        async Task RepeatAsync(Func<CancellationToken, Task> run)
        {
            while (!cancel.IsCancellationRequested)
            {
                await Task.WhenAny(run(cancel));
                await Task.WhenAny(RealTime.PassAsync(TimeSpan.FromSeconds(1), because: "an agent reconnects at this pace", cancel));
            }
        }
    }
}
