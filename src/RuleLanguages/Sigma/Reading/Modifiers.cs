using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using Massif.Configuration;
using Massif.RuleLanguages.Sigma.Model;

namespace Massif.RuleLanguages.Sigma.Reading;

/// <summary>
/// Applies the modifiers behind the name of a field, as in <c>CommandLine|contains|all</c> (Sigma 2.1, appendix Modifiers).
/// </summary>
internal static partial class Modifiers
{
    private const string Dashes = "-/\u2013\u2014\u2015"; // windash: what Windows programs take for a hyphen.
    private const int DashesMax = 3; // Five to the power of this many texts.

    /// <summary>Returns the test of a field; <paramref name="field"/> is empty for keywords.</summary>
    public static Expression Test(string field, IEnumerable<string> modifiers, IReadOnlyList<YamlScalar> values)
    {
        var found = values.Select(value => new List<Value> { ValueOf(value) }).ToList();
        var (all, not) = (false, false);
        foreach (var modifier in modifiers)
        {
            if (modifier == "all") all = true;
            else if (modifier == "neq") not = true;
            else found = [.. found.Select(same => same.SelectMany(value => Apply(modifier, field, value)).ToList())];
        }

        if (field.Length == 0) found = [.. found.Select(same => same.Select(Anywhere).ToList())];
        Expression test = all
            ? new AllOf([.. found.Select(same => new Test(field, [.. same.Select(value => value.Now)]))])
            : new Test(field, [.. found.SelectMany(same => same).Select(value => value.Now)]);
        return not ? new Not(test) : test;
    }

    /// <summary>A value between two modifiers.</summary>
    /// <param name="Raw">As the author wrote it.</param>
    /// <param name="Now">As the modifiers left it.</param>
    /// <param name="IsBytes">Whether each character of the text is a byte.</param>
    private readonly record struct Value(string Raw, SigmaValue Now, bool IsBytes = false);

    private static Value ValueOf(YamlScalar scalar) =>
        new(scalar.Text, scalar.IsNull ? new NullValue() : new TextValue(SigmaText.Parse(scalar.Text)));

    private static IEnumerable<Value> Apply(string modifier, string field, Value value) => modifier switch
    {
        "contains" => [value with { Now = Open(value.Now, atStart: true, atEnd: true) }],
        "startswith" => [value with { Now = Open(value.Now, atStart: false, atEnd: true) }],
        "endswith" => [value with { Now = Open(value.Now, atStart: true, atEnd: false) }],
        "cased" => [value with { Now = TextOf(modifier, value) with { IsCased = true } }],
        "exists" when field.Length == 0 => throw new SigmaException("'exists' requires a field name"),
        "exists" => [value with { Now = new ExistsValue(FlagOf(modifier, value.Raw)) }],
        "re" => [value with { Now = new ExpressionValue(value.Raw) }],
        "i" or "ignorecase" => [value with { Now = WithOption(modifier, value.Now, 'i') }],
        "m" or "multiline" => [value with { Now = WithOption(modifier, value.Now, 'm') }],
        "s" or "dotall" => [value with { Now = WithOption(modifier, value.Now, 's') }],
        "cidr" => [value with { Now = new NetworkValue(value.Raw.Trim()) }],
        "lt" => [value with { Now = new LimitValue("<", NumberOf(modifier, value.Raw)) }],
        "lte" => [value with { Now = new LimitValue("<=", NumberOf(modifier, value.Raw)) }],
        "gt" => [value with { Now = new LimitValue(">", NumberOf(modifier, value.Raw)) }],
        "gte" => [value with { Now = new LimitValue(">=", NumberOf(modifier, value.Raw)) }],
        "minute" or "hour" or "day" or "week" or "month" or "year" =>
            [value with { Now = new TimeValue(modifier, (int)Math.Clamp(NumberOf(modifier, value.Raw), -1, int.MaxValue)) }],
        "fieldref" => [value with { Now = new FieldValue(PlainOf(modifier, value)) }],
        "expand" => [value with { Now = TextOf(modifier, value) is var text ? text with { Text = WithPlaceholders(text.Text) } : text }],
        "windash" => WithDashes(TextOf(modifier, value)).Select(text => value with { Now = text }),
        "wide" or "utf16le" => [Bytes(value, Encoding.Unicode.GetBytes(PlainOf(modifier, value)))],
        "utf16be" => [Bytes(value, Encoding.BigEndianUnicode.GetBytes(PlainOf(modifier, value)))],
        "utf16" => [Bytes(value, [0xFF, 0xFE, .. Encoding.Unicode.GetBytes(PlainOf(modifier, value))])],
        "base64" => [value with { Now = new TextValue(SigmaText.Of(Convert.ToBase64String(BytesOf(modifier, value)))), IsBytes = false }],
        "base64offset" => AtAllOffsets(BytesOf(modifier, value))
            .Select(text => value with { Now = new TextValue(SigmaText.Of(text)), IsBytes = false }),
        _ => throw new SigmaException($"unknown modifier '{modifier}'"),
    };

