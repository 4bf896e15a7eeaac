using Massif.Cli;

namespace Massif.Integration.Tests.Upgrade;

/// <summary>A release, built from the git history unless a variable such as MASSIF_TEST_RELEASE_0_2_0 names a built checkout.</summary>
internal sealed class OldRelease(string checkout)
{
    /// <summary>Gets the start of a command line that runs it.</summary>
    public IReadOnlyList<string> Command { get; } = [Dotnet, Path.Combine(checkout, "src/Cli/bin/Release/net10.0/massif.dll")];

    private static string Dotnet => SelfCommand.Line[0];

    /// <summary>Returns the release, after building it in <paramref name="scratch"/> if necessary.</summary>
    public static async Task<OldRelease> GetAsync(string version, string commit, string scratch)
    {
        var variable = $"MASSIF_TEST_RELEASE_{version.Replace('.', '_')}";
        if (Environment.GetEnvironmentVariable(variable) is { Length: > 0 } built) return new(built);
        const string Script = """
            set -euo pipefail
            git -C "$1" archive "$2" | tar -x
            "$3" build src/Cli -c Release -nologo -v quiet -p:RunAnalyzers=false --disable-build-servers
            """;
        var result = await Shell.RunAsync(
            "bash", ["-c", Script, "bash", Checkout.Root, commit, Dotnet], scratch, limit: TimeSpan.FromMinutes(10));
        Assert.True(result.Code == 0, $"Cannot build {commit}:\n{result.Output}{result.Error}");
        return new(scratch);
    }

    public Task<ShellResult> RunAsync(params string[] arguments) => Shell.RunAsync(Command[0], [.. Command.Skip(1), .. arguments]);
}
