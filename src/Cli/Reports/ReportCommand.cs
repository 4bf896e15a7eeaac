using System.CommandLine;
using System.Globalization;
using Massif.Configuration;
using Massif.Outputs;
using Massif.Outputs.Notifications.Mail;
using Massif.WebConsole;
using Massif.WebConsole.Reports;

namespace Massif.Cli;

/// <summary><c>massif report</c>: a dashboard for a period as one HTML file.</summary>
internal sealed class ReportCommand
{
    private readonly Option<string> _dashboard = new("--dashboard")
    {
        Description = "The name of a dashboard, or a YAML file. Default: overview.",
        HelpName = "NAME",
    };

    private readonly Option<DateTimeOffset?> _since = PastTime.Option("--since", "Start of the period. Default: one day before its end.");
    private readonly Option<DateTimeOffset?> _until = PastTime.Option("--until", "End of the period. Default: now.");
    private readonly Option<string> _month = new("--month")
    {
        Description = "A calendar month in UTC as the period: 2026-11, or last for the previous month.",
        HelpName = "MONTH",
    };

    private readonly Option<string> _out = new("--out") { Description = "Write the report to this file.", HelpName = "FILE" };
    private readonly Option<string> _mail = new("--mail")
    {
        Description = "Send the report by email, with the recipients and the server in this YAML file.",
        HelpName = "FILE",
    };

    private readonly Option<string> _domain = OperatorAccess.DomainOption();

    private readonly Option<int> _retries = new("--retries")
    {
        Description = "How often to retry a failed email, 10 minutes apart. Default: 0.",
        HelpName = "N",
    };

    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var own = new ReportCommand();
        var command = new Command(
            "report", "Render a dashboard as one self-contained HTML file. Exits with code 1 if a panel or the email fails.")
        {
            own._dashboard, own._since, own._until, own._month, own._out, own._mail, own._retries, own._domain,
        };
        command.Validators.Add(result =>
        {
            if (!Has(own._out) && !Has(own._mail)) result.AddError("Specify --out FILE.html, --mail FILE.yaml, or both.");
            if (Has(own._month) && (Has(own._since) || Has(own._until)))
                result.AddError("--month cannot be combined with --since or --until.");

            bool Has(Option option) => result.GetResult(option)?.Tokens is [{ Value.Length: > 0 }];
        });
        command.SetAction(own.RunAsync);
        return command.WithExamples(
            "massif report --since 1d --out report.html", "massif report --dashboard authentication --month last --mail mail.yaml");
    }

    private async Task<int> RunAsync(ParseResult parse, CancellationToken cancel)
    {
        var errors = new ConfigErrors();
        var span = PeriodOf(parse, errors);
        var mail = parse.GetValue(_mail) is { } settings ? ReportMail.Load(settings, errors) : null;
        if (Report.Errors(errors.Items, parse) is { } usage) return usage;
        using var session = await OperatorAccess.OpenSessionAsync(parse, cancel);
        var name = parse.GetValue(_dashboard) ?? ShippedDashboards.Overview;
        var text = name.AsSpan().ContainsAny('.', '/')
            ? YamlDocument.ReadText(name, errors)
            : (await DashboardCommand.FindAsync(session, name, cancel)).Text;
        if (text is null || Dashboard.Parse(name, text, errors) is not { } dashboard)
            return Report.Errors(errors.Items, parse) ?? ExitCodes.Failed;

        using var client = session.Connect();
        var report = await DashboardReport.CreateAsync(client, session.Domain, dashboard, span, cancel);
        foreach (var warning in report.Warnings.Concat(report.PanelWarnings)) session.Say(warning);
        var (html, code) = (await report.ToHtmlAsync(), report.IsComplete ? ExitCodes.Ok : ExitCodes.Failed);
        if (parse.GetValue(_out) is { Length: > 0 } path)
        {
            await File.WriteAllTextAsync(path, html, cancel);
            session.Say($"Wrote {path}: {report.Subject}");
        }

        if (mail is null) return code;
        var file = FormattableString.Invariant($"{Path.GetFileNameWithoutExtension(name)}-{span.Since.UtcDateTime:yyyy-MM-dd}.html");
        for (var retries = parse.GetValue(_retries); ; retries--)
        {
            try
            {
                var error = await ReportMail.SendAsync(mail, report.Subject, report.ToSummary(), (file, html), cancel);
                session.Say(error ?? $"Sent to {mail.Target}.");
                return error is null ? code : ExitCodes.Failed;
            }
            catch (DestinationException failure)
            {
                session.Say($"Sending the report failed: {failure.Message}");
                if (retries <= 0) return ExitCodes.Failed;
                await Task.Delay(TimeSpan.FromMinutes(10), cancel);
            }
        }
    }

    private SearchSpan PeriodOf(ParseResult parse, ConfigErrors errors)
    {
        var now = DateTimeOffset.UtcNow;
        var (since, until, month) = (parse.GetValue(_since), parse.GetValue(_until) ?? now, parse.GetValue(_month));
        if (month == "last") month = now.AddMonths(-1).ToString("yyyy-MM", CultureInfo.InvariantCulture);
        if (DateTimeOffset.TryParseExact(month, "yyyy-M", CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var first))
            (since, until) = (first, first < now ? first.AddMonths(1) : now);
        else if (month is not null) errors.Add("--month", 0, "", $"is {month}", "a month such as 2026-11, or last");
        if (until > now) until = now; // The heading must not claim a time that has not passed.
        var span = new SearchSpan(since ?? (until > DateTimeOffset.UnixEpoch ? until.AddDays(-1) : until), until);
        if (span.Since >= until || span.Since < DateTimeOffset.UnixEpoch)
            errors.Add(month is null ? "--since" : "--month", 0, "", "must be after 1970, in the past, and before --until");
        return span;
    }
}
