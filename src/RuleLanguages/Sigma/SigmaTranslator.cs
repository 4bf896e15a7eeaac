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
        var documents = files.SelectMany(Read).ToList();
        var names = new RuleNames(documents);
        foreach (var document in documents.Where(document => document.Filter is not null)) AddFilter(document, documents, names);
        var rules = new RuleTranslation(catalog, pipelines);
        foreach (var document in documents.Where(document => document.Rule is not null)) rules.Translate(document);
        new CorrelationTranslation(names, rules).Translate(documents.Where(document => document.Correlation is not null));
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

        return [.. documents.Select(document => document.Result with { Origin = document.Text.Origin })];
    }

    private static void AddFilter(SigmaDocument document, List<SigmaDocument> documents, RuleNames names)
    {
        var filter = document.Filter!;
        try
        {
            var named = filter.Rules.Select(name => names.Find(name, document)).OfType<SigmaDocument>().Distinct().ToList();
            if (named.Find(one => one.Correlation is not null) is { } correlation)
                throw new SigmaException($"'{correlation.Result.Title}' is a correlation; name the rules that it references");
            foreach (var one in filter.Rules.Count == 0 ? documents : named)
                if (one.Rule?.Source.Fits(filter.Source) == true) one.Filters.Add(filter);
        }
        catch (SigmaException wrong)
        {
            document.Refuse(RuleState.NotUnderstood, wrong.Message);
        }
    }

    private static IEnumerable<SigmaDocument> Read(RuleText file)
    {
        var errors = new ConfigErrors();
        var documents = YamlDocument.ParseAll(file.File, file.Text, errors);
        if (errors.Items is not [var error, ..]) return documents.Select(map => Read(file, map));
        return [new(file, new(file.File, Path.GetFileName(file.File), "", RuleState.NotUnderstood, error.ToString(), null))];
    }

    private static SigmaDocument Read(RuleText file, YamlMap map)
    {
        const string unfinished = "circular reference"; // Stays only with a correlation that waits for its own result.
        var document = new SigmaDocument(file, new(map.File, RuleReader.Text(map, "title"), "", RuleState.NotUnderstood, unfinished, null))
        {
            Id = RuleReader.Text(map, "id"),
            Name = RuleReader.Text(map, "name"),
        };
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
