using System.CommandLine;
using System.Globalization;
using System.Text.RegularExpressions;
using Massif.Cep;
using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Query;

namespace Massif.Cli;

/// <summary>Prints incidents.</summary>
internal static partial class IncidentView
{
    private const long Second = 1_000_000_000;

    /// <summary>Prints why there is no table.</summary>
    public static void PrintNone(ParseResult parse, IEnumerable<KnownIncidents> tenants, int matches)
    {
        var all = tenants.Sum(known => known.Incidents.Count);
        var open = matches > 0 ? "open " : "";
        parse.InvocationConfiguration.Output.WriteLine($"No {open}incidents{(matches < all ? " match" : "")}.");
    }

    /// <summary>Prints a table of incidents, each with what is known of its tenant.</summary>
    public static void PrintList(ParseResult parse, IEnumerable<(IncidentInfo Info, KnownIncidents Known)> incidents)
    {
        var isOfAll = TenantOption.IsAll(parse);
        var table = new TextTable("DOMAIN", "TENANT", "RISK", "SEVERITY", "STATE", "WHO", "LAST", "ALARMS", "TITLE", "ID");
        foreach (var ((incident, state, assignees), known) in incidents)
        {
            var severity = Word(incident.Severity);
            table.Row(
                known.Domain.Name,
                isOfAll ? known.Tenant : "",
                Text(incident.Risk),
                new(severity, Output.ColourOf(severity)),
                Output.StateOf(known.Work, state),
                string.Join(", ", assignees),
                Time(incident.Last),
                Text(incident.Alarms.Count),
                incident.Title + TimingWording.SuffixOf(incident.Delay),
                isOfAll ? DomainTenant.Qualify(known.Tenant, incident.Id) : incident.Id);
        }

        table.Print(parse);
    }

    /// <summary>Prints all of one incident.</summary>
    public static void Print(ParseResult parse, IncidentCase whole, KnownIncidents known, IReadOnlyDictionary<string, AlarmLines> lines)
    {
        var (incident, state, assignees) = whole.Info;
        var output = parse.InvocationConfiguration.Output;
        var risk = IncidentRisk.Of(incident.Alarms, known.Assets);
        output.WriteLine(Output.Printable(incident.Title));
        output.WriteLine($"id        {incident.Id}");
        output.WriteLine($"severity  {Word(incident.Severity)}");
        var parts = $"severity {risk.Severity}, rules {risk.Rules}, techniques {risk.Techniques}, assets {risk.Worth}";
        output.WriteLine($"risk      {risk.Sum} of 100: {parts}");
        output.WriteLine($"state     {Output.StateOf(known.Work, state)}");
        if (whole.File.Owner is { } owner) output.WriteLine($"owner     {owner}");
        if (assignees.Count > 0) output.WriteLine($"who       {string.Join(", ", assignees)}");
        output.WriteLine($"first     {Time(incident.First)}");
        output.WriteLine($"last      {Time(incident.Last)}");
        output.WriteLine("about:");
        foreach (var entity in incident.Entities)
        {
            var asset = known.Assets.Find(entity) is { } one ? $"  ({Describe(one)})" : "";
            output.WriteLine($"  {Output.Printable($"{entity.Field}={entity.Value}")}{asset}");
        }

        PrintStory(output, incident, lines);
        output.WriteLine("alarms:");
        var now = TimeProvider.System.GetUtcNow();
        var table = new TextTable("FIRST", "LAST", "SEVERITY", "STATE", "RULE", "KEY", "COUNT", "ID");
        foreach (var alarm in incident.Alarms)
        {
            var severity = Word(alarm.Severity);
            table.Row(
                Time(alarm.First),
                Time(alarm.Last),
                new(severity, Output.ColourOf(severity)),
                Output.StateOf(known.Work, known.Work.StateOf(alarm.Id, now)),
                Output.RuleName(alarm.Rule, alarm.Title) + TimingWording.SuffixOf(alarm.Timing),
                string.Join(' ', alarm.Key.Select(field => $"{field.Field}={field.Value}")),
                Text(alarm.Count),
                alarm.Id);
        }

        table.Print(parse);
        foreach (var section in whole.Sections(time => time.ToString("u", CultureInfo.InvariantCulture)))
        {
            output.WriteLine($"{section.Key.ToLowerInvariant()}:");
            foreach (var (line, text) in section)
            {
                output.WriteLine($"  {Output.Printable(line)}");
                // The bar keeps a line of a note from posing as another entry.
                foreach (var part in text?.ReplaceLineEndings("\n").Split('\n') ?? []) output.WriteLine($"    | {Output.Printable(part)}");
            }
        }

        var rules = incident.Alarms.OrderByDescending(alarm => alarm.Severity).DistinctBy(alarm => alarm.Rule)
            .Select(alarm => (alarm.Rule, alarm.Title, Description: known.Rules.Of(alarm.Rule).DescriptionWithAuthor))
            .Where(rule => rule.Description.Length > 0).ToList();
        if (rules.Count > 0) output.WriteLine("what it means, and what to do:");
        foreach (var (rule, title, description) in rules)
            output.WriteLine($"  {Output.RuleName(rule, title)}: {Output.Printable(description)}");
        output.WriteLine("next:");
        foreach (var command in Next(whole.Info, known.Tenant)) output.WriteLine($"  {command}");
    }

