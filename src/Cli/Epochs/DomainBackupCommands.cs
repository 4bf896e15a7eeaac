using System.CommandLine;
using System.Globalization;
using Massif.Admin;
using Massif.Backup;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Cli;

/// <summary><c>massif domain backup</c> and <c>massif domain restore</c>.</summary>
internal static class DomainBackupCommands
{
    private const int MaxKeepDays = 36_500; // As for the archive.

    public static Command CreateBackup()
    {
        var directory = new Argument<string>("DIR") { Description = "A new or empty directory, or an earlier backup of this domain." };
        var recipients = RecipientOption.Create("--recipient");
        var verify = new Option<bool>("--verify")
        {
            Description = "Also replace damaged files, and check the cold objects that the backup refers to in their store.",
        };
        var coldEvents = new Option<string?>("--cold-events")
        {
            Description = "Copy the cold events, or only refer to their objects. Default: copy, unless Object Lock protects them.",
        };
        coldEvents.AcceptOnlyFromAmong("copy", "refer");
        var keepDays = new Option<int?>("--keep-days")
        {
            Description = "Remove events that are older than this from the backup, once the cores no longer have them. Default: never.",
            HelpName = "N",
        };
        var tenantKeys = TenantKeysOption();
        var store = new ColdStoreOptions(isRequired: false);
        var json = new Option<bool>("--json") { Description = "Print one JSON object." };
        var command = new Command(
            "backup",
            "Back up the replicated state, the events, the ledger and kept evidence of a running domain. A later run copies only what " +
            "is new. Without --recipient, only the evidence key and the cold keys are encrypted, for this administrator's key. " +
            "This requires the role admin.\n\n" +
            "Exit status:\n0: The backup is complete.\n1: It has a gap, or the run failed and left the previous backup as it was.\n" +
            "2: Invalid arguments or configuration.")
        {
            directory, recipients, verify, coldEvents, keepDays, tenantKeys, json,
        };
        store.AddTo(command);
        command.Validators.Add(result =>
        {
            if (result.GetResult(keepDays)?.Tokens is [{ Value: var text }] && !IsDays(text))
                result.AddError($"--keep-days is {text}; allowed: 1 to {MaxKeepDays}.");
        });
        command.Bind(async (parse, session, cancel) =>
        {
            var options = new BackupOptions(FullPath(parse.GetValue(directory)!), parse.GetValue(recipients)!, parse.GetValue(verify))
            {
                ColdEvents = parse.GetValue(coldEvents) is { } choice ? Enum.Parse<ColdEvents>(choice, ignoreCase: true) : ColdEvents.Auto,
                KeepDays = parse.GetValue(keepDays),
                TenantKeys = parse.GetValue(tenantKeys) is { } place ? FullPath(place) : null,
                Store = store.Read(parse),
                Access = store.ReadAccess(parse),
                StoreKeys = store.ReadKeys(parse),
            };
            if (!options.Verifies && (options.Store is not null || options.StoreKeys.Count > 0))
                throw Failure.Invalid("--store and --key apply only with --verify.");
            return await GuardAsync("The backup failed", async () =>
            {
                RequireAdmin(session);
                using var key = session.FindKey()!;
                var summary = await new DomainBackup(session, key, options).RunAsync(cancel);
                var copied = BackupSummary.Count(summary.Copied ?? 0, "event", "events");
                var text = $"Copied {copied}. {options.Directory} has {summary.Contents()}.";
                if (summary.TenantKeys is { } keys)
                    text += $"\nThe tenants' keys are verified in {keys}. Keep that too: without it, their events cannot be restored.";
                return Print(parse, session, summary, parse.GetValue(json), text);
            });
        });
        return command.WithExamples(
            "massif domain backup /mnt/backup/massif --recipient \"$(age-keygen -y backup.key)\"",
            "massif domain backup /mnt/backup/massif --verify");
    }

