using Massif.Events;

namespace Massif.Query;

/// <summary>How queries and rules spell the names of fields.</summary>
public static class FieldSyntax
{
    private const string Prefix = ConditionField.LabelPrefix;

    /// <summary>Returns a name as a condition must spell it.</summary>
    public static string Quote(string name)
    {
        if (name.Length > 0 && name.All(IsNamePart)) return name;
        return name.StartsWith(Prefix, StringComparison.Ordinal) ? Prefix + Token.InQuotes(name[Prefix.Length..]) : Token.InQuotes(name);
    }

    /// <summary>Returns a name without the quotes or backticks around it, or around its part after <c>labels.</c>.</summary>
    public static string Unquote(string written)
    {
        var at = 0;
        return ReadQuoted(written, ref at) is { } name && at == written.Length ? name : written;
    }

    /// <summary>Returns whether an unquoted name is a field of the schema, a label or an ECS name.</summary>
    public static bool IsField(string name) => FieldSources.Of(name) is not null;

    /// <summary>Returns where an unquoted name is read, in order of precedence; empty for a union, or if it is no field.</summary>
    public static IReadOnlyList<(EventField Field, string Label)> PlacesOf(string name, Dialect dialect = Dialect.Typed) =>
        (FieldSources.Of(name) ?? (dialect >= Dialect.Decoded ? FieldAliases.SourcesOf(name) : null)) is { IsUnion: false } sources
            ? [.. sources.Fields.Select(place => (place.Field, place.Label))]
            : [];

    /// <summary>Reads a name in any spelling, and moves behind it; empty if there is none.</summary>
    internal static string Read(string text, ref int at)
    {
        if (ReadQuoted(text, ref at) is { } quoted) return quoted;
        var start = at;
        while (at < text.Length && IsNamePart(text[at])) at++;
        return text[start..at];
    }

    /// <summary>Reads a quoted name, and moves behind it; null if there is none.</summary>
    internal static string? ReadQuoted(string text, ref int at)
    {
        var prefix = text.AsSpan(at).StartsWith(Prefix, StringComparison.Ordinal) ? Prefix : "";
        var end = at + prefix.Length;
        if (text.AsSpan(end) is not ['"' or '\'' or '`', ..] || !PredicateScanner.TryQuoted(text, ref end, out var name)) return null;
        at = end;
        return prefix + name;
    }

    // Not char.IsLetter, which depends on the runtime's version of Unicode.
    private static bool IsNamePart(char c) => char.IsAscii(c) ? c != ':' && PredicateScanner.IsWordPart(c) : !char.IsWhiteSpace(c);
}
