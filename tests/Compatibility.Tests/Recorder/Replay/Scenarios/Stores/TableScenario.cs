using Massif.Contracts;
using Massif.Domain;
using Massif.Query.Tables;

namespace Massif.Compatibility.Recorder;

/// <summary>Analysts create, replace and remove a lookup table.</summary>
internal static class TableScenario
{
    public static void Run(Scenario s)
    {
        s.Start();
        var first = LookupTable.Create("owners", ["user", "team"], [["ann", "R&D"], ["björn", ""]]);
        var second = LookupTable.Create("owners", ["user", "limit"], [["ann", "10"]]);
        var whole = new TablePart(first.Revision, 0, first.Content.ToArray(), More: false);
        s.Apply("guest", DecisionKind.Tables, new TableEdit("owners", "", whole).ToText());
        s.Reject("ann", DecisionKind.Tables, new TableEdit("owners", "", whole).ToText());
        s.Reject("ann", DecisionKind.Tables, new TableEdit("assets", "", whole).ToText());
        s.Reject("ann", DecisionKind.Tables, new TableEdit("other", "", whole with { Revision = second.Revision }).ToText());

        var start = new TablePart(second.Revision, 0, second.Content[..5].ToArray(), More: true);
        var end = new TablePart(second.Revision, 5, second.Content[5..].ToArray(), More: false);
        s.Reject("ann", DecisionKind.Tables, new TableEdit("owners", first.Revision, end).ToText());
        s.Apply("web/al", DecisionKind.Tables, new TableEdit("owners", first.Revision, start).ToText());
        s.Restore();
        s.Apply("web/al", DecisionKind.Tables, new TableEdit("owners", first.Revision, end).ToText());
        s.Apply("guest", DecisionKind.Tables, new TableEdit("owners", second.Revision).ToText());
    }
}
