using System.Text;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>What one core expects from a change.</summary>
/// <param name="Core">The core.</param>
/// <param name="Preview">Its own word; null if it is unknown.</param>
/// <param name="Error">Why it is unknown.</param>
internal sealed record CorePreview(string Core, ArchivePreview? Preview, string? Error);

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
    // After an earlier change, the cores reopen their archives within seconds.
    private static readonly TimeSpan OpenTimeout = TimeSpan.FromSeconds(5), Interval = TimeSpan.FromMilliseconds(250);

    private int Faults => session.Domain.Quorums.Faults;

    /// <summary>Has every core try a description, which changes nothing.</summary>
    public static async Task<IReadOnlyList<CorePreview>> PreviewAsync(
        DomainSession session, DomainDescription next, CancellationToken cancel)
    {
        var client = new BackupClient(session.Cores);
        var text = Encoding.UTF8.GetBytes(DomainText.Of(next));
        var began = TimeProvider.System.GetTimestamp();
        return await Task.WhenAll(session.Domain.Replicas.Select(async core =>
        {
            var response = await client.PostAsync(core.Id, ColdApi.Preview.Path, text, cancel);
            while (response.IsTransient && TimeProvider.System.GetElapsedTime(began) < OpenTimeout)
            {
                await Task.Delay(Interval, cancel);
                response = await client.PostAsync(core.Id, ColdApi.Preview.Path, text, cancel);
            }

            return response.As<ArchivePreview>() is { } preview && preview.Keeps?.HasValidDays() != false
                ? new CorePreview(core.Id, preview, null)
                : new CorePreview(core.Id, null, response.Error ?? "its response is malformed");
        }));
    }

    /// <summary>Works out the new section, and what it means for each core.</summary>
    public async Task<ArchivePlan> PlanAsync(CancellationToken cancel)
    {
        var domain = session.Domain;
        if (!domain.Has(Feature.DomainArchive))
            throw Failure.NotDone(Feature.DomainArchive.UpgradeMessage("Archive settings of the domain require"));
        var adoption = domain.Archive is null ? await ArchiveAdoption.ReadAsync(session, cancel) : null;
        var archive = edit.ApplyTo(domain.Archive ?? adoption!.Archive, domain);
        var setsAllDays = edit is { Days: not null, Channel: null } && archive.Channels.Count == 0;
        if (adoption?.LockRisk is { } risk && !setsAllDays && !force) throw Failure.NotDone($"Nothing was changed: {risk}.");
        var next = DomainEdit.Keep(domain, archive);
        if (DomainChange.Errors(domain, next) is [_, ..] errors) throw Failure.Invalid(errors);

        // The first note is about the retention that the user has just replaced.
        var notes = adoption?.Notes.Skip(setsAllDays ? 1 : 0) ?? [];
        return new(archive, archive != domain.Archive, next.ArchiveShortened, [.. notes], await PreviewAsync(session, next, cancel));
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
            return new("The domain already has these settings." + (edit.Secrets().Count > 0 ? " The cores were given the keys." : ""));
        }

        RequireUsable(plan);
        var change = new DomainChange(session, yes) { BeforeSigning = GiveKeysAsync, IsQuiet = isQuiet };
        return await change.RunAsync(DomainEdit.Keep(session.Domain, plan.Archive), [], "", cancel);
    }

    private void RequireUsable(ArchivePlan plan)
    {
        var silent = plan.Cores.Where(core => core.Preview is null).ToList();
        if (plan.Cores.Count - silent.Count <= Faults)
            throw Failure.NotDone("Nothing was changed: too few cores have said what the change means for them. See: massif status");
        if (!force && plan.Cores.Any(core => core.Preview?.Uncataloged is not null))
        {
            throw Failure.NotDone("Nothing was changed: the store has history of this domain that is older than the retention. "
                + "Raise --days to keep it, or add --force to delete it.");
        }

        var isNewStore = plan.Archive.Cold is { } store && store.Location() != session.Domain.Archive?.Cold?.Location();
        var failing = plan.Cores.Where(core => core.Preview is null ? isNewStore : core.Preview.StoreError is not null).ToList();
        if (failing.Count == 0 || (force && failing.Count <= Faults)) return;
        throw Failure.NotDone(
            $"Nothing was changed: {string.Join(", ", failing.Select(core => core.Core))} did not confirm access to the store. "
            + "Credentials and mounts belong on each machine; see docs/operate/cold-tier.md."
            + (failing.Count <= Faults ? " To continue without that, add --force." : ""));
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
