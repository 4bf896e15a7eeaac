using Massif.Client.Level1;
using Massif.Contracts;
using Massif.Domain;
using NSec.Cryptography;

namespace Massif.Client;

/// <summary>Signs decisions, submits them to all cores, and waits until f + 1 cores confirm the outcome.</summary>
public static class DecisionMaker
{
    private const int PollsPerSubmission = 10;

    /// <summary>Makes a decision. Returns why it is not confirmed, one line each; empty if it took effect.</summary>
    /// <param name="client">The cores.</param>
    /// <param name="domain">The domain in its current epoch.</param>
    /// <param name="kind">What the text decides.</param>
    /// <param name="id">Id of the operator, or <c>CONSOLE/PERSON</c>.</param>
    /// <param name="key">The Ed25519 key of the operator or console.</param>
    /// <param name="text">The text.</param>
    /// <param name="cancel">Ends the waiting; the decision may still take effect.</param>
    public static Task<IReadOnlyList<string>> MakeAsync(
        VotingClient client, DomainDescription domain, string kind, string id, Key key, string text, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(client);
        ArgumentNullException.ThrowIfNull(domain);
        if (domain.Approvals.Missing(kind, domain.Operators.Where(one => one.Id == id)) is { } rule)
        {
            return Task.FromResult<IReadOnlyList<string>>([
                $"Nothing was changed: this decision needs the signatures of {rule}. An operator can propose it with the massif " +
                "command, and the administrators approve it with \"massif proposal sign\".",
            ]);
        }

        return domain.FeatureLevel == FeatureLevels.Level1
            ? new Level1Submission(client, domain, kind, id, key, text).RunAsync(null, cancel)
            : SubmitAsync(client, domain, SignedText.SignPrecise(domain, kind, id, key, TimeProvider.System.GetUtcNow(), text), cancel);
    }

    /// <summary>Like <see cref="MakeAsync"/>, for rules. Fails if the rules are no longer the ones that the new text is based on.</summary>
    public static Task<IReadOnlyList<string>> ReplaceRulesAsync(
        VotingClient client, DomainDescription domain, string id, Key key, (string Before, string After) rules, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(domain);
        if (domain.FeatureLevel == FeatureLevels.Level1)
            return new Level1Submission(client, domain, DecisionKind.Rules, id, key, rules.After).RunAsync(rules.Before, cancel);
        var text = new RulesDecision(rules.After, RulesDecision.HashOf(rules.Before)).ToString();
        return MakeAsync(client, domain, DecisionKind.Rules, id, key, text, cancel);
    }

    /// <summary>Like <see cref="MakeAsync"/>, for a decision that is already signed. Requires feature level 2.</summary>
    public static async Task<IReadOnlyList<string>> SubmitAsync(
        VotingClient client, DomainDescription domain, SignedText decision, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(client);
        ArgumentNullException.ThrowIfNull(decision);
        var (began, wasRejected) = (TimeProvider.System.GetTimestamp(), false);
        var answers = await client.DecideAsync(decision.ToBytes(), cancel);
        while (true)
        {
            var rejections = Submissions.Rejections(answers.Where(answer => answer.Code != RejectionCodes.Busy), domain);
            var isFinal = rejections.Count > 0 && Submissions.IsFinal(answers, wasRejected, domain);
            var polls = isFinal || answers.Any(answer => answer.Code == RejectionCodes.Busy) ? 1 : PollsPerSubmission;
            for (var poll = 0; poll < polls; poll++)
            {
                await Submissions.PauseAsync(cancel);
                if (await client.GetReceiptAsync(decision, cancel) is not { } receipt) continue;
                if (receipt.Applied) return [];
                // The receipt has only a code. The cores explain it when they see the decision again.
                var explained = (await client.DecideAsync(decision.ToBytes(), cancel)).Where(answer => answer.Code == receipt.Code);
                return Submissions.Rejections(explained, domain) is [_, ..] lines ? lines : [$"The cores rejected it: {receipt.Code}."];
            }

            if (isFinal) return Submissions.Rejected(rejections, answers);
            if (TimeProvider.System.GetElapsedTime(began) > Submissions.Timeout) return Submissions.Unconfirmed(answers);
            wasRejected = rejections.Count > 0;
            answers = await client.DecideAsync(decision.ToBytes(), cancel);
        }
    }
}
