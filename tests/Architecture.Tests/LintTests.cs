using System.Diagnostics;

namespace Massif.Architecture.Tests;

/// <summary>Linters for the files that the compiler does not see.</summary>
[Trait(Tier.Name, Tier.System)]
public sealed class LintTests
{
    [ToolFact("shellcheck", also: "git")]
    public Task Shell_scripts_pass_shellcheck() => RunAsync(
        "git grep -lzE '^#(!/.*[ /](ba)?sh$| shellcheck shell=)' -- massif .ci build packaging 'tests/*' ':!*.cs' | xargs -0 shellcheck");

    [ToolFact("actionlint", also: "shellcheck")]
    public Task Workflows_pass_actionlint() => RunAsync("actionlint .github/workflows/*.yml");

    /// <summary>Checks files and anchors. Other sites are not requested.</summary>
    [ToolFact("lychee", also: "git")]
    public Task Links_in_the_manual_resolve() =>
        RunAsync("git ls-files -z '*.md' | xargs -0 lychee --offline --include-fragments --no-progress");

    private static async Task RunAsync(string script)
    {
        var start = new ProcessStartInfo("bash", ["-o", "pipefail", "-c", $"exec 2>&1; {script}"])
        {
            WorkingDirectory = Repository.Root,
            RedirectStandardOutput = true,
        };
        using var process = Process.Start(start)!;
        var output = await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        Assert.True(process.ExitCode == 0, output);
    }
}
