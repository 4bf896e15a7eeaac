using System.Net;
using System.Text.RegularExpressions;
using Massif.Domain;
using Massif.Hosting;
using Massif.Telemetry;
using Massif.Warden;

namespace Massif.Cli.Tests;

/// <summary>Which nodes are restarted, and when.</summary>
public sealed class RestartTests
{
    [Theory]
    [InlineData(NodeRole.Core, 1, false)]
    [InlineData(NodeRole.Edge, 1, true)]
    [InlineData(NodeRole.Relay, 1, true)]
    [InlineData(NodeRole.Core, 0, true)]
    [InlineData(NodeRole.Core, 2, false)]
    [InlineData(NodeRole.Edge, 3, false)]
    [InlineData(NodeRole.Core, 4, true)]
    [InlineData(NodeRole.Core, 137, true)]
    public void The_exit_code_decides(NodeRole role, int code, bool again) => Assert.Equal(again, RestartRule.WhyNot(role, code) is null);

    [Fact]
    public void The_delay_doubles_up_to_half_a_minute() =>
        Assert.Equal([1, 2, 4, 8, 16, 30, 30], Enumerable.Range(1, 7).Select(failures => RestartRule.DelayAfter(failures).TotalSeconds));

    [Theory]
    [InlineData(NodeRole.Core)]
    [InlineData(NodeRole.Edge)]
    [InlineData(NodeRole.Relay)]
    [InlineData(NodeRole.Gateway)]
    public void The_units_of_systemd_follow_the_same_rule(NodeRole role)
    {
        var unit = File.ReadAllText(
            Path.Combine(Checkout.Root, "packaging", "systemd", $"massif-{role.ToString().ToLowerInvariant()}@.service"));
        var never = Regex.Match(unit, "(?m)^RestartPreventExitStatus=(.*)$").Groups[1].Value.Split(' ').Select(int.Parse);
        Assert.Equal(Enumerable.Range(0, 10).Where(code => RestartRule.WhyNot(role, code) is not null), never);
        Assert.Contains("\nRestart=on-failure\n", unit, StringComparison.Ordinal);
        Assert.DoesNotContain("\nExecStartPre=", unit, StringComparison.Ordinal); // Its exit code would not prevent restarts.
    }

