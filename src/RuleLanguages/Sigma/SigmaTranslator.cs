using Massif.Configuration;
using Massif.RuleLanguages.Sigma.Model;
using Massif.RuleLanguages.Sigma.Pipelines;
using Massif.RuleLanguages.Sigma.Reading;

namespace Massif.RuleLanguages.Sigma;

/// <summary>Translates rules in the language Sigma 2.1 into Massif's own language.</summary>
/// <param name="catalog">What the parsers give.</param>
/// <param name="pipelines">The pipelines in the order in which they are applied.</param>
public sealed class SigmaTranslator(SourceCatalog catalog, IReadOnlyList<SigmaPipeline> pipelines)
{
    /// <summary>Gets which rules are wanted.</summary>
    public SigmaSelection Selection { get; init; } = SigmaSelection.All;

    /// <summary>Translates files, which can refer to one another. A mistake concerns only its rule.</summary>
    /// <returns>For each rule in the files what became of it, in their order.</returns>
    public IReadOnlyList<TranslatedRule> Translate(IEnumerable<RuleText> files)
    {
        var read = files.SelectMany(Read, (file, document) => (file.Origin, Document: document)).ToList();
        var documents = read.ConvertAll(one => one.Document);
        var rules = new RuleTranslation(catalog, pipelines, [.. documents.Select(document => document.Filter).OfType<SigmaFilter>()]);
        foreach (var document in documents.Where(document => document.Rule is not null)) rules.Translate(document);
        var correlations = new CorrelationTranslation(documents, rules);
        foreach (var document in documents.Where(document => document.Correlation is not null)) correlations.Translate(document);
        foreach (var document in documents)
        {
            var isOnlyUsedByOthers = document.Result is { State: RuleState.Active, Definition: null };
            if (!isOnlyUsedByOthers && document.Head is { } head && Selection.WhyNot(head) is { } reason)
                document.Refuse(RuleState.Filtered, reason);
        }

        var ids = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var document in documents)
        {
            var result = document.Result;
            if (result.Definition is not { } definition || ids.TryAdd(definition.Id, result.File)) continue;
            document.Refuse(RuleState.NotUnderstood, $"duplicates the ID of a rule in {ids[definition.Id]}");
        }

        return [.. read.Select(one => one.Document.Result with { Origin = one.Origin })];
    }

    private static IEnumerable<SigmaDocument> Read(RuleText file)
    {
        var errors = new ConfigErrors();
        var documents = YamlDocument.ParseAll(file.File, file.Text, errors);
        if (errors.Items is not [var error, ..]) return documents.Select(Read);
        return [new(new(file.File, Path.GetFileName(file.File), "", RuleState.NotUnderstood, error.ToString(), null))];
    }

    private static SigmaDocument Read(YamlMap map)
    {
        const string unfinished = "circular reference"; // Stays only with a correlation that waits for its own result.
        var document = new SigmaDocument(new(map.File, RuleReader.Text(map, "title"), "", RuleState.NotUnderstood, unfinished, null));
        try
        {
            if (map.Has("correlation")) document.Correlation = CorrelationReader.Read(map);
            else if (map.Has("filter")) document.Filter = FilterReader.Read(map);
            else document.Rule = RuleReader.Read(map);
            if (document.Filter is { } filter) document.Accept(filter.Source.ToString(), "a filter for other rules", null);
        }
        catch (SigmaException wrong)
        {
            document.Refuse(RuleState.NotUnderstood, wrong.Message);
        }

        return document;
    }
}
