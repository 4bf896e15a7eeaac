using System.Net;

namespace Massif.Integration.Tests.BadDays;

/// <summary>SIGTERM, and the format of a node's log.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class StopTests
{
    private const double IdleBytesMax = 250e6;

    // Read from the running process, because the runtime ignores unknown settings, and the node would then use more than 250 MB
    // under load.
    private const double Gen0BudgetBytes = 16 * 1024 * 1024;

    [Fact]
    public async Task Every_node_ends_with_0_on_sigterm_is_small_when_idle_and_logs_lines_that_people_and_programs_read()
    {
        await using var domain = new LiveDomain();
        string[] nodes = ["core1", "relay1", "edge1"];
        foreach (var node in nodes) domain.StartProcess(node);
        await Task.WhenAll(nodes.Select(node => Wait.UntilAsync(
            async () => (await domain.AskAsync(node, "healthz")).Status == HttpStatusCode.OK,
            () => $"{node} does not live. {domain.LastWords(node)}")));
        foreach (var node in nodes)
        {
            var metrics = await domain.MetricsAsync(node);
            Assert.InRange(metrics.Sum("process_resident_memory_bytes"), 1e6, IdleBytesMax);
            Assert.Equal(node == "edge1" ? 8 * 1024 * 1024 : Gen0BudgetBytes, metrics.Sum("dotnet_gc_gen0_budget_max_bytes"));
            Assert.InRange(metrics.Sum("massif_memory_bound_bytes"), 100e6, 16e9);
        }

        var codes = await Task.WhenAll(nodes.Select(node => domain.Process(node).TerminateAsync()));
        Assert.Equal([0, 0, 0], codes);
        foreach (var node in nodes)
        {
            var log = await File.ReadAllLinesAsync(domain.Process(node).LogFile);
            var form = @"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d\d\dZ (debug|info |warn |error|fatal) " +
                $@"{node}: .+ event=[a-z_]+( [a-z_]+=(""[^""]*""|[^ ""]+))*$";
            Assert.All(log, line => Assert.Matches(form, line));
            Assert.Contains(log, line => line.Contains($" on .NET {Environment.Version.Major}.", StringComparison.Ordinal));
            Assert.Contains(log, line => line.Contains($"runs as process {domain.Process(node).Id}", StringComparison.Ordinal));
            Assert.Single(log, line => line.EndsWith("stopping event=stopping", StringComparison.Ordinal));
            Assert.DoesNotContain(log, line => line.Contains(" event=memory_item ", StringComparison.Ordinal)); // For log_level: debug.
            Assert.Single(log, line => line.Contains(", excluding the runtime event=", StringComparison.Ordinal));
        }
    }
}
