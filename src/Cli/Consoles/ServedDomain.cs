using Massif.Admin;
using Massif.Client;
using Massif.Domain;
using Massif.WebConsole;
using Massif.WebConsole.Access;

namespace Massif.Cli;

/// <summary>One domain of a running console, with what outlives the restart for a new epoch.</summary>
internal sealed class ServedDomain(DomainSession session) : IDisposable
{
    private readonly NSec.Cryptography.Key? _key = session.FindKey();

    public DomainSession Session => session;

    public AuditQueue Audit { get; } = new(TimeProvider.System);

    /// <summary>Gets the key for decisions; null if the directory has none that the domain knows.</summary>
    public SigningKey? Key =>
        _key is not null && session.Domain.AllOperators().FirstOrDefault(known => known.Key.Equals(_key.PublicKey)) is { } owner
            ? new(session.View!, owner.Id, _key)
            : null;

    public bool LacksTenant => session.Domain.FindTenant(session.Tenant) is null;

    /// <summary>Follows the domain to its current epoch, if the console cannot start with an earlier one.</summary>
    public async Task PrepareAsync(CancellationToken cancel)
    {
        if (session.Domain.HasWardens || LacksTenant || session.FloorError is not null) await session.CatchUpAsync(cancel);
        session.WarnIfOverdue();
    }

    /// <summary>Returns the settings of a console with those of this domain in its current epoch.</summary>
    public ConsoleOptions Describe(ConsoleOptions console) => console with
    {
        Client = session.Client with { OnSlow = null },
        Key = Key,
        Domain = session.View,
        FloorError = session.FloorError,
        Audit = Audit,
        Home = session.Home,
        Assets = session.Tenant == DomainTenant.DefaultName ? Path.Combine(session.Home, AssetFile.Name) : null,
        OwnRules = KnownRules.OrOwn(session.Directory, null),
    };

    public void Dispose() => _key?.Dispose();
}
