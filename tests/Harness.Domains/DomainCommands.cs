namespace Massif.Tests.Support;

/// <summary>Runs commands of a domain's operator inside the test.</summary>
internal static class DomainCommands
{
    /// <summary>Runs a command that may fail. Its error output is the same on a busy machine.</summary>
    public static async Task<(int Code, string Output, string Error)> TryAsync(this LiveDomain domain, params string[] arguments)
    {
        var (code, output, error) = await InProcess.RunAsync([.. arguments, "--domain", domain.Home]);
        return (code, output, InProcess.WithoutSlowNotes(error));
    }

    /// <summary>Runs a command that queries the replicas, with a long time limit.</summary>
    public static Task<(int Code, string Output, string Error)> CommandAsync(this LiveDomain domain, params string[] arguments) =>
        domain.TryAsync([.. arguments, .. InProcess.Patient]);

    /// <summary>Runs a command that must succeed, and returns its output.</summary>
    public static async Task<string> RunAsync(this LiveDomain domain, params string[] arguments)
    {
        var (code, output, error) = await domain.TryAsync(arguments);
        Assert.True(code == 0, $"massif {string.Join(' ', arguments)} exited with {code}: {output}{error}");
        return output;
    }

    /// <summary>Runs a command that changes the description, and waits until all cores have begun the new epoch.</summary>
    public static async Task ChangeAsync(this LiveDomain domain, params string[] arguments)
    {
        await domain.RunAsync([.. arguments, "--yes"]);
        await domain.NextEpochAsync();
    }
}
