using System.Text;
using Massif.Cep;
using Massif.RuleLanguages.Sigma.Model;
using Massif.RuleLanguages.Sigma.Pipelines;
using Massif.RuleLanguages.Sigma.Writing;

namespace Massif.RuleLanguages.Sigma;

/// <summary>Translates the rules for single events.</summary>
/// <param name="catalog">What the parsers give.</param>
/// <param name="pipelines">The pipelines in their order.</param>
internal sealed class RuleTranslation(SourceCatalog catalog, IReadOnlyList<SigmaPipeline> pipelines)
{
    /// <summary>Translates a rule.</summary>
    public void Translate(SigmaDocument document)
    {
        var rule = document.Rule!;
        var source = rule.Source.ToString();
        document.Accept(source, "", null);
        try
        {
            foreach (var filter in document.Filters) rule = rule with { Condition = new AllOf([rule.Condition, filter.Condition]) };
            rule = Apply(rule);
            var written = RuleWriter.Condition(rule, catalog);
            if (written.Where.Length == 0)
            {
                document.Refuse(RuleState.NoSource, written.Reason);
                return;
            }

            var definition = RuleWriter.Definition(rule.Head, written.Where, RuleWriter.KeyOf(rule));
            Check(definition);
            document.Accept(source, written.Reason, definition, written.Datasets);
        }
        catch (SigmaException wrong)
        {
            document.Refuse(RuleState.NotUnderstood, wrong.Message);
        }
    }

    /// <summary>Returns the name in Massif of a field in the events of an active rule.</summary>
    /// <exception cref="SigmaException">They have no such field, or several.</exception>
    public string FieldOf(SigmaDocument document, string field)
    {
        // Pipelines add conditions before the one that is there, so the field stays in the last part.
        var found = Apply(document.Rule! with { Condition = new Test(field, [new ExistsValue(true)]) }).Condition;
        while (found is AllOf { Parts: [.., var last] }) found = last;
        var writer = new ConditionWriter(catalog, document.Result.Datasets);
        var given = found.Tests.Where(test => test.Values is [ExistsValue] && writer.Write(test) is Condition)
            .Select(test => ConditionWriter.NameOf(test.Field).Field).Distinct().ToList();
        return given switch
        {
            [var url] when UrlWriter.IsPartOfUrl(url) =>
                UrlWriter.FieldOf(url, field, name => document.Result.Datasets.All(dataset => catalog.Gives(dataset, name))),
            [var only] => only,
            [var mapped, var own] when own == $"labels.{field.Replace(" ", "", StringComparison.Ordinal)}" => mapped, // Of Windows.
            [] => throw new SigmaException($"no parser provides {field} for {document.Result.Source}") { LacksSource = true },
            _ => throw new SigmaException($"'{field}' can be in several fields; name one of {string.Join(", ", given)}"),
        };
    }

    /// <summary>Checks a definition as replicas do.</summary>
    /// <exception cref="SigmaException">It has a mistake.</exception>
    public static void Check(RuleDefinition definition)
    {
        try
        {
            if (!RuleSet.TryCreate([definition], out _, out var errors))
                throw new SigmaException($"{errors[0].Property}: {errors[0].Message}");
        }
        catch (EncoderFallbackException)
        {
            throw new SigmaException("it contains an unpaired surrogate");
        }
    }

    private SigmaRule Apply(SigmaRule rule) => pipelines.Aggregate(rule, (changed, pipeline) => pipeline.Apply(changed));
}
