using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Decisions;

namespace Massif.Replicated.Tokens;

/// <summary>Creates or revokes one token, so that no concurrent change can make a revocation fail, or undo it.</summary>
internal sealed class TokensHandler(DomainDescription domain, AgreedTokens tokens)
    : DecisionHandler<TokenEdit>(DecisionKind.Tokens, tokens.Name)
{
    public int Limit { get; } = domain.Tenant.Scale(TokenApi.TokensMax, least: 16);

    protected override TokenEdit? Parse(string text, ConfigErrors errors) =>
        TokenEdit.Parse(text, errors, domain.Has(Feature.AlarmTokens), domain.Has(Feature.TokenScopes));

    protected override Rejection? Validate(TokenEdit request, DecisionContext context)
    {
        var all = tokens.Current.Tokens;
        var exists = all.Any(one => one.Name == request.Name);
        if (request.Created is not { } token) return exists ? null : Rejection.Invalid($"there is no token {request.Name}");
        if (exists) return new(RejectionCodes.Conflict, $"the token {token.Name} exists; revoke it or choose another name");
        if (all.Any(one => one.Sha256 == token.Sha256)) return Rejection.Invalid("another token has the same secret");
        if (all.Count >= Limit)
        {
            return Rejection.Invalid(FormattableString.Invariant(
                $"{domain.Tenant.Noun()} has at most {Limit} tokens; revoke one{domain.Tenant.QuotaHint()}"));
        }

        if (token.IsExpiredAt(DateTimeOffset.UnixEpoch.AddTicks(context.Time / 100))) return Rejection.Invalid("the token has expired");
        var unknown = token.Channels.Except(domain.Channels.Select(known => known.Name)).FirstOrDefault();
        return unknown is null ? null : Rejection.Invalid($"the domain has no channel {unknown}");
    }

    protected override IReadOnlyList<Change> Describe(TokenEdit request) => [request.Describe()];

    protected override void Apply(TokenEdit request, DecisionContext context, PastDecision entry)
    {
        var (all, version) = tokens.Current;
        tokens.Current = new(request.Created is { } token ? [.. all, token] : [.. all.Where(one => one.Name != request.Name)], version + 1);
    }
}
