namespace Massif.Integration.Tests.Cli;

/// <summary>Runs the program as a child process, so that a test can set its environment.</summary>
internal static class ProgramRun
{
    public static Task<ShellResult> WithAsync(string variable, string value, params string[] arguments) => Shell.RunAsync(
        Environment.GetEnvironmentVariable("DOTNET_HOST_PATH") ?? "dotnet",
        [PublishedProgram.Assembly, .. arguments],
        AppContext.BaseDirectory,
        new Dictionary<string, string> { [variable] = value });
}
