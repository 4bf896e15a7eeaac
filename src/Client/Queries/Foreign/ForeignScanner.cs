using System.Text;
using System.Text.RegularExpressions;

namespace Massif.Client.Queries.Foreign;

/// <summary>Thrown at the first part of a query for which no translation is known.</summary>
/// <param name="at">Its offset.</param>
/// <param name="message">What has no translation.</param>
internal sealed class UntranslatedException(int at, string message) : Exception(message)
{
    public int At => at;
}

/// <summary>Reads the words, symbols and literals that ES|QL, KQL and LogQL have in common.</summary>
/// <param name="text">The query.</param>
/// <param name="quotes">The characters that delimit text. Between backticks, a backslash is no escape.</param>
internal sealed partial class ForeignScanner(string text, string quotes)
{
    /// <summary>Gets or sets the offset of the next part. Setting it skips white space and comments.</summary>
    public int At { get; set => field = value + Blank().Match(text, value).Length; }

    public bool IsAtEnd => At >= text.Length;

    /// <summary>Returns a text as Massif's filters and stages spell it.</summary>
    public static string Quote(string value) =>
        $"\"{value.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)}\"";

    public string Since(int start) => text[start..At].TrimEnd();

    /// <summary>Consumes a symbol or a whole word, in any case.</summary>
    public bool Take(string token)
    {
        if (!text.AsSpan(At).StartsWith(token, StringComparison.OrdinalIgnoreCase)) return false;
        var end = At + token.Length;
        if (IsWordPart(token[^1]) && end < text.Length && IsWordPart(text[end])) return false;
        At = end;
        return true;
    }

    /// <summary>Consumes and returns the first of some tokens that is next; null if none is.</summary>
    public string? TakeAny(params string[] tokens) => Array.Find(tokens, Take);

    public Match? Take(Regex form)
    {
        if (form.Match(text, At) is not { Success: true } match) return null;
        At += match.Length;
        return match;
    }

    public void Require(string token)
    {
        if (!Take(token)) throw Untranslated();
    }

    public string Require(Regex form) => Take(form)?.Value ?? throw Untranslated();

    /// <summary>Consumes a quoted text, and returns its value; null if none is next.</summary>
    public string? TakeText()
    {
        var at = text.AsSpan(At) is ['@', '"' or '\'', ..] ? At + 1 : At;
        if (at >= text.Length || !quotes.Contains(text[at], StringComparison.Ordinal)) return null;
        var delimiter = text.AsSpan(at).StartsWith("\"\"\"") ? "\"\"\"" : text[at].ToString();
        var isRaw = at > At || delimiter is "`" or "\"\"\"";
        var value = new StringBuilder();
        for (at += delimiter.Length; !text.AsSpan(at).StartsWith(delimiter); at++)
        {
            if (at + 1 >= text.Length) throw Untranslated();
            value.Append(isRaw || text[at] != '\\' ? text[at] : Unescape(text[++at]));
        }

        At = at + delimiter.Length;
        return value.ToString();
    }

    public string Text() => TakeText() ?? throw Untranslated();

    /// <summary>Reads one or more items between commas.</summary>
    public List<T> List<T>(Func<T> read)
    {
        List<T> items = [read()];
        while (Take(",")) items.Add(read());
        return items;
    }

    /// <summary>Returns the error for the part at an offset, by default the next one.</summary>
    public UntranslatedException Untranslated(int? at = null)
    {
        var start = at ?? At;
        var part = start < text.Length ? $"'{Excerpt().Match(text, start).Value}'" : "its end";
        return new(start, $"There is no translation for {part}");
    }

    private static bool IsWordPart(char c) => char.IsLetterOrDigit(c) || c == '_';

    private char Unescape(char escaped) => escaped switch
    {
        '\\' or '"' or '\'' => escaped,
        't' => '\t',
        _ => throw Untranslated(),
    };

    [GeneratedRegex(@"\G(\s|//[^\n]*)*")]
    private static partial Regex Blank();

    [GeneratedRegex(@"\G(!?[\w@][\w.@-]{0,40}|\S{1,40})")]
    private static partial Regex Excerpt();
}
