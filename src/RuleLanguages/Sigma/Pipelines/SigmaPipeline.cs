using Massif.Configuration;
using Massif.RuleLanguages.Sigma.Model;

namespace Massif.RuleLanguages.Sigma.Pipelines;

/// <summary>
/// Changes rules before they are translated: it says which events of Massif a log source means, and which fields have the names of Sigma.
/// The files have the form of pySigma's processing pipelines.
/// </summary>
public sealed class SigmaPipeline
{
    private const int ItemsMax = 10_000;
    private readonly IReadOnlyList<PipelineItem> _items;
    private readonly IReadOnlyDictionary<string, IReadOnlyList<string>> _variables;

    private SigmaPipeline(
        int priority, IReadOnlyList<PipelineItem> items, IReadOnlyDictionary<string, IReadOnlyList<string>> variables) =>
        (Priority, _items, _variables) = (priority, items, variables);

    /// <summary>Gets the pipeline for the parsers of the program (<c>configs/sigma</c>).</summary>
    public static SigmaPipeline Standard { get; } = ReadStandard();

    /// <summary>Gets its place among several pipelines: the lowest comes first.</summary>
    public int Priority { get; }

    /// <summary>Reads a pipeline. If there is a mistake, returns null, and <paramref name="errors"/> has the reasons.</summary>
    /// <param name="file">The name of the text in messages.</param>
    /// <param name="text">The text.</param>
    /// <param name="errors">Gets the mistakes.</param>
    public static SigmaPipeline? Parse(string file, string text, ConfigErrors errors)
    {
        var before = errors.Count;
        if (YamlDocument.Parse(file, text, errors) is not { } root) return null;
        root.Text("name", "");
        var priority = (int)root.Integer("priority", 0, int.MaxValue, 0);
        var variables = new Dictionary<string, IReadOnlyList<string>>(StringComparer.Ordinal);
        if (root.Map("vars", required: false) is { } section)
            foreach (var name in section.Entries.Keys) variables.Add(name, ItemReader.Texts(section, name));
        var items = root.Has("transformations") ? root.Maps("transformations", 0, ItemsMax).Select(ItemReader.Read).ToList() : [];
        return errors.Count == before ? new(priority, items, variables) : null;
    }

    /// <summary>Applies the steps in their order.</summary>
    /// <exception cref="SigmaException">A step refuses the rule.</exception>
    internal SigmaRule Apply(SigmaRule rule)
    {
        var run = new PipelineRun(rule, _variables);
        foreach (var item in _items)
        {
            if (!item.Applies(run)) continue;
            item.Apply(run, test => item.IsFor(run, test));
            if (item.Id.Length > 0) run.Applied.Add(item.Id);
        }

        return run.Rule;
    }

    /// <summary>Joins the files in the order of their priorities.</summary>
    private static SigmaPipeline ReadStandard()
    {
        var (assembly, errors) = (typeof(SigmaPipeline).Assembly, new ConfigErrors());
        var files = assembly.GetManifestResourceNames().Where(name => name.StartsWith("sigma/", StringComparison.Ordinal))
            .Order(StringComparer.Ordinal)
            .Select(name =>
            {
                using var reader = new StreamReader(assembly.GetManifestResourceStream(name)!);
                return Parse(name, reader.ReadToEnd(), errors)
                    ?? throw new InvalidDataException($"The built-in pipeline is invalid: {errors.Items[0]}");
            })
            .OrderBy(file => file.Priority)
            .ToList();
        return new(files[0].Priority, [.. files.SelectMany(file => file._items)], files.SelectMany(file => file._variables).ToDictionary());
    }
}
