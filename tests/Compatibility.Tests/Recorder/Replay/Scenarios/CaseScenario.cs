using Massif.Contracts;
using static Massif.Contracts.IncidentEdit;

namespace Massif.Compatibility.Recorder;

/// <summary>The work on incidents: notes, owners, attachments, merges and splits.</summary>
internal static class CaseScenario
{
    public static void Run(Scenario s)
    {
        s.Start();
        var first = Raise(s, "203.0.113.1");
        var second = Raise(s, "203.0.113.2");
        var third = Raise(s, "203.0.113.3");
        var search = new CaseAttachment(null, "root", s.Now.AddHours(-1), s.Now, 3);
        s.Apply("guest", "alarms", $"do: comment\nalarms: [{first}]\ntext: seen");
        s.Apply("web/al", "alarms", $"do: acknowledge\nalarms: [{second}]");
        s.Apply("guest", "incidents", new IncidentEdit(Merge, first, [second], Text: "the same intruder").ToString());
        s.Apply("web/al", "incidents", new IncidentEdit(Attach, second, Attachments: [search, new("edge1/1/1/0")]).ToString());
        s.Restore();
        s.Apply("guest", "incidents", new IncidentEdit(Detach, first, Attachments: [search]).ToString());
        s.Apply("guest", "incidents", new IncidentEdit(Report, first, [new('a', 64)]).ToString());
        IncidentEdit[] invalid =
        [
            new(Merge, first, [second]), new(Split, first, [third]), new(Split, first, [first, second]), new("delete", first, [second]),
            new(Detach, first, Attachments: [search]), new(Attach, new('a', 32), Attachments: [search]),
        ];
        foreach (var edit in invalid) s.Reject("guest", "incidents", edit.ToString());
        s.Apply("guest", "incidents", new IncidentEdit(Split, first, [second]).ToString());
        s.Apply("guest", "alarms", $"do: close\nalarms: [{first}]\nverdict: benign");
        s.Attack("203.0.113.1", 12);
        s.Cut("the alarms close", 86_400);
    }

    private static string Raise(Scenario s, string address)
    {
        s.Attack(address);
        return s.LastAlarm;
    }
}
