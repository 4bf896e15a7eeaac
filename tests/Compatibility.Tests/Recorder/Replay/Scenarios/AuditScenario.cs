using System.Text;
using Massif.Contracts;

namespace Massif.Compatibility.Recorder;

/// <summary>Audit claims of cores and consoles, their quotas, and erasures in the ledger.</summary>
internal static class AuditScenario
{
    public static void Run(Scenario s)
    {
        s.Start();
        string Line(string action, string? user = "ada", string detail = "user.name == \"\u00e4<\u2028\U0001F600>\"") =>
            Encoding.UTF8.GetString(new AuditRecord(s.Now, action)
            {
                Client = "192.0.2.1", User = user, Details = new Dictionary<string, string> { ["where"] = detail },
                Counts = new Dictionary<string, long> { ["events"] = 7 },
            }.ToJson()) + "\n";
        foreach (var action in typeof(AuditAction).GetFields().Select(field => (string)field.GetRawConstantValue()!).Append("unknown"))
        {
            s.Audit("core/core1", Line(action), AuditAction.IsOf(action, core: true) ? Outcome.Applied : Outcome.Rejected);
            s.Audit("console/web", Line(action), AuditAction.IsOf(action, core: false) ? Outcome.Applied : Outcome.Rejected);
        }

        var claim = s.Audit("operator/ann", Line("search", "ann") + Line("export", null));
        s.Submit(claim, Outcome.Rejected);
        s.Audit("operator/ann", Line("search", "bob"), Outcome.Rejected);
        s.Audit("operator/guest", Line("search", "guest"), Outcome.Rejected, 400);
        foreach (var lines in new[] { "\n", "{}\n", "{[\n", $" {Line("read")}", Line("read") + "more\n" })
            s.Audit("core/core2", lines, Outcome.Rejected);
        foreach (var claimant in new[] { "core/edge1", "console/ann", "operator/web", "warden/core1", "ann" })
            s.Audit(claimant, Line("omitted"), Outcome.Unordered);
        s.Audit("core/core2", Line("read", detail: new('x', 131_072)), Outcome.Unordered);
        for (var i = 0; i < 33; i++) s.Audit("core/core3", Line("read", detail: new('x', 122_000)), i < 32 ? Outcome.Applied : null);
        s.Audit("core/core3", Line("read", detail: new('x', 130_000)), Outcome.Rejected);
        for (var i = 0; i < 34; i++) s.Audit("core/core4", Line("poll"));
        s.Audit("core/core4", Line("poll"), Outcome.Rejected, -100);

        s.Apply("ann", "ledger", "erase: [0, 3, 3]");
        s.Apply("bob", "ledger", $"erase: [{string.Join(", ", Enumerable.Range(1, 70))}]");
        foreach (var text in new[] { "erase: []", "erase: [1000000]", "erase: [-1, x, [2]]", "erase: [1]\nreason: x", "erase: 1" })
            s.Reject("ann", "ledger", text);
        s.Cut("the block closes", 3);
    }
}
