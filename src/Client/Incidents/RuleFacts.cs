using System.Collections.Concurrent;
using Massif.Cep;
using Massif.Configuration;
using Massif.Contracts;

namespace Massif.Client;

/// <summary>What people should know of the rule of an alarm. Alarms have only its id.</summary>
/// <param name="Description">What an alarm of the rule means, and what to do about it; empty if the rule does not say it.</param>
/// <param name="Techniques">The techniques of ATT&amp;CK that it finds.</param>
/// <param name="Author">Who wrote it; empty if the rule does not say it.</param>
public sealed record RuleFact(string Description, IReadOnlyList<string> Techniques, string Author = "")
{
    /// <summary>Gets what is known of an unknown rule.</summary>
    public static RuleFact None { get; } = new("", []);

    /// <summary>Gets the description, followed by the author if there is one.</summary>
    public string DescriptionWithAuthor => Author.Length == 0 ? Description : $"{Description} (Rule by {Author})".TrimStart();
}

/// <summary>What people should know of each rule. Thread-safe.</summary>
public sealed class RuleFacts
{
    // A shorter file is read as a whole. Of a longer one, only the parts that mention a wanted rule are.
    private const int MaxWholeLength = 1024 * 1024;

    private readonly (string Text, Lazy<Dictionary<string, RuleFact>> Facts)[] _parts;
    private readonly ConcurrentDictionary<string, RuleFact> _found = new(StringComparer.Ordinal);

    private RuleFacts(IEnumerable<string> parts) =>
        _parts = [.. parts.Select(text => (text, new Lazy<Dictionary<string, RuleFact>>(() => FactsIn(text))))];

    /// <summary>Gets the list without rules.</summary>
    public static RuleFacts None { get; } = new([]);

    /// <summary>Reads the text of rules that hold. The cores have checked it, so what cannot be read here is left out.</summary>
    public static RuleFacts Read(string rules)
    {
        if (PackedText.Unpack(rules, out _) is not { Length: > 0 } text) return None;
        return text.Length <= MaxWholeLength
            ? new([text])
            : new(RuleFilePart.Split(text).Select((part, index) => index == 0 ? part.Text : RuleFilePart.Head + part.Text));
    }

    /// <summary>Returns what is known of a rule.</summary>
    public RuleFact Of(string rule) => _found.GetOrAdd(rule, Find);

    private static Dictionary<string, RuleFact> FactsIn(string text)
    {
        var facts = new Dictionary<string, RuleFact>(StringComparer.Ordinal);
        foreach (var rule in YamlDocument.Parse("rules", text, new())?.Maps("rules", 0, int.MaxValue) ?? [])
        {
            var techniques = AttackIds.Current(rule.List("attack", 0, int.MaxValue).OfType<YamlScalar>().Select(name => name.Text));
            facts.TryAdd(rule.Text("id"), new(rule.Text("description", "").Trim(), techniques, rule.Text("author", "")));
        }

        return facts;
    }

    private RuleFact Find(string id)
    {
        foreach (var (text, facts) in _parts)
            if (text.Contains(id, StringComparison.Ordinal) && facts.Value.TryGetValue(id, out var fact)) return fact;
        return BuiltInRule.Find(id) is { } own
            ? new(own.Description, own == BuiltInRule.Manual ? [] : [BuiltInRule.Technique])
            : RuleFact.None;
    }
}
