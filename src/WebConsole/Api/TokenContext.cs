using Massif.Admin;
using Massif.Client;
using Massif.Domain;
using Massif.WebConsole.Access;
using Massif.WebConsole.Tokens;
using Microsoft.AspNetCore.Http;
using NSec.Cryptography;

namespace Massif.WebConsole.Api;

/// <summary>Runs operations for a token. The console signs, and the cores check the token's scopes.</summary>
internal sealed class TokenContext(TokenGrant grant, HttpContext http, ApiSettings settings) : OperationContext
{
    public override DomainDescription? Domain => settings.Key?.Domain;

    public override VotingClient Cores { get; } = grant.Cores;

    public override bool IsRestricted => grant.Token.Channels.Count > 0;

    public TokenGrant Grant => grant;

    public HttpContext Http => http;

    protected override string StatusAdvice => "See: massif status";

    /// <summary>Returns a context whose decisions carry no idempotency key.</summary>
    public TokenContext WithoutKey() => new(grant, http, settings);

    /// <summary>Returns the console's key, and fails if the cores would not accept it for a token.</summary>
    public SigningKey RequireKey() =>
        settings.Key is { Role: not null } key && key.Domain.Operators.First(one => one.Id == key.Id).SignsForTokens()
            ? key
            : throw Failure.NotDone("This console changes nothing for tokens. Use a team console, or an administrator's personal one.")
                .WithCode(RejectionCodes.Forbidden);

    protected override string DescribeRestriction(string what) => $"Reading {what} requires a token for all channels.";

    protected override (string Id, Key Key) SignerOf(string kind)
    {
        var key = RequireKey();
        // A key of the provider names the tokens of a tenant with that tenant.
        var (user, isTenants) = (grant.Token.AsUser(), View!.Tenant.Operators.Any(one => one.Id == key.Id));
        return ($"{key.Id}/{(isTenants ? user : DomainTenant.Qualify(Tenant, user))}", key.Key);
    }

    protected override void ProposeIfRequired(string kind, string text)
    {
        var (id, key) = SignerOf(kind);
        if (View!.Approvals.For(kind) is not { } rule) return;
        if (settings.ProposalsOf(Tenant) is not { } proposals || Notes.Count == 0)
        {
            throw Failure.NotDone($"This needs the signatures of {rule}, and cannot be proposed here. Use the command line.")
                .WithCode(RejectionCodes.Invalid);
        }

        var proposal = SignedText.Propose(View, kind, id, key, TimeProvider.System.GetUtcNow(), text, Notes);
        proposals.Add(proposal);
        throw new OperationException(FailureKind.NeedsApproval) { Proposal = proposal.Digest.ToString() };
    }
}
