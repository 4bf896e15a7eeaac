using System.Buffers;
using System.Globalization;
using System.Text.Json.Serialization;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Framework;
using Massif.Replicated.Level2;

namespace Massif.Replicated.Decisions;

/// <summary>The outcomes of recent decisions by digest. From feature level 2 on, this is also the replay check.</summary>
/// <remarks>
/// A decision is valid for <see cref="Receipt.Validity"/>, and a proposal until it expires. The receipt is kept longer, so no replay goes
/// unnoticed.
/// </remarks>
internal sealed class ReceiptLog(DomainDescription domain) : StoredState("receipts", Format, domain.FeatureLevel), IReplayCheck
{
    /// <summary>The most receipts of one key. Further decisions are rejected until some expire.</summary>
    public const int MaxPerSigner = 4_000;

    /// <summary>An upper bound for the memory of one receipt, in bytes.</summary>
    public const int MaxBytes = 512 + (2 * MaxMessage);

    private const int MaxMessage = 500;

    private static readonly StateFormat Format = new StateFormat(Level2Json.WithNulls)
        .With<StoredReceipt>("receipt signer signed_at")
        .With<Receipt>("digest number code");

    private static readonly TimeSpan Retention = Receipt.Validity + TimeSpan.FromMinutes(5);

    private readonly Dictionary<string, StoredReceipt> _byDigest = new(StringComparer.Ordinal);
    private readonly SortedSet<(long SignedAt, string Digest)> _byAge = new(Comparer<(long SignedAt, string Digest)>.Create(
        static (x, y) => x.SignedAt != y.SignedAt ? x.SignedAt.CompareTo(y.SignedAt) : string.CompareOrdinal(x.Digest, y.Digest)));

    private readonly Dictionary<string, int> _perSigner = new(StringComparer.Ordinal);

    /// <summary>Returns the most receipts of one key in a tenant. A console signs for all its users.</summary>
    public static int MaxPerSignerOf(DomainTenant tenant) => tenant.Scale(MaxPerSigner, least: 500);

    public Receipt? Find(string digest) => _byDigest.GetValueOrDefault(digest)?.Receipt;

    public bool WasApplied(SignedText decision, DecisionHandler? handler) => Find(decision.Digest.ToString()) is { Applied: true };

    public Rejection? Check(DecisionContext context, DecisionHandler? handler)
    {
        var decision = context.Decision;
        if (_byDigest.TryGetValue(decision.Digest.ToString(), out var known))
            return new(known.Receipt.Code ?? RejectionCodes.Duplicate, known.Message ?? "it has already been processed");
        var maxAge = decision.Expires is null ? Receipt.Validity : (TimeSpan?)null;
        // A program in a loop must leave room for the users of its console, who have to revoke it.
        var share = domain.Has(Feature.TokenScopes) && decision.IsOfToken() ? 2 : 1;
        return CheckAge(context, maxAge) ?? (_perSigner.GetValueOrDefault(decision.Signer) < MaxPerSignerOf(domain.Tenant) / share
            ? null
            : new(RejectionCodes.Busy, $"\"{decision.Signer}\" has submitted too many decisions in the last few minutes; try again later"));
    }

    public void Record(DecisionContext context, PastDecision? entry, Rejection? rejection)
    {
        var (decision, message) = (context.Decision, rejection?.Message);
        // A domain decision has no time limit, so its signing time says nothing about when its receipt is needed.
        var since = decision.Kind == DecisionKind.Domain
            ? context.Time / 1_000_000_000
            : (decision.Expires ?? decision.Time).ToUnixTimeSeconds();
        Add(new(new(decision.Digest.ToString(), entry?.Number, rejection?.Code), decision.Signer, since)
        {
            Message = message is null ? null : StateText.Fit(domain, message, MaxMessage),
        });
    }

    /// <summary>Rejects a proposal that has expired.</summary>
    public static Rejection? CheckExpiry(DecisionContext context) => context.Time > context.Decision.ExpiresAt
        ? new(RejectionCodes.Expired, string.Create(CultureInfo.InvariantCulture, $"the proposal expired at {context.Decision.Expires:u}"))
        : null;

    /// <summary>Rejects a decision that is older than <paramref name="maxAge"/>, or from the future.</summary>
    public static Rejection? CheckAge(DecisionContext context, TimeSpan? maxAge)
    {
        var (decision, now) = (context.Decision, DateTimeOffset.UnixEpoch.AddTicks(context.Time / 100));
        return decision.IsAhead(context.Time) || decision.Time < now - maxAge
            ? new(RejectionCodes.Expired, string.Create(
                CultureInfo.InvariantCulture, $"it was signed at {decision.Time:u}, and the cores have {now:u}; check the clocks"))
            : null;
    }

    /// <summary>Removes the receipts of decisions that have expired by the agreed time, in nanoseconds since 1970 UTC.</summary>
    public void Prune(long time)
    {
        while (_byAge.Count > 0 && _byAge.Min.SignedAt + (long)Retention.TotalSeconds < time / 1_000_000_000)
        {
            _byDigest.Remove(_byAge.Min.Digest, out var old);
            _byAge.Remove(_byAge.Min);
            if (--_perSigner[old!.Signer] == 0) _perSigner.Remove(old.Signer);
        }
    }

    /// <summary>Lets receipts expire from a reset on. Their decisions are of earlier epochs, and no longer verify.</summary>
    public void Clamp(long time)
    {
        var now = time / 1_000_000_000;
        foreach (var later in _byAge.Where(one => one.SignedAt > now).ToList())
        {
            _byAge.Remove(later);
            _byAge.Add((now, later.Digest));
            _byDigest[later.Digest] = _byDigest[later.Digest] with { SignedAt = now };
        }
    }

    public override void Snapshot(IBufferWriter<byte> destination)
    {
        if (_byAge.Count > 0) Json.Write(destination, _byAge.Select(one => _byDigest[one.Digest]));
    }

    protected override void Read(ReadOnlySpan<byte> state, StateJson json)
    {
        var receipts = state.IsEmpty ? [] : json.Read<StoredReceipt[]>(state);
        _byDigest.Clear();
        _byAge.Clear();
        _perSigner.Clear();
        foreach (var receipt in receipts) Add(receipt);
    }

    private void Add(StoredReceipt stored)
    {
        if (!_byDigest.TryAdd(stored.Receipt.Digest, stored)) return;
        _byAge.Add((stored.SignedAt, stored.Receipt.Digest));
        _perSigner[stored.Signer] = _perSigner.GetValueOrDefault(stored.Signer) + 1;
    }
}

/// <summary>A receipt with the operator whose key signed, and the signing time or expiry in seconds since 1970 UTC.</summary>
internal sealed record StoredReceipt(Receipt Receipt, string Signer, long SignedAt)
{
    /// <summary>Gets the message of a rejection. It is local to this process, because wording differs between versions.</summary>
    [JsonIgnore]
    public string? Message { get; init; }
}
