using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Ledger;
using static System.FormattableString;

namespace Massif.Admin;

/// <summary>Removes a tenant, and waits until the cores have destroyed its data. The same command continues after a failure.</summary>
/// <param name="session">The domain.</param>
/// <param name="name">The name of the tenant.</param>
internal sealed class TenantRemoval(DomainSession session, string name)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250), Longest = TimeSpan.FromMinutes(1);

    private RemovalResponse? _locked; // The report with the most cold objects that the store does not delete.

    private string Again => $"To continue, run again: massif tenant rm {name}";

    /// <summary>Returns the description without the tenant, its nodes and its keys.</summary>
    public static DomainDescription Without(DomainDescription present, DomainTenant tenant)
    {
        var retired = present.Members.Where(node => node.Tenant == tenant.Name)
            .ToDictionary(node => node.Id, node => DomainEdit.Remove(present, node.Id).First(one => one.Id == node.Id));
        var nodes = present.Nodes.Select(node => retired.GetValueOrDefault(node.Id) ?? node with
        {
            Serves = [.. node.Serves.Except([tenant.Name])],
            Draining = [.. node.Draining.Except([tenant.Name])],
        });
        var removed = new DomainTenant(tenant.Number, tenant.Name) { IsRemoved = true };
        return DomainEdit.WithTenants(present, [.. present.Tenants.Select(one => one.Name == tenant.Name ? removed : one)], [.. nodes]);
    }

    /// <summary>Runs the removal.</summary>
    public async Task<ChangeResult> RunAsync(bool yes, CancellationToken cancel)
    {
        TenantChange.RequireProvider(session);
        if (name == DomainTenant.DefaultName) throw Failure.Invalid("The tenant default is the provider's own, and cannot be removed.");
        if (!session.Domain.Tenants.Any(one => one.Name == name && one.IsRemoved)) await RemoveAsync(yes, cancel);
        session.StopIfDryRun($"destroy what is left of {name}");

        using var client = session.Connect();
        var remains = new List<string>();
        var mayDestroyKeys = false;
        try
        {
            if (await RemovedTenants.FindAsync(client, session.Domain, [name], cancel) is [{ IsHeld: true }])
                throw Failure.NotDone($"{name} is removed, but a legal hold keeps its data. See: massif hold ls. {Again}");
            mayDestroyKeys = true;
            remains.AddRange(DestroyKeys());
            remains.AddRange(await EraseEntriesAsync(client, cancel));
        }
        catch (IOException failure)
        {
            remains.Add($"the ledger: {failure.Message}");
        }

        if (!mayDestroyKeys) remains.Add("its key, in this directory and in the key backups, until it is certain that no hold needs it");
        remains.AddRange(await AwaitCoresAsync(client, cancel));
        if (remains.Count > 0)
        {
            var places = remains.Select(place => $"  {place}");
            throw Failure.NotDone([$"{name} is removed, but not all its data is destroyed yet:", .. places, Again]);
        }

        return new(
        [
            $"Done. The cores have destroyed the events, alarms, settings and key of {name}.",
            .. await DescribeRecordsAsync(client, cancel),
            "Its key is also gone from this directory and from the key backups that it has written, so no domain backup and no "
                + "cold object gives its events. Delete any other copy of the key, such as in another administrator's directory.",
            .. DescribeLocked(),
            "This does not reach what its outputs have sent, issued proofs, or the disks of edges, agents and gateways.",
            "Former instances of cores keep its key and data until you delete them: in the directory replaced, and under a warden in "
                + "nodes/.ID/kept-EPOCH.",
            "Domain backups and holders of the ledger keep its alarms and settings until their next run, and backups of the archive its "
                + "events. Their older copies keep these for good.",
            "The ledger keeps its name, the hashes of its events and kept evidence, and the records of holds and erasures.",
        ]);
    }

    private async Task RemoveAsync(bool yes, CancellationToken cancel)
    {
        var tenant = TenantChange.Find(session, name);
        var nodes = session.Domain.Members.Where(node => node.Tenant == name).Select(node => node.Id).ToList();
        var note = nodes.Count == 0 ? "" : $"Stop {string.Join(", ", nodes)} permanently, and delete their data.";
        var change = new DomainChange(session, yes) { Warn = PreviewAsync };
        var result = await change.RunAsync(Without(session.Domain, tenant), [], note, cancel);
        foreach (var line in result.Lines) session.Show(line);
    }

    private async Task PreviewAsync(CancellationToken cancel)
    {
        using var client = session.Connect();
        var own = client.In(name);

        // The cores refuse it too, but only after the user has confirmed.
        if (await own.QueryAsync(HoldApi.List, Empty.Value, cancel) is { Holds: [var hold, ..] })
            throw Failure.NotDone($"The legal hold {hold.Name} prevents the removal. See: massif hold ls --tenant {name}");
        var count = (await own.SearchAsync(new() { Kind = SearchKind.Count }, cancel)).Read()?.Count;
        var events = count is null ? "all events" : Invariant($"the {count:N0} stored events");
        session.Say($"This destroys {events} of {name}, with its alarms, rules and users. Its name can never be used again.");
        if (await own.QueryAsync(EvidenceApi.Status, Empty.Value, cancel) is { Used.Records: > 0 and var records })
            session.Say(Invariant($"Its records of kept evidence ({records:N0}) stay, and become the provider's."));
    }

    /// <summary>Destroys the key in the domain directory and in the key backups that it knows. Returns what remains.</summary>
    private List<string> DestroyKeys()
    {
        var remains = new List<string>();
        var keyring = TenantKeyring.In(session.Home);
        Attempt(keyring.Path, () => keyring.Destroy(name));
        List<TenantKeyBackup> backups = [];
        Attempt($"the backups that {TenantKeyBackup.ListIn(session.Home)} lists", () => backups = TenantKeyBackup.KnownIn(session.Home));
        foreach (var backup in backups)
        {
            Attempt(backup.Path, () => backup.Destroy(name));
            if (backup.Exists) continue;
            remains.Add($"the key backup {backup.Path}: it is missing or not mounted. If it no longer exists anywhere, delete its "
                + $"line in {TenantKeyBackup.ListIn(session.Home)}");
        }

        return remains;

        void Attempt(string place, Action destroy)
        {
            try
            {
                destroy();
            }
            catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
            {
                remains.Add($"its key in {place}: {failure.Message}");
            }
        }
    }

    private async Task<string[]> DescribeRecordsAsync(VotingClient client, CancellationToken cancel)
    {
        try
        {
            var count = (await new EvidenceClient(client).ListAsync(null, cancel)).Count(record => record.Tenant == name);
            if (count == 0) return [];
            return
            [
                Invariant($"Its records of kept evidence ({count:N0}) are the exception to all of this: the cores and ")
                    + "the domain backups keep their alarms and events until you release them. See: massif evidence ls",
            ];
        }
        catch (EvidenceException unknown)
        {
            throw Failure.NotDone([$"{name} is removed, but it may have left kept evidence. {unknown.Message}", Again]);
        }
    }

    private IEnumerable<string> DescribeLocked()
    {
        if (_locked is not { LockedObjects: { } count }) yield break;
        var cause = _locked.LockedUntil is { } until ? Invariant($"They are locked until {until:u}") : "It refuses to delete them";
        yield return Invariant($"The cold store keeps {count:N0} objects below tenants/{name}. {cause}, and the cores keep trying.");
    }

    /// <summary>Erases the bodies of the tenant's ledger entries. Returns what remains.</summary>
    private async Task<List<string>> EraseEntriesAsync(VotingClient client, CancellationToken cancel)
    {
        var ledger = new LedgerClient(client, session.Domain);
        var reader = await ledger.OpenAsync(await ledger.GetCheckpointAsync(cancel), cancel);
        var (indexes, earlier) = (new SortedSet<long>(), await FindEarlierRecordsAsync(reader, cancel));
        await foreach (var (index, leaf) in reader.ReadLeavesAsync(0, cancel))
        {
            if (leaf.IsErasable && leaf.Tenant == name) indexes.Add(index);
            indexes.ExceptWith(await reader.ReadTargetsAsync(leaf, cancel));
        }

        try
        {
            foreach (var some in indexes.Chunk(Erasure.IndexesMax))
                await session.DecideAsync(Leaf.LedgerDecision, $"{new Erasure(some) { Tenant = name }}", cancel);
            foreach (var some in earlier.Chunk(Erasure.IndexesMax))
                await session.DecideAsync(Leaf.LedgerDecision, $"{new Erasure(some) { Tenant = DomainTenant.DefaultName }}", cancel);
        }
        catch (OperationException refusal) when (refusal.Kind == FailureKind.NotDone)
        {
            return [.. refusal.Lines.Select(line => $"the ledger: {line}")];
        }

        // A core signs the next checkpoint only after it has deleted the bodies, or while it is checking its copy.
        var copies = await ledger.GetCopiesAsync((await ledger.GetCheckpointAsync(cancel)).Head, cancel);
        return [.. copies.Where(copy => !copy.IsCurrent).Select(copy => $"{copy.Core}: it has not confirmed the erasure in its ledger")];
    }

    /// <summary>Returns the tenant's audit records from below feature level 5, whose leaves are the provider's.</summary>
    private async Task<List<long>> FindEarlierRecordsAsync(LedgerReader reader, CancellationToken cancel) => await reader
        .ReadAsync(0, leaf => leaf is { Kind: LeafKind.Audit, NamesTenant: false }, cancel)
        .Where(entry => entry.Body is { } body && AuditRecord.Read(body.Data.Span)?.FindTenant() == name)
        .Select(entry => entry.Index).ToListAsync(cancel);

    /// <summary>Waits until every core has destroyed the rest. Returns what remains.</summary>
    private async Task<List<string>> AwaitCoresAsync(VotingClient client, CancellationToken cancel)
    {
        var (cores, path) = (new BackupClient(client), RemovalApi.Get.PathFor(new(name)));
        var hasBegunEpoch = false;
        for (var began = session.Time.GetTimestamp(); ; await Task.Delay(Pause, session.Time, cancel))
        {
            var responses = await Task.WhenAll(session.Domain.Replicas.Select(async core =>
                (core.Id, Left: (await cores.GetAsync(core.Id, path, cancel)).As<RemovalResponse>())));
            var remains = responses.Select(one => Describe(one.Id, one.Left)).OfType<string>().ToList();
            _locked = responses.Select(one => one.Left).Where(left => left?.LockedObjects > 0).MaxBy(left => left!.LockedObjects);
            if (remains.Count == 0 || session.Time.GetElapsedTime(began) > Longest) return remains;
            if (hasBegunEpoch || responses.Count(one => one.Left is { NeedsEpoch: true }) < client.Options.OneCorrect) continue;

            session.Say($"The cores keep the first state of an epoch, so they need one more to forget {name}.");
            await new DomainChange(session, yes: true).RunAsync(DomainEdit.Next(session.Domain, session.Domain.Nodes), [], "", cancel);
            hasBegunEpoch = true;
            began = session.Time.GetTimestamp();
        }

        static string? Describe(string core, RemovalResponse? left) => left switch
        {
            null => $"{core}: it has not confirmed the removal, and destroys its copy when it has caught up",
            { Remains: [] } => null,
            _ => $"{core}: {string.Join(", ", left.Remains)}",
        };
    }
}
