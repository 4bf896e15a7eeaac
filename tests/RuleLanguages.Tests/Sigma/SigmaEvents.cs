using System.Text;
using Massif.Cep;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.RuleLanguages.Sigma;
using Massif.RuleLanguages.Sigma.Pipelines;

namespace Massif.RuleLanguages.Tests.Sigma;

/// <summary>Translates Sigma rules as the program does, and tests them with lines that the parsers of the program read.</summary>
internal static class SigmaEvents
{
    private const long Received = 1_795_177_800_000_000_000; // 2026-11-20T12:30:00Z

    public static SourceCatalog Catalog { get; } = NewCatalog();

    /// <summary>Translates a text with one rule.</summary>
    public static TranslatedRule Translate(string text, params SigmaPipeline[] pipelines) => Assert.Single(TranslateAll(text, pipelines));

    /// <summary>Translates a text.</summary>
    public static IReadOnlyList<TranslatedRule> TranslateAll(string text, params SigmaPipeline[] pipelines) =>
        new SigmaTranslator(Catalog, [.. pipelines, SigmaPipeline.Standard]).Translate([new("rule.yml", text)]);

    /// <summary>Returns a rule on the commands of Linux machines.</summary>
    /// <param name="detection">The parts of the rule, each with its name, and without indentation.</param>
    /// <param name="condition">Its condition.</param>
    public static string OnCommands(string detection, string condition = "selection") => $$"""
        title: A rule
        id: 11111111-2222-3333-4444-555555555555
        date: 2026-12-01
        logsource: {product: linux, category: process_creation}
        detection:
          {{detection.ReplaceLineEndings("\n  ")}}
          condition: {{condition}}
        level: high
        """;

    /// <summary>Returns the line that sudo writes for a command.</summary>
    public static string Sudo(string command) =>
        $"<85>Nov 20 12:30:00 web-1 sudo: alice : TTY=pts/0 ; PWD=/home/alice ; USER=root ; COMMAND={command}";

    /// <summary>Returns whether an active rule finds the event that an edge makes of a line.</summary>
    public static bool Finds(this TranslatedRule rule, string line)
    {
        Assert.True(rule.State == RuleState.Active, rule.Reason);
        return new[] { rule }.Alarms((0, line)).Count > 0;
    }

    /// <summary>Returns the keys of the alarms that active rules raise.</summary>
    /// <param name="rules">The rules.</param>
    /// <param name="lines">The lines, each with the second at which it arrives.</param>
    public static IReadOnlyList<string> Alarms(this IEnumerable<TranslatedRule> rules, params (int Second, string Line)[] lines) =>
        RuleSet.Of([.. rules.SelectMany(rule => rule.Definitions)]).Alarms(lines);

    /// <summary>Returns the keys of the alarms that a rule set raises.</summary>
    public static IReadOnlyList<string> Alarms(this RuleSet rules, params (int Second, string Line)[] lines)
    {
        var alarms = new AlarmList();
        var engine = new CorrelationEngine(rules);
        var seq = 0UL;
        foreach (var line in lines) engine.OnBatch(new("edge1", 0, 1), ++seq, BatchOf(line), alarms);
        return [.. alarms.Select(alarm => string.Join(' ', alarm.Key.Select(field => field.Value)))];
    }

    public static byte[] BatchOf((int Second, string Text) line)
    {
        var draft = new EventDraft();
        var builder = PerThread.Of<BatchBuilder>();
        builder.Reset();
        var time = Received + (line.Second * 1_000_000_000L);
        var context = new ReceiveContext { Trusted = new(time, 100, TimeQuality.Sync, ClockStep: false), ReceivedWallNanoseconds = time };
        ParserSet.Standard.Translator.Translate(Encoding.UTF8.GetBytes(line.Text), context, draft);
        draft.Time = time;
        Assert.True(builder.TryAdd(draft));
        return builder.Build();
    }

    internal sealed class AlarmList : List<Alarm>, ICorrelationOutput
    {
        public string? ExceptedUser { get; init; }

        public void OnAlarm(Alarm alarm) => Add(alarm);

        public bool IsSuppressed(Alarm alarm) => alarm.Key.Any(field => field.Value == ExceptedUser);
    }

    private static SourceCatalog NewCatalog()
    {
        var catalog = new SourceCatalog();
        foreach (var (dataset, fields) in ParserSet.Standard.Fields) catalog.Add(dataset, fields);
        return catalog;
    }
}
