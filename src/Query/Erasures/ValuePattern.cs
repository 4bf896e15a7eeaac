using System.Text;
using System.Text.RegularExpressions;
using Massif.Events;

namespace Massif.Query.Erasures;

/// <summary>A value in a text that contains a match, and whether the match is all of it.</summary>
internal readonly record struct FoundValue(string Value, bool IsWhole);

/// <summary>Finds the values in a text that one word, pattern, regular expression or network of a query matches.</summary>
internal sealed class ValuePattern
{
    private const string Ipv4 = @"[0-9]{1,3}(\.[0-9]{1,3}){3}", Ipv6 = "[0-9A-Fa-f]{0,4}(:[0-9A-Fa-f]{0,4}){2,7}";

    private readonly Pattern _expression;

    private ValuePattern(string expression) =>
        _expression = Pattern.Compile(expression, out var error) ?? throw new NotSupportedException(error);

    /// <summary>Gets the one value that it asks for; null if it has wildcards, or is a regular expression or a network.</summary>
    public string? Literal { get; private init; }

    private bool IsOpenAtStart { get; init; }

    private bool IsOpenAtEnd { get; init; }

    private (IpAddress First, IpAddress Last)? Network { get; init; }

    /// <summary>Returns it for a regular expression.</summary>
    public static ValuePattern OfExpression(string expression) => new(expression);

    /// <summary>Returns it for a text, in which upper and lower case differ.</summary>
    public static ValuePattern OfText(string text, string before = "", string after = "") =>
        new($"{before}{Spellings(text)}{after}") { Literal = text };

    /// <summary>Returns it for the addresses of a network, in any spelling.</summary>
    public static ValuePattern OfNetwork((IpAddress First, IpAddress Last) network) =>
        new(network.First.IsIPv4 ? Ipv4 : Ipv6)
        {
            Network = network,
            Literal = network.First.Value == network.Last.Value ? $"{network.First}" : null,
        };

    /// <summary>Returns it for a pattern of <c>like</c>, whose wildcards then stay within one value.</summary>
    /// <remarks>An asterisk at both ends is how a query searches for a text anywhere, so those two match nothing.</remarks>
    public static ValuePattern OfLike(string pattern)
    {
        var (opensStart, opensEnd) = OpenEndsOf(pattern);
        var inner = pattern.TrimStart('*');
        while (OpenEndsOf(inner).End) inner = inner[..^1];
        var (expression, literal) = (new StringBuilder(), new StringBuilder());
        for (var at = 0; at < inner.Length; at++)
        {
            if (inner.AsSpan(at) is ['\\', '*' or '?' or '\\', ..]) literal.Append(inner[++at]);
            else if (inner[at] is not ('*' or '?')) literal.Append(inner[at]);
            else EndLiteral().Append(inner[at] == '?' ? "." : $"{WholeText.ValueCharacter}*");
        }

        var only = expression.Length == 0 && opensStart == opensEnd ? $"{literal}" : null;
        return new($"(?i){EndLiteral()}")
        {
            IsOpenAtStart = opensStart && !opensEnd,
            IsOpenAtEnd = opensEnd && !opensStart,
            Literal = only,
        };

        StringBuilder EndLiteral()
        {
            expression.Append(Spellings($"{literal}"));
            literal.Clear();
            return expression;
        }
    }

    /// <summary>Returns at which ends a pattern of <c>like</c> has an asterisk.</summary>
    public static (bool Start, bool End) OpenEndsOf(string pattern) =>
        (pattern.StartsWith('*'), pattern is [.. var rest, '*'] && (rest.Length - rest.TrimEnd('\\').Length) % 2 == 0);

    /// <summary>Returns the values that contain a match: those of the decoded text, or else of the text as it is.</summary>
    public List<FoundValue> Find(string text)
    {
        var decoded = WholeText.Decode(text);
        var found = FindAsItIs(decoded);
        return found.Count > 0 || decoded == text ? found : FindAsItIs(text);
    }

    private static string Spellings(string text) => WholeText.Decode(text) is var decoded && decoded != text
        ? $"(?:{Regex.Escape(text)}|{Regex.Escape(decoded)})"
        : Regex.Escape(text);

    private List<FoundValue> FindAsItIs(string text)
    {
        var found = new List<FoundValue>();
        for (var from = 0; from < text.Length && _expression.Match(text, from) is { } match;)
        {
            var (start, end) = (match.Index, match.Index + match.Length);
            from = start + 1;
            if (match.Length == 0 || !IsInNetwork(text[start..end])) continue;
            var value = WholeText.Extend(text, start, end, isAddress: Network is not null);
            var isWhole = (IsOpenAtStart || value.Start == start) && (IsOpenAtEnd || value.End == end);
            found.Add(new(text[value.Start..value.End], isWhole));
            if (isWhole || value.End > end) from = value.End;
        }

        return found;
    }

    private bool IsInNetwork(string written) => Network is not { } network
        || (IpAddress.TryParse(written, out var address) && address.Value >= network.First.Value && address.Value <= network.Last.Value);
}
