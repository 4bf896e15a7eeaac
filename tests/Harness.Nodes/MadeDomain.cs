using Massif.Configuration;
using Massif.Domain;
using Massif.Provisioning;

namespace Massif.Tests.Support;

/// <summary>A domain on disk, created as by massif init and removed after the test.</summary>
public sealed class MadeDomain : IDisposable
{
    public MadeDomain(Func<DomainMakerOptions, DomainMakerOptions>? change = null)
    {
        var options = new DomainMakerOptions { Name = "acme", RulesText = "rules: []\n" };
        Assert.Empty(DomainMaker.Create(Root, change?.Invoke(options) ?? options));
    }

    public string Root { get; } = Path.Combine(Path.GetTempPath(), "massif-test-" + Path.GetRandomFileName());

    public string At(params string[] parts) => Path.Combine([Root, .. parts]);

    public string Node(string id) => At("nodes", id, "node.yaml");

    /// <summary>Replaces text in a file; fails if the text is missing.</summary>
    public static void Edit(string file, string old, string replacement)
    {
        var text = File.ReadAllText(file);
        Assert.Contains(old, text, StringComparison.Ordinal);
        File.WriteAllText(file, text.Replace(old, replacement, StringComparison.Ordinal));
    }

    public static int LineOf(string file, string text) =>
        1 + File.ReadLines(file).TakeWhile(line => !line.Contains(text, StringComparison.Ordinal)).Count();

    /// <summary>Replaces the project of the edge, which reads the section of an edge.</summary>
    public static IEdgeOptions ReadEdge(YamlMap section, string data) => new AnyEdge();

    public void Dispose()
    {
        if (Directory.Exists(Root)) Directory.Delete(Root, recursive: true);
    }

    private sealed class AnyEdge : IEdgeOptions
    {
        public IEnumerable<NamedChannel> Channels => [];

        public IEnumerable<ListenAddress> Listens => [];
    }
}
