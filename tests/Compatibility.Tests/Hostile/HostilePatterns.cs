using System.Text;
using Massif.Domain;

namespace Massif.Compatibility.Tests.Hostile;

/// <summary>The worst cases of each kind of text test. Without fuel and linear searches, they take minutes or gigabytes.</summary>
internal static class HostilePatterns
{
    private const int LineBytes = 100_000;

    private static readonly string[] Tests =
    [
        "matches \".*a.{300}[cd]|[ef]\"",
        "matches \"(.*a.{30}){30}[cd]\"",
        "matches \"(a+|b|.c){1500}[de]\"",
        $"matches \"{string.Concat(Enumerable.Range(0, 900).Select(i => (char)(0x4E00 + (2 * i))))}\"",
        $"like \"*{new string('a', 30_000)}b*\"",
        $"like \"*{string.Concat(Enumerable.Repeat("a?", 10_000))}b*\"",
        $"like \"*{new string('?', 10_000)}b\"",
        "like \"*?b?b*\"",
        $"contains {new string('a', 30_000)}b{new string('a', 30_000)}",
    ];

    /// <summary>Gets a rule for each, an ordinary rule after them, and a costly exception for that one.</summary>
    public static IEnumerable<(string Kind, string Text)> Decisions =>
    [
        (DecisionKind.Rules, "rules:\n" + string.Concat(Tests.Select((test, i) => Rule($"r{i}", test))) + Rule("ordinary", "contains aaa")),
        (DecisionKind.Tuning, new Contracts.TuningEdit("except", ["ordinary"], "ours", 600, $"not event.original {Tests[2]}").ToString()),
    ];

    /// <summary>Returns a line of two letters at random, one of a single letter, and one of bytes that continue a character.</summary>
    public static IEnumerable<byte[]> Lines(Random random) =>
    [
        random.GetItems<byte>("ab"u8, 8_000),
        Encoding.UTF8.GetBytes(new string('a', LineBytes)),
        [.. Enumerable.Repeat((byte)0x80, LineBytes)],
    ];

    private static string Rule(string id, string test) =>
        $"  - {{id: {id}, version: 1, title: T, key: [host.name], where: 'event.original {test}'}}\n";
}
