using static Massif.Compatibility.Recorder.Fixture;

namespace Massif.Compatibility.Recorder;

/// <summary>Which regular expressions a rule may have, and which messages they match.</summary>
internal static class PatternScenario
{
    private static readonly string[] Patterns =
    [
        "^Failed", "ssh2$", @"\bfor\b", @"\Bai", @"\Aroot\z", @"root\Z", "(?i)FAILED", "(?i)k", "(?i)\u00e4rger", "(?i:F)ailed",
        "(?m)^second$", "(?s)first.second", "first.second", "(?x) fail ed", @"\d{1,3}(\.\d{1,3}){3}", @"^\w+$", @"^\S+\s\S+$", @"\p{Lu}",
        @"\P{IsBasicLatin}", "^[a-z-[aeiou]]+$", @"[^\]]\]", "a{2,}?b", "^(a|ab)(c|bcd)$", "x{,2}", "(?<user>root)|admin", "^.$", "^..$",
        @"\x41\u0042", @"\.\*", "^$", "^(a*)*$", "(?n)(ro)+t", "[\u4e00-\u9fff]{2}", @"\t", "(?#a comment)port [0-9]+",

        // Invalid, unsupported or costly.
        "(", "[z-a]", "a**", @"(a)\1", "(?=a)", "(?<!a)b", "(?>a)", "(?(a)b|c)", @"\Ga", @"\p{Unknown}", "a{2,1}", "a{1000}",
        "(a{100}){100}", ".*a.{300}[cd]", "(.*a.{30}){30}[cd]", ".*a.{12}[cd]|[ef]",
    ];

    private static readonly string[] Messages =
    [
        "Failed password for root from 203.0.113.9 port 22 ssh2", "failed", "root", "root\n", "first\nsecond", "\u212a", "\u00c4RGER",
        "rhythm", "[a]", "aaab", "abcd", "x{,2}", "\U0001F600", "\u00e9", "AB", ".*", "aaaa", "\u4e2d\u6587", "a\tb", "\u0663",
    ];

    public static void Run(Scenario s)
    {
        s.RestoresOften = false;
        s.Start();
        var accepted = new List<string>();
        foreach (var rule in Patterns.Select(RuleOf))
        {
            var before = s.Host.History.Decisions[^1].Number;
            s.Submit(s.Sign("guest", "rules", Rules(rule)));
            if (s.Host.History.Decisions[^1].Number > before) accepted.Add(rule);
        }

        s.Apply("guest", "rules", Rules(accepted));
        foreach (var (i, message) in Messages.Index())
            s.Cut($"message {i}", 1, () => s.Batch([DetectionScenario.Parse(s, $"<14>1 - host-{i} app - - - {message}")]));
        s.Cut("correlate the last message");
        s.Expect(s.Host.Correlation.Store.Alarms > Patterns.Length, "matches");
    }

    private static string RuleOf(string pattern, int number)
    {
        var quoted = pattern.Replace(@"\", @"\\");
        return $"  - {{id: p{number}, version: 1, title: P, where: 'message matches \"{quoted}\"', key: [host.name], threshold: 1}}\n";
    }
}
