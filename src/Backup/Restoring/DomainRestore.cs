using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Provisioning;
using Massif.Reb.Protocol;
using static System.FormattableString;

namespace Massif.Backup;

/// <summary>The options of <c>massif domain restore</c>.</summary>
/// <param name="Directory">The full path of the backup.</param>
/// <param name="Identity">The full path of the identity file; null for none.</param>
/// <param name="SkipsDamaged">Whether to restore what is intact of a damaged backup.</param>
internal sealed record RestoreOptions(string Directory, string? Identity, bool SkipsDamaged)
{
    /// <summary>Gets the nodes that get new keys.</summary>
    public IReadOnlyCollection<string> Lost { get; init; } = [];

    /// <summary>Gets whether all nodes get new keys.</summary>
    public bool NewKeys { get; init; }

    /// <summary>Gets whether to skip the confirmation.</summary>
    public bool Yes { get; init; }

    /// <summary>Gets the cold store in which to look for newer objects; null to look through the cores.</summary>
    public ColdSettings? Store { get; init; }

    /// <summary>Gets how this machine reaches a store that was not named; null for the defaults.</summary>
    public ColdSettings? Access { get; init; }

    /// <summary>Gets keys of the cold store.</summary>
    public IReadOnlyList<byte[]> StoreKeys { get; init; } = [];

    /// <summary>Gets descriptions from after the backup, whose cores may have signed newer cold objects.</summary>
    public IReadOnlyList<DomainDescription> Descriptions { get; init; } = [];

    /// <summary>Gets whether the cold store is not used.</summary>
    public bool WithoutCold { get; init; }

    /// <summary>Gets whether the cores may keep less than those of the lost domain, or lack a cold key.</summary>
    public bool Force { get; init; }

    /// <summary>Gets the full path of the backup of the tenants' keys; null for the default place.</summary>
    public string? TenantKeys { get; init; }

    /// <inheritdoc cref="TenantKeyPlaces.Lost"/>
    public IReadOnlyList<string> LostKeys { get; init; } = [];

    public TenantKeyPlaces FindKeyPlaces(DomainSession session) => new(TenantKeys, session.Home) { Lost = LostKeys };

    /// <summary>Returns the keys in a backup, which begin with the current one, and then those that were given.</summary>
    public IReadOnlyList<byte[]> ColdKeysWith(OpenBackup backup) =>
        [.. backup.ColdKeys.Concat(StoreKeys).DistinctBy(ColdKeys.FingerprintOf)];
}

/// <summary>Restores a domain whose cores have no state: a recovery from the backup's state, and then the upload of the rest.</summary>
/// <remarks>Every step can be repeated, so the same command continues an interrupted restore.</remarks>
internal sealed class DomainRestore(DomainSession session, OpenBackup backup, RestoreOptions options)
{
    /// <summary>Returns the options of the restore that a proposal has just begun; null if it was no restore.</summary>
    public static RestoreOptions? FindBegun(DomainSession session, SignedText proposal) =>
        PendingRestore.Read(session) is { } pending && proposal.Kind == DecisionKind.Domain && proposal.Epoch == pending.Epoch
        && DomainDescription.Parse(proposal.Text).Domain?.RestartState?.ToString() == pending.State
            ? new(pending.Directory, pending.Identity, pending.SkipsDamaged)
            {
                WithoutCold = pending.WithoutCold,
                TenantKeys = pending.TenantKeys,
                LostKeys = pending.LostKeys ?? [],
            }
            : null;