    public static Command CreateRestore(Option<bool> yes)
    {
        var directory = new Argument<string>("DIR") { Description = "A directory that \"massif domain backup\" wrote." };
        var identity = IdentityOption();
        var verify = new Option<bool>("--verify")
        {
            Description = "Only check the backup, and the cold objects that it refers to in their store. This needs no running node.",
        };
        var json = new Option<bool>("--json") { Description = "With --verify, print one JSON object." };
        var lost = new Option<string[]>("--lost") { Description = "A node that gets new keys. Repeatable.", HelpName = "ID" };
        var newKeys = new Option<bool>("--new-keys") { Description = "Give all nodes new keys." };
        var skip = new Option<bool>("--skip-damaged") { Description = "Restore what is intact of a damaged backup." };
        var store = new ColdStoreOptions(isRequired: false);
        var tenantKeys = TenantKeysOption();
        var lostKeys = new Option<string[]>("--lost-key")
        {
            Description = "Go on without the history of this tenant, or all, if its key is missing. Repeatable.",
            HelpName = "TENANT",
        };
        var domain = OperatorAccess.DomainOption();
        var descriptions = new Option<string[]>("--description")
        {
            Description = "A description from after the backup that the cold store lacks. Its cores' signatures count. Repeatable.",
            HelpName = "FILE",
        };
        var withoutCold = new Option<bool>("--without-cold")
        {
            Description = "Do not use the cold store. Its events that are newer than the backup can then never be adopted.",
        };
        var force = new Option<bool>("--force")
        {
            Description = "Restore even if a cold key is missing, or the cores keep fewer days than the lost ones did.",
        };
        var command = new Command(
            "restore",
            "Restore a domain whose cores have all lost their data. First restore the nodes with \"massif restore\" and start them, or " +
            "give them new keys. The whole backup is verified before anything changes, and a domain that is alive is never rolled back. " +
            "The cores also adopt the cold objects that are newer than the backup. " +
            "If the command is interrupted, run it again.\n\n" +
            "Exit status:\n0: The domain is restored, or the backup is complete.\n1: The backup is invalid or has a gap, newer cold " +
            "objects are lost or left out, or the restore is not finished.\n" +
            "2: Invalid arguments or configuration.\n6: A proposal was written, which needs approval.")
        {
            directory, identity, verify, json, lost, newKeys, skip, descriptions, withoutCold, force, tenantKeys, lostKeys, domain, yes,
        };
        store.AddTo(command);
        command.Validators.Add(result =>
        {
            if (result.GetValue(json) && !result.GetValue(verify)) result.AddError("--json applies only with --verify.");
        });
        command.SetAction(async (parse, cancel) =>
        {
            if (OperatorAccess.OpenSession(parse, parse.GetValue(domain)!) is not { } session) return ExitCodes.Usage;
            var options = new RestoreOptions(
                FullPath(parse.GetValue(directory)!), parse.GetValue(identity) is { } file ? FullPath(file) : null, parse.GetValue(skip))
            {
                Lost = parse.GetValue(lost) ?? [],
                NewKeys = parse.GetValue(newKeys),
                Yes = parse.GetValue(yes),
                Store = store.Read(parse),
                Access = store.ReadAccess(parse),
                StoreKeys = store.ReadKeys(parse),
                Descriptions = [.. (parse.GetValue(descriptions) ?? []).Select(OfflineColdOptions.Load)],
                WithoutCold = parse.GetValue(withoutCold),
                Force = parse.GetValue(force),
                TenantKeys = parse.GetValue(tenantKeys) is { } place ? FullPath(place) : null,
                LostKeys = parse.GetValue(lostKeys) ?? [],
            };
            if (!parse.GetValue(verify)) return await RestoreAsync(session, options, cancel);
            using var secrets = FindSecretsKey(session);
            var summary = await VerifyAsync(session, Open(session, options, secrets), options, cancel);
            var verdict = summary.Complete ? $"Verified {options.Directory}" : $"{options.Directory} is incomplete";
            return Print(parse, session, summary, parse.GetValue(json), $"{verdict}. It has {summary.Contents()}.");
        });
        return command.WithExamples(
            "massif domain restore /mnt/backup/massif --identity backup.key --verify",
            "massif domain restore /mnt/backup/massif --identity backup.key",
            "massif domain restore /mnt/backup/massif --identity backup.key --new-keys  # the nodes' own backups are lost or stolen");
    }

    /// <summary>Creates the option for the key of an encrypted backup.</summary>
    public static Option<string?> IdentityOption() => new("--identity")
    {
        Description = "Decrypt the backup with a private key from this file, as written by age-keygen.",
        HelpName = "FILE",
    };

