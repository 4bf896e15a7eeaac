using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Decisions;
using static System.FormattableString;

namespace Massif.Replicated.Holds;

/// <summary>Adds and lifts legal holds. A hold cannot be edited, because a narrower one would lift a part of it.</summary>
internal sealed class HoldHandler(DomainDescription domain, AgreedHolds holds, Func<UnfinishedErasures?> findUnfinished)
    : DecisionHandler<HoldDecision>(DecisionKind.Holds, holds.Name)
{
    private int HoldDays => domain.Tenant.Quotas.HoldDays ?? TenantQuotas.DefaultHoldDays;

    protected override HoldDecision? Parse(string text, ConfigErrors errors) => HoldDecision.Parse(text, errors);

    protected override Rejection? Validate(HoldDecision request, DecisionContext context) =>
        request.Add is { } hold ? CheckNew(hold, TimeOf(context)) ?? CheckBound(hold, context) : CheckLift(request.Lift!, context);

    protected override IReadOnlyList<Change> Describe(HoldDecision request) => [request.Describe()];

    protected override void Apply(HoldDecision request, DecisionContext context, PastDecision entry)
    {
        var (all, version) = holds.Current;
        var remaining = all.Where(hold => hold.Name != request.Lift).ToList();
        if (request.Add is { } added) remaining.Add(Create(added, entry.Signers(), context));
        holds.Current = new(remaining, version + 1);
    }

    private static DateTimeOffset TimeOf(DecisionContext context) =>
        DateTimeOffset.UnixEpoch.AddTicks(context.Time / TimeSpan.NanosecondsPerTick);

    private LegalHold? Find(string name) => holds.Current.Holds.FirstOrDefault(hold => hold.Name == name);

    private Rejection? CheckNew(NewHold hold, DateTimeOffset now)
    {
        if (Find(hold.Name) is not null) return new(RejectionCodes.Conflict, $"the hold {hold.Name} exists; choose another name");
        if (holds.Current.Holds.Count >= HoldApi.MaxHolds)
            return Rejection.Invalid(Invariant($"there can be at most {HoldApi.MaxHolds} holds; lift one"));
        if (hold.Since > now + SignedText.AheadMax) return Rejection.Invalid("a hold cannot begin in the future");
        return hold.Channel is null || IsKnown(hold.Channel) ? null : Rejection.Invalid(
            $"the domain has no channel {hold.Channel}. To hold the events of a removed one, hold all channels");
    }

    private Rejection? CheckBound(NewHold hold, DecisionContext context)
    {
        if (hold.For is null || !(KeepPeriod.EndOf(hold.For, TimeOf(context)) > FindBound(context))) return null;
        return new(
            RejectionCodes.Forbidden,
            Invariant($"a hold of this tenant can be protected for at most {HoldDays} days, and then stays until it is lifted. ")
            + $"The provider can allow more with: massif tenant set {domain.Tenant.Name} --hold-days N");
    }

    // While a hold is protected, the provider can neither remove the tenant nor give up the cold store.
    private DateTimeOffset? FindBound(DecisionContext context) =>
        domain.Has(Feature.WholeHolds) && !domain.Tenant.IsDefault && !IsOfProvider(context) ? TimeOf(context).AddDays(HoldDays) : null;

    // A removed channel with its own retention still has events.
    private bool IsKnown(string channel) =>
        channel == "events" || domain.Channels.Any(one => one.Name == channel)
        || (domain.Tenant.Archive ?? domain.Archive)?.Channels.ContainsKey(channel) == true;

    private Rejection? CheckLift(string name, DecisionContext context)
    {
        if (Find(name) is not { } hold) return Rejection.Invalid($"there is no hold {name}");
        if (hold.IsImposed is true && !IsOfProvider(context))
            return new(RejectionCodes.Forbidden, $"the provider has added the hold {name}, and only the provider can lift it");
        if (hold.ProtectedUntil <= TimeOf(context)) return null;
        var keys = hold.Administrators.Select(one => one.Key).ToHashSet();
        if (EarlyRelease.IsApproved(domain, Kind, context.Decision, signer => keys.Contains(EarlyRelease.FingerprintOf(signer))))
            return null;
        var when = hold.ProtectedUntil is { } end ? Invariant($" before {end:u}") : "";
        return new(
            RejectionCodes.Forbidden,
            $"lifting the hold {name}{when} requires an approval rule of at least two administrators, and their signatures. "
            + $"Only the keys count that these had when it was added: {string.Join(", ", hold.Administrators.Select(one => one.Id))}");
    }

    private bool IsOfProvider(DecisionContext context) =>
        domain.Operators.Any(one => one.Id == context.Decision.Signer && one.Tenant is null);

    private LegalHold Create(NewHold hold, string by, DecisionContext context)
    {
        var now = TimeOf(context);
        var isImposed = !domain.Tenant.IsDefault && IsOfProvider(context);
        var ofProvider = EarlyRelease.AdministratorsOf(domain).Where(one => one.Tenant is null).ToList();
        var administrators = (isImposed ? ofProvider : EarlyRelease.AdministratorsOf(domain))
            .Select(one => new HoldAdministrator(one.Id, EarlyRelease.FingerprintOf(one))).ToList();
        var period = hold.For ?? (ofProvider.Count < 2 ? NewHold.SoleAdministratorPeriod : null);
        return new(hold.Name, hold.Since.ToUniversalTime(), by, now, administrators)
        {
            Until = hold.Until?.ToUniversalTime(),
            Channel = hold.Channel,
            Reason = hold.Reason,
            EarlierErasures = findUnfinished(),
            IsImposed = isImposed ? true : null,
            ProtectedUntil = new[] { period is null ? null : KeepPeriod.EndOf(period, now), FindBound(context) }.Min(),
        };
    }
}
