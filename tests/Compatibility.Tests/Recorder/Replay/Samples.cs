using System.Security.Cryptography;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Compatibility.Recorder;

/// <summary>Valid decisions that several scenarios use.</summary>
internal static class Samples
{
    private static readonly byte[] Modulus = RSA.Create(SigningDealing.Bits).ExportParameters(false).Modulus!;

    /// <summary>Returns a decision of each kind that feature level 2 added. Each is built when the one before has been ordered.</summary>
    public static IEnumerable<(string Kind, string Text)> OfLevel2(Scenario s, int n)
    {
        yield return ("ledger", $"erase: [{n + 1}]");
        yield return ("intel", InventoryScenario.Intel(s, $"list-{n}", "198.18.0.0/24").ToString());
        yield return ("topics", new TopicDecision([new(TopicAction.Add, $"client-{n}")], []).ToString());
        yield return ("renewal", "core1");
        yield return ("workspace", new WorkspaceEdit(WorkspaceItemType.Search, $"Search {n}", 0, "where=root").ToString());
        yield return ("evidence", new EvidenceDecision(new($"case {n}", [s.LastAlarm], $"{n + 1}y")).ToString());
        yield return ("retention", new RetentionDecision(Limits: EvidenceLimits.Default with { Rule = new(n + 1, 1 << 30) }).ToString());
        yield return ("scans", InventoryScenario.Plan(s, InventoryScenario.Scan(s.Now, $"CVE-2024-{1000 + n}")).Single().ToString());
        yield return ("signing", ApiJson.Write(Dealing(s)));
        yield return ("assets", InventoryScenario.Assets(s, $"{PolicyScenario.Assets}# {n}\n"));
        yield return ("policy", PolicyScenario.Policy(s, settings: $"lease: {n + 5}m"));
        yield return ("contexts", new ContextSwitch("manual", true, Seconds: 60 + n).ToString());
        yield return ("diversity", Pool(s).ToString());
    }

    /// <summary>Returns a decision of each kind that feature level 3 added for administrators.</summary>
    public static IEnumerable<(string Kind, string Text)> OfLevel3(Scenario s, int n)
    {
        var search = new CaseAttachment(null, $"user{n}", s.Now.AddHours(-1), s.Now, n);
        yield return ("incidents", new IncidentEdit(IncidentEdit.Attach, s.LastAlarm, Attachments: [search]).ToString());
        yield return ("tokens", AccessScenario.Create(AccessScenario.Token($"token-{n}")));
        yield return ("groups", new GroupEdit($"group-{n}", PersonRole.Viewer).ToString());
        yield return ("fleet", FleetScenario.Set($"group/g{n}", 0, "pipeline: []"));
        yield return ("tuning", new TuningEdit(TuningEdit.Except, ["guess"], "ours", 60, $"user.name:user{n}").ToString());
    }

    public static DomainDescription WithWardens(DomainDescription domain) =>
        DomainEdit.Next(domain, [.. domain.Nodes.Select(Fixture.WithWarden)]);

    public static DiversityDecision Pool(Scenario s) => new(
        s.State.Diversity.Current.Revision,
        new(["a", "b", "c", "d", "e"], ["a", "b", "c", "d", "e"], [new([0, 1], 2, 150, 0, 1, ["CVE-2024-0001"])]),
        [new("core1", "a"), new("core2", "b"), new("core3", "c"), new("core4", "d")]);

    /// <summary>Returns a key that passes the checks of the cores. A real one takes minutes to deal; the recorded domain has one.</summary>
    public static SigningDealing Dealing(Scenario s)
    {
        byte[] square = [.. new byte[Modulus.Length - 1], 4];
        var holders = WithWardens(s.Domain).Replicas
            .Select(core => new SigningHolder(core.Id, SigningHolder.RecipientOf(core), square, new byte[Modulus.Length + 48]));
        return new(s.State.Signing.Current.Revision, SigningDealing.ThresholdOf(s.Domain), Modulus, square, [.. holders]);
    }
}
