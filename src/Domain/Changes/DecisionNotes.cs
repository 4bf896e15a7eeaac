using System.Collections.Immutable;

namespace Massif.Domain;

/// <summary>What a signer says about a decision beside its text, such as the commit that it comes from. Values are identifiers.</summary>
public static class DecisionNotes
{
    /// <summary>The note with the SHA-256 of the configuration directory that was applied.</summary>
    public const string Config = "config";

    /// <summary>The note with the commit of that directory.</summary>
    public const string Commit = "commit";

    private const int MaxCount = 4, MaxNameLength = 16, MaxValueLength = 64;

    /// <summary>Gets the notes of an ordinary decision.</summary>
    public static ImmutableSortedDictionary<string, string> None { get; } =
        ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    /// <summary>Returns whether a text can be the value of a note: 1 to 64 ASCII letters, digits, dots, hyphens and underscores.</summary>
    public static bool IsValue(string text) =>
        text.Length is > 0 and <= MaxValueLength && text.All(c => char.IsAsciiLetterOrDigit(c) || c is '.' or '-' or '_');

    /// <summary>Returns the notes as they follow the kind, as in <c>;commit=4f2a;config=9c1e</c>.</summary>
    internal static string Write(ImmutableSortedDictionary<string, string> notes) =>
        string.Concat(notes.Select(note => $";{note.Key}={note.Value}"));

    /// <summary>Removes the notes from the end of a kind, and returns them; null if they are malformed.</summary>
    internal static ImmutableSortedDictionary<string, string>? Take(ref string kind)
    {
        var parts = kind.Split(';', MaxCount + 1);
        var notes = None;
        foreach (var part in parts.AsSpan(1))
        {
            if (part.Split('=') is not [{ Length: > 0 and <= MaxNameLength } name, var value]) return null;
            if (!name.All(char.IsAsciiLetterLower) || !IsValue(value)) return null;
            notes = notes.SetItem(name, value);
        }

        // Descriptions, claims and posts are verified in other ways, which do not know the feature level.
        kind = parts[0];
        return notes.IsEmpty || (kind != DecisionKind.Domain && DecisionKinds.Find(kind) is not null) ? notes : null;
    }
}
