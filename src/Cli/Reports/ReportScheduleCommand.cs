using System.CommandLine;
using Massif.Admin;
using Massif.Configuration;
using Massif.Contracts;
using Massif.WebConsole.Reports;

namespace Massif.Cli;

/// <summary><c>massif report schedule</c>: a dashboard or a search by email, every day, week or month.</summary>
internal sealed class ReportScheduleCommand
{
    private readonly Argument<string> _name = ScheduledReportCommands.Name();
    private readonly Option<string> _dashboard = new("--dashboard") { Description = "The name of a dashboard.", HelpName = "NAME" };
    private readonly Option<string> _search = new("--search") { Description = "A search, which may have stages.", HelpName = "QUERY" };
    private readonly Option<string> _filter = new("--filter")
    {
        Description = "A condition for all panels of the dashboard.",
        HelpName = "QUERY",
    };

    private readonly Option<string> _columns = new("--columns")
    {
        Description = "The fields that follow the time of each event, separated by commas. For a search without stages.",
        HelpName = "FIELDS",
    };

    private readonly Option<string> _every = new("--every")
    {
        Description = "The period of each report, in UTC: day, week (sent on Mondays), or month (sent on the 1st).",
        HelpName = "PERIOD",
        Required = true,
    };

    private readonly Option<string> _at = new("--at")
    {
        Description = $"The time of day at which it is sent, in UTC. Default: {ReportDefinition.DefaultTime}.",
        HelpName = "HH:MM",
    };

    private readonly Option<string> _format = new("--format")
    {
        Description = "The format of the file. Default: html.",
        HelpName = "FORMAT",
    };

    private readonly Option<string> _output = new("--output")
    {
        Description = "The mail output that sends it.",
        HelpName = "NAME",
        Required = true,
    };

    private readonly Option<string[]> _to = new("--to")
    {
        Description = "A recipient, instead of those of the output. Repeatable. Requires the role admin.",
        HelpName = "ADDRESS",
    };

    public static Command Create()
    {
        var own = new ReportScheduleCommand();
        own._every.AcceptOnlyFromAmong("day", "week", "month");
        own._format.AcceptOnlyFromAmong("html", "csv");
        var command = new Command("schedule", "Email a dashboard or a search every day, week or month, or change such a report.")
        {
            own._name, own._dashboard, own._search, own._filter, own._columns,
            own._every, own._at, own._format, own._output, own._to,
        };
        command.Validators.Add(result =>
        {
            if (result.GetResult(own._dashboard) is null == result.GetResult(own._search) is null)
                result.AddError("Specify either --dashboard NAME or --search QUERY.");
        });
        return command.Bind(own.RunAsync).WithExamples(
            "massif report schedule weekly --dashboard overview --every week --output mail",
            "massif report schedule failures --search 'event.outcome:failure' --every day --format csv --output mail");
    }

    private async Task RunAsync(ParseResult parse, DomainSession session, CancellationToken cancel)
    {
        var definition = Read(parse);
        if (ReportConfig.FindError(definition) is var (key, error)) throw Failure.Invalid($"--{key}: {error}");
        if (definition.Dashboard is { } dashboard) await DashboardCommand.FindAsync(session, dashboard, cancel);
        foreach (var hint in SearchReport.HintsFor(definition.Search ?? definition.Filter)) session.Say($"Warning: {hint}");
        var reports = (await ReportOperations.ReadAsync(session, cancel)).Reports;
        if (reports.FirstOrDefault(one => one.Definition.Name == definition.Name) is { Definition: var old } current)
        {
            // A report whose creator has lost the right to it waits for somebody else.
            var isOrphan = current.Error?.EndsWith("schedule it again", StringComparison.Ordinal) == true;
            if (current.Creator != session.FindOperator()?.Id && !isOrphan)
            {
                throw Failure.NotDone(
                    $"Nothing was changed: {current.Creator} has scheduled the report {old.Name}. "
                    + $"Choose another name, or remove it first with: massif report rm {old.Name}");
            }

            session.Say($"This replaces the report {old.Name}: {old.DescribeContent()}, {old.DescribeTime()}.");
        }

        await ReportOperations.ScheduleAsync(session, definition, cancel);
        var report = await ReportOperations.FindAsync(session, definition.Name, cancel);
        var next = ScheduledReportCommands.TextOf(report.NextRun);
        session.Show($"Report {definition.Name} is sent {definition.DescribeTime()}, next at {next}.");
        session.Say($"To send one now: massif report send {definition.Name}");
    }

    private ReportDefinition Read(ParseResult parse)
    {
        var time = parse.GetValue(_at) ?? ReportDefinition.DefaultTime;
        return new(
            parse.GetValue(_name)!,
            Enum.Parse<ReportInterval>(parse.GetValue(_every)!, ignoreCase: true),
            ReportDefinition.ParseTime(time) ?? throw Failure.Invalid($"--at is \"{time}\". Expected a time of day, such as 06:00."),
            Enum.Parse<ReportFormat>(parse.GetValue(_format) ?? YamlMap.Word(ReportFormat.Html), ignoreCase: true),
            parse.GetValue(_output)!,
            parse.GetValue(_dashboard),
            parse.GetValue(_search),
            parse.GetValue(_to) is [_, ..] to ? string.Join(", ", to) : null,
            parse.GetValue(_filter),
            parse.GetValue(_columns));
    }
}
