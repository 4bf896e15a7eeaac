using Massif.Domain;
using NSec.Cryptography;

namespace Massif.Client;

/// <summary>Submits the records of a queue as claims, and repeats each claim until f + 1 cores confirm it.</summary>
/// <param name="queue">The records. It outlives the epoch, so the next reporter continues with the same claim.</param>
/// <param name="client">The cores.</param>
/// <param name="domain">The domain in its current epoch.</param>
/// <param name="claimant">The name of the claimant.</param>
/// <param name="key">Its key.</param>
public sealed class AuditReporter(AuditQueue queue, VotingClient client, DomainDescription domain, string claimant, Key key)
{
    private const int Attempts = 8, FailuresUntilWarning = 12;
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5), Pause = TimeSpan.FromMilliseconds(200);

    /// <summary>Gets a callback for one-line warnings.</summary>
    public Action<string>? Warn { get; init; }

    /// <summary>Submits at most one claim every few seconds, until it is cancelled.</summary>
    public async Task RunAsync(CancellationToken cancel)
    {
        for (var failures = 0L; ;)
        {
            await Task.Delay(Interval, cancel);
            if (queue.Peek() is not { } claim || await SubmitAsync(claim, cancel) is not { } error) failures = 0;
            else if (++failures == FailuresUntilWarning) Warn?.Invoke($"audit records are not reaching the ledger: {error}");
        }
    }

    /// <summary>Submits everything at once. It stops at the first claim that is not confirmed.</summary>
    public async Task FlushAsync(CancellationToken cancel)
    {
        while (queue.Peek(flush: true) is { } claim)
            if (await SubmitAsync(claim, cancel) is not null) return;
    }

    /// <summary>Returns why a claim is not confirmed; null if it is.</summary>
    private async Task<string?> SubmitAsync(PendingClaim claim, CancellationToken cancel)
    {
        var lines = domain.Has(Feature.ErasedNames) ? await LateQueries.RemoveAsync(claim.Lines, client, cancel) : claim.Lines;
        var signed = Claim.Sign(domain, claimant, key, claim.Time, lines);
        for (var attempt = 0; attempt < Attempts; attempt++)
        {
            var answers = await client.DecideAsync(signed.ToBytes(), cancel);
            var agreed = PostAnswer.Agreed(new(domain.Quorums.Faults), answers).FirstOrDefault();
            var now = (TimeProvider.System.GetUtcNow() - DateTimeOffset.UnixEpoch).Ticks * 100;
            switch (agreed?.Code)
            {
                case RejectionCodes.Recorded:
                    queue.Confirm();
                    return null;
                case RejectionCodes.Invalid or RejectionCodes.Malformed: // It would block all later records.
                    queue.Confirm();
                    foreach (var _ in claim.Lines.Where(c => c == '\n')) queue.Omit(default, "invalid");
                    break;
                case RejectionCodes.Superseded:
                case RejectionCodes.Expired when signed.IsAhead(now): // This machine's clock has been set back.
                    queue.Restamp();
                    break;
            }

            if (agreed is not null) return agreed.Error;
            if (answers.All(answer => answer.Error is not null && answer.Code != RejectionCodes.Recorded)) return answers[0].Error;
            await Task.Delay(Pause, cancel);
        }

        return "the cores do not order them; see: massif status";
    }
}
