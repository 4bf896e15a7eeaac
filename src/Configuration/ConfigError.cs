using static System.FormattableString;

namespace Massif.Configuration;

/// <summary>One mistake in a configuration file.</summary>
/// <param name="File">The file as it was named by the caller.</param>
/// <param name="Line">Line number from 1; 0 if the mistake has no line, for example because the file cannot be read.</param>
/// <param name="Key">Path of the key, such as <c>nodes[2].addresses</c>; empty if the whole file is concerned.</param>
/// <param name="Message">The mistake, in one sentence without a full stop.</param>
/// <param name="AllowedRange">The allowed values, such as <c>1 to 64</c>; null if they cannot be listed.</param>
public sealed record ConfigError(string File, int Line, string Key, string Message, string? AllowedRange = null)
{
    /// <summary>Gets the key or value that was probably meant; null if there is none.</summary>
    public string? Suggestion { get; init; }

    /// <summary>Gets the number of mistakes for which this one stands at the end of a list; 0 for a real one.</summary>
    public int Omitted { get; internal init; }

    /// <summary>Returns the text for a user: like <see cref="ToString"/>, but a suggestion replaces the list of allowed keys.</summary>
    public string Explain() => Suggestion is null ? ToString() : $"{this with { AllowedRange = null }}. Did you mean {Suggestion}?";

    /// <summary>Returns <c>FILE:LINE: key: what is wrong (allowed: 1 to 64)</c>.</summary>
    /// <remarks>Replicas use this text to reject decisions, and edges put it into events, so it must stay the same.</remarks>
    public override string ToString()
    {
        var place = Line > 0 ? $"{File}:{Line}: " : $"{File}: ";
        var key = Key.Length > 0 ? $"{Key}: " : "";
        var allowed = AllowedRange is null ? "" : $" (allowed: {AllowedRange})";
        return place + key + Message + allowed;
    }
}

/// <summary>Collects the mistakes of a configuration, so that an operator can correct them together.</summary>
/// <remarks>It stores the first <see cref="MaxItems"/> in the order of file and line, and counts the others.</remarks>
public sealed class ConfigErrors
{
    /// <summary>The most mistakes that are stored.</summary>
    public const int MaxItems = 100;

    private const int MaxTextLength = 4_000;

    private readonly List<ConfigError> _items = [];

    /// <summary>Gets the mistakes in the order of file and line. If there are too many, a last item has the number of the rest.</summary>
    public IReadOnlyList<ConfigError> Items => Count - _items.Count is > 0 and var omitted
        ? [.. _items, new(_items[^1].File, _items[^1].Line, "", Invariant($"{omitted:N0} more errors are not shown")) { Omitted = omitted }]
        : [.. _items];

    /// <summary>Gets whether there are no mistakes.</summary>
    public bool None => Count == 0;

    /// <summary>Gets the number of mistakes.</summary>
    public int Count { get; private set; }

    /// <summary>Gets the number of keys and values above which a YAML text is a mistake.</summary>
    public int MaxYamlValues { get; init; } = int.MaxValue;

    /// <summary>Gets whether conditions that cost too much together are an error.</summary>
    public bool LimitsPatterns { get; init; }

    /// <summary>Gets whether an unknown or repeated key in JSON is a mistake, as it always is in YAML.</summary>
    public bool IsStrictJson { get; init; }

    /// <summary>Adds one mistake.</summary>
    public void Add(ConfigError error)
    {
        if (error.Omitted > 0 && _items.Count == MaxItems) Count += error.Omitted;
        else if (!TryOmit(error.File, error.Line)) Insert(error);
    }

    /// <summary>Adds one mistake.</summary>
    public void Add(string file, int line, string key, string message, string? allowed = null) =>
        Add(new(file, line, key, message, allowed));

    /// <summary>Adds the mistakes of another file.</summary>
    public void AddRange(IEnumerable<ConfigError> errors)
    {
        foreach (var error in errors) Add(error);
    }

    /// <summary>Adds one mistake, and builds its path only if it is stored.</summary>
    internal void Add(string file, int line, YamlPath path, string message, string? allowed = null)
    {
        if (!TryOmit(file, line)) Insert(new(file, line, path.ToString(), message, allowed));
    }

    /// <summary>Counts a mistake if it would not be stored, so that the caller need not describe it.</summary>
    internal bool TryOmit(string file, int line)
    {
        if (_items.Count < MaxItems || IsAfter(_items[^1], file, line)) return false;
        Count++;
        return true;
    }

    private static bool IsAfter(ConfigError error, string file, int line) =>
        string.CompareOrdinal(error.File, file) is var order && (order > 0 || (order == 0 && error.Line > line));

    private static string Truncate(string text) => text.Length > MaxTextLength ? $"{text[..MaxTextLength]}..." : text;

    private void Insert(ConfigError error)
    {
        var allowed = error.AllowedRange is null ? null : Truncate(error.AllowedRange);
        var index = _items.FindLastIndex(known => !IsAfter(known, error.File, error.Line)) + 1;
        _items.Insert(index, error with { Message = Truncate(error.Message), AllowedRange = allowed });
        if (_items.Count > MaxItems) _items.RemoveAt(MaxItems);
        Count++;
    }
}
