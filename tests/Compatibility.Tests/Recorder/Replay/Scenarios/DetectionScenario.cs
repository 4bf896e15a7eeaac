using System.Text;
using Massif.Events;
using Massif.Get.Definitions;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.RuleFiles;

namespace Massif.Compatibility.Recorder;

/// <summary>The rules that the release ships, with their own examples and the sample logs as the release parses them.</summary>
internal static class DetectionScenario
{
    private const string Head = "rules:\n";

    public static void Run(Scenario s, string checkout)
    {
        var files = Directory.GetFiles(Path.Combine(checkout, "configs", "rules"), "*.yaml").Order(StringComparer.Ordinal);
        var text = Head + string.Concat(files.Select(File.ReadAllText).Select(file => file[(file.IndexOf(Head) + Head.Length)..]));
        s.RestoresOften = false;
        s.Start(text);
        foreach (var rule in RuleFile.Parse("rules", text, new())!.Rules.Select(rule => rule.Definition))
        {
            foreach (var example in rule.Examples)
            {
                var events =
                    from line in example.Lines
                    from n in Enumerable.Range(1, Math.Min(line.Repeat, 300))
                    select Parse(s, line.Text.Replace("{n}", $"{n}"), line.Fields);
                s.Cut($"an example of {rule.Id}", 7, () => s.Batch(events, s.Second % 2 == 0 ? "edge1" : "edge2"));
            }
        }

        s.Restore();
        foreach (var log in new[] { "sshd-bruteforce.log", "system.log" })
        {
            foreach (var lines in File.ReadLines(Path.Combine(checkout, "samples", log)).Chunk(100))
                s.Cut(log, 5, () => s.Batch(lines.Select(line => Parse(s, line))));
        }

        s.Cut("late, early and unreadable batches", 1, () =>
        {
            s.Batch(s.FailedLogins(["203.0.113.200"]), "edge1", age: 3600);
            s.Batch(s.FailedLogins(["203.0.113.201"]), "edge2", age: -3600);
            s.Payload([.. "not a batch"u8], 11);
            s.Payload([.. "not compressed"u8], 500);
        });
        foreach (var seconds in new[] { 1, 700, 4 * 3600, 8 * 86_400 }) s.Cut("windows pass and alarms close", seconds);
    }

    public static EventDraft Parse(Scenario s, string line, IReadOnlyDictionary<string, string>? fields = null)
    {
        var (draft, values, now) = (new EventDraft(), new FieldValues { HasAnyTags = true }, s.Second * 1_000_000_000);
        var context = new ReceiveContext { Trusted = new(now, null, TimeQuality.Unsync, ClockStep: false), ReceivedWallNanoseconds = now };
        ParserSet.Standard.Translator.Translate(Encoding.UTF8.GetBytes(line), context, draft);
        foreach (var (field, value) in fields ?? new Dictionary<string, string>()) values.Add(field, value);
        values.Apply(draft);
        return draft;
    }
}
