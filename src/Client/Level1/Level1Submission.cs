using Massif.Contracts;
using Massif.Domain;
using NSec.Cryptography;

namespace Massif.Client.Level1;

/// <summary>Submits a decision at feature level 1, which has no receipts.</summary>
/// <remarks>
/// The cores apply a decision only if its time, in whole seconds, is later than that of the last one of its kind (for alarms: of its
/// signer). Concurrent clients therefore collide. Each looks for its own content in the history, and signs again if another won.
/// </remarks>
internal sealed class Level1Submission(VotingClient client, DomainDescription domain, string kind, string id, Key key, string text)
{
    private const int MaxLines = AlarmAction.AlarmsMax; // Of a history entry.
    private const int PollsPerSubmission = 10;
    private const string Changed = "The rules were changed by somebody else in the meantime. Review them and try again.";
    private static readonly TimeSpan ContentionTimeout = TimeSpan.FromMinutes(10);

    // Release 0.1.0 sends no error codes.
    private static readonly string[] Transient = ["at the same time or later", "too many decisions wait", "it was ordered already"];

    private string? _textBefore; // The outputs or users before the current attempt.

    /// <summary>Returns why the decision is not confirmed; empty if it took effect.</summary>
    /// <param name="rulesBefore">The rules that new rules are based on; otherwise null.</param>
    /// <param name="cancel">Ends the waiting.</param>
    public async Task<IReadOnlyList<string>> RunAsync(string? rulesBefore, CancellationToken cancel)
    {
        var began = TimeProvider.System.GetTimestamp();
        var history = await client.GetHistoryAsync(cancel) ?? [];
        do
        {
            if (rulesBefore is not null && await client.GetRulesAsync(cancel) is { } current && current != rulesBefore) return [Changed];
            var (now, last) = (TimeProvider.System.GetUtcNow(), history.LastOrDefault(IsRival));
            var time = history.Where(IsRival).Select(past => past.DecidedAt.AddSeconds(1)).Append(now).Max();
            var attempt = await AttemptAsync(SignedText.Sign(domain, kind, id, key, time, text), cancel);
            history = attempt.History;
            if (attempt.Errors is { } errors) return errors;
            if (attempt.Entry is null && rulesBefore is not null) return [Changed]; // Signing again would undo the winner.
            if (attempt.Entry is not { } entry) continue;
            var before = history.LastOrDefault(past => IsRival(past) && past.Number < entry.Number);
            if (rulesBefore is null || before is null || before.Number == last?.Number) return [];
            return
            [
                FormattableString.Invariant($"Your rules are in effect, but they replaced version {before.Number}, ") +
                $"which {before.Operator} decided at the same time. Compare them: massif rules history",
            ];
        }
        while (TimeProvider.System.GetElapsedTime(began) < ContentionTimeout);

        return ["Other decisions kept coming first, so this one was not applied. Try again."];
    }

    /// <summary>Submits one signature. Without entry and errors, it lost to another decision and can never be applied.</summary>
    private async Task<Attempt> AttemptAsync(SignedText decision, CancellationToken cancel)
    {
        var (began, expected) = (TimeProvider.System.GetTimestamp(), await ExpectedLinesAsync(cancel));
        for (var wasRejected = false; ;)
        {
            var answers = await client.DecideAsync(decision.ToBytes(), cancel);
            var rejections = Submissions.Rejections(answers.Where(answer => !IsTransient(answer)), domain);
            var isFinal = rejections.Count > 0 && Submissions.IsFinal(answers, wasRejected, domain);
            for (var poll = 0; poll < (isFinal ? 1 : PollsPerSubmission); poll++)
            {
                await Submissions.PauseAsync(cancel);
                if (await client.GetHistoryAsync(cancel) is not { } history) continue;
                var isUnknown = false;
                foreach (var past in history.Where(past => (past.Kind, past.Operator, past.DecidedAt) == (kind, id, decision.Time)))
                {
                    var isOurs = await HasContentAsync(past, decision, expected, cancel);
                    if (isOurs == true) return new(history, past, null);
                    isUnknown |= isOurs is null;
                }

                // Commands are told apart by their digest, so they never collide.
                if (!isUnknown && kind != DecisionKind.Commands && history.Any(past => IsRival(past) && past.DecidedAt >= decision.Time))
                    return new(history, null, null);
            }

            if (isFinal) return new([], null, Submissions.Rejected(rejections, answers));
            if (TimeProvider.System.GetElapsedTime(began) > Submissions.Timeout) return new([], null, Submissions.Unconfirmed(answers));
            wasRejected = rejections.Count > 0;
        }
    }

    private static bool IsTransient(PostAnswer answer) => answer.Code is { } code
        ? code is RejectionCodes.Superseded or RejectionCodes.Busy or RejectionCodes.Duplicate
        : Transient.Any(phrase => answer.Error?.Contains(phrase, StringComparison.Ordinal) == true);

    private bool IsRival(PastDecision past) =>
        past.Kind == kind && (kind is not (DecisionKind.Alarms or DecisionKind.Commands) || past.Operator == id);

    /// <summary>Returns whether a history entry with the decision's signer and time is this decision; null if that is unknown.</summary>
    private async Task<bool?> HasContentAsync(PastDecision past, SignedText decision, string[]? expected, CancellationToken cancel)
    {
        if (kind == DecisionKind.Rules)
            return await client.GetRuleVersionAsync(past.Number, cancel) is { } rules ? rules == decision.Text : null;
        if (kind is DecisionKind.Alarms or DecisionKind.Commands) return expected?.SequenceEqual(past.Changes.Take(MaxLines)) == true;
        // Different lists can have the same lines, so the text decides. The lines decide only after a later decision has replaced it.
        var current = await CurrentTextAsync(cancel);
        if (current == decision.Text) return true;
        if (current is null || await client.GetHistoryAsync(cancel) is not { } history) return null;
        if (history.Any(later => later.Kind == kind && later.Number > past.Number))
            return expected?.SequenceEqual(past.Changes.Take(MaxLines));
        return current == _textBefore ? null : false; // The cores that returned the earlier text may lag.
    }

    private async Task<string?> CurrentTextAsync(CancellationToken cancel) =>
        kind == DecisionKind.Outputs ? await client.GetOutputsAsync(cancel) : (await client.GetPeopleAsync(cancel))?.Text;

    private async Task<string[]?> ExpectedLinesAsync(CancellationToken cancel)
    {
        if (kind is DecisionKind.Outputs or DecisionKind.People) _textBefore = await CurrentTextAsync(cancel);
        var changes = kind switch
        {
            DecisionKind.Alarms => AlarmAction.Parse(text, new())?.Describe(),
            DecisionKind.Commands => CommandRequest.Parse(text, new())?.Describe(),
            DecisionKind.Outputs when _textBefore is not null && OutputList.Parse(kind, text, new()) is { } next =>
                OutputList.Parse(kind, _textBefore, new())?.ChangesTo(next, FeatureLevels.Level1),
            DecisionKind.People when _textBefore is not null && PeopleList.Parse(kind, text, new()) is { } next =>
                PeopleList.Parse(kind, _textBefore, new())?.ChangesTo(next),
            _ => null,
        };
        return changes?.Take(MaxLines).Select(ReleasedWording.Of).ToArray();
    }

    private sealed record Attempt(IReadOnlyList<PastDecision> History, PastDecision? Entry, IReadOnlyList<string>? Errors);
}
