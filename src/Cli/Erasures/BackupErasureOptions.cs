using System.CommandLine;
using Massif.Admin;
using Massif.Backup;
using Massif.Client.Queries;
using Massif.Domain;
using Massif.Query.Erasures;

namespace Massif.Cli;

/// <summary>The options of <c>massif erase</c> that name a backup.</summary>
internal sealed class BackupErasureOptions
{
    private readonly Option<string?> _directory = new("--backup")
    {
        Description = "Also erase from this backup of the domain or the archive, including events that the cores no longer have. "
            + "This extends the backup.",
        HelpName = "DIR",
    };

    private readonly Option<string?> _identity = DomainBackupCommands.IdentityOption();
    private readonly Option<string?> _tenantKeys = DomainBackupCommands.TenantKeysOption();

    public void AddTo(Command command)
    {
        command.Add(_directory);
        command.Add(_identity);
        command.Add(_tenantKeys);
    }

    /// <summary>Adds the events of the backup to those on the cores.</summary>
    /// <returns>All events, and the step that follows their erasure, or the search if there are none.</returns>
    public async Task<(List<EventToErase> Events, Func<Task> FinishAsync)> SearchAsync(
        ParseResult parse, DomainSession session, UserQuery query, ErasurePlan plan, CancellationToken cancel)
    {
        var identity = parse.GetValue(_identity);
        var tenantKeys = parse.GetValue(_tenantKeys) is { } place ? DomainBackupCommands.FullPath(place) : null;
        if (parse.GetValue(_directory) is not { } path)
        {
            if ((identity ?? tenantKeys) is not null) throw Failure.Invalid("--identity and --tenant-keys apply only with --backup.");
            return (plan.Events, () => WarnAsync(session, cancel));
        }

        if (session.FindOperator() is not { Tenant: null, Role: OperatorRole.Admin })
            throw Failure.NotDone("--backup requires an administrator's key of the provider.");
        if (!WholeValues.TryParse(query.Condition!, query.Filter, out var selection, out var error)) throw Failure.Invalid(error);
        var directory = DomainBackupCommands.FullPath(path);
        try
        {
            IErasableBackup backup = EventExport.IsDomainBackup(directory)
                ? new ErasableDomainBackup(session, directory, identity, tenantKeys)
                : new ErasableArchiveBackup(session, directory);
            var erasure = new BackupErasure(session, directory, backup);
            var events = await erasure.AddEventsAsync(selection, plan.Period, plan.Events, cancel);
            return (events, () => FinishAsync(session, directory, erasure, cancel));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or InvalidDataException)
        {
            throw Failure.NotDone($"{directory} cannot be used: {failure.Message.TrimEnd('.')}. Nothing was erased.");
        }
    }

    private static async Task FinishAsync(DomainSession session, string directory, BackupErasure erasure, CancellationToken cancel)
    {
        try
        {
            session.Say(FormattableString.Invariant($"Events removed from {directory}: {await erasure.FinishAsync(cancel)}."));
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or InvalidDataException)
        {
            throw Failure.NotDone(
                $"The erasure is decided, but not finished in {directory}: {failure.Message.TrimEnd('.')}. Run this command again.");
        }
    }

    private static async Task WarnAsync(DomainSession session, CancellationToken cancel)
    {
        if (!await BackupErasure.MayHaveOlderEventsAsync(session, cancel)) return;
        session.Say("WARNING: A backup may still have older events, which the cores have deleted and this search has not reached. "
            + (session.Domain.CopyFor is null ? "Repeat" : "Ask the provider to repeat") + " the command with: --backup DIR");
    }
}
