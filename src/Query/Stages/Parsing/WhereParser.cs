using static Massif.Query.Stages.StageScanner;

namespace Massif.Query.Stages;

/// <summary>Reads a <c>where</c> stage.</summary>
/// <remarks>What is also a filter on the event's own fields is bound as one, so that it means the same on both sides of the pipe.</remarks>
internal sealed class WhereParser(StageScanner input, StageScope scope)
{
    public void Read()
    {
        var (start, inputs, fields) = (input.At, scope.Inputs.Count, scope.Fields.Count);
        var end = PipesIn(input.Source, start).FirstOrDefault(input.Source.Length);
        var filter = FilterOf(input.Source[start..end], scope);
        var parser = new ExpressionParser(input, scope);
        try
        {
            var condition = ReadExpression(parser, start, out var tree);
            scope.Note(tree, start, end, isFilter: filter is not null && !parser.HasComputed);
            if (filter is null || parser.HasComputed)
            {
                scope.Conditions.AddRange(parser.Tests);
                scope.Steps.Add(row => condition.Of(row).IsTrue);
                return;
            }
        }
        catch (PredicateException invalid) when (filter is not null && !IsAfterComputation(invalid, parser))
        {
            input.At = end;
            scope.Note(null, start, end, isFilter: true);
            scope.CountExpressions(filter.Sources.Sum(source => source.AsSpan().Count(" matches ")), start);
        }

        scope.Forget(inputs, fields);
        scope.Conditions.Add(filter.Tree);
        scope.Fields.AddRange(filter.Fields);
        var bound = scope.Bind(filter);
        var test = scope.TestOf(bound, start);
        if (scope.Phases is [] && scope.Steps.Count == scope.LeadingFilters.Count) scope.LeadingFilters.Add((scope.Inputs[^1].Slot, bound));
        scope.Steps.Add(row => test.Of(row).IsTrue);
    }

    /// <summary>Returns the filter that means the same as the text of a stage; null if there is none.</summary>
    /// <remarks>In a filter, a backslash escapes every character, and <c>message=x</c> matches any part of the message.</remarks>
    internal static EventFilter? FilterOf(string text, StageScope scope)
    {
        if (!scope.HasEvents || text.Contains('\\', StringComparison.Ordinal)) return null;
        if (PosixClasses.WarningFor(text) is not null) return null; // Filters lack them.
        var rules = UserSearch.RulesOf(Dialect.Decoded) with { HasShortNames = false, Moment = StageTimes.MomentOf(scope.Context) };
        if (UserSearch.WordsOf(text, rules) is not [_, ..] words || words.Any(word => word.Role == WordRole.Text)) return null;
        var read = UserSearch.Read(text, rules);
        if (scope.Context.IsExact && read.Tree is { } tree && tree.Descendants().OfType<TestNode>().Any(Inequalities.NeedsValue))
            read = UserSearch.Read(Inequalities.RequireValues(tree).ToString(), rules);
        if (EventFilter.Of(read, rules.Dialect) is not { } filter) return null;
        if (!scope.Context.IsExact && filter.Tables.Any()) return null; // Release 0.4.0 has no such filter.
        var readsEvent = filter.Fields.All(name => scope.FindColumn(name) is null && scope.IsUnchanged(name));
        var comparesFullText = filter.Fields.Any(SearchTerms.IsFullText) && text.Contains('=', StringComparison.Ordinal);
        return readsEvent && !comparesFullText ? filter : null;
    }

    // Release 0.3.0 stops at "exists labels", which only a filter accepts, and does not see what follows.
    private bool IsAfterComputation(PredicateException invalid, ExpressionParser parser) => parser.ComputedAt is { } computed
        && (invalid.Error.Column > computed || !input.Source.AsSpan(invalid.Error.Column - 1).StartsWith("labels "));

    private Operand ReadExpression(ExpressionParser parser, int start, out Node tree)
    {
        var binder = new ExpressionBinder(scope);
        try
        {
            tree = parser.ReadAny();
        }
        catch (PredicateException)
        {
            // The parts of slices have a count for each comparison before the error, and cores of all releases must agree on them.
            parser.Tests.ForEach(test => binder.Bind(test));
            throw;
        }

        var condition = binder.Bind(tree);
        if (!input.IsAtStageEnd) throw input.Expected("an operator, AND, OR, '|' or the end");
        return condition.Literal is { Type: not FieldType.Boolean }
            ? throw Error(start, "where needs a condition. Text to search for belongs before the first '|'")
            : condition;
    }
}
