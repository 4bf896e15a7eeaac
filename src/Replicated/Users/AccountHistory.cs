using Massif.Contracts;
using Massif.Domain;
using Massif.Replicated.Modules;

namespace Massif.Replicated.Users;

/// <summary>Adds the <see cref="AccountAction"/> records of team consoles to the history of the account's tenant.</summary>
/// <param name="state">The default tenant's state.</param>
internal sealed class AccountHistory(ModuleSet state)
{
    private const string ConsolePrefix = DomainTrust.ConsoleRole + "/";

    /// <summary>Returns whether a record is a well-formed account action that this claimant may make.</summary>
    public bool Accepts(string claimant, AuditRecord record) =>
        AccountAction.All.Contains(record.Action) && state.Domain.Has(Feature.Accounts)
        && claimant.StartsWith(ConsolePrefix, StringComparison.Ordinal)
        && record.Details?.GetValueOrDefault("account") is { } account
        && new[] { account, record.User, record.Details.GetValueOrDefault("creator") }.All(IsAccountOrAbsent);

    /// <summary>Records an account action at an agreed time, and ignores other records.</summary>
    public void Add(string claimant, AuditRecord record, long time)
    {
        if (!Accepts(claimant, record)) return;
        var (console, (named, account)) = (claimant[ConsolePrefix.Length..], DomainTenant.Split(record.Details!["account"]));
        var tenant = state.Domain.AllOperators().FirstOrDefault(one => one.Id == console)?.Tenant ?? named;

        // A console keeps its records while the cores are down.
        var isLate = DateTimeOffset.UnixEpoch.AddTicks(time / 100) - record.Time > TimeSpan.FromMinutes(1);
        var change = Change.Of(
            $"{AccountAction.HistoryKind}.{record.Action}", ("account", account), ("creator", record.Details.GetValueOrDefault("creator")),
            ("at", isLate ? record.Time : null));
        state.WithTenants.FirstOrDefault(one => one.Domain.Tenant.Name == tenant)?.History
            .RecordAutomatic(record.User is { } user ? $"{console}/{user}" : console, time, [change], AccountAction.HistoryKind);
    }

    private static bool IsAccountOrAbsent(string? name) => name is null || Person.IsName(DomainTenant.Split(name).Name);
}