    /// <summary>Prints one JSON object per line. A single incident can have its case.</summary>
    public static void PrintJson(
        ParseResult parse,
        IReadOnlyList<IncidentInfo> incidents,
        KnownIncidents known,
        IncidentCase? whole = null,
        IReadOnlyDictionary<string, AlarmLines>? lines = null)
    {
        var tenant = TenantOption.IsAll(parse) ? known.Tenant : null;
        foreach (var info in incidents)
        {
            var record = IncidentRecord.Of(info, known.Work, known.Assets, whole, lines) with { Tenant = tenant };
            Output.PrintRaw(parse, known.Domain.AddTo(ApiJson.Write(record)));
        }
    }

    private static void PrintStory(TextWriter output, Incident incident, IReadOnlyDictionary<string, AlarmLines> lines)
    {
        output.WriteLine("what happened:");
        foreach (var alarm in incident.Alarms.Where(alarm => lines.ContainsKey(alarm.Id)))
        {
            var about = string.Join(' ', alarm.Fields.Select(field => $"{field.Field}={field.Value}"));
            output.WriteLine($"  {Time(alarm.First)[..19]}Z {Word(alarm.Severity)}: {Output.Printable($"{alarm.Title}  {about}")}");
            foreach (var line in lines[alarm.Id].Lines) output.WriteLine($"    | {Output.Printable(line.Text)}");
            if (lines[alarm.Id].Note is { } note) output.WriteLine($"    {Output.Printable(note)}");
        }

        if (incident.Alarms.Count > lines.Count) output.WriteLine($"  and {Text(incident.Alarms.Count - lines.Count)} more, listed below");
    }

    private static IEnumerable<string> Next(IncidentInfo info, string tenant)
    {
        var incident = info.Incident;
        var worst = incident.Alarms.MaxBy(alarm => (alarm.Severity, alarm.First))!;
        var id = DomainTenant.Qualify(tenant, incident.Id[..8]);
        var option = tenant == DomainTenant.DefaultName ? "" : $" --tenant {tenant}";
        yield return $"massif alarm show {DomainTenant.Qualify(tenant, worst.Id[..8])}  # the events of the worst alarm";
        // Values come from attackers, and people copy these lines into a shell.
        var subjects = worst.Key.Any(KeyParts.IsEntity) ? incident.Entities : worst.Key.Concat(incident.Entities);
        var query = subjects.Where(one => Harmless().IsMatch(one.Field) && Harmless().IsMatch(one.Value))
            .Select(one => $"{one.Field} == \"{one.Value}\"").FirstOrDefault(text => EventFilter.TryParseSearch(text, out _, out _));
        if (query is not null) yield return $"massif search '{query}' --since {Time(incident.First)[..19]}Z{option}";
        if (info.State == AlarmState.Open) yield return $"massif incident ack {id}";
        yield return info.State == AlarmState.Closed
            ? $"massif incident reopen {id}"
            : $"massif incident close {id} --before {AfterLast(incident)} --text \"what you found\"";
    }

    /// <summary>Returns the second after the last event: alarms that come later are not closed unseen.</summary>
    private static string AfterLast(Incident incident) => Time(incident.Last + Second)[..19] + "Z";

    private static string Describe(Asset asset) => string.Create(
        CultureInfo.InvariantCulture,
        $"{Output.Printable(asset.Name)}, worth {asset.Worth}{(asset.Owner.Length > 0 ? $", owner {Output.Printable(asset.Owner)}" : "")}");

    private static string Word(AlarmSeverity severity) => YamlMap.Word(severity);

    private static string Time(long nanoseconds) => Rfc3339.ToString(nanoseconds);

    private static string Text(long number) => number.ToString(CultureInfo.InvariantCulture);

    [GeneratedRegex(@"^[A-Za-z0-9.:_@-]+\z")]
    private static partial Regex Harmless();
}
