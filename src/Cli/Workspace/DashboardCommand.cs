using System.CommandLine;
using Massif.Admin;
using Massif.Configuration;
using Massif.Contracts;
using Massif.WebConsole;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary><c>massif dashboard</c>: the dashboards of the console as files.</summary>
internal static class DashboardCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create() =>
        new Command("dashboard", "List, export, import and remove the console's dashboards.") { List(), Show(), Apply(), Remove() }
            .PerTenant().WithExamples("massif dashboard show web > shop.yaml", "massif dashboard apply shop.yaml");

    /// <summary>Returns a shipped or stored dashboard.</summary>
    public static async Task<WorkspaceItem> FindAsync(DomainSession session, string name, CancellationToken cancel)
    {
        if (ShippedDashboards.Find(name) is { } shipped) return shipped;
        var workspace = await ReadAsync(session, cancel);
        if (workspace.Find(WorkspaceItemType.Dashboard, name) is { } item) return item;
        var closest = Spelling.Closest(name, ShippedDashboards.With(workspace).Select(one => one.Name));
        throw Failure.NotDone(
            $"There is no dashboard {name}. {(closest is null ? "See: massif dashboard ls" : $"Did you mean {closest}?")}");
    }

    private static Command List()
    {
        var json = new Option<bool>("--json") { Description = "Print one JSON object per dashboard." };
        return new Command("ls", "List the built-in dashboards and those of the team.") { json }.Bind(async (parse, session, cancel) =>
        {
            var workspace = await WorkspaceOperations.ReadAsync(session, cancel);
            var table = new TextTable("NAME", "TITLE", "PANELS", "VERSION", "AUTHOR");
            foreach (var (_, name, text, version, author) in ShippedDashboards.With(workspace))
            {
                var dashboard = Dashboard.Parse(name, text, new());
                var (title, panels) = (dashboard?.Title, dashboard?.Panels.Count);
                if (parse.GetValue(json)) Output.PrintJson(parse, new { name, title, panels, version, author });
                var shownVersion = version == 0 ? "built-in" : Invariant($"{version}");
                table.Row(name, Output.Printable(title ?? "(invalid)"), Invariant($"{panels}"), shownVersion, author);
            }

            if (!parse.GetValue(json)) table.Print(parse);
            if (workspace is null) throw session.Unknown(WorkspaceOperations.Dashboards);
        }).WithExamples("massif dashboard ls");
    }

    private static Command Show()
    {
        var name = Name();
        return SessionCommand.Bind(new("show", "Print a dashboard as YAML.") { name }, async (parse, session, cancel) =>
        {
            var item = await FindAsync(session, parse.GetValue(name)!, cancel);
            foreach (var line in item.Text.TrimEnd().Split('\n')) Output.PrintRaw(parse, line.TrimEnd('\r'));
        }).WithExamples("massif dashboard show web > shop.yaml");
    }

    private static Command Apply()
    {
        var file = new Argument<string>("FILE") { Description = "The dashboard as YAML." };
        var name = new Option<string>("--name") { Description = "Its name. Default: the file name without extension.", HelpName = "NAME" };
        var version = new Option<long?>("--if-version")
        {
            Description = "Fail unless the dashboard still has this version, as shown by ls; 0 if it must be new.",
            HelpName = "N",
        };
        var command = new Command("apply", "Check a dashboard and save it for the team. Replaces one with the same name.")
        {
            file, name, version,
        };
        return SessionCommand.Bind(command, async (parse, session, cancel) =>
        {
            var (path, set) = (parse.GetValue(file)!, new ConfigSet());
            var target = parse.GetValue(name) ?? Path.GetFileNameWithoutExtension(path);
            set.Dashboards.Read(path, target);
            set.Errors.ThrowIfAny();
            await set.LoadAsync(session, cancel, set.Dashboards);
            if (parse.GetValue(version) is { } expected && expected != (set.Dashboards.Find(target)?.Version ?? 0))
                throw Failure.NotDone($"Nothing was changed: the dashboard {target} has been changed. See: massif dashboard ls");
            if (await set.Dashboards.PlanAsync(cancel).SingleOrDefaultAsync(cancel) is not { } change)
            {
                session.Say($"The dashboard {target} is unchanged.");
                return;
            }

            var done = ChangeWording.Of(new WorkspaceEdit(WorkspaceItemType.Dashboard, target, 0, "").Describe());
            session.StopIfDryRun(done);
            await change.DecideAsync(cancel);
            session.Show(done);
        }).WithDryRun().WithExamples("massif dashboard apply shop.yaml", "massif dashboard apply web.yaml --name shop --if-version 12");
    }

    private static Command Remove()
    {
        var name = Name();
        return SessionCommand.Bind(new("rm", "Remove a dashboard of the team.") { name }, (parse, session, cancel) =>
            RemoveAsync(session, parse.GetValue(name)!, cancel)).WithDryRun().WithExamples("massif dashboard rm shop");
    }

    private static async Task RemoveAsync(DomainSession session, string name, CancellationToken cancel)
    {
        if (ShippedDashboards.Find(name) is not null) throw Failure.Invalid($"Nothing was changed: {name} is built in.");
        var edit = new WorkspaceEdit(WorkspaceItemType.Dashboard, name, 0);
        WorkspaceOperations.Check(session, edit);
        edit = edit with { Replaces = (await FindAsync(session, name, cancel)).Version };
        var reports = await ReportOperations.ReadKnownAsync(session, cancel);
        if (ReportOperations.WarningFor(reports.Where(report => report.Dashboard == name)) is { } warning) session.Say(warning);
        session.StopIfDryRun(ChangeWording.Of(edit.Describe()));
        await WorkspaceOperations.ApplyAsync(session, edit, cancel);
        session.Show(ChangeWording.Of(edit.Describe()));
    }

    private static async Task<WorkspaceResponse> ReadAsync(DomainSession session, CancellationToken cancel) =>
        (session.IsRestricted ? null : await WorkspaceOperations.ReadAsync(session, cancel))
        ?? throw session.Unknown(WorkspaceOperations.Dashboards);

    private static Argument<string> Name() => new("NAME") { Description = "The name of the dashboard." };
}
