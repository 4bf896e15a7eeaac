using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Compatibility.Recorder;

/// <content>Posts, audit claims and statements.</content>
internal sealed partial class Scenario
{
    private long RejectedClaims => _core.Core.Counters.All()
        .Where(counter => counter.Name.StartsWith("massif_posts_rejected_total") || counter.Name.StartsWith("massif_audit_claims_rejected"))
        .Sum(counter => counter.Value);

    /// <summary>Orders a post of <c>core/ID</c>, <c>warden/ID</c> or <c>gateway/ID</c>.</summary>
    public string Post(string sender, string topic, object body, Outcome? wanted = Outcome.Applied, long skew = 0) => Submit(
        Claim.SignPost(Domain, sender, KeyOf(sender), Now.AddSeconds(1 + skew), topic, body as string ?? ApiJson.Write(body)).ToString(),
        wanted);

    public string Audit(string claimant, string lines, Outcome? wanted = Outcome.Applied, long skew = 0) =>
        Submit(Claim.Sign(Domain, claimant, KeyOf(claimant), Now.AddSeconds(1 + skew), lines).ToString(), wanted);

    /// <summary>Orders a statement that f + 1 cores have made.</summary>
    public void Confirm(CoreStatement statement) => Cut($"{statement.Kind} of node {statement.Subject}", 1, () =>
    {
        var bytes = new byte[CoreStatement.Length];
        statement.Write(bytes);
        Execute(new("confirm") { Time = Time, Data = bytes });
    });

    private static NSec.Cryptography.Key KeyOf(string claimant) =>
        Fixture.KeysOf(claimant.StartsWith("warden/") ? claimant : claimant.Split('/')[^1]).Signature;
}
