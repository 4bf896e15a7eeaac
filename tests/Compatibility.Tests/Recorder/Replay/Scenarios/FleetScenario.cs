using Massif.Contracts;

namespace Massif.Compatibility.Recorder;

/// <summary>Central configurations, enrollment tokens, and agents that enroll and are retired.</summary>
internal static class FleetScenario
{
    private static readonly byte[] Secret = [1, .. new byte[31]];

    public static void Run(Scenario s)
    {
        s.Start();
        s.Apply("ann", "fleet", Set("group/web", 0, "pipeline: [{drop: noise, if: process.name == CRON}]\n"));
        s.Apply("web/ada", "fleet", Set("group/web", 1, "pipeline: [] # \u00e4\U0001F600\r\n"));
        s.Apply("ann", "fleet", Set("edge/edge1", 0, "pipeline: []"));
        s.Apply("ann", "fleet", Set("edge/edge1", 1, ""));
        foreach (var target in new[] { "group/web", "edge/core1", "web" }) s.Reject("ann", "fleet", Set(target, 0, "pipeline: []"));

        var invitation = new AgentInvitation(Enrollment.InvitationOf(Secret), "edge1", "web", 3, s.Now.AddHours(1));
        s.Apply("ann", "fleet", new FleetEdit(Invite: invitation).ToString());
        s.Reject("ann", "fleet", new FleetEdit(Invite: invitation).ToString());
        Enroll(s, "edge1", "web-1");
        Enroll(s, "edge1", "web-1");
        Enroll(s, "edge2", "at-another-edge");
        s.Restore();
        Enroll(s, "edge1", "web-2");
        s.Apply("ann", "fleet", new FleetEdit(Retire: ["web-1", "never-enrolled"]).ToString());
        Enroll(s, "edge1", "web-1");
        s.Apply("ann", "fleet", new FleetEdit(Revoke: invitation.Id()).ToString());
        Enroll(s, "edge1", "too-late");
        var agents = s.State.Get<Replicated.Fleet.AgreedFleet>().Current.Roster.Agents;
        s.Expect(agents is [{ Name: "web-2" }], "one enrolled agent");
    }

    public static string Set(string target, long replaces, string text) => new FleetEdit(Set: new(target, replaces, text)).ToString();

    private static void Enroll(Scenario s, string edge, string name) =>
        s.Report(edge, "0", Enrollment.ReportState, Enrollment.Sign(Secret, name, FleetManifest.HashOf(name)).ToString());
}