    /// <summary>Runs the restore. Returns whether it is complete.</summary>
    /// <exception cref="IOException">It cannot begin or continue.</exception>
    public async Task<bool> RunAsync(CancellationToken cancel)
    {
        foreach (var step in backup.Later.Where(step => step.Domain.Epoch > session.Domain.Epoch)) session.Take(step.Text);
        if (options.Lost.FirstOrDefault(id => session.Domain.Members.All(node => node.Id != id)) is { } unknown)
            throw Failure.Invalid($"The domain has no node {unknown}.");
        using (var client = new RestartClient(session.Client))
            await RestartDelivery.ResumeAsync(session, client, options.Lost, cancel);
        if (PendingRestore.Read(session) is { } pending && await pending.HasBegunAsync(session, cancel))
            session.Show(Invariant($"Continuing the restore that began epoch {pending.Epoch + 1}."));
        else
            await BeginAsync(cancel);
        session.StopIfDryRun("upload the rest of the backup");
        var newer = PendingRestore.Read(session)?.Newer ?? NewerHistory.None;
        var plan = newer.PlanFor(backup.Manifest, DomainTenant.DefaultName);
        var ofTenants = session.Domain.PresentTenants().Skip(1)
            .ToDictionary(tenant => tenant.Name, tenant => newer.PlanFor(backup.Manifest, tenant.Name));
        var manifest = backup.Manifest;
        var state = new ResumedState(manifest.Point, manifest.Attestation.Time, plan.LastPosition, manifest.Redactions);
        new PendingRecoveries(session.Home).ForgetAfter(state.Time);
        var later = new LaterDecisions(session, [state]);
        var hasEvents = await UploadAsync(later);
        var isErased = await later.FinishAsync(cancel);
        if (later.HasLateHolds) hasEvents = await UploadAsync(null); // The cores may have refused held events as expired.
        if (hasEvents && isErased) PendingRestore.Delete(session);
        foreach (var line in backup.Manifest.Gaps().Concat(newer.DescribeLeftOut(backup.Manifest))) session.Say(line);

        // The last events of each channel had not been uploaded. A hole before a later object means that an object is lost.
        var hasLostObjects = ofTenants.Values.Append(plan).SelectMany(own => own.Holes([])).Any(hole => hole.After is not null);
        var isWhole = hasEvents && isErased && backup.Manifest.Gaps().Count == 0 && newer.LeftOut == 0 && !hasLostObjects;
        session.Show(isWhole ? "The domain is restored." : "The domain is running, but the restore is incomplete.");
        if (await StrandedNodes.DescribeAsync(session.Cores, session.Domain, session.DescriptionFile, cancel) is { } advice)
            session.Say(advice);
        if (session.FloorError is not null)
        {
            session.Show(
                Invariant($"The domain is at feature level {session.Domain.FeatureLevel}, so most commands need an upgrade first. ")
                + $"Run: {Features.UpgradeCommand}");
        }

        session.Show(
            "The ledger has a new origin. Keep the old policy for earlier proofs, and run: massif ledger policy --out FILE");
        return isWhole;

        Task<bool> UploadAsync(LaterDecisions? first) =>
            new RestoreUpload(session, backup, options, plan) { Replacements = newer.Replacements, Tenants = ofTenants, Later = first }
                .RunAsync(cancel);
    }

