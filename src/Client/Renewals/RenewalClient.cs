using Massif.Contracts;
using Massif.Domain;
using NSec.Cryptography;

namespace Massif.Client;

/// <summary>The result of asking for a grant. Both parts are null if no renewal is due.</summary>
/// <param name="Grant">The core's grant, which has not expired.</param>
/// <param name="Error">Why the core has to wait, or why its state is unknown.</param>
public sealed record GrantResult(RenewalGrant? Grant, string? Error);

/// <summary>The steps of a warden in one epoch: ask, submit new keys, report. Each can be repeated after an error or a crash.</summary>
/// <param name="client">The cores.</param>
/// <param name="domain">The domain in its current epoch.</param>
/// <param name="core">The ID of the warden's core.</param>
/// <param name="key">The warden's Ed25519 key.</param>
public sealed class RenewalClient(VotingClient client, DomainDescription domain, string core, Key key)
{
    private const int Attempts = 30;
    private const string NoState = "too few cores agree on the state of renewals";
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(25);

    private readonly Poster _poster = new(client, domain, Claim.NameOfWarden(core), key);

    private static DateTimeOffset Now => TimeProvider.System.GetUtcNow();

    /// <summary>Returns the latest state on which f + 1 cores agree, or null.</summary>
    public Task<RenewalState?> GetStateAsync(CancellationToken cancel) => client.QueryAsync(RenewalApi.State, Empty.Value, cancel);

    /// <summary>Returns the core's open grant, or asks for one if it is due. Posts nothing otherwise, so a timer can call it.</summary>
    public async Task<GrantResult> AskAsync(CancellationToken cancel)
    {
        var state = await GetStateAsync(cancel);
        if (state?.Epoch != domain.Epoch) return new(null, state is null ? NoState : "the cores are in another epoch");
        if (state.Find(core) is not { } own) return new(null, $"{core} has no warden in the domain description");
        if (RenewalRules.IsAway(own, Now)) return new(own.Grant, null);
        var rules = new RenewalRules(domain, state);
        if (rules.ReasonFor(own, Now) is null) return new(null, null);
        if (rules.Blocker(own, Now, []) is { } blocker) return new(null, blocker);
        var rejection = await _poster.PostAsync(RenewalApi.Topic, RenewalApi.Ask, cancel);
        return (await GetStateAsync(cancel))?.Find(core) is { } after && RenewalRules.IsAway(after, Now)
            ? new(after.Grant, null)
            : new(null, rejection?.Message ?? NoState);
    }

    /// <summary>Collects permits and signs the next description. Returns null if fewer than f + 1 cores permit it in this epoch.</summary>
    /// <param name="grant">The grant.</param>
    /// <param name="tlsKey">SubjectPublicKeyInfo (DER) of the new P-256 key. Store the private keys durably first.</param>
    /// <param name="keys">The new X25519 and Ed25519 keys.</param>
    /// <param name="cancel">Cancels the requests.</param>
    public async Task<SignedText?> SignAsync(RenewalGrant grant, ReadOnlyMemory<byte> tlsKey, NodePublicKeys keys, CancellationToken cancel)
    {
        var timeout = new QuorumTimeout(client.Options);
        var responses = await Task.WhenAll(client.Connections.Select(async replica =>
        {
            using var document = (await replica.GetAsync(RenewalApi.Permit.PathFor(new(core)), timeout, cancel)).Document;
            return ApiJson.TryRead<Approval>(document?.RootElement);
        }));
        var permits = responses.OfType<Approval>().Where(permit => Renewal.IsPermit(domain, core, grant.Deadline, permit))
            .DistinctBy(permit => permit.Operator).Take(domain.Quorums.OneCorrect).ToList();
        return permits.Count < domain.Quorums.OneCorrect
            ? null
            : Renewal.Sign(domain, Renewal.Next(domain, core, tlsKey, keys), core, key, Now, grant.Deadline, permits);
    }

    /// <summary>
    /// Submits the result of <see cref="SignAsync"/>. Returns null once f + 1 cores confirm that the next epoch has these keys. After a
    /// rejection they may still be ordered until the grant's deadline: keep them, follow the domain, and sign again if it lacks them.
    /// </summary>
    public async Task<Rejection?> SubmitAsync(SignedText renewal, CancellationToken cancel)
    {
        var rejections = PostAnswer.Agreed(new(domain.Quorums.Faults), await client.ClaimAsync(renewal.ToBytes(), cancel));
        if (rejections.FirstOrDefault(one => one.Code != RejectionCodes.WrongEpoch) is { } rejected)
            return new(rejected.Code ?? RejectionCodes.Invalid, rejected.Error ?? "");
        for (var attempt = 1; attempt <= Attempts; attempt++)
        {
            if (await client.GetDescriptionAfterAsync(domain.Epoch, cancel) is { } text && SignedText.TryParse(text, out var next))
                return next.Text == renewal.Text ? null : new(RejectionCodes.WrongEpoch, "another change has ended the epoch");
            await Task.Delay(Pause * attempt, cancel);
        }

        return new(RejectionCodes.Busy, "the cores have not confirmed the new keys; see: massif status");
    }

    /// <summary>Reports that the core has caught up with its new keys, even after the deadline. Returns null once that is agreed.</summary>
    public async Task<Rejection?> ReportDoneAsync(long grant, CancellationToken cancel) =>
        await _poster.PostAsync(RenewalApi.Topic, RenewalApi.Done(grant), cancel) is { } rejection
            && (await GetStateAsync(cancel))?.Find(core)?.Last?.Number != grant
            ? rejection
            : null;
}
