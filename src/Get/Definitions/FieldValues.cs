using System.Buffers.Text;
using System.Globalization;
using System.Text;
using Massif.Events;

namespace Massif.Get.Definitions;

/// <summary>Fixed values that a parser gives to fields, such as <c>event.action: login</c>.</summary>
public sealed class FieldValues
{
    /// <summary>The flags that a parser can set. The others are about the header.</summary>
    internal const EventFlags ParserFlags = EventFlags.SameAttempt | EventFlags.Truncated;

    private readonly List<Action<EventDraft>> _values = [];
    private readonly List<string> _fields = [];

    /// <summary>Gets whether <c>tags</c> can have any flags and words, with commas between them. Never for a parser.</summary>
    public bool HasAnyTags { get; init; }

    /// <summary>Gets the names of the fields.</summary>
    public IReadOnlyList<string> Fields => _fields;

    /// <summary>Adds a field. Returns the mistake, or null.</summary>
    public string? Add(string name, string value)
    {
        _fields.Add(name);
        if (!FieldNames.TryParse(name, out var field))
        {
            if (!name.StartsWith("labels.", StringComparison.Ordinal)) return $"there is no field '{name}'";
            var (label, text) = (Encoding.UTF8.GetBytes(name["labels.".Length..]), Encoding.UTF8.GetBytes(value));
            if (label.Length is 0 or > 64) return "a label name must have 1 to 64 characters";
            _values.Add(draft => draft.AddAttribute(label, text));
            return null;
        }

        return field switch
        {
            EventField.Category => AddWord<EventCategory>(value, EventWords.Of, (draft, word) => draft.Category = word),
            EventField.Outcome => AddWord<EventOutcome>(value, EventWords.Of, (draft, word) => draft.Outcome = word),
            EventField.Action => AddWord(value, (draft, word) => draft.Action = word),
            EventField.Dataset => AddWord(value, (draft, word) => draft.Dataset = word),
            EventField.Level => AddLevel(value),
            EventField.Flags when HasAnyTags =>
                value.Split(',', StringSplitOptions.TrimEntries).Select(AddTag).FirstOrDefault(error => error is not null),
            EventField.Flags => AddFlag(value),
            _ when (int)field < 64 && FieldNames.KindOf(field) == FieldKind.Text => AddText(field, value),
            _ when (int)field < 64 && FieldNames.KindOf(field) == FieldKind.Number => AddNumber(field, value),
            _ => $"'{name}' cannot have a fixed value",
        };
    }

    /// <summary>Sets the values.</summary>
    public void Apply(EventDraft draft)
    {
        foreach (var value in _values) value(draft);
    }

    private string? AddWord(string value, Action<EventDraft, EventWord> set)
    {
        if (!EventWord.TryCreate(value, out var word))
            return $"'{value}' must be 1 to {EventWord.LengthMax} characters of a-z, 0-9, '.', '_' and '-'";
        _values.Add(draft => set(draft, word));
        return null;
    }

    private string? AddWord<T>(string value, WordOf<T> word, Action<EventDraft, T> set)
        where T : struct, Enum
    {
        foreach (var one in Enum.GetValues<T>())
        {
            if (Encoding.UTF8.GetString(word(one)) != value || value.Length == 0) continue;
            _values.Add(draft => set(draft, one));
            return null;
        }

        var allowed = Enum.GetValues<T>().Select(one => Encoding.UTF8.GetString(word(one))).Where(one => one.Length > 0);
        return $"'{value}' is not one of {string.Join(", ", allowed)}";
    }

    // A second line about the same attempt must not count twice in rules. A line that lacks its usual end was cut on the way.
    private string? AddFlag(string value)
    {
        if (!FlagNames.TryParse(value, out var flag) || (flag & ParserFlags) == 0)
            return "a parser can only set the tag same_attempt or truncated";
        _values.Add(draft => draft.Flags |= flag);
        return null;
    }

    private string? AddTag(string value)
    {
        if (!FlagNames.TryParse(value, out var flag)) return AddWord(value, (draft, word) => draft.AddTag(word));
        _values.Add(draft => draft.Flags |= flag);
        return null;
    }

    private string? AddLevel(string value)
    {
        for (var severity = 0; severity < 8; severity++)
        {
            if (Encoding.UTF8.GetString(EventWords.OfSeverity(severity)) != value) continue;
            var found = severity;
            _values.Add(draft => draft.Severity = found);
            return null;
        }

        return $"'{value}' is not a level: emergency, alert, critical, error, warning, notice, informational, debug";
    }

    private string? AddText(EventField field, string value)
    {
        var text = Encoding.UTF8.GetBytes(value);
        _values.Add(text.Length == 0 ? draft => draft.Remove(field) : draft => draft.SetText(field, text));
        return null;
    }

    private string? AddNumber(EventField field, string value)
    {
        if (!uint.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out var number)) return $"'{value}' is not a number";
        _values.Add(draft => draft.SetNumber(field, number));
        return null;
    }

    private delegate ReadOnlySpan<byte> WordOf<in T>(T value);
}

/// <summary>Says what certain values of a message mean, for example that <c>deny</c> is an outcome.</summary>
public sealed class ValueTable
{
    private const string StartsWith = "starts_with ";

    private readonly ByteMap<FieldValues> _values = new();
    private readonly List<(byte[] Start, FieldValues Meaning)> _starts = [];
    private readonly List<FieldValues> _meanings = [];
    private readonly List<(decimal Minimum, FieldValues Meaning)> _ranges = []; // The highest first.

    /// <summary>Gets or sets the meaning of all other values; null for none.</summary>
    public FieldValues? Others { get; set; }

    /// <summary>Gets the names of the fields that it can set.</summary>
    public IEnumerable<string> Fields => _meanings.SelectMany(meaning => meaning.Fields).Concat(Others?.Fields ?? []).Distinct();

    /// <summary>
    /// Adds a value, <c>starts_with TEXT</c>, or <c>&gt;= 7</c> for the numbers up to the next such entry. Upper and lower case differ.
    /// </summary>
    public void Add(string value, FieldValues meaning)
    {
        var text = Encoding.UTF8.GetBytes(value);
        _values.Add(text, meaning);
        _meanings.Add(meaning);
        if (value.StartsWith(StartsWith, StringComparison.Ordinal)) _starts.Add((text[StartsWith.Length..], meaning));
        if (!text.AsSpan().StartsWith(">= "u8) || !TryReadNumber(text.AsSpan(">= ".Length), out var minimum)) return;
        _ranges.Insert(_ranges.Count(range => range.Minimum > minimum), (minimum, meaning));
    }

    /// <summary>Returns what a value means; null if nothing is known about it.</summary>
    public FieldValues? Find(ReadOnlySpan<byte> value) => _values.Find(value) ?? FindStart(value) ?? FindRange(value) ?? Others;

    private static bool TryReadNumber(ReadOnlySpan<byte> text, out decimal number) =>
        Utf8Parser.TryParse(text, out number, out var length) && length == text.Length;

    private FieldValues? FindStart(ReadOnlySpan<byte> value)
    {
        foreach (var (start, meaning) in _starts)
            if (value.StartsWith(start)) return meaning;
        return null;
    }

    private FieldValues? FindRange(ReadOnlySpan<byte> value)
    {
        if (_ranges.Count == 0 || !TryReadNumber(value, out var number)) return null;
        foreach (var (minimum, meaning) in _ranges)
            if (number >= minimum) return meaning;
        return null;
    }
}
