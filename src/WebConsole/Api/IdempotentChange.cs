using System.Security.Cryptography;
using Massif.Admin;
using Massif.Contracts;
using Massif.Domain;
using Massif.WebConsole.Tokens;
using Microsoft.AspNetCore.Http;

namespace Massif.WebConsole.Api;

/// <summary>Makes a change once for its idempotency key. The response comes from the cores' record, so a retry gets the same.</summary>
/// <param name="call">The request.</param>
/// <param name="grant">Its token in the domain that it changes.</param>
/// <param name="change">What it asks for.</param>
/// <param name="request">Its route, parameters and body, in one spelling.</param>
internal sealed class IdempotentChange(ApiCall call, TokenGrant grant, PlannedChange change, string request)
{
    public const string Header = "Idempotency-Key";

    public const int KeyLengthMax = 255;

    private const int MaxReads = 20;

    private static readonly TimeSpan RetryDelay = TimeSpan.FromMilliseconds(100);

    private readonly string _request = HashOf(request);

    public async Task<ActionResult> RunAsync()
    {
        var given = call.Http.Request.Headers[Header];
        if (given is not ([] or [{ Length: > 0 and <= KeyLengthMax }]))
            throw QueryException.BadRequest($"{Header}: must be given once, with 1 to {KeyLengthMax} characters.");

        // With the token's hash, so that no token can use or guess the keys of another, even of an earlier one with its name.
        var key = HashOf($"{grant.Token.Sha256} {(given is [{ } own] ? own : RandomNumberGenerator.GetHexString(32))}");
        if (given.Count > 0 && (await FindAppliedAsync(key) ?? FindProposed(key)) is { } earlier) return earlier;
        var notes = DecisionNotes.None.Add(TokenRequestRecord.KeyNote, key).Add(TokenRequestRecord.RequestNote, _request);
        var context = call.ContextOf(grant);
        context.Notes = notes;
        context.RequireKey();
        try
        {
            await change.ApplyAsync(context, call.Cancel);
        }
        catch (OperationException proposed) when (proposed.Kind == FailureKind.NeedsApproval)
        {
            return change.Result with { State = ActionResult.Proposed, Proposal = proposed.Proposal };
        }
        catch (Exception failure) when (failure is OperationException or QueryException && given.Count > 0)
        {
            if (await FindAppliedAsync(key) is { } raced) return raced;
            throw;
        }

        // The read can reach other cores than those that gave the receipt.
        for (var read = 0; read < MaxReads; read++)
        {
            if (await FindAppliedAsync(key) is { } applied) return applied;
            await Task.Delay(RetryDelay, call.Cancel);
        }

        throw QueryException.Unavailable($"The change is applied, but too few cores show it yet. Retry only with an {Header}.");
    }

    private static string HashOf(string text) => TokenApi.HashOf(text)[..TokenRequestRecord.HashLength];

    // If the cores give no answer, the decision can go ahead, because they reject a second one with the key.
    private async Task<ActionResult?> FindAppliedAsync(string key)
    {
        if ((await grant.Cores.QueryAsync(TokenApi.Request, new(key), call.Cancel))?.Found is not { } found) return null;
        CheckSame(found.Request);
        return change.Result with
        {
            State = found.IsProposed ? ActionResult.Proposed : ActionResult.Applied,
            Id = change.Result.Id ?? found.Subject,
            Decision = found.Decision,
        };
    }

    private ActionResult? FindProposed(string key)
    {
        var now = TimeProvider.System.GetUtcNow();
        var waiting = call.Settings[call.Domain].ProposalsOf(grant.Tenant)?.Read()
            .FindLast(one => one.Expires > now && one.IsOfToken() && one.Notes.GetValueOrDefault(TokenRequestRecord.KeyNote) == key);
        if (waiting is null) return null;
        CheckSame(waiting.Notes.GetValueOrDefault(TokenRequestRecord.RequestNote));
        return change.Result with { State = ActionResult.Proposed, Proposal = waiting.Digest.ToString() };
    }

    private void CheckSame(string? earlier)
    {
        if (earlier == _request) return;
        throw new QueryException(StatusCodes.Status422UnprocessableEntity, "key_reused", $"This {Header} was used for another request.");
    }
}