    [Fact]
    public async Task A_first_start_that_finds_its_place_taken_ends_all_and_a_later_one_does_not()
    {
        using var output = new StringWriter();
        using var directory = new TemporaryDirectory();
        var log = new UpLog(output, ["edge1", "core1"]);
        var mark = directory["ran"];
        var script = $"if [ -e {mark} ]; then echo edge1: port 5514 is in use >&2; exit 4; fi; touch {mark}; exit 1";
        using var later = Node("edge1", script, log);
        using (var stop = new CancellationTokenSource())
        {
            var run = new UpRun([later], log, [], static () => []).RunAsync(stop.Token);
            await Wait.UntilAsync(() => Task.FromResult(later.Starts >= 3), output.ToString);
            await stop.CancelAsync();
            Assert.Equal(0, await run);
        }

        using var first = Node("edge1", script, log);
        using var well = Node("core1", "exec cat", log);
        Assert.Equal(4, await new UpRun([well, first], log, [], static () => []).RunAsync(CancellationToken.None).WaitAsync(Wait.Hang));
        Assert.Null(well.ProcessId);
        Assert.Equal(1, first.Starts);
        Assert.EndsWith("\nup    | cannot start edge1: port 5514 is in use\n", output.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_answer_of_another_process_does_not_make_a_node_ready()
    {
        using var output = new StringWriter();
        var log = new UpLog(output, ["core1"]);
        var other = new ReadyProcess();
        await using var server = await MetricsServer.StartAsync(new(IPAddress.Loopback, 0), other);
        using var node = new UpNode("core1", NodeRole.Core, server.Endpoint, ["/bin/sh", "-c", "exec cat"], "none.pem", log);
        using var stop = new CancellationTokenSource();
        var run = new UpRun([node], log, [], static () => []).RunAsync(stop.Token);
        await Wait.UntilAsync(() => Task.FromResult(other.Asked >= 2), output.ToString); // The first answer was not enough.
        await stop.CancelAsync();
        Assert.Equal(0, await run);
        Assert.DoesNotContain("ready", output.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_node_that_another_start_does_not_help_is_named_and_the_others_run_on()
    {
        using var output = new StringWriter();
        var log = new UpLog(output, ["edge1", "core1"]);
        using var wrong = Node("edge1", "echo port 5514 is no number; exit 2", log);
        using var well = Node("core1", "exec cat", log);
        using var stop = new CancellationTokenSource();
        var run = new UpRun([well, wrong], log, [], static () => []).RunAsync(stop.Token);
        await Wait.UntilAsync(() => Task.FromResult(wrong.IsGivenUp), output.ToString);
        Assert.NotNull(well.ProcessId);
        await stop.CancelAsync();
        Assert.Equal(1, await run);
        Assert.Null(well.ProcessId);
        Assert.Equal((1, 1), (wrong.Starts, well.Starts));
        var said = output.ToString();
        Assert.Contains("edge1 | port 5514 is no number\n", said, StringComparison.Ordinal);
        Assert.Contains("up    | edge1 exited with code 2 and is not restarted: its config", said, StringComparison.Ordinal);
        Assert.EndsWith("up    | these nodes exited and were not restarted: edge1\n", said, StringComparison.Ordinal);
    }

    /// <summary>The old node may run on for ever: its peers do not know its key any more, and cannot tell it why.</summary>
    [Fact]
    public async Task A_node_that_was_replaced_makes_room_for_the_new_one_and_an_added_one_is_started()
    {
        using var output = new StringWriter();
        using var directory = new TemporaryDirectory();
        var (log, key) = (new UpLog(output, ["core1", "core2"]), directory["key.pem"]);
        await File.WriteAllTextAsync(key, "old");
        File.SetLastWriteTimeUtc(key, DateTime.UtcNow.AddHours(-1));
        using var replaced = Node("core1", "exec cat", log, key);
        using var added = Node("core2", "exec cat", log);
        UpNode[] news = [];
        using var stop = new CancellationTokenSource();
        var run = new UpRun([replaced], log, [], () => Interlocked.Exchange(ref news, [])).RunAsync(stop.Token);
        await Wait.UntilAsync(() => Task.FromResult(replaced.Starts == 1), output.ToString);
        File.Move(directory.Write("new.pem", "new"), key, overwrite: true); // Writing would change its time twice: two restarts.
        news = [added];
        await Wait.UntilAsync(() => Task.FromResult(replaced.Starts == 2 && added.ProcessId is not null), output.ToString);
        await stop.CancelAsync();
        Assert.Equal(0, await run);
        Assert.Null(added.ProcessId);
        Assert.Contains("up    | core1 was replaced; the new one is started\n", output.ToString(), StringComparison.Ordinal);
    }

    private static UpNode Node(string id, string script, UpLog log, string keyFile = "none.pem") =>
        new(id, id[0] == 'c' ? NodeRole.Core : NodeRole.Edge, new(IPAddress.Loopback, 1), ["/bin/sh", "-c", script], keyFile, log);

    private sealed class ReadyProcess : ITelemetrySource
    {
        private int _asked;

        public int Asked => Volatile.Read(ref _asked);

        public ValueTask<IReadOnlyList<Metric>> CollectAsync(CancellationToken cancel) => ValueTask.FromResult<IReadOnlyList<Metric>>([]);

        public ValueTask<NodeHealth> CheckAsync(CancellationToken cancel)
        {
            Interlocked.Increment(ref _asked);
            return ValueTask.FromResult(new NodeHealth(true, "ok"));
        }
    }
}
