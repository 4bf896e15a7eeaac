using Massif.Cep;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Query;

namespace Massif.RuleFiles;

/// <summary>What one part of a rule file defines.</summary>
/// <param name="IsFirst">Whether it was read as the beginning of the file.</param>
/// <param name="ItemStart">The spaces and the dash with which its rules begin.</param>
/// <param name="Values">The number of its YAML values.</param>
/// <param name="Rules">Its rules, which are not checked against one another.</param>
internal sealed record RuleFileChunk(bool IsFirst, string ItemStart, int Values, IReadOnlyList<RuleDefinition> Rules)
{
    /// <summary>Why a part is rejected whose cuts are not between two rules.</summary>
    public const string CutError = "must be a block sequence that ends the file: start each rule on a new line with '- '";

    /// <summary>Reads a part; null if it has errors.</summary>
    /// <remarks>
    /// Users review and export the joined file, while the cores read its parts, so both must have the same rules. They do if a part begins
    /// with an item of the list, and if an item after its end belongs to that list too. The part cannot contain its own hash, which is
    /// therefore the item that is tried.
    /// </remarks>
    public static RuleFileChunk? Read(string name, RuleFilePart part, bool isFirst, Dialect dialect, ConfigErrors errors)
    {
        var before = errors.Count;
        var itemStart = RuleFilePart.FindItemStart(part.Text);
        if (itemStart is null || !part.Text.EndsWith('\n') || !(isFirst || part.Text.StartsWith(itemStart, StringComparison.Ordinal)))
        {
            errors.Add(name, 0, "rules", CutError);
            return null;
        }

        var text = $"{(isFirst ? "" : RuleFilePart.Head)}{part.Text}{itemStart}{part.Hash}\n";
        if (YamlDocument.Parse(name, text, errors) is not { } root) return null;
        var items = root.List("rules", 1, RuleFile.RulesMax + 1);
        root.End();
        var maps = items.OfType<YamlMap>().ToList();
        if (items is not [.., YamlScalar last] || last.Text != part.Hash || maps.Count != items.Count - 1)
            errors.Add(name, 0, "rules", CutError);
        if (errors.Count > before) return null;
        var rules = maps.ConvertAll(map => RuleReader.Read(map, dialect));
        return errors.Count > before ? null : new(isFirst, itemStart, CountValues(root), rules);
    }

    private static int CountValues(YamlNode node) => 1 + node switch
    {
        YamlList list => list.Items.Sum(CountValues),
        YamlMap map => map.Entries.Values.Sum(CountValues),
        _ => 0,
    };
}
