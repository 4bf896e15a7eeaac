using Massif.Client;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>A change of the section <c>archive</c> that is not signed yet.</summary>
/// <param name="Archive">The new section.</param>
/// <param name="Changed">Whether it differs from the current one.</param>
/// <param name="Shortened">What it gives up.</param>
/// <param name="Notes">Where settings that the user did not give come from.</param>
/// <param name="Cores">What each core expects.</param>
internal sealed record ArchivePlan(
    DomainArchive Archive, bool Changed, IReadOnlyList<string> Shortened, IReadOnlyList<string> Notes, IReadOnlyList<CorePreview> Cores);

/// <summary>Changes the retention and the cold store of a domain.</summary>
/// <param name="session">The domain.</param>
/// <param name="edit">The change.</param>
/// <param name="force">Whether up to f cores may be unable to use a new store, and its older objects may be deleted.</param>
internal sealed class ArchiveChange(DomainSession session, ArchiveEdit edit, bool force)
{
    /// <summary>Gets the tenant whose retention changes. Only the default one has a cold store.</summary>
    public required string Tenant { get; init; }

    private int Faults => session.Domain.Quorums.Faults;

    /// <summary>Works out the new section, and what it means for each core.</summary>
    public async Task<ArchivePlan> PlanAsync(CancellationToken cancel)
    {
        var domain = session.Domain;
        if (session.FindOperator()?.Tenant is not null) throw Failure.NotDone("Only the provider can change a retention.");
        if (Tenant != DomainTenant.DefaultName) return await PlanForTenantAsync(cancel);
        var adoption = domain.Archive is null ? await ArchiveAdoption.ReadAsync(session, cancel) : null;
        var archive = edit.ApplyTo(domain.Archive ?? adoption!.Archive, domain);
        var setsAllDays = edit is { Days: not null, Channel: null } && archive.Channels.Count == 0;
        if (adoption?.LockRisk is { } risk && !setsAllDays && !force) throw Failure.NotDone($"Nothing was changed: {risk}.");
        var next = DomainEdit.Keep(domain, archive);
        if (DomainChange.Errors(domain, next) is [_, ..] errors) throw Failure.Invalid(errors);

        // The first note is about the retention that the user has just replaced.
        var notes = adoption?.Notes.Skip(setsAllDays ? 1 : 0) ?? [];
        var cores = await ArchiveTrial.PreviewAsync(session, next, cancel);
        return new(archive, archive != domain.Archive, next.ArchiveShortened, [.. notes], cores);
    }

    /// <summary>Gives the cores the keys and signs the change, or writes a proposal if it needs approval.</summary>
    /// <param name="plan">The result of <see cref="PlanAsync"/>.</param>
    /// <param name="yes">Whether the user has agreed in advance.</param>
    /// <param name="isQuiet">Whether standard output is reserved for JSON.</param>
    /// <param name="cancel">Ends the waiting; the change may still happen.</param>
    public async Task<ChangeResult> ApplyAsync(ArchivePlan plan, bool yes, bool isQuiet, CancellationToken cancel)
    {
        if (!plan.Changed)
        {
            session.StopIfDryRun();
            await GiveKeysAsync(cancel);
            return new($"The {(Tenant == DomainTenant.DefaultName ? "domain" : "tenant")} already has these settings."
                + (edit.Secrets().Count > 0 ? " The cores were given the keys." : ""));
        }

        ArchiveTrial.RequireUsable(session, plan.Archive, plan.Cores, force);
        var change = new DomainChange(session, yes) { BeforeSigning = GiveKeysAsync, IsQuiet = isQuiet };
        return await change.RunAsync(NextWith(plan.Archive), [], "", cancel);
    }

    // A tenant without its own retention starts from the domain's, and no longer follows it afterward.
    private async Task<ArchivePlan> PlanForTenantAsync(CancellationToken cancel)
    {
        var own = TenantChange.Find(session, Tenant).Archive;
        var archive = edit.ApplyTo(own ?? (session.Domain.Archive ?? DomainArchive.Default) with { Cold = null }, session.Domain);
        var next = NextWith(archive);

        // The rest of a preview is about the default tenant.
        var cores = from core in await ArchiveTrial.PreviewAsync(session, next, cancel)
                    select core.Preview is { Keeps: not null } preview
                        ? core with { Preview = new() { Keeps = archive, Expired = preview.Expired, SharedChannels = SharedIn(preview) } }
                        : core;
        return new(archive, archive != own, next.ArchiveShortened, [], [.. cores]);

        List<string> SharedIn(ArchivePreview preview) =>
            [.. preview.SharedChannels.Where(channel => channel.StartsWith($"{Tenant}/", StringComparison.Ordinal))];
    }

    private DomainDescription NextWith(DomainArchive archive)
    {
        var domain = session.Domain;
        if (Tenant == DomainTenant.DefaultName) return DomainEdit.Keep(domain, archive);
        var tenants = domain.Tenants.Select(tenant => tenant.Name == Tenant ? tenant with { Archive = archive } : tenant);
        return DomainEdit.WithTenants(domain, [.. tenants]);
    }

    // Before the signature, so that no description names a key that only this machine has.
    private async Task GiveKeysAsync(CancellationToken cancel)
    {
        if (edit.Secrets() is not [_, ..] keys) return;
        var client = new ColdKeyClient(session.Cores);
        var cores = session.Domain.Replicas;
        var errors = await Task.WhenAll(cores.Select(core => client.GiveAsync(core.Id, keys, cancel)));
        if (errors.Count(error => error is null) > Faults) return; // The others fetch them from a correct one of these.
        throw Failure.NotDone(cores.Zip(errors).Where(one => one.Second is not null).Select(one => $"{one.First.Id}: {one.Second}"))
            .With("Too few cores have stored the key. Nothing was changed.");
    }
}
