using Massif.Configuration;
using Massif.RuleLanguages;

namespace Massif.Admin;

/// <summary>A rule file of a configuration directory, as a domain would get it.</summary>
internal sealed class TeamRuleFile
{
    /// <summary>The first line of a rule file.</summary>
    public const string Head = "rules:\n";

    /// <summary>Reads a file, and admits its conditions. Those that the domain has keep their meaning.</summary>
    /// <param name="path">The file.</param>
    /// <param name="stored">The text of each rule of the domain.</param>
    /// <param name="compilesStored">Whether to compile the file even if the domain has all its rules.</param>
    public TeamRuleFile(string path, IReadOnlyDictionary<string, string> stored, bool compilesStored)
    {
        Path = path;
        if (!compilesStored && YamlDocument.ReadText(path, new()) is { } text && Take(text) && AreStored()) return;
        if (RuleSource.Load(path, Errors, isPartial: true, Warnings.Add) is not { } source) return;
        Source = source;
        if (!Take(source.Text)) RuleFileEdit.ItemsOf(path, source.Text, Errors);
        if (!Errors.None || AreStored()) return;
        var earlier = Head + string.Join('\n', Bodies.Keys.Select(stored.GetValueOrDefault).OfType<string>());
        Source = source.Admit(path, earlier, Errors) ?? source;
        if (!ReferenceEquals(Source, source)) Take(Source.Text);

        bool AreStored() => Bodies.All(rule => stored.GetValueOrDefault(rule.Key) == rule.Value);
    }

    public string Path { get; }

    /// <summary>Gets the compiled rules; null if they have errors, or were not needed.</summary>
    public RuleSource? Source { get; }

    /// <summary>Gets the text of each rule.</summary>
    public IReadOnlyDictionary<string, string> Bodies { get; private set; } = new Dictionary<string, string>();

    /// <summary>Gets the text of each rule with the comment above it.</summary>
    public IReadOnlyDictionary<string, string> Commented => field ??= RuleFileEdit.BodiesOf(Text, withComments: true)!;

    public ConfigErrors Errors { get; } = new();

    public List<string> Warnings { get; } = [];

    private string Text { get; set; } = "";

    public int LineOf(string id) =>
        YamlDocument.Parse(Path, Text, new())!.Maps("rules", 0, int.MaxValue).First(map => map.Text("id") == id).Line;

    private bool Take(string text)
    {
        (Text, Bodies) = (text, RuleFileEdit.BodiesOf(text) ?? []);
        return Bodies.Count > 0;
    }
}
