using System.Buffers;
using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Reb.Kernel;
using Massif.Replicated.Framework;
using Massif.Replicated.Ledgers;
using Massif.Replicated.Level2;
using Massif.Replicated.Users;
using Massif.Telemetry;

namespace Massif.Replicated.Audit;

/// <summary>Appends the records of each <see cref="Claim"/> to the ledger, once and within the claimant's quota.</summary>
/// <param name="domain">The domain in its current epoch.</param>
/// <param name="ledger">The log.</param>
/// <param name="counters">The metrics.</param>
public sealed class AuditTrail(DomainDescription domain, AgreedLedger ledger, Counters counters)
    : StoredState("audit", Format, domain.FeatureLevel), IOrderedApplication
{
    /// <summary>The rate at which the quota of a claimant refills, unless the domain has <see cref="Quotas"/>.</summary>
    public const int BytesPerSecond = 2_000;

    /// <summary>The quota of a claimant that has been idle.</summary>
    public const int BurstBytes = 4_000_000;

    /// <summary>What a claim and each of its records cost in addition to their text: a cut, and a leaf.</summary>
    public const int ClaimBytes = 1_000, RecordBytes = 200;

    /// <summary>How many claims of one claimant are remembered. Older ones are rejected as a whole.</summary>
    public const int ClaimsKept = 32;

    private const int LargestClaimBytes = 5 * Claim.BytesMax; // A record has more than 50 bytes.

    private static readonly StateFormat Format = new StateFormat(Level2Json.WithNulls).With<ClaimAccount>("claimant full_at floor times");

    private List<ClaimAccount> _accounts = []; // In the order of their last claims.
    private Dictionary<string, string>? _owners; // The tenant of each key that has one.

    /// <summary>Gets the quotas of the ledger, which set the rate; null if the domain has none.</summary>
    internal LedgerQuotas? Quotas { get; init; }

    /// <summary>Gets what assigns records to tenants; null without <see cref="Feature.ErasedNames"/>.</summary>
    internal AuditFiling? Filing { get; init; }

    /// <summary>Gets what also adds changes of accounts to the history.</summary>
    internal AccountHistory? Accounts { get; init; }

    private long NanosecondsPerByte => Math.Max(
        1, 1_000_000_000 / (Quotas is null ? BytesPerSecond : Quotas.Limits.Audit * 1024L * 1024 / TimeSpan.SecondsPerDay / 10 * 10));

    /// <summary>Returns why a claim would be rejected in the current state; null if it would be recorded. Changes nothing.</summary>
    /// <param name="claim">The claim, whose signature has been verified.</param>
    /// <param name="time">This machine's time, nanoseconds since 1970 UTC.</param>
    public Rejection? Admit(SignedText claim, long time) => Check(claim, time, out _, out _);

    /// <inheritdoc />
    public void Decide(SignedText decision, long time)
    {
        if (decision.Kind != Claim.Kind) return;
        if (Check(decision, time, out var account, out var records) is { } rejection)
        {
            counters.Of($"massif_audit_claims_rejected_total{{reason=\"{rejection.Code}\"}}").Add();
            return;
        }

        long[] times = [.. account.Times.Append(decision.Time.UtcTicks).Order()];
        account = times.Length > ClaimsKept ? account with { Floor = times[0], Times = times[1..] } : account with { Times = times };
        _accounts = [.. _accounts.Where(other => other.Claimant != account.Claimant && Claim.IsKnown(other.Claimant, domain)), account];
        // A claim over the quota is never ordered, so the alarm comes as soon as the next one may not fit.
        if (account.FullAt - time > (BurstBytes - LargestClaimBytes) * NanosecondsPerByte) Quotas?.ReportClaimant(account.Claimant);
        // An operator's ID can be the name of a person, which a leaf must not contain.
        var field = Claim.IsCore(account.Claimant) ? account.Claimant : "console";
        var namesTenants = Filing is not null && domain.Tenants.Count > 0;
        foreach (var record in records)
        {
            var owner = OwnerOf(Claim.IsCore(account.Claimant) ? record.Client : account.Claimant);
            var claimed = record with { Claimant = account.Claimant, Owner = owner };
            var (tenant, filed) = Filing?.File(claimed, time) ?? ("", claimed);
            ledger.Add(LeafKind.Audit, Leaf.FieldsOfAudit(field, namesTenants ? tenant : null), filed.ToJson());
        }

        foreach (var record in records) Accounts?.Add(account.Claimant, record, time);
    }

    /// <inheritdoc />
    public void ResetTime(TimeReset reset) => _accounts = _accounts.ConvertAll(account => account with
    {
        FullAt = reset.Move(account.FullAt),
        Floor = Math.Min(account.Floor, reset.Now.UtcTicks),
        Times = [.. account.Times.Where(time => time <= reset.Now.UtcTicks)],
    });

    /// <inheritdoc />
    public override void Snapshot(IBufferWriter<byte> destination)
    {
        if (_accounts.Count > 0) Json.Write(destination, _accounts);
    }

    /// <inheritdoc />
    protected override void Read(ReadOnlySpan<byte> state, StateJson json) =>
        _accounts = state.IsEmpty ? [] : json.Read<List<ClaimAccount>>(state);

    private bool MayClaim(string claimant, AuditRecord record) =>
        record.Claimant is null && record.Owner is null
        && (AuditAction.IsOf(record.Action, Claim.IsCore(claimant)) || Accounts?.Accepts(claimant, record) == true)
        // A personal console has no users other than the owner of its key, and tokens.
        && (claimant.Split('/') is not ["operator", var owner] || record.User is null || record.User == owner
            || (record.Action is AuditAction.Search or AuditAction.SignInFailed or AuditAction.Omitted && IsToken(record.User)));

    // A report can be made after the key was removed. There are tenants only from feature level 4 on.
    private string? OwnerOf(string? client)
    {
        if (client?.Split('/') is not [DomainTrust.OperatorRole or DomainTrust.ConsoleRole, var id]) return null;
        _owners ??= domain.Tenants.SelectMany(tenant => tenant.Operators, (tenant, key) => (key.Id, tenant.Name)).ToDictionary();
        return _owners.GetValueOrDefault(id);
    }

    private bool IsToken(string user) => domain.Has(Feature.Tokens) && user.StartsWith(TokenApi.UserPrefix, StringComparison.Ordinal);

    /// <summary>Checks a claim, and returns the claimant's account with the cost deducted.</summary>
    private Rejection? Check(SignedText claim, long time, out ClaimAccount account, out List<AuditRecord> records)
    {
        records = [];
        account = _accounts.Find(known => known.Claimant == claim.Operator) ?? new(claim.Operator, 0, 0, []);
        if (account.Times.Contains(claim.Time.UtcTicks)) return new(RejectionCodes.Recorded, "the claim is in the ledger");
        if (claim.Time.UtcTicks <= account.Floor) return new(RejectionCodes.Superseded, "too many later claims have been recorded");
        if (claim.IsAhead(time)) return new(RejectionCodes.Expired, "the claim is dated in the future; check the clocks");
        var cost = ClaimBytes + claim.Text.Length + ((long)RecordBytes * claim.Text.AsSpan().Count('\n'));
        account = account with { FullAt = Math.Max(account.FullAt, time) + (cost * NanosecondsPerByte) };
        if (account.FullAt - time > BurstBytes * NanosecondsPerByte) return new(RejectionCodes.Busy, "the claimant's quota is used up");
        foreach (var line in claim.Text[..^1].Split('\n'))
        {
            if (AuditRecord.Read(Encoding.UTF8.GetBytes(line)) is not { } record || !MayClaim(claim.Operator, record))
                return Rejection.Invalid("a line is not an audit record that this claimant may make");
            records.Add(record);
        }

        return null;
    }
}

/// <summary>The replay check and the quota of one claimant.</summary>
/// <param name="Claimant">Its name.</param>
/// <param name="FullAt">The agreed time at which its quota is full again, in nanoseconds since 1970 UTC.</param>
/// <param name="Floor">The time of the latest claim that is no longer remembered, in ticks.</param>
/// <param name="Times">The times of its latest claims, in ticks and ascending.</param>
internal sealed record ClaimAccount(string Claimant, long FullAt, long Floor, IReadOnlyList<long> Times);
