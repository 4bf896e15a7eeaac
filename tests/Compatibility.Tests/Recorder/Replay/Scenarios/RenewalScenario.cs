using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Replicated.Renewals;
using static Massif.Compatibility.Recorder.Fixture;

namespace Massif.Compatibility.Recorder;

/// <summary>What wardens post and sign, the statements of cores, the image pool and the signing key.</summary>
internal static class RenewalScenario
{
    private static readonly Attestation Started = new(1, new("1.2.3", 7, new('a', 64), "signer", new('b', 64)), "a", null);

    public static void Run(Scenario s)
    {
        s.Start();
        s.Reject("ann", "renewal", "core1");
        s.Reject("ann", "signing", ApiJson.Write(Samples.Dealing(s)));
        s.Change(Samples.WithWardens(s.Domain));
        Attestations(s);
        Keys(s);
        Outages(s);
        Requested(s);
        Scheduled(s);
    }

    private static void Attestations(Scenario s)
    {
        var post = s.Post("warden/core1", "attest", Started);
        s.Submit(post, Outcome.Rejected);
        s.Post("warden/core1", "attest", Started, Outcome.Rejected);
        s.Post("warden/core1", "attest", new Attestation(1, null, null, "a file was changed"));
        s.Post("warden/core1", "attest", Started, Outcome.Rejected, -100);
        s.Post("warden/core2", "attest", Started, Outcome.Rejected, 400);
        s.Post("warden/core2", "attest", Started with { Started = null }, Outcome.Rejected);
        s.Post("core/core2", "attest", Started, Outcome.Rejected);
        s.Post("core/core2", "unknown", "{}", Outcome.Rejected);
        s.Post("warden/edge1", "attest", Started, Outcome.Unordered);
        for (var i = 0; i < 63; i++) s.Post("warden/core3", "attest", Started with { Note = $"{i}" }, i < 60 ? Outcome.Applied : null);
        s.Post("warden/core3", "attest", Started, Outcome.Rejected);
    }

    private static void Keys(Scenario s)
    {
        var (key, pool) = (Samples.Dealing(s), Samples.Pool(s));
        foreach (var invalid in new[] { key with { Threshold = 1 }, key with { Modulus = [] }, key with { Generator = new byte[384] } })
            s.Reject("ann", "signing", ApiJson.Write(invalid));
        s.Apply("ann", "signing", ApiJson.Write(key));
        s.Reject("ann", "signing", ApiJson.Write(key));
        s.Reject("ann", "diversity", $"{pool with { Pool = new(["a", "../b"], [], []) }}");
        s.Reject("ann", "diversity", $"{pool with { Running = [new("edge1", "a")] }}");
        s.Apply("ann", "diversity", $"{pool}");
        s.Reject("ann", "diversity", $"{pool}");
    }

    private static void Outages(Scenario s)
    {
        foreach (var node in new ushort[] { 3, 4, 3, 4, 99 })
        {
            var statement = s.State.Outages!.PhaseOf(node).EndedBy(node);
            s.Confirm(statement);
            s.Confirm(statement);
        }

        s.ReportBlocking("edge1", "", EventActions.AgentDown);
    }

    private static void Requested(Scenario s)
    {
        s.Post("warden/core1", "renewal", "ask", Outcome.Rejected);
        s.Reject("ann", "renewal", "edge1");
        s.Reject("web/ada", "renewal", "core1");
        s.Apply("ann", "renewal", "core1");
        s.Apply("ann", "renewal", "core2");
        s.Post("core/core1", "renewal", "ask", Outcome.Rejected);
        s.Post("warden/core1", "renewal", "ask");
        s.Post("warden/core2", "renewal", "ask", Outcome.Rejected);
        s.Reject("ann", "renewal", "core1");
        new Custodians(s).Run();
        s.Expect(s.State.Custody.State.Coins.Any(coin => coin.Value is not null), "a draw of the next image");

        var (grant, keys) = (s.State.Renewals!.Current.Find("core1")!.Grant!, KeysOf("renewed core1"));
        var next = Renewal.Next(s.Domain, "core1", keys.Tls.ExportSubjectPublicKeyInfo(), keys.Public);
        string Sign(int permits) => Renewal.Sign(
            s.Domain, next, "core1", KeysOf("warden/core1").Signature, s.Now, grant.Deadline,
            s.Domain.Replicas.Skip(1).Take(permits).Select(core => new Approval(core.Id, Convert.ToBase64String(
                new StatementSigner(s.Domain, core.Index, KeysOf(core.Id).Signature).Sign(
                    Renewal.PermitStatement("core1", grant.Deadline))))))
            .ToString();
        s.Post("warden/core1", "renewal", RenewalApi.Done(grant.Number), Outcome.Rejected);
        s.Submit(Sign(1), Outcome.Unordered);
        s.Submit(Sign(2), Outcome.Applied);
        s.BeginEpoch(next);
        s.Post("warden/core1", "renewal", RenewalApi.Done(grant.Number));
        s.Cut("the renewal of core2 is overdue", 3 * 3600);
    }

    private static void Scheduled(Scenario s)
    {
        foreach (var number in new[] { 5, 6 })
            s.Change(DomainEdit.Next(
                s.Domain, DomainEdit.Add(s.Domain, WithWarden(Node(s.Domain.Nodes.Count, $"core{number}", NodeRole.Core)))));
        var text = DomainText.Of(DomainEdit.Next(s.Domain, s.Domain.Nodes)).Replace("\nk: 0", "\nk: 1");
        s.Change(DomainDescription.Parse(text + "recovery: {every: 1h, slot: 1m}\n").Domain!);
        var suspect = s.Domain.Find("core3")!;
        s.Confirm(Suspicion.Because(suspect, SuspicionCause.Silence));
        s.Confirm(Suspicion.Against(suspect, s.State.Renewals!.Current.Find("core3")!));
        foreach (var cause in Enum.GetValues<SuspicionCause>()) s.Confirm(Suspicion.Because(suspect, cause));
        s.Post("warden/core3", "renewal", "ask", wanted: null);
        s.Cut("a proved fault", 100, () => s.Fault("core4", "equivocation", "core1", "core2"));
        s.Post("warden/core4", "renewal", "ask");
        s.Cut("every slot passes", 3700);
        foreach (var core in s.Domain.Replicas) s.Post($"warden/{core.Id}", "renewal", "ask", wanted: null);
    }
}
