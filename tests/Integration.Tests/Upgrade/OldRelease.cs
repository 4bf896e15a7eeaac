using Massif.Cli;

namespace Massif.Integration.Tests.Upgrade;

/// <summary>A release, built from the git history unless a variable such as MASSIF_TEST_RELEASE_0_4_0 names a built checkout.</summary>
/// <param name="program">The directory with its assemblies.</param>
internal sealed class OldRelease(string program)
{
    private const string Output = "src/Cli/bin/Release/net10.0";

    // The release names an older SDK and runtime, which this machine need not have.
    // The last step is a rename, so an interrupted run leaves no incomplete program.
    private const string Build = $"""
        set -euo pipefail
        source "$1/build/processes.sh"
        track_processes
        trap stop_tracked_processes EXIT
        git -C "$1" archive "$2" | tar -x
        rm global.json
        "$3" build src/Cli -c Release -nologo -v quiet -p:RunAnalyzers=false -p:RollForward=Major -p:RestoreLockedMode=false
        mkdir -p "$(dirname "$4")"
        rm -rf "$4.part"
        mv {Output} "$4.part"
        mv "$4.part" "$4"
        """;

    /// <summary>Gets the start of a command line that runs it.</summary>
    public IReadOnlyList<string> Command { get; } = [Dotnet, Path.Combine(program, "massif.dll")];

    private static string Dotnet => SelfCommand.Line[0];

    /// <summary>Returns the release. It is built once, and kept in .build/releases, because a commit never changes.</summary>
    public static async Task<OldRelease> GetAsync(string version, string commit)
    {
        var variable = $"MASSIF_TEST_RELEASE_{version.Replace('.', '_')}";
        if (Environment.GetEnvironmentVariable(variable) is { Length: > 0 } built) return new(Path.Combine(built, Output));
        var kept = Path.Combine(Checkout.Root, ".build", "releases", commit);
        if (Directory.Exists(kept)) return new(kept);

        using var scratch = new TemporaryDirectory();
        var result = await Shell.RunAsync(
            "bash", ["-c", Build, "bash", Checkout.Root, commit, Dotnet, kept], scratch.Path, limit: TimeSpan.FromMinutes(10));
        Assert.True(result.Code == 0, $"Cannot build {commit}:\n{result.Output}{result.Error}");
        return new(kept);
    }

    public Task<ShellResult> RunAsync(params string[] arguments) => Shell.RunAsync(Command[0], [.. Command.Skip(1), .. arguments]);
}
