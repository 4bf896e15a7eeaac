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

/// <summary>Collects all mistakes of a configuration, so that an operator can correct them together.</summary>
public sealed class ConfigErrors
{
    private readonly List<ConfigError> _items = [];

    /// <summary>Gets the mistakes found so far, in the order of file and line.</summary>
    public IReadOnlyList<ConfigError> Items =>
        [.. _items.Select((error, found) => (error, found)).OrderBy(x => x.error.File, StringComparer.Ordinal)
            .ThenBy(x => x.error.Line).ThenBy(x => x.found).Select(x => x.error)];

    /// <summary>Gets whether there are no mistakes.</summary>
    public bool None => _items.Count == 0;

    /// <summary>Gets the number of mistakes.</summary>
    public int Count => _items.Count;

    /// <summary>Adds one mistake.</summary>
    public void Add(ConfigError error) => _items.Add(error);

    /// <summary>Adds one mistake.</summary>
    public void Add(string file, int line, string key, string message, string? allowed = null) =>
        _items.Add(new(file, line, key, message, allowed));

    /// <summary>Adds the mistakes of another file.</summary>
    public void AddRange(IEnumerable<ConfigError> errors) => _items.AddRange(errors);
}