    /// <summary>Creates the option for the place of the tenants' keys.</summary>
    public static Option<string?> TenantKeysOption() => new("--tenant-keys")
    {
        Description = "The backup of the tenants' keys. Default: beside the backup, with .tenant-keys appended to its name.",
        HelpName = "DIR",
    };

    /// <summary>Returns the path of a backup in the form from which the place of its tenants' keys is derived.</summary>
    public static string FullPath(string path) => Path.TrimEndingDirectorySeparator(Path.GetFullPath(path));

    /// <summary>Begins or continues a restore. Returns the exit code.</summary>
    public static async Task<int> RestoreAsync(DomainSession session, RestoreOptions options, CancellationToken cancel)
    {
        using var secrets = FindSecretsKey(session);
        var backup = Open(session, options, secrets);
        await session.CatchUpAsync(cancel);
        return await GuardAsync("The restore failed", async () =>
        {
            RequireAdmin(session, backup.Later is [.., var last] && last.Domain.Epoch > session.Domain.Epoch ? last.Domain : null);
            return await new DomainRestore(session, backup, options).RunAsync(cancel) ? ExitCodes.Ok : ExitCodes.Failed;
        });
    }

    private static async Task<BackupSummary> VerifyAsync(
        DomainSession session, OpenBackup backup, RestoreOptions options, CancellationToken cancel)
    {
        // The store may have moved, so the newest description counts.
        var domain = backup.Later is [.., var newest] ? newest.Domain : session.Domain;
        var store = options.Store ?? ColdReferences.FindStore(domain, backup.Manifest.ColdStore, options.Access);
        var references = new ColdReferences(store, [.. options.StoreKeys, .. backup.ColdKeys]);
        var errors = await references.VerifyAsync(backup.Manifest, backup.ReadColdObjects(), cancel);
        var summary = BackupSummary.Of(backup.Manifest);
        string[] keys = summary.ColdKeys is not null && !backup.Manifest.CanHaveSecrets() ? [MissingSecrets.ColdKeys] : [];
        return summary with { Gaps = [.. summary.Gaps.Union(keys), .. errors] };
    }

    private static SecretsKey? FindSecretsKey(DomainSession session)
    {
        using var admin = session.FindKey();
        return admin is null ? null : new(admin, session.Domain.Name);
    }

    private static OpenBackup Open(DomainSession session, RestoreOptions options, SecretsKey? secrets)
    {
        try
        {
            var places = options.FindKeyPlaces(session);
            var backup = new OpenBackup(options.Directory, options.Identity, session.Domain, options.SkipsDamaged, places, secrets);
            foreach (var line in backup.DescribeTenants()) session.Say(line);
            return backup;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or InvalidDataException)
        {
            throw Failure.NotDone($"{options.Directory} cannot be restored: {failure.Message.TrimEnd('.')}. Nothing was changed.");
        }
    }

    private static void RequireAdmin(DomainSession session, DomainDescription? later = null)
    {
        var domain = later ?? session.Domain;
        if (!domain.Has(Feature.Ledger)) throw new BackupException(LedgerApi.NeedsUpgrade);
        using var key = session.FindKey();
        if (!domain.Operators.Any(one => one.Role == OperatorRole.Admin && one.Key.Equals(key?.PublicKey)))
            throw new BackupException("this requires an operator with the role admin");
    }

    private static int Print(ParseResult parse, DomainSession session, BackupSummary summary, bool json, string line)
    {
        parse.InvocationConfiguration.Output.WriteLine(json ? ApiJson.Write(summary) : line);
        if (summary.Gaps.Count > 0) session.Say($"The backup has a gap. {string.Join(' ', summary.Gaps)}");
        return summary.Complete ? ExitCodes.Ok : ExitCodes.Failed;
    }

    private static async Task<int> GuardAsync(string what, Func<Task<int>> run)
    {
        try
        {
            return await run();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw Failure.NotDone($"{what}: {failure.Message.TrimEnd('.')}.");
        }
    }

    private static bool IsDays(string text) =>
        int.TryParse(text, CultureInfo.InvariantCulture, out var days) && days is > 0 and <= MaxKeepDays;
}
