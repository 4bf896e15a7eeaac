using Massif.Events;

namespace Massif.Query.Tables;

/// <summary>Finds the row of a table whose key a filter on a field would match, for <c>lookup</c> and <c>listed_in</c>.</summary>
/// <remarks>Of several such rows, the one that is spelled like the value wins, and then the smallest network.</remarks>
/// <param name="name">The full name of the field.</param>
/// <param name="places">Where events have it.</param>
/// <param name="kind">Its kind; null for labels and computed columns, whose values have their own types.</param>
internal sealed class KeyComparison(string name, IReadOnlyList<ConditionField> places, FieldKind? kind)
{
    private readonly bool _holdsLevels = FieldAliases.HoldsLevels(name), _hasCases = places.Any(WindowsNames.IgnoresCase);
    private readonly bool _isAccount = places.Any(WindowsNames.IsAccount), _isHost = places.Any(WindowsNames.IsHost);

    /// <summary>Gets whether the field holds versions, which are no numbers.</summary>
    public bool IsVersion { get; } = IsValue.IsVersion(name);

    /// <summary>Gets whether an event of Windows can match in more ways.</summary>
    public bool DependsOnWindows => _hasCases || places.Any(place => place.IsLabel);

    /// <summary>Gets the field with the path of the program that this field names in an event of Windows; null if it names none.</summary>
    public EventField? Executable { get; } = places.Select(WindowsNames.ExecutableOf).FirstOrDefault(one => one is not null);

    /// <summary>Returns the row for the file name in the path of a program.</summary>
    public static int? FindProgram(LookupTable table, string path) =>
        table.Keys.InAnyCase(path[(path.AsSpan().LastIndexOfAny('\\', '/') + 1)..]);

    /// <summary>Returns the row for a value; null if there is none.</summary>
    public int? Find(LookupTable table, string text, bool isOfWindows)
    {
        var alike = table.Keys.InAnyCase(text);
        return (alike is { } first ? table.IndexOf(text, first) : null)
            ?? ByValue(table.Keys, text, alike)
            ?? (isOfWindows ? ByName(table.Keys, text, alike) : null);
    }

    private int? ByValue(TableKeys keys, string text, int? alike)
    {
        if (kind == FieldKind.Text) return null;
        if (kind == FieldKind.Word || _holdsLevels || bool.TryParse(text, out _))
            return alike ?? (_holdsLevels ? keys.OfLevel(text) : null) ?? ByNumber(keys, text);
        return keys.OfAddress(text) ?? ByNumber(keys, text);
    }

    private int? ByNumber(TableKeys keys, string text) => IsVersion ? null : keys.OfNumber(text, readsPadded: kind == FieldKind.Number);

    // As WindowsNames.Equal.
    private int? ByName(TableKeys keys, string text, int? alike)
    {
        if (!_hasCases) return WindowsNames.IsCodeWithLetters(text) ? alike : null;
        return alike
            ?? (_isAccount && text.IndexOf('\\', StringComparison.Ordinal) is >= 0 and var end ? keys.InAnyCase(text[(end + 1)..]) : null)
            ?? (_isAccount && text.IndexOf('@', StringComparison.Ordinal) is > 0 and var realm ? keys.InAnyCase(text[..realm]) : null)
            ?? (_isHost && text.IndexOf('.', StringComparison.Ordinal) is > 0 and var dot ? keys.InAnyCase(text[..dot]) : null);
    }
}
