using System.Buffers;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Replicated.Framework;
using Massif.Telemetry;

namespace Massif.Replicated.Ledgers;

/// <summary>Limits what edges, sources, rules and signers add to the ledger for good (docs/internals/ledger.md).</summary>
/// <param name="domain">The domain in its current epoch.</param>
/// <param name="ledger">Provides agreed time, and gets the summaries.</param>
/// <param name="counters">The metrics.</param>
/// <param name="raise">Receives the alarms.</param>
public sealed class LedgerQuotas(DomainDescription domain, AgreedLedger ledger, Counters counters, Action<Alarm> raise)
    : StoredState("ledger-quotas", Format, domain.FeatureLevel), IOrderedApplication
{
    /// <summary>What an entry costs in addition to its body: the leaf, its hash and the salt.</summary>
    public const int EntryBytes = 200;

    /// <summary>How long a summary collects what is left out.</summary>
    public const int SummarySeconds = 60;

    private const long Second = 1_000_000_000;
    private const int MaxAlarmsPerDay = 256, MaxQuotaText = 256;

    private static readonly StateFormat Format = new StateFormat()
        .With<State>("limits refilled summary_at accounts omitted alarms")
        .With<LedgerLimits>("source edge records alarms signer audit")
        .With<QuotaAccount>("used members")
        .With<Omission>("account first entries chain")
        .With<Raised>("name at");

    private State _state = new();

    /// <summary>Gets the quotas.</summary>
    public LedgerLimits Limits => _state.Limits;

    /// <summary>Gets the quotas, and who has used them up.</summary>
    public LedgerQuotaReport Report => new(Limits, [.. _state.Alarms.Select(alarm => alarm.Name)]);

    /// <inheritdoc />
    public long? Deadline => _state.SummaryAt * Second;

    private long Now => ledger.Time / Second;

    /// <inheritdoc />
    public void BeginCut(long time)
    {
        Refill();
        // A summary that is due in more than its interval was planned before agreed time was set back.
        if (_state.SummaryAt is not { } due || (Now < due && due - Now <= SummarySeconds)) return;
        var omitted = _state.Omitted;
        (_state.Omitted, _state.SummaryAt) = ([], null);
        if (omitted.FindAll(one => one.Entries > 0) is [_, ..] summary) ledger.Add(LeafKind.Summary, [], Json.ToBytes(summary));
        foreach (var name in omitted.Select(one => one.First))
        {
            if (_state.Alarms.Count == MaxAlarmsPerDay || _state.Alarms.Exists(alarm => alarm.Name == name)) continue;
            _state.Alarms.Add(new(name, Now));
            raise(Alarm.Of(BuiltInRule.LedgerQuota, name, time));
        }
    }

    /// <inheritdoc />
    public override void Snapshot(IBufferWriter<byte> destination)
    {
        if (_state is not { Accounts.Count: 0, Omitted: [], Alarms: [] } || Limits != new LedgerLimits()) Json.Write(destination, _state);
    }

    /// <summary>Replaces the quotas. What has been used stays.</summary>
    internal void Replace(LedgerLimits limits)
    {
        Refill();
        _state.Limits = limits;
    }

    /// <summary>Charges an entry to a member of an account. If the quota is used up, it notes the entry for the summary instead.</summary>
    /// <returns>Whether the entry may be added.</returns>
    internal bool TryCharge(string account, string member, ReadOnlySpan<byte> body)
    {
        Refill();
        if (Admits(account, member, 0))
        {
            Charge(account, member, body.Length);
            return true;
        }

        var omission = OmissionOf(account, member);
        omission.Entries++;
        omission.Chain = Base64Text.Of((Base64Text.ToDigest(omission.Chain) ?? default).Chain(Digest.Of(body)));
        counters.Of($"massif_ledger_entries_omitted_total{{reason=\"{account.Split('/')[0]}\"}}").Add();
        return false;
    }

    /// <summary>Returns a rejection if the signer's quota is used up at a time. Changes nothing.</summary>
    internal Rejection? Check(SignedText decision, long time) =>
        AccountOf(decision) is not { } account || Admits(account, decision.PersonName ?? "", SecondsUntil(time / Second))
        || MayBeReset(decision, time)
            ? null
            : new(RejectionCodes.OverQuota, $"\"{decision.Operator}\" has used up its quota in the ledger; try again later, "
                + "or have an administrator raise it with: massif ledger quota --signer");

    /// <summary>Charges a decision that is applied. The next one may never be ordered, so the last that fits raises the alarm.</summary>
    internal void Charge(SignedText decision, int bytes)
    {
        if (AccountOf(decision) is { } account) ChargeAccepted(account, decision.PersonName ?? "", bytes);
    }

    /// <summary>Returns whether the owner of a new record of evidence has quota left for its manifest. Changes nothing.</summary>
    internal bool AdmitsManifest(string tenant, string owner, DateTimeOffset time) =>
        Admits(QuotaAccount.NameOf(QuotaAccount.Evidence, tenant, ""), owner, SecondsUntil(time.ToUnixTimeSeconds()));

    /// <summary>Charges a manifest. It is never left out, because the proof of its record needs it.</summary>
    internal void ChargeManifest(string tenant, string owner, int bytes) =>
        ChargeAccepted(QuotaAccount.NameOf(QuotaAccount.Evidence, tenant, ""), owner, bytes);

    /// <summary>Raises the alarm for a claimant, whose quota the audit trail keeps.</summary>
    internal void ReportClaimant(string claimant) => OmissionOf($"audit/{claimant}", "");

    /// <inheritdoc />
    protected override void Read(ReadOnlySpan<byte> state, StateJson json)
    {
        _state = state.IsEmpty ? new() : json.Read<State>(state);
        _state.Accounts = new(_state.Accounts, StringComparer.Ordinal);
    }

    // No other decisions keep an administrator from removing a node, an operator or a user, and none from changing the quotas.
    private static string? AccountOf(SignedText decision) => decision.Kind switch
    {
        DecisionKind.Ledger when SetsQuotas(decision.Text) => null,
        DecisionKind.Domain when Renewal.CoreOf(decision) is not null => null, // Grants limit these.
        DecisionKind.Domain => $"{QuotaAccount.Epochs}/{decision.Signer}",
        DecisionKind.People or DecisionKind.Tokens or DecisionKind.Groups =>
            QuotaAccount.NameOf(QuotaAccount.Users, decision.Tenant, decision.Signer),
        _ => QuotaAccount.NameOf(QuotaAccount.Decisions, decision.Tenant, decision.Signer),
    };

    private static bool SetsQuotas(string text) =>
        text.Length <= MaxQuotaText && text.StartsWith(LedgerLimits.Prefix, StringComparison.Ordinal);

    // While agreed time is ahead, a quota neither refills nor can be raised, so it must not block the reset.
    private bool MayBeReset(SignedText decision, long time) =>
        decision.Kind == DecisionKind.Domain && WrongTime.Is(Math.Max(0, Now - (time / Second)))
        && decision.Text.Contains("\nreset_time: true", StringComparison.Ordinal);

    private long SecondsUntil(long second) => Math.Clamp(second - _state.Refilled, 0, 2 * QuotaAccount.Day);

    private bool Admits(string name, string member, long afterSeconds)
    {
        if (!_state.Accounts.TryGetValue(name, out var account)) return true;
        var limits = QuotaAccount.LimitsOf(name, Limits);
        if (afterSeconds > 0) account = account.After(afterSeconds, limits);
        return account.Admits(account.BucketOf(member), limits);
    }

    private void Charge(string name, string member, int bytes)
    {
        if (!_state.Accounts.TryGetValue(name, out var account)) _state.Accounts[name] = account = new();
        account.Charge(account.BucketOf(member), EntryBytes + bytes);
    }

    private void ChargeAccepted(string account, string member, int bytes)
    {
        Refill();
        Charge(account, member, bytes);
        if (!Admits(account, member, 0)) OmissionOf(account, member);
    }

    private Omission OmissionOf(string account, string member)
    {
        _state.SummaryAt ??= Now + SummarySeconds;
        if (_state.Omitted.Find(one => one.Account == account) is { } known) return known;
        _state.Omitted.Add(new() { Account = account, First = $"{account.TrimEnd('/')}/{member}".TrimEnd('/') });
        return _state.Omitted[^1];
    }

    private void Refill()
    {
        if (Now == _state.Refilled) return;
        var seconds = SecondsUntil(Now);
        _state.Refilled = Now;
        _state.Alarms.RemoveAll(alarm => Math.Abs(Now - alarm.At) >= QuotaAccount.Day);
        foreach (var (name, account) in _state.Accounts.ToList())
        {
            if (account.After(seconds, QuotaAccount.LimitsOf(name, Limits)) is var later && later is { Used: 0, Members.Count: 0 })
                _state.Accounts.Remove(name);
            else
                _state.Accounts[name] = later;
        }
    }

    /// <summary>The replicated state. Times are seconds of agreed time.</summary>
    private sealed class State
    {
        public LedgerLimits Limits { get; set; } = new();

        public long Refilled { get; set; }

        public long? SummaryAt { get; set; }

        public SortedDictionary<string, QuotaAccount> Accounts { get; set; } = new(StringComparer.Ordinal);

        public List<Omission> Omitted { get; set; } = [];

        public List<Raised> Alarms { get; set; } = [];
    }

    /// <summary>What an account could not add: the first member that was over its quota, a count, and a hash chain of the bodies.</summary>
    private sealed class Omission
    {
        public string Account { get; set; } = "";

        public string First { get; set; } = "";

        public long Entries { get; set; }

        public string Chain { get; set; } = "";
    }

    private sealed record Raised(string Name, long At);
}
