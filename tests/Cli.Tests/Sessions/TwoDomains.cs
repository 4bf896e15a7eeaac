namespace Massif.Cli.Tests;

/// <summary>The domains eu and us, each with one real core and one rule. Only us has an edge2.</summary>
internal sealed class TwoDomains : IAsyncDisposable
{
    private const string Rules = """
        rules:
          - id: guessing
            version: 1
            title: Failed login
            where: event.outcome:failure
            key: [source.ip]

        """;

    public LiveDomain Eu { get; } = Create("eu", edges: 1);

    public LiveDomain Us { get; } = Create("us", edges: 2);

    public string[] Options => ["--domain", Eu.Home, "--domain", Us.Home];

    public static async Task<TwoDomains> StartAsync(bool withEdges = false)
    {
        var both = new TwoDomains();
        await Task.WhenAll(new[] { both.Eu, both.Us }.Select(one => withEdges ? one.StartAllHereAsync() : one.StartHereAsync(one.Cores)));
        return both;
    }

    /// <summary>Runs a command in both domains, which must end with an exit code.</summary>
    public async Task<(string Output, string Error)> RunAsync(int expected, params string[] arguments)
    {
        var (code, output, error) = await InProcess.RunAsync([.. arguments, .. Options]);
        Assert.True(code == expected, $"massif {string.Join(' ', arguments)} exited with {code}: {output}{error}");
        return (output, InProcess.WithoutSlowNotes(error));
    }

    public async ValueTask DisposeAsync()
    {
        await Eu.DisposeAsync();
        await Us.DisposeAsync();
    }

    private static LiveDomain Create(string name, int edges) =>
        new(options => options with { Name = name, Replicas = 1, Relays = 0, Edges = edges, RulesText = Rules });
}
