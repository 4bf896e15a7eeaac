using Massif.Cep;
using Massif.Configuration;
using Massif.RuleFiles;
using Massif.RuleLanguages;

namespace Massif.WebConsole;

/// <summary>One version of a domain's rules.</summary>
public sealed class RuleSnapshot
{
    private readonly Dictionary<string, RuleDefinition> _byId;
    private readonly Dictionary<string, string>? _sources;

    private RuleSnapshot(string decided, string file, RuleSet rules)
    {
        (Decided, File, Set) = (decided, file, rules);
        Digest = Convert.ToHexStringLower(rules.Digest.AsSpan());
        _byId = Rules.ToDictionary(rule => rule.Id);
        _sources = RuleFileEdit.BodiesOf(file);
    }

    /// <summary>Gets the text that the cores return, which a change must name as its base. Empty before the first change.</summary>
    internal string Decided { get; }

    internal string File { get; }

    internal RuleSet Set { get; }

    internal string Digest { get; }

    internal IEnumerable<RuleDefinition> Rules => Set.Rules.Select(rule => rule.Definition);

    /// <summary>Compiles a plain or packed rule file. Returns null if it is invalid.</summary>
    internal static RuleSnapshot? Read(string text, bool isDecided = true) =>
        PackedText.Unpack(text, out _) is { } file && RuleFile.Parse("rules", file, new()) is { } rules
            ? new(isDecided ? text : "", file, rules)
            : null;

    internal RuleDefinition? Find(string id) => _byId.GetValueOrDefault(id);

    /// <summary>Returns one rule as a rule file; empty if there is no such rule.</summary>
    internal string SourceOf(string id) =>
        Find(id) is { } rule ? $"rules:\n{_sources?.GetValueOrDefault(id) ?? RuleFileWriter.Items([rule]).TrimEnd()}\n" : "";
}
