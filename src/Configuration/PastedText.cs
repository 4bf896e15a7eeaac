using System.Text;
using System.Text.RegularExpressions;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;

namespace Massif.Configuration;

/// <summary>Finds errors in YAML that come from editors and from copying, and that the parser reports badly or not at all.</summary>
internal static class PastedText
{
    private const int MaxTagLength = 100;
    private const string OddSpaces = "\u00A0\u2000\u2001\u2002\u2003\u2004\u2005\u2006\u2007\u2008\u2009\u200A\u200B\u202F\u205F\u3000";

    // A space other than U+0020 in the indentation, after a dash or after a key. Building the expression would slow every startup.
    private static readonly Lazy<Regex> OddSpace = new(
        () => new($@"\A *(?:- +)*(?:-|[\w.-]+:)?([{OddSpaces}])", RegexOptions.NonBacktracking));

    /// <summary>Returns the first such error; null if there is none.</summary>
    public static ConfigError? FindError(string file, string text)
    {
        if (text is ['\0', ..] or [_, '\0', ..])
            return new(file, 0, "", "is damaged, or UTF-16 without a byte order mark; save it as UTF-8");
        var lines = text.Split('\n');
        if (!lines.Any(line => IsFence(line) || HasTab(line) || MatchOddSpace(line).Success)) return null;
        var literal = LiteralLines(text, out var failure);
        for (var number = 1; number <= lines.Length; number++)
        {
            var line = lines[number - 1];
            if (literal.Contains(number)) continue;
            if (MatchOddSpace(line) is { Success: true } match)
            {
                var space = match.Groups[1].Value[0];
                var name = space is '\u00A0' or '\u202F' ? "a no-break space" : "a Unicode space";
                return new(file, number, "", $"is not valid YAML: the line has {name} (U+{(int)space:X4}); replace it with a normal space");
            }

            if (failure is null) continue;
            if (IsFence(line)) return new(file, number, "", "is not valid YAML: the line is a Markdown code fence (```); delete it");
            var isCause = number >= failure.Start.Line
                && (number <= failure.End.Line + 1 || failure.Message.Contains(" tab ", StringComparison.Ordinal));
            if (isCause && HasTab(line)) return new(file, number, "", "is not valid YAML: the line is indented with a tab; use spaces");
        }

        return null;
    }

    private static Match MatchOddSpace(string line) =>
        !Ascii.IsValid(line) && line.Any(OddSpaces.Contains) ? OddSpace.Value.Match(line) : Match.Empty;

    private static bool IsFence(string line) => line.AsSpan().TrimStart().StartsWith("```");

    private static bool HasTab(string line) => line.AsSpan().TrimStart(' ').StartsWith('\t') && !string.IsNullOrWhiteSpace(line);

    /// <summary>Returns the numbers of the lines inside quoted and block scalars, where every character is allowed.</summary>
    private static HashSet<long> LiteralLines(string text, out YamlException? failure)
    {
        var (literal, parser) = (new HashSet<long>(), new Parser(new StringReader(text)));
        failure = null;
        try
        {
            // The reader rejects deep nesting and tags, which cost the parser quadratic time.
            for (var depth = 0; depth <= 2 * YamlDocument.DepthMax && parser.MoveNext(); depth += parser.Current!.NestingIncrease)
            {
                if (parser.Current is NodeEvent { Tag: { IsEmpty: false, Value.Length: > MaxTagLength } }) break;
                if (parser.Current is not Scalar { Style: not ScalarStyle.Plain } scalar) continue;
                var last = scalar.Style is ScalarStyle.Literal or ScalarStyle.Folded && scalar.End.Index < text.Length
                    ? scalar.End.Line - 1 // A block ends at the start of the next line.
                    : scalar.End.Line;
                for (var line = scalar.Start.Line + 1; line <= last; line++) literal.Add(line);
            }
        }
        catch (YamlException invalid)
        {
            failure = invalid;
        }
        catch (Exception e) when (e is InvalidOperationException or ArgumentException or IndexOutOfRangeException)
        {
            failure = new(e.Message); // YamlDotNet throws these for some invalid texts.
        }

        return literal;
    }
}
