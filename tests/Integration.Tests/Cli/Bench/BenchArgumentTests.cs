using Massif.Benchmarks;
using Massif.Cli;

namespace Massif.Integration.Tests.Cli;

public sealed class BenchArgumentTests
{
    [Theory]
    [InlineData(
        "--only everything",
        "--only is everything; allowed: sustained, parse, parsers, ingest, ingest-tls, ingest-relp, ingest-udp, shippers, sources, " +
        "broadcast-4, broadcast-7, whole-way, whole-way-3-paths, delivered, delivered-zstd, faults, relay-faults, paths, coder, urgent, " +
        "forwarding, broker, everyday, archive, intel, dashboard, race, exposure, evidence, backfill, restore, ledger, " +
        "correlate, patterns, processes, members, members-edge, scale-edges, " +
        "scale-cores, scale-connections, scale-keys, scale-archive, scale-late, scale-domains, soak, aged, growth, queries, slices, " +
        "history, processors, tenants, scale.")]
    [InlineData("--peer rsyslog --peer syslogd", "--peer is syslogd; allowed: rsyslog, opensearch.")]
    [InlineData("--only parse --peer opensearch", "--only sustained")]
    [InlineData("--seconds 0", "--seconds is 0; allowed: 1 to 600.")]
    [InlineData("--seconds 601", "--seconds is 601; allowed: 1 to 600.")]
    public async Task An_invalid_argument_is_reported_before_anything_is_measured(string arguments, string expected)
    {
        var (output, error) = (new StringWriter(), new StringWriter());
        Assert.Equal(ExitCodes.Usage, await CommandLine.RunAsync(["bench", .. arguments.Split(' ')], output, error));
        Assert.Contains(expected, error.ToString(), StringComparison.Ordinal);
        Assert.Equal("", output.ToString());
    }

    [Fact]
    public void The_command_offers_exactly_what_the_benchmarks_implement()
    {
        Assert.Equal(Bench.Names, BenchCommand.Names);
        Assert.Equal(Bench.Peers, BenchCommand.Peers);
        Assert.Equal(BenchRequest.SecondsDefault, BenchCommand.SecondsDefault);
    }

    [Theory]
    [InlineData("", "sustained", true)]
    [InlineData("", "scale-edges", false)]
    [InlineData("", "aged", false)]
    [InlineData("", "growth", false)]
    [InlineData("", "queries", false)]
    [InlineData("", "slices", false)]
    [InlineData("", "history", false)]
    [InlineData("", "processors", false)]
    [InlineData("", "race", true)]
    [InlineData("aged", "aged", true)]
    [InlineData("", "soak", false)]
    [InlineData("soak", "soak", true)]
    [InlineData("scale", "scale-keys", true)]
    [InlineData("scale", "soak", false)]
    [InlineData("scale-keys", "scale-keys", true)]
    [InlineData("scale-keys", "scale-edges", false)]
    [InlineData("ingest", "ingest-tls", false)]
    public void Long_benchmarks_run_only_when_selected(string only, string name, bool expected) =>
        Assert.Equal(expected, Bench.IsSelected(only.Split(' ', StringSplitOptions.RemoveEmptyEntries), name));
}