    /// <summary>Keywords can stand anywhere in an event.</summary>
    private static Value Anywhere(Value value) =>
        value.Now is TextValue text ? value with { Now = text with { Text = text.Text.Open(atStart: true, atEnd: true) } } : value;

    private static SigmaValue Open(SigmaValue value, bool atStart, bool atEnd) => value switch
    {
        TextValue text => text with { Text = text.Text.Open(atStart, atEnd) },
        FieldValue field => field with { IsOpenAtStart = field.IsOpenAtStart || atStart, IsOpenAtEnd = field.IsOpenAtEnd || atEnd },
        ExpressionValue => value, // It is looked for anywhere.
        _ => throw new SigmaException("'contains', 'startswith' and 'endswith' require a string"),
    };

    private static ExpressionValue WithOption(string modifier, SigmaValue value, char option) => value is ExpressionValue expression
        ? expression with { Options = expression.Options + option }
        : throw new SigmaException($"'{modifier}' must follow 're'");

    private static TextValue TextOf(string modifier, Value value) =>
        value.Now as TextValue ?? throw new SigmaException($"'{modifier}' requires a string");

    private static string PlainOf(string modifier, Value value) => TextOf(modifier, value).Text is { IsPlain: true } text
        ? text.Plain
        : throw new SigmaException($"'{modifier}' requires a string without wildcards");

    private static bool FlagOf(string modifier, string text) => text.ToLowerInvariant() switch
    {
        "true" or "yes" => true,
        "false" or "no" => false,
        _ => throw new SigmaException($"'{modifier}' requires true or false, not '{text}'"),
    };

    private static decimal NumberOf(string modifier, string text) =>
        decimal.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) && Math.Abs(number) < long.MaxValue
            ? number
            : throw new SigmaException($"'{modifier}' requires a number, not '{text}'");

    private static SigmaText WithPlaceholders(SigmaText text) => new(
    [
        .. text.Pieces.SelectMany(piece => piece.Kind != PieceKind.Text
            ? [piece]
            : Name().Split(piece.Text).Select((part, at) => new Piece(at % 2 == 0 ? PieceKind.Text : PieceKind.Placeholder, part)))
            .Where(piece => piece.Kind != PieceKind.Text || piece.Text.Length > 0),
    ]);

    /// <summary>Returns the texts with every kind of hyphen before an option. With many options any character fits there.</summary>
    private static IEnumerable<TextValue> WithDashes(TextValue value)
    {
        var pieces = value.Text.Pieces
            .SelectMany(piece => piece.Kind == PieceKind.Text ? Parts(piece.Text) : [piece])
            .ToList();
        var dashes = pieces.Count(piece => piece.Kind == PieceKind.Placeholder);
        IEnumerable<SigmaText> texts = [new([.. pieces])];
        for (var at = 0; at < pieces.Count; at++) // Each replacement is one piece, so the places stay.
        {
            if (pieces[at].Kind != PieceKind.Placeholder) continue;
            var place = at;
            IEnumerable<SigmaText> forms = dashes > DashesMax
                ? [new([Piece.One])]
                : Dashes.Select(dash => SigmaText.Of(dash.ToString()));
            texts = texts.SelectMany(text => text.Replace(place, forms));
        }

        return texts.Select(text => value with { Text = Joined(text) });

        static IEnumerable<Piece> Parts(string text) => OptionDash().Split(text)
            .Select((part, at) => new Piece(at % 2 == 0 ? PieceKind.Text : PieceKind.Placeholder, part))
            .Where(piece => piece.Text.Length > 0);
    }

    private static SigmaText Joined(SigmaText text)
    {
        var pieces = new List<Piece>();
        foreach (var piece in text.Pieces)
        {
            if (piece.Kind == PieceKind.Text && pieces is [.., { Kind: PieceKind.Text } last])
                pieces[^1] = new(PieceKind.Text, last.Text + piece.Text);
            else
                pieces.Add(piece);
        }

        return new([.. pieces]);
    }

    private static Value Bytes(Value value, byte[] bytes) =>
        value with { Now = new TextValue(SigmaText.Of(Encoding.Latin1.GetString(bytes))), IsBytes = true };

    private static byte[] BytesOf(string modifier, Value value) =>
        (value.IsBytes ? Encoding.Latin1 : Encoding.UTF8).GetBytes(PlainOf(modifier, value));

    /// <summary>
    /// Returns what the bytes become in Base64 wherever they stand, without the characters that depend on their neighbours.
    /// </summary>
    private static IEnumerable<string> AtAllOffsets(byte[] bytes)
    {
        for (var offset = 0; offset < 3; offset++)
        {
            var text = Convert.ToBase64String([.. new byte[offset], .. bytes]);
            var first = offset == 0 ? 0 : offset + 1;
            var last = ((bytes.Length + offset) % 3) switch { 0 => 0, 1 => 3, _ => 2 };
            if (text.Length - last > first) yield return text[first..^last];
        }
    }

    [GeneratedRegex("%([A-Za-z0-9_.-]+)%")]
    private static partial Regex Name();

    // The hyphen of "-option" and "/option", but not the one in "two-words".
    [GeneratedRegex(@"(\B[-/]\b)")]
    private static partial Regex OptionDash();
}
