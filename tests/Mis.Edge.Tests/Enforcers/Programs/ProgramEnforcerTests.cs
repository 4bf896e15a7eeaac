using System.Security.Cryptography;
using Massif.Contracts;
using Massif.Mis.Edge.Enforcement.Enforcers;
using Massif.Mis.Edge.Enforcement.Enforcers.Programs;
using Massif.Mis.Edge.Inputs.Programs;
using Massif.Mis.Edge.Settings;
using Massif.Telemetry;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Massif.Mis.Edge.Tests.Enforcers.Programs;

/// <summary>Real programs, started as an edge starts them.</summary>
public sealed class ProgramEnforcerTests : IDisposable
{
    private const string First = "00000000000000a1";
    private const string Second = "00000000000000a2";

    private readonly string _directory = Directory.CreateTempSubdirectory("massif-programs-").FullName;
    private readonly FakeTimeProvider _time = new(new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero));
    private readonly Counters _counters = new();

    public ProgramEnforcerTests() => Directory.CreateDirectory(State);

    private string State => Path.Combine(_directory, "state");

    private string Program => Path.Combine(_directory, "program");

    private string Said => Path.Combine(_directory, "said");

    [Fact]
    public async Task It_runs_when_a_block_begins_and_when_it_ends_and_each_value_stays_in_its_argument()
    {
        Write($"printf '<%s>' \"$@\" >>{Said}; env | sort | grep -v -e ^PWD= -e ^_= -e ^SHLVL= >>{Said}");
        await using var enforcer = Open();
        var block = Block("2001:db8::/48", First, "--all; rm {address} \"$(id)\"\n");
        Assert.Empty(await ApplyAsync(enforcer, block));
        Assert.Empty(await ApplyAsync(enforcer, block));
        Assert.Equal(1, _counters.Of("massif_enforcer_blocks{enforcer=\"router\"}").Value);
        Assert.Empty(await ApplyAsync(enforcer));
        Assert.Empty(await ApplyAsync(enforcer));
        const string Path = "PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin\n";
        Assert.Equal(
            $"<add><2001:db8::/48><for=600><{First}><all; rm {{address}} \"$(id)\"\\u000a>{Path}<remove><2001:db8::/48>{Path}",
            await File.ReadAllTextAsync(Said));
    }

    [Fact]
    public async Task A_new_command_for_the_same_address_runs_it_again_without_an_end_in_between()
    {
        Write($"echo \"$1 $4\" >>{Said}");
        await using (var enforcer = Open()) Assert.Empty(await ApplyAsync(enforcer, Block("192.0.2.7", First)));
        await using var restarted = Open();
        Assert.Empty(await ApplyAsync(restarted, Block("192.0.2.7", First)));
        Assert.Empty(await ApplyAsync(restarted, Block("192.0.2.7", Second)));
        Assert.Empty(await ApplyAsync(restarted));
        Assert.Equal([$"add {First}", $"add {Second}", "remove "], await File.ReadAllLinesAsync(Said));
    }

    [Fact]
    public async Task A_failure_has_the_last_line_of_its_errors_and_is_not_repeated()
    {
        Write($"echo \"$1\" >>{Said}; echo first >&2; echo \"no such device\" >&2; exit 3");
        await using var enforcer = Open();
        var wrong = new EnforcerFailure(First, $"{Program} exited with code 3: no such device");
        Assert.Equal([wrong], await ApplyAsync(enforcer, Block("192.0.2.7", First)));
        Assert.Equal([wrong], await ApplyAsync(enforcer, Block("192.0.2.7", First)));
        Assert.Null(enforcer.CallAgainAfter);
        Assert.Single(await ApplyAsync(enforcer)); // The end, because the program may have done something.
        Assert.Equal(["add", "remove"], await File.ReadAllLinesAsync(Said));
        Assert.Equal(2, _counters.Of("massif_enforcer_failures_total{enforcer=\"router\"}").Value);
    }

    [Fact]
    public async Task An_end_that_did_not_work_is_a_failure_and_is_repeated_until_it_works_also_after_a_restart()
    {
        var repaired = Path.Combine(_directory, "repaired");
        Write($"echo \"$1\" >>{Said}; [ $1 = add ] || [ -e {repaired} ]");
        EnforcerFailure[] Attempt(int number) => [new(First, $"attempt {number}: {Program} exited with code 1")];
        await using (var enforcer = Open())
        {
            Assert.Empty(await ApplyAsync(enforcer, Block("192.0.2.7", First)));
            Assert.Equal(Attempt(1), await ApplyAsync(enforcer));
            Assert.Equal(Attempt(1), await ApplyAsync(enforcer));
            _time.Advance(TimeSpan.FromMinutes(1));
            Assert.Equal(Attempt(2), await ApplyAsync(enforcer));
        }

        await File.WriteAllTextAsync(repaired, "");
        await using var restarted = Open();
        Assert.Equal(Attempt(1), await ApplyAsync(restarted));
        Assert.NotNull(restarted.CallAgainAfter);
        _time.Advance(TimeSpan.FromMinutes(1));
        Assert.Empty(await ApplyAsync(restarted));
        Assert.Null(restarted.CallAgainAfter);
        Assert.Equal(["add", "remove", "remove", "remove"], await File.ReadAllLinesAsync(Said));
        Assert.Empty(Directory.EnumerateFileSystemEntries(State));
    }

    [Fact]
    public async Task A_slow_run_holds_up_only_its_own_address_and_its_end_comes_after_it()
    {
        var gate = Path.Combine(_directory, "gate");
        var waitsForGate = Wait.InShell($"[ -e {gate} ]");
        Write($"[ \"$1 $2\" != 'add 192.0.2.7' ] || {waitsForGate}; echo \"$1 $2\" >>{Said}");
        await using var enforcer = Open();
        var (slow, fast) = (Block("192.0.2.7", First), Block("192.0.2.8", Second));
        Block[] blocks = [slow, fast];
        await Wait.UntilAsync(
            async () => (await enforcer.ApplyAsync(blocks, default)).Count == 0 && enforcer.Unfinished.SequenceEqual([First]),
            () => "the fast run waits for the slow one");
        Assert.Equal(1, _counters.Of("massif_enforcer_blocks{enforcer=\"router\"}").Value);
        blocks = [];
        await Wait.UntilAsync(
            async () => (await enforcer.ApplyAsync(blocks, default)).Count == 0 && Lines().Contains("remove 192.0.2.8"),
            () => "the end of the fast block waits for the slow run");
        Assert.Equal(["add 192.0.2.8", "remove 192.0.2.8"], Lines());
        await File.WriteAllTextAsync(gate, "");
        Assert.Empty(await ApplyAsync(enforcer));
        Assert.Equal(["add 192.0.2.7", "remove 192.0.2.7"], Lines()[2..]);

        string[] Lines() => File.Exists(Said) ? File.ReadAllLines(Said) : [];
    }

    [Fact]
    public async Task Many_blocks_run_some_at_a_time_and_a_network_waits_for_the_addresses_in_it()
    {
        var waitsForSecond = Wait.InShell($"[ $(wc -l <{Said}) -ge 2 ]"); // Each start waits for the disk, which can be slow.
        var works = RealTime.InShell(TimeSpan.FromSeconds(0.1), because: "runs beyond the limit would overlap");
        Write($"echo begins >>{Said}; {waitsForSecond}; {works}; echo \"$2 ends\" >>{Said}");
        await using var enforcer = Open();
        var blocks = Enumerable.Range(0, 20).Select(i => Block($"192.0.2.{i}", First)).ToArray();
        Assert.Empty(await ApplyAsync(enforcer, blocks));
        var (running, most) = (0, 0);
        foreach (var line in await File.ReadAllLinesAsync(Said))
            most = Math.Max(most, running += line == "begins" ? 1 : -1);
        Assert.InRange(most, 2, ProgramEnforcer.RunsMax);
        Assert.Equal(0, running);
        File.Delete(Said);
        Assert.Empty(await ApplyAsync(enforcer, Block("192.0.2.0/24", Second)));
        Assert.Equal(["begins", "192.0.2.0/24 ends"], (await File.ReadAllLinesAsync(Said))[^2..]);
    }

    [Fact]
    public async Task After_a_crash_the_outcome_is_unknown_and_it_does_not_run_again()
    {
        Write($"echo \"$1\" >>{Said}; [ $1 = remove ] || exec sleep 1000");
        var enforcer = Open();
        await enforcer.ApplyAsync([Block("192.0.2.7", First)], default);
        Assert.Equal([First], enforcer.Unfinished);
        await Wait.UntilAsync(() => File.Exists(Said) && new FileInfo(Said).Length > 0);

        await using var restarted = Open(); // With what is on the disk while the program runs.
        var failure = Assert.Single(await ApplyAsync(restarted, Block("192.0.2.7", First)));
        Assert.Equal(First, failure.Command);
        Assert.Contains("it is unknown whether it took effect", failure.Reason, StringComparison.Ordinal);
        await enforcer.DisposeAsync(); // It stops the program.
        Assert.Equal(["add"], await File.ReadAllLinesAsync(Said));
        Assert.Empty(await ApplyAsync(restarted));
        Assert.Equal(["add", "remove"], await File.ReadAllLinesAsync(Said));
    }

    [Fact]
    public async Task A_program_that_does_not_end_is_stopped()
    {
        Write("sleep 1000 & wait");
        await using var enforcer = Open(TimeSpan.FromSeconds(1));
        var failure = Assert.Single(await ApplyAsync(enforcer, Block("192.0.2.7", First)));
        Assert.Equal($"{Program} timed out after 1 s and was killed, so it is unknown whether it took effect", failure.Reason);
    }

    [Fact]
    public async Task Another_file_does_not_run_and_the_right_one_runs_later()
    {
        var right = $"echo ran >>{Said}";
        Write(right);
        await using var enforcer = Open();
        Write($"echo wrong >>{Said}");
        var error = await Assert.ThrowsAsync<IOException>(() => ApplyAsync(enforcer, Block("192.0.2.7", First)));
        Assert.Contains("does not match the configured digest", error.Message, StringComparison.Ordinal);
        File.Delete(Program);
        await Assert.ThrowsAsync<FileNotFoundException>(() => ApplyAsync(enforcer, Block("192.0.2.7", First)));
        Write(right);
        Assert.Empty(await ApplyAsync(enforcer, Block("192.0.2.7", First)));
        Assert.Equal(["ran"], await File.ReadAllLinesAsync(Said));
    }

    [Fact]
    public async Task A_file_that_cannot_be_started_is_no_attempt()
    {
        await File.WriteAllTextAsync(Program, "#!/nowhere/shell\n");
        await using var enforcer = Open();
        for (var i = 0; i < 2; i++)
        {
            var error = await Assert.ThrowsAsync<IOException>(() => ApplyAsync(enforcer, Block("192.0.2.7", First)));
            Assert.StartsWith($"{Program} cannot be started: ", error.Message, StringComparison.Ordinal);
        }

        Assert.Empty(Directory.EnumerateFileSystemEntries(State));
    }

    [Fact]
    public async Task What_was_checked_runs_even_if_the_file_is_exchanged_before_its_start()
    {
        Write("echo checked >&2");
        using var program = SealedProgram.Of(Program, Hash());
        Write("echo exchanged >&2");
        Assert.Throws<UnauthorizedAccessException>(() => File.WriteAllText(program.Path, "#!/bin/sh\necho exchanged >&2\n"));
        var end = await LimitedRun.RunAsync(new(program.Path), "", Wait.Hang, CancellationToken.None);
        Assert.Equal(new(0, "checked", "checked"), end);
    }

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    /// <summary>Applies a list until everything has ended, as an edge does.</summary>
    private static async Task<IReadOnlyList<EnforcerFailure>> ApplyAsync(ProgramEnforcer enforcer, params Block[] blocks)
    {
        var list = blocks.ToList(); // Another object each time, as from the host.
        while (true)
        {
            var failures = await enforcer.ApplyAsync(list, CancellationToken.None);
            if (enforcer.Unfinished.Count == 0) return failures;
        }
    }

    private Block Block(string range, string command, string reason = "") =>
        new(AddressRange.Parse(range, out _)!.Value, _time.GetUtcNow().AddMinutes(10), command, reason);

    private void Write(string script) => File.WriteAllText(Program, $"#!/bin/sh\n{script}\n");

    private string Hash() => Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(Program)));

    private ProgramEnforcer Open(TimeSpan? timeout = null)
    {
        var options = new ProgramOptions("router", Program, Hash())
        {
            Block = ["add", "{address}", "for={seconds}", "{command}", "{reason}"],
            Unblock = ["remove", "{address}"],
            Timeout = timeout ?? Wait.Hang,
        };
        return new(options, new(State, _counters, NullLogger.Instance), _time);
    }
}
