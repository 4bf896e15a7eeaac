using Massif.Cli;

namespace Massif.Integration.Tests.Upgrade;

/// <summary>Release 0.1.0, built from the git history unless MASSIF_TEST_RELEASE_0_1_0 names a checkout that is already built.</summary>
internal sealed class OldRelease(string checkout)
{
    private const string Commit = "c4d7cc44";

    /// <summary>Gets the start of a command line that runs it.</summary>
    public IReadOnlyList<string> Command { get; } = [Dotnet, Path.Combine(checkout, "src/Cli/bin/Release/net10.0/massif.dll")];

    private static string Dotnet => SelfCommand.Line[0];

    /// <summary>Returns the release, after building it in <paramref name="scratch"/> if necessary.</summary>
    public static async Task<OldRelease> GetAsync(string scratch)
    {
        if (Environment.GetEnvironmentVariable("MASSIF_TEST_RELEASE_0_1_0") is { Length: > 0 } built) return new(built);
        const string Script = """
            set -euo pipefail
            git -C "$1" archive "$2" | tar -x
            "$3" build src/Cli -c Release -nologo -v quiet -p:RunAnalyzers=false --disable-build-servers
            """;
        var result = await Shell.RunAsync(
            "bash", ["-c", Script, "bash", Checkout.Root, Commit, Dotnet], scratch, limit: TimeSpan.FromMinutes(10));
        Assert.True(result.Code == 0, $"Cannot build {Commit}:\n{result.Output}{result.Error}");
        return new(scratch);
    }

    public Task<ShellResult> RunAsync(params string[] arguments) => Shell.RunAsync(Command[0], [.. Command.Skip(1), .. arguments]);
}
