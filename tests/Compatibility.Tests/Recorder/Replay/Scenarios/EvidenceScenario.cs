using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Protocol;
using Massif.Vault.Custody;
using Massif.Vault.Sharing;
using NSec.Cryptography;
using static Massif.Compatibility.Recorder.Fixture;

namespace Massif.Compatibility.Recorder;

/// <summary>Kept evidence from the request to its release, and the custody of its key.</summary>
internal static class EvidenceScenario
{
    private const string Requested = "2027-01-15T08:00:00Z";

    private static readonly string ReaderKey =
        Convert.ToBase64String(KeysOf("reader").Public.Agreement.Export(KeyBlobFormat.RawPublicKey));

    public static void Run(Scenario s)
    {
        var custodians = new Custodians(s) { Cheats = true };
        s.Start();
        s.Post("core/core1", "evidence", Report([]), Outcome.Rejected);
        s.Attack("203.0.113.1");
        Invalid(s);
        s.Apply("guest", "evidence", Keep(s, "1d", ["edge1/7/1/0..edge1/7/3/5"]));
        s.Reject("ann", "evidence", Read(s, 1));
        custodians.Run();
        Records(s, custodians);
        Quotas(s);
        Custody(s, custodians);
    }

    private static string IdOf(Scenario s, int number) =>
        Digest.Of(System.Text.Encoding.UTF8.GetBytes($"{s.State.Ledger!.Origin} {number}")).ToString()[..32];

    private static string Keep(Scenario s, string period = "7y", string[]? events = null) =>
        new EvidenceDecision(new("Case \u00e4", [s.LastAlarm], period, events)).ToString();

    private static string Read(Scenario s, int number) => new EvidenceDecision(Read: new(IdOf(s, number), ReaderKey, "court")).ToString();

    private static object Report(RecordHeader[] built, string[]? held = null, string[]? lost = null) =>
        new { Built = built, Held = held ?? [], Lost = lost ?? [] };

    private static void Build(Scenario s, int number, int missing, string? alarmsOnly, params int[] cores)
    {
        var manifest = new EvidenceManifest(
            1, alarmsOnly, "corpus", 3 - missing, [], null, EvidenceManifest.CurrentFormat, IdOf(s, number), null, missing, Requested, 0);
        var wrap = KeyWrap.Wrap(s.State.Custody.PublicKey, new byte[32]).Wrap;
        var header = new RecordHeader($"{manifest}", Convert.ToBase64String(wrap), 5_000, new('a', 64));
        foreach (var core in cores) s.Post($"core/core{core}", "evidence", Report([header]));
    }

    private static void Invalid(Scenario s)
    {
        string[] texts =
        [
            "{}", Keep(s, "forever and a day"), Keep(s, events: ["nonsense"]), Keep(s, events: ["edge1/7/1/0..edge1/7/20000/0"]),
            Keep(s).Replace(s.LastAlarm, new('a', 32)), Keep(s).Replace(s.LastAlarm, "x"), Read(s, 9), Read(s, 1).Replace(ReaderKey, "x"),
        ];
        foreach (var text in texts) s.Reject("ann", "evidence", text);
    }

    private static void Records(Scenario s, Custodians custodians)
    {
        Build(s, 1, 0, null, 1, 2);
        for (var core = 1; core <= 4; core++) s.Post($"core/core{core}", "evidence", Report([], [IdOf(s, 1)]));
        s.Post("core/core2", "evidence", Report([], lost: [IdOf(s, 1), IdOf(s, 9)]));
        s.Post("core/core2", "evidence", "{}", Outcome.Rejected);
        s.Apply("web/al", "evidence", Read(s, 1));
        custodians.Run();
        s.Apply("ann", "evidence", Keep(s, "2d", ["edge1/7/1/0..edge1/7/3/5"])); // Extends the record.

        // The cores have different events, and then agree on the alarms alone.
        s.Apply("ann", "rules", Rules(Rule(more: ", keep: 1y")));
        s.Attack("203.0.113.2");
        s.Cut("the alarm settles", 20);
        for (var core = 1; core <= 3; core++) Build(s, 2, core, null, core);
        s.Cut("no agreement", 70);
        Build(s, 2, 3, "no_agreement", 1, 2);
        s.Apply("ann", "evidence", Read(s, 2));

        // An incomplete record needs more cores, and a further request builds it again.
        s.Attack("203.0.113.3");
        s.Cut("the alarm settles", 20);
        Build(s, 3, 1, null, 1, 2, 3);
        s.Apply("ann", "evidence", Keep(s));
        s.Attack("203.0.113.3", 40);
        s.Cut("revisions are due", 700);
        s.Cut("the later revisions settle", 1000);
    }

    private static void Quotas(Scenario s)
    {
        string Release(int number) => new RetentionDecision([IdOf(s, number)]).ToString();
        s.Reject("ann", "retention", Release(1));
        s.Reject("ann", "retention", Release(99));
        s.Reject("ann", "retention", new RetentionDecision(ReplaceKey: true).ToString());
        s.Reject("ann", "retention", new RetentionDecision(Limits: EvidenceLimits.Default with { Store = new(1, 1) }).ToString());
        s.Cut("the first record expires", 3 * 86_400);
        s.Reject("web/ada", "retention", Release(1));
        s.Apply("ann", "retention", Release(1));
        var small = EvidenceLimits.Default with { Rule = new(1, 1 << 30), Operator = new(0, 0) };
        s.Apply("ann", "retention", new RetentionDecision(Limits: small).ToString());
        s.Attack("203.0.113.4");
        s.Reject("bob", "evidence", Keep(s));
        s.Apply("ann", "retention", new RetentionDecision(Limits: EvidenceLimits.Default).ToString());
    }

    private static void Custody(Scenario s, Custodians custodians)
    {
        foreach (var action in Enum.GetValues<CustodyAction>())
            s.Post("core/core1", "custody", new CustodyPost(action, 77), Outcome.Rejected);
        s.Post("core/core1", "custody", "{[", Outcome.Rejected);
        custodians.Restart(1, CustodianSecrets.None);
        custodians.Run();

        // A recovery returns to a state from before the last sharing, which the custodians then restore.
        s.Mark();
        custodians.Restart(2, CustodianSecrets.None);
        s.Cut("a repair is allowed again", 86_400);
        custodians.Run();
        s.Recover(DomainEdit.Restart(s.Domain, s.Domain.Nodes, Digest.Of("state"u8), "ann"));
        custodians.Run();

        s.Cut("a repair is allowed again", 86_400);
        for (var core = 0; core < 4; core++) custodians.Restart(core, CustodianSecrets.None);
        custodians.Run();
        s.Expect(s.State.Custody.IsKeyLost, "a lost key");
        s.Apply("ann", "retention", new RetentionDecision(ReplaceKey: true).ToString());
        custodians.Run();
    }
}
