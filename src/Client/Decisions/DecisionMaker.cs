using System.Collections.Immutable;
using Massif.Contracts;
using Massif.Domain;
using NSec.Cryptography;

namespace Massif.Client;

/// <summary>Signs decisions, submits them to all cores, and waits until f + 1 cores confirm the outcome.</summary>
public static class DecisionMaker
{
    private const int PollsPerSubmission = 10, QuickPolls = 10;

    /// <summary>Makes a decision. Returns why it is not confirmed, one line each; empty if it took effect.</summary>
    /// <param name="client">The cores.</param>
    /// <param name="domain">The domain in its current epoch.</param>
    /// <param name="kind">What the text decides.</param>
    /// <param name="id">Id of the operator, or <c>CONSOLE/PERSON</c>.</param>
    /// <param name="key">The Ed25519 key of the operator or console.</param>
    /// <param name="text">The text.</param>
    /// <param name="cancel">Ends the waiting; the decision may still take effect.</param>
    public static Task<IReadOnlyList<string>> MakeAsync(
        VotingClient client, DomainDescription domain, string kind, string id, Key key, string text, CancellationToken cancel) =>
        MakeAsync(client, domain, kind, (id, key), text, DecisionNotes.None, cancel);

    /// <summary>The same, with <see cref="DecisionNotes"/>.</summary>
    public static Task<IReadOnlyList<string>> MakeAsync(
        VotingClient client, DomainDescription domain, string kind, (string Id, Key Key) signer, string text,
        ImmutableSortedDictionary<string, string> notes, CancellationToken cancel)
    {
        var (id, key) = signer;
        if (domain.FindTenant(client.Options.Tenant) is not { } tenant)
            return Task.FromResult<IReadOnlyList<string>>([$"The domain has no tenant {client.Options.Tenant}."]);
        if (domain.Approvals.Missing(kind, domain.AllOperators().Where(one => one.Id == id)) is { } rule)
        {
            return Task.FromResult<IReadOnlyList<string>>([
                $"Nothing was changed: this decision needs the signatures of {rule}. An operator can propose it with the massif " +
                "command, and the administrators approve it with \"massif proposal sign\".",
            ]);
        }

        return SubmitAsync(client, domain, Sign(domain), Sign, cancel);

        SignedText Sign(DomainDescription current) =>
            SignedText.SignPrecise(current.ViewOf(tenant), kind, id, key, TimeProvider.System.GetUtcNow(), text, notes);
    }

    /// <summary>Submits a decision that is already signed, with the same result.</summary>
    public static Task<IReadOnlyList<string>> SubmitAsync(
        VotingClient client, DomainDescription domain, SignedText decision, CancellationToken cancel) =>
        SubmitAsync(client, domain, decision, null, cancel);

    /// <summary>The same, with a function that signs the decision again if its epoch ends before it is ordered.</summary>
    public static async Task<IReadOnlyList<string>> SubmitAsync(
        VotingClient client, DomainDescription domain, SignedText decision, Func<DomainDescription, SignedText>? signAgain,
        CancellationToken cancel)
    {
        var (began, wasRejected) = (TimeProvider.System.GetTimestamp(), false);
        var answers = await client.DecideAsync(decision.ToBytes(), cancel);
        while (true)
        {
            var counted = answers.Where(answer => answer.Code != RejectionCodes.Busy).ToList();
            if (client.Options.Follower is { } follower && counted.Count(IsWrongEpoch) > domain.Quorums.Faults)
            {
                await follower.CatchUpAsync(cancel);
                var current = follower.Current;
                if (signAgain is not null && current.Epoch > decision.Epoch && await WasNeverOrderedAsync(client, decision, cancel))
                {
                    (decision, wasRejected) = (signAgain(current), false);
                    answers = await client.DecideAsync(decision.ToBytes(), cancel);
                    continue;
                }

                // The cores are between two epochs, and a later attempt can succeed.
                if (signAgain is not null || decision.Verify(current) is null) counted.RemoveAll(IsWrongEpoch);
            }

            var rejections = Submissions.Rejections(counted, domain);
            var isFinal = rejections.Count > 0 && Submissions.IsFinal(answers, wasRejected, domain);
            var polls = isFinal || answers.Any(answer => answer.Code == RejectionCodes.Busy) ? 1 : PollsPerSubmission;
            var quick = polls > 1 && rejections.Count == 0 ? QuickPolls : 0;
            for (var poll = 0; poll < quick + polls; poll++)
            {
                await (poll < quick ? Submissions.PauseBrieflyAsync(poll, cancel) : Submissions.PauseAsync(cancel));
                if (await client.GetReceiptAsync(decision, cancel) is not { } receipt) continue;
                if (receipt.Applied) return [];
                // The receipt has only a code. The cores explain it when they see the decision again.
                var explained = (await client.DecideAsync(decision.ToBytes(), cancel)).Where(answer => answer.Code == receipt.Code);
                return Submissions.Rejections(explained, domain) is [_, ..] lines
                    ? lines
                    : new RejectionLines([$"The cores rejected it: {receipt.Code}."], receipt.Code);
            }

            if (isFinal) return Submissions.Rejected(rejections, answers);

            // Cores are busy while they compile a large rule set. That ends at the latest when the decision expires.
            if (DecisionKind.HasRules(decision.Kind) && answers.Count(answer => answer.Code == RejectionCodes.Busy) > domain.Quorums.Faults)
                began = TimeProvider.System.GetTimestamp();
            if (TimeProvider.System.GetElapsedTime(began) > Submissions.Timeout) return Submissions.Unconfirmed(answers);
            wasRejected = rejections.Count > 0;
            answers = await client.DecideAsync(decision.ToBytes(), cancel);
        }
    }

    private static bool IsWrongEpoch(PostAnswer answer) => answer.Code == RejectionCodes.WrongEpoch;

    // A correct core in a later epoch has all receipts of the earlier one. Without this check, a decision could be applied twice.
    private static async Task<bool> WasNeverOrderedAsync(VotingClient client, SignedText decision, CancellationToken cancel)
    {
        var (forEpoch, forReceipt) = (new QuorumTimeout(client.Options), new QuorumTimeout(client.Options));
        var denials = await Task.WhenAll(client.Connections.Select(async core =>
        {
            using var status = (await core.GetAsync(StatusApi.Status.Path, forEpoch, cancel)).Document;
            if (status is null || ClientJsonContext.TryRead(status) is not { } report || report.Epoch <= decision.Epoch) return false;
            var receipt = await core.GetAsync(DecisionApi.Receipt.PathFor(new(decision.Digest.ToString())), forReceipt, cancel);
            receipt.Document?.Dispose();
            return receipt.Absent;
        }));
        return denials.Count(isDenied => isDenied) >= client.Options.OneCorrect;
    }
}
