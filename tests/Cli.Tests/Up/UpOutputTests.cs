using Massif.Admin;

namespace Massif.Cli.Tests;

/// <summary>What <c>massif up</c> prints. No node runs.</summary>
public sealed class UpOutputTests : IDisposable
{
    private const string Clock = "clock: not synchronized event=unsync";
    private readonly StringWriter _output = new();

    public void Dispose() => _output.Dispose();

    [Theory]
    [InlineData(false, 0)]
    [InlineData(true, 4)]
    public void A_healthy_run_is_silent_unless_verbose(bool verbose, int lines)
    {
        var log = new UpLog(_output, ["core1"], verbose);
        Log(log, "core1", "info ", "core core1 runs as process 7 event=started");
        Log(log, "core1", "warn ", Unreachable("core2"));
        Log(log, "core1", "info ", "link to core2: up event=up peer=core2");
        log.EndStartup();
        log.BeginShutdown();
        Log(log, "core1", "warn ", "link to core2: down (this node is shutting down) event=down peer=core2");
        Assert.Equal(lines, Lines().Length);
    }

    [Fact]
    public void Problems_and_recoveries_are_shown()
    {
        var log = new UpLog(_output, ["core1"]);
        Log(log, "core1", "warn ", Unreachable("core4"));
        var first = Log(log, "core1", "warn ", Clock);
        Log(log, "core2", "warn ", Clock);
        var error = Log(log, "core2", "error", "disk failed event=disk_failed");
        log.Write("core2", "Unhandled exception.");
        log.EndStartup();
        var later = Log(log, "core2", "warn ", Clock);
        var recovery = Log(log, "core1", "info ", "link to core4: up event=up peer=core4");
        var down = Log(log, "core1", "warn ", "link to core2: down (closed) event=down peer=core2");
        var held = $"core1 | {Entry("core1", "warn ", Unreachable("core4"))}";
        var synchronized = Log(log, "core2", "info ", "clock: synchronized, maximum error 1 ms event=sync");
        var writable = Log(log, "core2", "info ", "disk: writable again event=disk_works");
        Log(log, "core3", "info ", "clock: synchronized, maximum error 1 ms event=sync");
        const string Others = $"core1 | also reported by core2: {Clock}";
        Assert.Equal([first, error, "core2 | Unhandled exception.", held, Others, later, recovery, down, synchronized, writable], Lines());
    }

    [Theory]
    [InlineData("the spool has had free space for a minute: senders are no longer blocked event=room")]
    [InlineData("enforcer nftables has recovered")]
    public void A_recovery_of_an_edge_is_shown_after_a_warning(string text)
    {
        var log = new UpLog(_output, ["edge1"]);
        log.EndStartup();
        var warning = Log(log, "edge1", "warn ", "senders are blocked event=full");
        var recovery = Log(log, "edge1", "info ", text);
        Assert.Equal([warning, recovery], Lines());
    }

    [Fact]
    public async Task The_summary_stays_short_in_a_large_domain()
    {
        using var directory = new TemporaryDirectory();
        Assert.Equal(0, (await InProcess.RunAsync("init", directory.Path, "--edges", "12")).Code);
        var summary = UpSummary.Of(directory.Path, LocalNodes.In(directory.Path), verbose: false).ToList();
        Assert.InRange(summary.Count, 5, 10);
        Assert.Equal("edge1 receives events at 127.0.0.1:5514 (udp, tcp)", summary[0]);
    }

    [Fact]
    public async Task A_missing_or_broken_operator_directory_means_no_console()
    {
        using var directory = new TemporaryDirectory();
        var console = new UpConsole(directory.Path, 0, new(_output, []), ConsoleRun.EmbeddedAsync);
        Assert.Matches("^console: not started, because .* does not exist$", await console.StartAsync(CancellationToken.None));
        Directory.CreateDirectory(directory["clients/operator"]);
        Assert.StartsWith("console: not started; to see why", await console.StartAsync(CancellationToken.None), StringComparison.Ordinal);
    }

    private static string Unreachable(string peer) =>
        $"{peer} cannot be reached at 127.0.0.1:1: Connection refused; retrying event=unreachable peer={peer} remote=x";

    private static string Entry(string id, string level, string text) => $"2026-12-01T08:00:00.000Z {level} {id}: {text}";

    private static string Log(UpLog log, string id, string level, string text)
    {
        log.Write(id, Entry(id, level, text));
        return $"{id} | {Entry(id, level, text)}";
    }

    private string[] Lines() => _output.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries);
}
