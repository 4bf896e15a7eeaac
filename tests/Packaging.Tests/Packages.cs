namespace Massif.Packaging.Tests;

/// <summary>The output of packaging/build, built once per run. MASSIF_TEST_PACKAGES names a directory to test instead.</summary>
public sealed class Packages : IDisposable
{
    public const string Collection = "packages";

    private readonly TemporaryDirectory _directory = new();
    private readonly Lazy<Task<string>> _built;

    public Packages() => _built = new(BuildAsync);

    public static string Version { get; } = System.Xml.Linq.XDocument.Load(Path.Combine(Checkout.Root, "Directory.Build.props"))
        .Descendants("Version").Single().Value;

    public Task<string> DirectoryAsync() => _built.Value;

    public async Task<string> FileAsync(string pattern) => Assert.Single(Directory.GetFiles(await DirectoryAsync(), pattern));

    public void Dispose() => _directory.Dispose();

    private async Task<string> BuildAsync()
    {
        if (Environment.GetEnvironmentVariable("MASSIF_TEST_PACKAGES") is { Length: > 0 } existing) return existing;
        var directory = _directory["the packages"];
        // Publishing takes minutes. Without MASSIF_TEST_PROGRAM, the script publishes the program itself.
        // Only the deep tier has time to compile the native agent.
        var agent = Tier.IsDeep ? "native" : "trimmed";
        await Bash.RunAsync("""PUBLISHED=${MASSIF_TEST_PROGRAM:-} AGENT_BUILD=$2 packaging/build "$1" """, directory, agent);
        return directory;
    }
}

[CollectionDefinition(Packages.Collection)]
public sealed class PackagesDefinition : ICollectionFixture<Packages>;