    private async Task BeginAsync(CancellationToken cancel)
    {
        string[] replaced = [.. options.NewKeys ? session.Domain.Members.Select(node => node.Id) : options.Lost.Distinct()];
        await new EmptyCores(session, backup, replaced).RequireAsync(cancel);
        var newer = options.WithoutCold ? NewerHistory.None : await NewerHistory.FindAsync(session, backup, options, cancel);
        var erasures = session.Domain.Has(Feature.Erasure)
            ? await LaterErasures.FindAsync(session, backup, options, newer.Timeline, cancel)
            : new([], [], []);
        if (erasures.Replacements.Count > 0)
            newer = newer with { Replacements = [.. erasures.Replacements.Select(one => one.ToLine())] };
        var id = session.ReadKey().Id;
        var made = new List<NewNode>();
        try
        {
            foreach (var node in replaced)
            {
                made.Add(NewNode.InPlaceOf(session.Domain.Find(node)!, session.Directory.NodeText(node)
                    ?? throw new BackupException($"nodes/{node}/node.yaml is missing in {session.Home}. Copy the configuration of "
                        + $"{node} there; the new node starts with it")));
            }

            var (present, state) = (session.Domain, backup.State.For(session.Domain.Quorums));
            var nodes = made.Aggregate(present.Nodes, (all, one) => DomainEdit.Add(all, one.Node with { Since = present.Epoch + 1 }));
            var notes = backup.Manifest.Attestation.ToNotes().ToList();
            if (newer.Objects.Count > 0 || newer.Tenants is not null)
                notes.Add(FeedContinuation.NoteOf(newer.PlanFor(backup.Manifest, DomainTenant.DefaultName).LastPosition));
            var operators = LaterOperators.Find(present, [newer.Newest, .. options.Descriptions], id);
            var next = DomainEdit.Restart(present, nodes, Digest.Of(state.Span), id, notes, operators);
            if (operators is not null && DomainChange.Errors(present, next) is [var error, ..])
            {
                session.Say($"WARNING: the later changes of operators cannot be repeated ({error}). Repeat them after the restore.");
                next = DomainEdit.Restart(present, nodes, Digest.Of(state.Span), id, notes);
            }

            if (!options.Force) await RequireRetentionAsync(next, made, newer.LaterArchive ?? present.Archive, cancel);
            ListKeys(next);
            foreach (var line in erasures.Lines) session.Show(line);
            foreach (var (tenant, hold) in new SavedHolds(session).Read(backup.Manifest.Attestation.Time))
                session.Show($"The restore adds the later hold {hold.Name} of {tenant} again.");
            foreach (var line in newer.DescribeLeftOut(backup.Manifest).SkipLast(1)) session.Say(line);
            session.StopIfDryRun(DomainDifference.Between(present, next).Prepend($"restore the domain from {options.Directory}"));
            foreach (var note in erasures.Notes) new SavedErasures(session.Home).Add(note);
            new PendingRestore(present.Epoch, $"{next.RestartState}", options.Directory, options.Identity, options.SkipsDamaged)
            {
                Newer = newer,
                WithoutCold = options.WithoutCold,
                TenantKeys = options.TenantKeys,
                LostKeys = options.LostKeys is [] ? null : options.LostKeys,
            }.Write(session);
            using var client = new RestartClient(session.Client);
            var delivery = new RestartDelivery(session, client, next, state, new Dictionary<string, string>());
            var change = new DomainChange(session, options.Yes) { Send = delivery.SendAsync, OnProposed = delivery.Keep };
            foreach (var line in (await change.RunAsync(next, made, "", cancel)).Lines) session.Show(line);
            if (replaced.Length > 0) session.Say($"Start {string.Join(", ", replaced)} from {Path.Combine(session.Home, "nodes")}.");
            if (replaced.Length > 0) session.Say("First repeat the changes that were made to node.yaml on their old machines.");
            if (!delivery.IsFollowed && next.Members.Any(node => node.Since < next.Epoch && node.Role != NodeRole.Core))
            {
                session.Say($"Copy {session.DescriptionFile} into the directory of each node that keeps its keys, and restart it.");
                session.Say(Recovery.WardenAdvice);
            }

            if (!delivery.IsFollowed && !backup.State.Fleet.Roster.Agents.IsEmpty) session.Say(Recovery.AgentAdvice);
            if (delivery.Staying.Count < next.Quorums.Available)
                throw Failure.NotDone("The restore is not finished. When the new cores are running, run this command again.");
        }
        finally
        {
            foreach (var node in made) node.Dispose();
        }
    }

    // Unlike in any other change, no core stays that needs the older events, so the cores would delete their cold objects.
    private async Task RequireRetentionAsync(DomainDescription next, List<NewNode> made, DomainArchive? latest, CancellationToken cancel)
    {
        var keeps = backup.Manifest.Retention ?? latest;
        if (keeps is null) return;
        if (latest is not null)
        {
            var wasShortened = DomainDescription.Parse(backup.Manifest.Description).Domain!.Archive?.ShorterIn(latest).Any() is true;
            keeps = wasShortened ? latest : keeps.AtLeast(latest);
        }

        var reported = ArchiveCoverages.Of(await session.Cores.GetStatusAsync(cancel));
        if (SpanGuard.FindShortening(session, keeps with { Cold = null }, reported, next, made) is not { } shortening) return;
        throw new BackupException($"the lost domain kept events for longer: {shortening}. Nothing was changed. Set these days under "
            + "core.archive in the node.yaml of each core, and restart it. To let the older events expire, add --force");
    }

    private void ListKeys(DomainDescription next)
    {
        session.Show($"The backup has {BackupSummary.Of(backup.Manifest).Contents()}.");
        foreach (var gap in backup.Manifest.Gaps()) session.Say($"WARNING: {gap}");
        session.Show("The restore reinstates these keys and accounts. It repeats the later revocations that this directory has recorded. "
            + "Repeat any others, such as those made in a console:");
        foreach (var line in ReinstatedAccess.List(next, backup.State)) session.Show($"  {line}");
        foreach (var line in ReinstatedAccess.DescribeUnknown(next, backup.Manifest.Attestation.Time)) session.Show(line);
    }
}
