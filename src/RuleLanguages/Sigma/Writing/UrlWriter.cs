using System.Collections.Immutable;
using Massif.RuleLanguages.Sigma.Model;

namespace Massif.RuleLanguages.Sigma.Writing;

/// <summary>
/// Writes tests of <c>url.original</c> and <c>url.extension</c> (ECS). Massif does not store them: a web server's event has the path and
/// the query in two fields, that of a proxy the whole URL in <c>labels.url</c>.
/// </summary>
/// <param name="gives">Returns whether the events have a field.</param>
internal sealed class UrlWriter(Func<string, bool> gives)
{
    private const string Whole = "labels.url", Path = "url.path", Query = "url.query";
    private readonly bool _hasWhole = gives(Whole), _hasPath = gives(Path), _hasQuery = gives(Query);

    /// <summary>Returns whether this is one of the two fields.</summary>
    public static bool IsPartOfUrl(string field) => field is "url.original" or "url.extension";

    /// <summary>Returns the one field that has such a part, for a correlation to count or group by.</summary>
    /// <param name="field">One of the two fields.</param>
    /// <param name="name">The name in Sigma that was mapped to it.</param>
    /// <param name="allHave">Returns whether all the events have a field.</param>
    public static string FieldOf(string field, string name, Func<string, bool> allHave) =>
        name.EndsWith("-stem", StringComparison.Ordinal) ? Path
        : name.EndsWith("-query", StringComparison.Ordinal) ? Query
        : field == "url.original" && allHave(Whole) ? Whole
        : throw new SigmaException($"no single field has {name}; use cs-uri-stem for the path, or cs-uri-query");

    /// <summary>Writes the test.</summary>
    public Written Write(string field, IReadOnlyList<SigmaValue> values)
    {
        if (!_hasWhole && !_hasPath) return new Unknown([field], IsFilter: false);
        if (field == "url.extension") values = [.. values.Select(WithDot)];
        var texts = values.OfType<TextValue>().Select(value => value.Text).Where(text => text.Pieces.Length > 0).ToList();
        var tests = field == "url.extension" && _hasPath ? OfField(Path, texts).ToList() : [.. OfTexts(texts)];
        foreach (var value in values.Where(value => value is not TextValue { Text.Pieces.Length: > 0 })) tests.Add(Other(value));
        return new Condition(string.Join(" or ", tests), "or", []);
    }

    private static SigmaValue WithDot(SigmaValue value) => value is TextValue text
        ? text with { Text = new([Piece.Any, new(PieceKind.Text, "."), .. text.Text.Pieces]) }
        : throw new SigmaException("a URL extension can only be compared with strings");

    private IEnumerable<string> OfTexts(List<SigmaText> texts)
    {
        var ofPath = _hasWhole ? texts.Where(BeginsWithPath).ToList() : texts;
        var tests = _hasWhole ? OfField(Whole, texts) : [];
        if (!_hasPath || ofPath.Count == 0) return tests;
        var inPath = _hasQuery ? ofPath.Where(text => !text.Plain.Contains('?', StringComparison.Ordinal)).ToList() : ofPath;
        tests = tests.Concat(OfField(Path, inPath));
        return _hasQuery
            ? tests.Concat(OfField(Query, ofPath)).Concat(ofPath.SelectMany(Splits).Select(OfBoth))
            : tests;
    }

    private static IEnumerable<string> OfField(string field, List<SigmaText> texts) => texts.Count == 0
        ? []
        : [ConditionText.Test(field, "like", "like", [.. texts.SelectMany(LetterCaseVariants.Of).Select(Quoted.Pattern)])];

    private static string OfBoth((SigmaText Path, SigmaText Query) split)
    {
        var query = $"{Query} like {Quoted.Pattern(split.Query)}";
        return split.Path.Pieces is [{ Kind: PieceKind.Any }] ? query : $"{Path} like {Quoted.Pattern(split.Path)} and {query}";
    }

    private static bool BeginsWithPath(SigmaText text) => text.Pieces is [{ Kind: PieceKind.Text } first, ..] && first.Text.StartsWith('/');

    /// <summary>
    /// Returns the ways in which the question mark between path and query can be in the text, or be meant by a placeholder.
    /// </summary>
    private static IEnumerable<(SigmaText Path, SigmaText Query)> Splits(SigmaText text)
    {
        var pieces = text.Pieces;
        for (var at = 0; at < pieces.Length; at++)
        {
            var piece = pieces[at];
            if (piece.Kind == PieceKind.One) yield return (new(pieces[..at]), new(pieces[(at + 1)..]));
            if (piece.Kind == PieceKind.Any && at > 0 && at < pieces.Length - 1) yield return (new(pieces[..(at + 1)]), new(pieces[at..]));
            if (piece.Kind != PieceKind.Text) continue;
            var mark = piece.Text.IndexOf('?', StringComparison.Ordinal);
            if (mark < 0) continue;
            var (before, after) = (Part(piece.Text[..mark]), Part(piece.Text[(mark + 1)..]));
            yield return (new([.. pieces[..at], .. before]), new([.. after, .. pieces[(at + 1)..]]));
        }

        static ImmutableArray<Piece> Part(string text) => text.Length == 0 ? [] : [new(PieceKind.Text, text)];
    }

    private string Other(SigmaValue value)
    {
        var field = _hasWhole ? Whole : Path;
        return value switch
        {
            NullValue or TextValue => $"not exists {(_hasQuery ? Query : field)}",
            ExistsValue exists => exists.Exists ? $"exists {field}" : $"not exists {field}",
            ExpressionValue expression when _hasWhole || !_hasQuery => Matches(field, expression),
            // The line has path and query together, but more before and after them.
            ExpressionValue expression when !expression.Expression.AsSpan().ContainsAny('^', '$') => Matches("message", expression),
            ExpressionValue expression => $"{Matches(Path, expression)} or {Matches(Query, expression)}",
            _ => throw new SigmaException("a URL can only be compared with strings and regular expressions"),
        };
    }

    private static string Matches(string field, ExpressionValue value) =>
        $"{field} matches {ConditionText.Text(FieldWriter.ExpressionOf(value))}";
}
