using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using Massif.Cep;
using Massif.RuleLanguages.Ossim.Model;
using Massif.RuleLanguages.Ossim.Writing;

namespace Massif.RuleLanguages.Ossim;

/// <summary>Translates one directive.</summary>
/// <remarks>
/// OSSIM raises an alarm when the risk reaches 1, and the risk of the alarm grows with the levels after that. So there is a rule for each
/// way to a higher risk. Levels that do not raise the risk only say how long the alarm stays open.
/// </remarks>
/// <param name="finder">Finds the events.</param>
internal sealed class DirectiveTranslation(EventFinder finder)
{
    // Risk = value of the machine * priority * reliability / 25. OSSIM gives a machine the value 2 if nobody sets another one.
    private const int AssetValue = 2, AssetValueMax = 5, RiskDivisor = 25, TitleMax = 200;

    /// <summary>Translates a directive.</summary>
    public TranslatedRule Translate(string file, Directive directive)
    {
        var (rules, notes, reasons) = (new List<RuleDefinition>(), new List<string>(), new List<DirectiveException>());
        var (source, found) = ("", new List<(AlarmSeverity Severity, string Last)>());
        foreach (var alarm in AlarmsOf(directive, notes))
        {
            try
            {
                var written = new PathWriter(alarm.Path, finder).Write();
                if (source.Length == 0) source = written.Plugin;
                if (found.Exists(one => one.Severity >= alarm.Severity && one.Last == written.Last)) continue; // It needs fewer events.
                rules.Add(Complete(written.Rule, directive, alarm, rules.Count));
                found.Add((alarm.Severity, written.Last));
                notes.AddRange(written.Notes);
            }
            catch (DirectiveException wrong)
            {
                reasons.Add(wrong);
                notes.Add($"omits the level {alarm.Path.Count} alarm: {wrong.Message}");
            }
        }

        return rules.Count > 0
            ? new(file, directive.Name, source, RuleState.Active, string.Join("; ", notes.Distinct()), rules[0])
            {
                Further = [.. rules.Skip(1)],
            }
            : new(file, directive.Name, SourceOf(directive), reasons[0].State, reasons[0].Message, null);
    }

    /// <summary>Returns the ways through the directive that end with a higher risk than any level before, the shortest first.</summary>
    private static List<AlarmPath> AlarmsOf(Directive directive, List<string> notes)
    {
        var (all, alarms) = (new List<IReadOnlyList<DirectiveRule>>(), new List<AlarmPath>());
        Walk([directive.First], 0);
        if (alarms.Count > 0) return [.. alarms.OrderBy(alarm => alarm.Path.Count)];

        // With the usual value of a machine, OSSIM only shows an event. Here somebody chose the directive, so it is an alarm.
        var surest = all.OrderByDescending(path => path[^1].Reliability).ThenBy(path => path.Count).First();
        var product = directive.Priority * surest[^1].Reliability;
        var value = product > 0 ? (RiskDivisor + product - 1) / product : int.MaxValue;
        notes.Add(value > AssetValueMax
            ? "in OSSIM, the risk is too low to raise an alarm"
            : $"OSSIM raises this alarm only for an asset value of {value} or more");
        return [new(surest, AlarmSeverity.Low)];

        void Walk(IReadOnlyList<DirectiveRule> path, int before)
        {
            all.Add(path);
            var risk = AssetValue * directive.Priority * path[^1].Reliability / RiskDivisor;
            if (risk > before) alarms.Add(new(path, (AlarmSeverity)risk));
            foreach (var next in path[^1].Next) Walk([.. path, next], Math.Max(risk, before));
        }
    }

    private static RuleDefinition Complete(RuleDefinition rule, Directive directive, AlarmPath alarm, int number)
    {
        var last = alarm.Path[^1];
        var title = directive.Name.Replace("SRC_IP", "the source", StringComparison.Ordinal)
            .Replace("DST_IP", "the destination", StringComparison.Ordinal);
        var open = Longest(last);
        rule = rule with
        {
            Id = number == 0 ? $"ossim-{directive.Id}" : $"ossim-{directive.Id}-{number + 1}",
            Title = title.Length > TitleMax ? title[..TitleMax] : title,
            Description = $"{last.Name}. Level {last.Level} of directive {directive.Id} of OSSIM.",
            Severity = alarm.Severity,
            CloseSeconds = open > 0 ? Math.Min(open, RuleDefinition.CloseSecondsMax) : rule.CloseSeconds,
        };
        if (!RuleSet.TryCreate([rule], out _, out var errors))
            throw new DirectiveException($"{errors[0].Property}: {errors[0].Message}");

        // Directives have no version, so it is made from the text.
        var digest = SHA256.HashData(Encoding.UTF8.GetBytes(RuleFileWriter.Items([rule])));
        return rule with { Version = (int)(BinaryPrimitives.ReadUInt32BigEndian(digest) % 1_000_000_000) + 1 };

        static int Longest(DirectiveRule one) => one.Next.Select(next => Math.Max(next.Seconds, Longest(next))).DefaultIfEmpty(0).Max();
    }

    private static string SourceOf(Directive directive) => directive.First.PluginIds is [var id, ..] ? $"plugin {id}" : "event categories";

    /// <summary>A way through the directive that raises an alarm.</summary>
    private sealed record AlarmPath(IReadOnlyList<DirectiveRule> Path, AlarmSeverity Severity);
}
