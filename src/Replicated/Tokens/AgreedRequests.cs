using System.Collections.Immutable;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Framework;

namespace Massif.Replicated.Tokens;

/// <summary>The applied requests of tokens, oldest first.</summary>
/// <param name="Requests">The requests.</param>
public sealed record StoredRequests(ImmutableArray<TokenRequestRecord> Requests);

/// <summary>The requests that tokens have made in the last day, by their idempotency keys.</summary>
public sealed class AgreedRequests(DomainDescription domain) : StoredValue<StoredRequests>("token-requests", Format, domain, new([]))
{
    private static readonly StateFormat Format = new StateFormat()
        .With<StoredRequests>("requests").With<TokenRequestRecord>("token key request time decision subject is_proposed");

    internal int Limit { get; } = domain.Tenant.Scale(TokenRequestRecord.Max, least: 500);

    /// <summary>Returns the request with a key at a time, in seconds since 1970 UTC; null if there is none.</summary>
    public TokenRequestRecord? Find(string key, long now) => Current.Requests.LastOrDefault(one => one.Key == key && IsLive(one, now));

    /// <summary>Adds a request. If there is no room, the token with the most loses its oldest, so one cannot displace the others.</summary>
    internal void Add(TokenRequestRecord request)
    {
        var all = Current.Requests.RemoveAll(one => !IsLive(one, request.Time)).Add(request);
        if (all.Length > Limit)
        {
            var counts = all.CountBy(one => one.Token).ToDictionary();
            all = all.Remove(all.MaxBy(one => counts[one.Token])!);
        }

        Current = new(all);
    }

    private static bool IsLive(TokenRequestRecord request, long now) => now - request.Time < TokenRequestRecord.Lifetime;
}
