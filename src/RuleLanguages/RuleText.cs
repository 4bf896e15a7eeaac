namespace Massif.RuleLanguages;

/// <summary>A file with rules of another language.</summary>
/// <param name="File">Its path, for messages.</param>
/// <param name="Text">What it contains.</param>
public sealed record RuleText(string File, string Text)
{
    /// <summary>Gets the name of the directory, archive or file that supplies it; empty if it has none.</summary>
    public string Origin { get; init; } = "";
}
