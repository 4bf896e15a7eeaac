using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Reports;

namespace Massif.Compatibility.Recorder;

/// <summary>Reports are scheduled, requested and removed, and a gateway posts what became of them.</summary>
internal static class ReportScenario
{
    private const int Day = 86_400;

    private static readonly ReportDefinition Daily =
        new("daily", ReportInterval.Day, 360, ReportFormat.Csv, "mail", Search: "sshd");

    public static void Run(Scenario s)
    {
        s.Start();
        s.Reject("ann", DecisionKind.Reports, Set(Daily));
        s.Apply(
            "ann", "outputs",
            "outputs: [{name: mail, gateway: gateway1, send: incidents, to: {kind: mail, address: a@example.org}}]");
        s.Apply("web/al", DecisionKind.Reports, Set(Daily with { Columns = "user.name,message" }));
        Deliveries(s);
        Rights(s);
        s.Apply("web/al", DecisionKind.Reports, Set(Daily with { Every = ReportInterval.Week }));
        s.Apply("web/al", DecisionKind.Reports, new ReportEdit(Remove: Daily.Name).ToText());
        s.Reject("web/al", DecisionKind.Reports, new ReportEdit(Send: Daily.Name).ToText());
    }

    private static void Deliveries(Scenario s)
    {
        s.Cut("a day passes", Day);
        var due = DueIn(s);
        Post(s, due, ReportOutcome.Failed, "the server is down");
        s.Restore();
        Post(s, due, ReportOutcome.Sent);
        Post(s, due, ReportOutcome.Sent, wanted: Outcome.Rejected);
        s.Apply("guest", DecisionKind.Reports, new ReportEdit(Send: Daily.Name).ToText());
        Post(s, DueIn(s), ReportOutcome.Rejected, "too large");
        s.Cut("more days pass than the backlog holds", 10 * Day);
        s.Expect(DueIn(s).Skipped > 0, "dropped periods");
        Post(s, DueIn(s), ReportOutcome.Sent);
    }

    private static void Rights(Scenario s)
    {
        var board = new ReportDefinition(
            "board", ReportInterval.Month, 0, ReportFormat.Html, "mail", Dashboard: "totals",
            To: "b@example.org", Filter: "sshd");
        s.Reject("web/vera", DecisionKind.Reports, Set(Daily));
        s.Reject("web/al", DecisionKind.Reports, Set(board));
        s.Reject("ann", DecisionKind.Reports, Set(board with { Minute = 1_440 }));
        s.Apply("web/ada", DecisionKind.Reports, Set(board));
        var edit = new WorkspaceEdit(WorkspaceItemType.Dashboard, "totals", 0, "title: Totals").ToString();
        s.Reject("web/al", DecisionKind.Workspace, edit);
        s.Apply("web/ada", DecisionKind.Workspace, edit);
    }

    private static string Set(ReportDefinition definition) => new ReportEdit(definition).ToText();

    private static DueReport DueIn(Scenario s) => s.State.Get<AgreedReports>().DueAt(s.Now, "gateway1").Single();

    private static void Post(
        Scenario s, DueReport due, ReportOutcome outcome, string? error = null, Outcome wanted = Outcome.Applied) =>
        s.Post("gateway/gateway1", Domain.Post.ReportTopic, ReportPost.Of(due, outcome, error), wanted);
}
