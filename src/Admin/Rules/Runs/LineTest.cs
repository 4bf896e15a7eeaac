using System.Text;
using Massif.Cep;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.Admin;

/// <summary>What a rule makes of pasted log lines.</summary>
/// <param name="Lines">Why each line counts or does not.</param>
/// <param name="Alarms">The alarms of the rule.</param>
internal sealed record LineTest(IReadOnlyList<ExplainedLine> Lines, IReadOnlyList<PastAlarm> Alarms)
{
    /// <summary>The maximum number of lines.</summary>
    public const int LinesMax = 1_000;

    /// <summary>Runs the lines through the parsers and the built-in probes, and through a chain of rules that includes the rule.</summary>
    /// <exception cref="InvalidDataException">There are no lines, or too many.</exception>
    public static LineTest Run(RuleDefinition rule, RuleSet chain, string text, OwnParsers parsers, CancellationToken cancel)
    {
        var (test, lines) = (new Backtest(chain, probes: true), new List<ExplainedLine>());
        var (explanation, steps) = (new RuleExplanation(rule, chain), parsers.CreateSteps());
        using var log = Open(text, parsers.Set);
        var time = FirstTime(text, parsers.Set); // A heading without a time must not move the clock to the present.
        while (log.Read())
        {
            cancel.ThrowIfCancellationRequested();
            if (lines.Count == LinesMax) throw new InvalidDataException($"Paste at most {LinesMax} lines.");
            time = LogMerge.TimeOf(log.Draft) ?? time;
            log.Draft.TimeObserved = time ?? log.Draft.TimeObserved;
            steps(log.Draft);
            lines.Add(explanation.Of(log.Draft, lines.Count + 1));
            test.Take(log.Draft);
        }

        if (lines.Count == 0) throw new InvalidDataException("Paste at least one log line.");
        return new(explanation.ReadsEvents ? lines : [], [.. test.End().Alarms.Where(alarm => alarm.Rule.Id == rule.Id)]);
    }

    private static LogReader Open(string text, ParserSet parsers) =>
        new(new MemoryStream(Encoding.UTF8.GetBytes(text)), parsers.Translator, new());

    private static long? FirstTime(string text, ParserSet parsers)
    {
        using var log = Open(text, parsers);
        for (var line = 0; line < LinesMax && log.Read(); line++)
            if (LogMerge.TimeOf(log.Draft) is { } time) return time;
        return null;
    }
}
