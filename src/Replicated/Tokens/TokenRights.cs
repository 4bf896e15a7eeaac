using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Commands;
using Massif.Replicated.Decisions;
using Massif.Replicated.Intel;

namespace Massif.Replicated.Tokens;

/// <summary>Decides what a token may change. What has no scope here is denied.</summary>
internal sealed class TokenRights(Authorizer authorizer, AgreedRequests requests, CommandBook commands) : ITokenRights
{
    private const long Second = 1_000_000_000;

    public Rejection? CheckSigner(DecisionContext context, DecisionKindRow row)
    {
        var decision = context.Decision;
        if (TokenOf(decision) is not { } token) return Forbid($"\"{decision.PersonName}\" is not a token of this tenant, or is revoked");
        if (token.IsExpiredAt(DateTimeOffset.UnixEpoch.AddTicks(context.Time / 100))) return Forbid($"the token {token.Name} has expired");
        if (!row.IsForTokens) return Forbid($"a token cannot make decisions of the kind {row.Name}");
        if (KeyOf(decision) is not var (key, request)) return null;
        if (!IsHash(key) || !IsHash(request)) return Rejection.Invalid("the notes key and request must each have 32 hex digits");
        return requests.Find(key, context.Time / Second) is null
            ? null
            : new(RejectionCodes.Duplicate, "a request with this idempotency key has been applied");
    }

    public Rejection? CheckRequest(SignedText decision, ParsedDecision parsed)
    {
        var token = TokenOf(decision)!;
        if (ScopeOf(parsed.Request) is not { } scope) return Forbid("no scope allows a token to do this");
        if (!token.Has(scope)) return Forbid(token.Lacks(scope));
        return parsed.Requires is { Role: PersonRole.Operator } trusted && !token.Has(TokenScopes.BlocksWrite)
            ? Forbid($"{token.Lacks(TokenScopes.BlocksWrite)}: {trusted.Reason}")
            : null;
    }

    public void Record(DecisionContext context, ParsedDecision parsed, PastDecision entry)
    {
        if (KeyOf(context.Decision) is not var (key, request)) return;
        var (subject, isProposed) = parsed.Request is CommandRequest { Verb: CommandVerb.Deny } block
            ? (commands.Requests.NextId(context), commands.Requests.NeedsApproval(block, context.Decision))
            : (entry.Details is [var first, ..] ? first["command"] ?? first["incident"] : null, false);
        requests.Add(new(TokenOf(context.Decision)!.Name, key, request, context.Time / Second, entry.Number, subject, isProposed));
    }

    private static Rejection Forbid(string reason) => new(RejectionCodes.Forbidden, reason);

    private static bool IsHash(string text) => text.Length == TokenRequestRecord.HashLength && text.All(char.IsAsciiHexDigitLower);

    private static (string Key, string Request)? KeyOf(SignedText decision) =>
        decision.Notes.GetValueOrDefault(TokenRequestRecord.KeyNote) is { } key
            ? (key, decision.Notes.GetValueOrDefault(TokenRequestRecord.RequestNote) ?? "")
            : null;

    private QueryToken? TokenOf(SignedText decision) => authorizer.FindToken(decision.Signer, decision.PersonName!);

    // An action that lasts until a time would hide later alarms, and another command can be more than a block.
    private string? ScopeOf(object request) => request switch
    {
        AlarmAction { Until: not null } => null,
        AlarmAction { Verb: AlarmVerb.Acknowledge or AlarmVerb.Assign or AlarmVerb.Comment or AlarmVerb.Close or AlarmVerb.Reopen } =>
            TokenScopes.AlarmsWrite,
        IncidentEdit { Do: IncidentEdit.Attach or IncidentEdit.Create } => TokenScopes.AlarmsWrite,
        IntelHandler.Request { IsMerge: true } edit => $"{TokenScopes.ListsWrite}:{edit.Edit.Name}",
        CommandRequest { Verb: CommandVerb.Deny } => TokenScopes.BlocksPropose,
        CommandRequest { Verb: CommandVerb.Undo } undo when undo.Commands.All(IsBlockOrUnknown) => TokenScopes.BlocksWrite,
        _ => null,
    };

    private bool IsBlockOrUnknown(string id) => commands.Find(id)?.Action is null or CommandVerb.Deny;
}
