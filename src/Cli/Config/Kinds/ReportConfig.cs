using Massif.Admin;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.WebConsole;
using Massif.WebConsole.Reports;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary>The scheduled reports, with the options of <c>massif report schedule</c> as keys.</summary>
internal sealed class ReportConfig(ConfigSet set) : FileKind(set, "reports.yaml", DecisionKind.Reports)
{
    private const int MaxReports = 1_000;

    private readonly List<(ReportDefinition Report, int Line)> _wanted = [];
    private List<ReportDefinition> _stored = [];

    public override int Count => _stored.Count;

    /// <summary>Returns the first key of a report whose query or columns are wrong; null if there is none.</summary>
    public static (string Key, string Error)? FindError(ReportDefinition report) =>
        report.Search is { } search && SearchReport.ErrorIn(search) is { } error ? ("search", error)
        : SearchReport.ErrorIn(report.Search ?? "", report.Columns) is { } unfit ? ("columns", unfit)
        : DashboardReport.ErrorIn(report.Filter) is { } invalid ? ("filter", invalid)
        : null;

    public override async Task LoadAsync(CancellationToken cancel)
    {
        var reports = (await ReportOperations.ReadAsync(Session, cancel)).Reports;
        _stored = [.. reports.Select(one => one.Definition).OrderBy(NameOf, StringComparer.Ordinal)];
    }

    public override void Check()
    {
        foreach (var (report, line) in _wanted)
            if (FindMissing(report) is { } missing) Set.Errors.Add(Source!, line, report.Name, $"there is no {missing}");
        foreach (var report in IsManaged ? [] : _stored)
            if (FindMissing(report) is { } missing) Set.Warnings.Add($"The report {report.Name} cannot be sent without the {missing}.");
    }

    public override string Export() => ListOf("reports", _stored.Select(Render));

    protected override void Read(string file, string text, ConfigErrors errors)
    {
        if (YamlDocument.Parse(file, text, errors) is not { } root) return;
        foreach (var map in root.Maps("reports", 0, MaxReports))
        {
            var before = errors.Count;
            var minute = map.Value("at", ReportDefinition.ParseTime, "a time of day in UTC, such as 06:00", required: false)
                ?? ReportDefinition.ParseTime(ReportDefinition.DefaultTime)!.Value;
            var report = new ReportDefinition(
                map.Text("name"), map.Enum<ReportInterval>("every"), minute,
                map.Enum<ReportFormat>("format", ReportFormat.Html), map.Text("output"),
                Optional("dashboard"), Optional("search"), Optional("to"), Optional("filter"), Optional("columns"));
            map.End();
            if (errors.Count > before) continue;
            if (report.Check() is { } invalid) errors.Add(file, map.Line, report.Name, invalid);
            else if (FindError(report) is var (key, error)) map.Error(key, error);
            else if (_wanted.Exists(one => one.Report.Name == report.Name)) map.Error("name", "another report has this name");
            _wanted.Add((report, map.Line));

            string? Optional(string name) => map.Has(name) ? map.Text(name) : null;
        }

        root.End();
    }

    protected override IEnumerable<ConfigChange> Plan()
    {
        var reports = _wanted.ConvertAll(one => one.Report);
        foreach (var gone in _stored.ExceptBy(reports.Select(NameOf), NameOf))
            yield return ChangeOf(gone.Name, [$"remove {gone.Name}"], new(Remove: gone.Name)) with { Removes = 1 };
        foreach (var report in reports.Except(_stored))
        {
            var before = _stored.Find(one => one.Name == report.Name) is { } old ? Render(old) : "";
            yield return ChangeOf(report.Name, Compare(before, Render(report)), new(Set: report)) with
            {
                Operation = report.To is null ? null : "address",
                Needs = [DecisionKind.Outputs],
            };
        }
    }

    private static string NameOf(ReportDefinition report) => report.Name;

    private static string Render(ReportDefinition report)
    {
        (string Key, string? Value)[] entries =
        [
            ("name", report.Name), ("every", YamlMap.Word(report.Every)),
            ("at", Invariant($"{report.Minute / 60:00}:{report.Minute % 60:00}")),
            ("format", YamlMap.Word(report.Format)), ("output", report.Output), ("dashboard", report.Dashboard), ("search", report.Search),
            ("to", report.To), ("filter", report.Filter), ("columns", report.Columns),
        ];
        return string.Join("\n    ", entries.Where(one => one.Value is not null).Select(one => $"{one.Key}: {YamlText.Value(one.Value!)}"));
    }

    private ConfigChange ChangeOf(string name, IReadOnlyList<string> lines, ReportEdit edit) =>
        new(Path, DecisionKind.Reports, lines, cancel => Session.DecideAsync(DecisionKind.Reports, edit.ToText(), cancel))
        {
            Subjects = [name],
        };

    private string? FindMissing(ReportDefinition report)
    {
        if (report.Dashboard is { } name && ShippedDashboards.Find(name) is null && !Set.Dashboards.WillHave(name))
            return $"dashboard {name}";
        var hasOutput = Set.Outputs.Future?.Any(one => one.Name == report.Output && one.To.Text("kind") == "mail");
        return hasOutput == false ? $"mail output {report.Output}" : null;
    }
}
