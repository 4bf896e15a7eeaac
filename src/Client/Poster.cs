using Massif.Domain;
using NSec.Cryptography;

namespace Massif.Client;

/// <summary>Submits the posts of a core or warden in one epoch. Posts of the same topic must not overlap.</summary>
/// <param name="client">The cores.</param>
/// <param name="domain">The domain in its current epoch.</param>
/// <param name="claimant">The sender: <see cref="Claim.NameOfCore"/> or <see cref="Claim.NameOfWarden"/>.</param>
/// <param name="key">Its Ed25519 key.</param>
public sealed class Poster(VotingClient client, DomainDescription domain, string claimant, Key key)
{
    private const int Attempts = 20;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(20);

    /// <summary>
    /// Returns null once f + 1 cores confirm that the post was applied, or the rejection on which f + 1 agree. With the code
    /// <c>busy</c>, the post may still be applied.
    /// </summary>
    public async Task<Rejection?> PostAsync(string topic, string body, CancellationToken cancel)
    {
        var signed = Claim.SignPost(domain, claimant, key, TimeProvider.System.GetUtcNow(), topic, body).ToBytes();
        for (var attempt = 1; ; attempt++)
        {
            var answers = await client.ClaimAsync(signed, cancel);
            var agreed = PostAnswer.Agreed(new(domain.Quorums.Faults), answers).ToList();
            if (agreed.Exists(answer => answer.Code == RejectionCodes.Recorded)) return null;
            // The first rejection can come from cores that lag behind the state to which the post responds.
            if (attempt > 1 && agreed is [var first, ..]) return new(first.Code ?? RejectionCodes.Invalid, first.Error ?? "");
            if (attempt == Attempts || answers.All(answer => answer is { Error: not null, Refused: false }))
                return new(RejectionCodes.Busy, answers[0].Error ?? "the cores have not ordered the post; see: massif status");
            await Task.Delay(Pause * attempt, cancel);
        }
    }
}
