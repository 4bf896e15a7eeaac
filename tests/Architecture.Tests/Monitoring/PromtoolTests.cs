using System.Diagnostics;

namespace Massif.Architecture.Tests.Monitoring;

/// <summary>Runs Prometheus's own checks on the files in monitoring/prometheus.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class PromtoolTests
{
    [ToolFact("promtool")]
    public Task The_alert_rules_are_valid() => AssertSucceedsAsync("check", "rules", "alerts.yaml");

    [ToolFact("promtool")]
    public Task The_example_configuration_is_valid() => AssertSucceedsAsync("check", "config", "prometheus.yaml");

    [ToolFact("promtool")]
    public Task The_unit_tests_of_the_alert_rules_pass() =>
        AssertSucceedsAsync(["test", "rules", .. MonitoringFiles.AlertTestFiles()]);

    private static async Task AssertSucceedsAsync(params string[] arguments)
    {
        using var promtool = Process.Start(new ProcessStartInfo("promtool", arguments)
        {
            WorkingDirectory = MonitoringFiles.PrometheusDirectory,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        })!;
        var output = await Task.WhenAll(promtool.StandardOutput.ReadToEndAsync(), promtool.StandardError.ReadToEndAsync());
        await promtool.WaitForExitAsync();
        Assert.True(promtool.ExitCode == 0, string.Concat(output));
    }
}
