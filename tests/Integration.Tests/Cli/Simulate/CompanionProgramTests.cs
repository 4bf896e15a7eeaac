using Massif.Cli;

namespace Massif.Integration.Tests.Cli;

/// <summary>How massif starts massif-simulate and massif-bench.</summary>
public sealed class CompanionProgramTests
{
    [Theory]
    [InlineData("simulate", "")]
    [InlineData("simulate --seeds 3 --json", "--seeds=3 --json")]
    [InlineData("bench parse --only ingest idle --rules=@odd", "parse --only=ingest idle --rules=@odd")]
    public void The_program_gets_the_arguments_after_the_command(string line, string expected) =>
        Assert.Equal(expected, string.Join(' ', CompanionProgram.Arguments(CommandLine.Create().Parse(line))));

    [Fact]
    [Trait(Tier.Name, Tier.System)]
    public async Task The_simulator_reads_a_piped_response_file_and_stops_at_a_signal_to_massif()
    {
        var result = await RunAsync(
            """
            mkfifo errors
            "$@" simulate @<(echo --scenario pair --seeds 99999999) 2>errors &
            exec 3<errors
            read -r progress <&3 && [[ $progress == *' of 99,999,999 seeds'* ]] || echo "$progress"
            kill -TERM $!
            wait $!
            echo "exit code $?"
            tail -n 1 <&3
            """);
        Assert.StartsWith("exit code 1\nStopped before the end.", result, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(Tier.Name, Tier.System)]
    public async Task The_exit_code_and_the_errors_of_the_benchmarks_are_those_of_massif()
    {
        var result = await RunAsync("""echo 'rules: 5' >bad.yaml; "$@" bench --rules bad.yaml 2>&1; echo "exit code $?" """);
        Assert.Contains("bad.yaml", result, StringComparison.Ordinal);
        Assert.EndsWith("exit code 2\n", result, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(Tier.Name, Tier.System)]
    public async Task A_missing_program_is_named_and_its_help_still_works()
    {
        var result = await RunAsync(
            """
            cp -rs "$(dirname "$2")" copy && rm copy/massif-bench* && cp --remove-destination "$2" copy
            "$1" copy/massif.dll bench --help | grep -c -m 1 -e --no-archive
            "$1" copy/massif.dll bench 2>&1
            echo "exit code $?"
            """);
        Assert.Matches(@"^1\nmassif bench: cannot start massif-bench: .*/copy/massif-bench.dll is missing.*\nexit code 1\n$", result);
    }

    /// <summary>Runs a script in an empty directory, with dotnet and massif.dll as its arguments. Returns its output.</summary>
    private static async Task<string> RunAsync(string script)
    {
        using var directory = new TemporaryDirectory();
        return (await Shell.RunAsync("bash", ["-c", script, "bash", .. SelfCommand.Line], directory.Path)).Output;
    }
}
