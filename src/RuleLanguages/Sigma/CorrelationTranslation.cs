using Massif.RuleLanguages.Sigma.Model;
using Massif.RuleLanguages.Sigma.Writing;

namespace Massif.RuleLanguages.Sigma;

/// <summary>Translates correlations, after the rules to which they refer.</summary>
internal sealed class CorrelationTranslation(RuleNames names, RuleTranslation rules)
{
    private readonly HashSet<SigmaDocument> _begun = [];
    private readonly Dictionary<SigmaDocument, List<SigmaDocument>> _parts = []; // Of the translated correlations.

    /// <summary>Translates correlations. The rules that they need raise no alarms of their own, unless one of them says so.</summary>
    public void Translate(IEnumerable<SigmaDocument> correlations)
    {
        foreach (var document in correlations) Translate(document);
        var kept = _parts.Where(one => one.Key.Correlation!.KeepsRules).SelectMany(one => one.Value).ToHashSet();
        foreach (var (document, parts) in _parts)
            foreach (var part in parts.Except(kept)) part.BecomePartOf(document.Result.Title);
    }

    private void Translate(SigmaDocument document)
    {
        if (!_begun.Add(document)) return;
        var correlation = document.Correlation!;
        try
        {
            var parts = correlation.Rules.Select(name => Find(name, document)).ToList();
            foreach (var part in parts.Where(part => part.Correlation is not null)) Translate(part);
            if (parts.Find(part => part.Result.State != RuleState.Active) is { } missing)
            {
                document.Refuse(missing.Result.State, $"depends on '{missing.Result.Title}': {missing.Result.Reason}");
                return;
            }

            if (correlation.Type != "temporal_ordered" && parts.Distinct().Count() < parts.Count)
                throw new SigmaException("the correlation references a rule twice");
            var definition = CorrelationWriter.Write(correlation, [.. parts.Select(part => PartOf(part, document))]);
            RuleTranslation.Check(definition);
            document.Accept(parts[0].Result.Source, string.Join("; ", parts.Select(part => part.Omissions).Except([""])), definition);
            _parts.Add(document, parts);
        }
        catch (SigmaException wrong)
        {
            document.Refuse(wrong.LacksSource ? RuleState.NoSource : RuleState.NotUnderstood, wrong.Message);
        }
    }

    /// <summary>Returns a rule as a correlation sees it, through the aliases of that.</summary>
    private CorrelatedRule PartOf(SigmaDocument part, SigmaDocument user)
    {
        var (title, definition) = (part.Result.Title, part.Definition ?? throw new SigmaException($"'{part.Result.Title}' is a filter"));
        if (part.Rule is not null) return new(title, definition.Where, name => rules.FieldOf(part, Aliased(name)));
        if (part.Correlation!.Type != "event_count")
            throw new SigmaException($"'{title}' is a {part.Correlation.Type}, which cannot be nested; only an event_count can");
        var counted = _parts[part].ConvertAll(one => PartOf(one, part));
        return new(title, definition.Where, name => CorrelationWriter.CommonField(counted, Aliased(name))) { Count = definition };

        string Aliased(string name)
        {
            if (!user.Correlation!.Aliases.TryGetValue(name, out var fields)) return name;
            return fields.Where(field => Find(field.Key, user) == part).Select(field => field.Value).Distinct().ToList() is [var only]
                ? only
                : throw new SigmaException($"the alias '{name}' needs one field for the rule '{title}'");
        }
    }

    private SigmaDocument Find(string name, SigmaDocument from) =>
        names.Find(name, from) ?? throw new SigmaException($"no loaded rule has the ID or name '{name}'");
}
