using System.CommandLine;
using Massif.Admin;
using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Spectre.Console;

namespace Massif.Cli;

/// <summary><c>massif command ls</c> and <c>show</c>.</summary>
internal static class ListCommands
{
    /// <summary>Makes <c>ls</c>, or <c>massif blocks</c>.</summary>
    public static Command CreateList(bool onlyBlocks = false)
    {
        var (what, line) = onlyBlocks ? ("blocks", "massif blocks") : ("commands", "massif command ls");
        var json = new Option<bool>("--json") { Description = "Print one JSON object per command." };
        var all = new Option<bool>("--all") { Description = "Include the last 2,000 commands that have ended. A range implies it." };
        var command = new Command(
            onlyBlocks ? what : "ls",
            $"List active and pending {what}. Each is shown with the alarm or user that caused it, as confirmed by f + 1 cores. A block " +
            "is shown as enforced once an enforcer has applied it or a firewall has fetched it.")
        {
            all, json, new TenantOption(),
        };
        TimeRange.AddTo(command, $"{what} in force").Bind(async (parse, session, cancel) =>
        {
            var list = await CommandOperations.ListAsync(session, cancel);
            var (now, range) = (TimeProvider.System.GetUtcNow(), TimeRange.Of(parse));
            var shown = list.Commands.Values.Where(one => parse.GetValue(all) || range.IsLimited || one.IsPresentAt(now))
                .Where(one => (!onlyBlocks || one.Action == CommandVerb.Deny) && range.Has(one.From, EndOf(one)))
                .OrderBy(one => one.From).ThenBy(one => one.Target, StringComparer.Ordinal).ToList();
            var view = await CommandView.CreateAsync(session.Cores, shown, cancel);
            if (parse.GetValue(json))
            {
                foreach (var one in shown)
                    Output.PrintRaw(parse, view.ToJson(one));
                return;
            }

            if (shown.Count == 0)
            {
                session.Show(range.IsLimited ? $"There are no {what} in this period." : $"There are no active {what}.");
                return;
            }

            var table = new TextTable("ID", "ACTION", "TARGET", "STATE", "ENFORCEMENT", "UNTIL", "EDGES", "BY", "ALARM", "REASON");
            foreach (var one in shown)
            {
                table.Row(
                    one.Id,
                    YamlMap.Word(one.Action),
                    one.Value is null ? OnDemand.Describe(one.Target, one.Agent) : $"{one.Target}={one.Value}",
                    CommandView.WordOf(one),
                    EnforcementCell(view.EnforcementOf(one)),
                    CommandView.Time(one.Until),
                    string.Join(" ", one.Edges.Select(place =>
                        CommandView.WordOf(place) == CommandView.WordOf(one) ? place.Id : $"{place.Id}:{CommandView.WordOf(place)}")),
                    one.By,
                    one.Alarm ?? "",
                    ChangeWording.Of(one.Cause, one.Reason) ?? "");
            }

            table.Print(parse);
        });
        return command.WithExamples(line, $"{line} --all --json | jq .target");

        static DateTimeOffset EndOf(CommandRecord one) => one is { IsOpen: false, Steps: [.., var last] } ? last.Time : one.Until;
    }

    /// <summary>Makes <c>show</c>.</summary>
    public static Command CreateShow()
    {
        var ids = CommandChoice.One();
        var json = new Option<bool>("--json") { Description = "Print one JSON object." };
        var command = new Command("show", "Show a command with its cause and history.") { ids, json };
        command.Bind(async (parse, session, cancel) =>
        {
            var found = await CommandChoice.FindAsync(session, [parse.GetValue(ids)!], cancel);
            if (found is not [var one]) throw Failure.NotDone();
            var view = await CommandView.CreateAsync(session.Cores, found, cancel);
            if (parse.GetValue(json))
                Output.PrintRaw(parse, view.ToJson(one));
            else Print(parse, view, one);
        });
        return command.WithExamples("massif command show 5f0c2a91");
    }

    private static Cell EnforcementCell(BlockEnforcement? block) => block?.State switch
    {
        null => "",
        Enforcement.Enforced => new Cell("enforced", Color.Green),
        Enforcement.Partial => new Cell("partial", Color.Yellow),
        Enforcement.Unknown => new Cell("unknown", Color.Yellow),
        _ => new Cell("not enforced", Color.Yellow),
    };

    private static void Print(ParseResult parse, CommandView view, CommandRecord one)
    {
        void Line(string text) => parse.InvocationConfiguration.Output.WriteLine(Output.Printable(text));
        var target = OnDemand.Describe(one.Target, one.Agent);
        Line($"{one.Id}  {YamlMap.Word(one.Action)} {target}{(one.Value is null ? "" : $" = {one.Value}")}");
        Line($"state   {view.StateOf(one)}");
        Line($"by      {one.By}");
        if (one.Reason is not null) Line($"reason  {ChangeWording.Of(one.Cause, one.Reason)}");
        if (one.Alarm is not null) Line($"alarm   {one.Alarm}   (massif alarm show {one.Alarm[..8]})");
        Line($"from    {CommandView.Time(one.From)} until {CommandView.Time(one.Until)}");
        foreach (var place in one.Edges) Line($"{place.Id}   {view.StateOf(one, place)}, since {CommandView.Time(place.Since)}");
        Line("");
        foreach (var step in one.Steps)
        {
            var by = step.By is null ? "" : $" by {step.By}";
            var why = ChangeWording.Of(step.Cause, step.Text) is { } text ? $": {text}" : "";
            Line($"{CommandView.Time(step.Time)}  {step.Did}{by}{why}");
        }
    }
}
