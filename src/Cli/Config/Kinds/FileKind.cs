using Massif.Admin;
using Massif.Configuration;

namespace Massif.Cli;

/// <summary>A kind of configuration that is one YAML file.</summary>
internal abstract class FileKind(ConfigSet set, string path, params string[] decisions) : ConfigKind(set, path, decisions)
{
    public sealed override void Read(string source)
    {
        var errors = new ConfigErrors(); // Some readers take any earlier error for their own.
        if (YamlDocument.ReadText(source, errors) is { } text) Read(source, LineDiff.Normalize(text), errors);
        Set.Errors.AddRange(errors.Items);
    }

    public sealed override IAsyncEnumerable<ConfigChange> PlanAsync(CancellationToken cancel) => Plan().ToAsyncEnumerable();

    public sealed override IAsyncEnumerable<ConfigFile> ExportAsync(CancellationToken cancel) =>
        new[] { new ConfigFile(Path, Export()) }.ToAsyncEnumerable();

    /// <summary>Returns the file that describes the domain.</summary>
    public abstract string Export();

    protected abstract void Read(string file, string text, ConfigErrors errors);

    protected abstract IEnumerable<ConfigChange> Plan();
}
