using System.CommandLine;
using System.Text;
using Massif.Archive;
using Massif.Archive.Search;
using Massif.Backup;
using Massif.Client;
using Massif.Domain;
using Massif.Mis.Core.Healing;

namespace Massif.Cli;

/// <summary><c>massif archive export</c>: prints the events of a backup.</summary>
internal static class ArchiveExportCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create()
    {
        var directory = new Argument<string>("DIR") { Description = "A backup of the domain or of the archive." };
        var identity = DomainBackupCommands.IdentityOption();
        var tenantKeys = DomainBackupCommands.TenantKeysOption();
        var selection = new ExportSelection();
        var tenant = new TenantOption(allowsAll: true);
        var command = new Command(
            "export",
            "Print the events of a backup as JSON, one per line, oldest first. It needs no domain, and checks only the checksums.\n\n" +
            "Exit status:\n0: All matching events were printed.\n1: The backup is damaged or unreadable, or refers to a cold tier.\n" +
            "2: Invalid arguments.")
        {
            directory,
        };
        selection.AddTo(command);
        command.Add(identity);
        command.Add(tenant);
        command.Add(tenantKeys);
        command.SetAction((parse, cancel) =>
        {
            var (path, question) = (parse.GetValue(directory)!, selection.Read(parse));
            var ofDomain = EventExport.IsDomainBackup(path)
                ? new EventExport(path, parse.GetValue(identity), parse.GetValue(tenantKeys))
                : null;
            return Task.FromResult(Run(parse, path, ofDomain, parse.GetValue(tenant), question, cancel));
        });
        return command.WithExamples("massif archive export /mnt/backup/massif \"source.ip == 10.0.0.5\" --since 400d");
    }

    private static int Run(
        ParseResult parse, string path, EventExport? ofDomain, string? wanted, SearchQuestion question, CancellationToken cancel)
    {
        var (output, error) = (PipeOutput.Of(parse), parse.InvocationConfiguration.Error);
        var others = ofDomain?.Tenants ?? BackupDirectory.Read(path).Tenants ?? [];
        List<string> tenants = [DomainTenant.DefaultName, .. others.Where(DomainTenant.IsValidName)];
        if (wanted != DomainTenant.All) tenants.RemoveAll(name => name != (wanted ?? DomainTenant.DefaultName));
        if (tenants.Count == 0) throw new IOException($"the backup has no tenant {wanted}");
        if (wanted is null && others.Count > 0) error.WriteLine("The backup also has other tenants. To include them, add: --tenant all");

        var isWhole = true;
        foreach (var tenant in tenants)
        {
            if (ofDomain?.FindKeyError(tenant) is { } cause)
            {
                Warn($"Its events cannot be read: {cause}.");
                isWhole = false;
                continue;
            }

            var own = tenant == DomainTenant.DefaultName ? path : Path.Combine(path, ArchiveSettings.TenantsFolder, tenant);
            isWhole &= ofDomain is not null
                ? ReportParts(ofDomain.Run(tenant, question, Write, cancel), Warn)
                : ExportArchive(own, question, Write, Warn, cancel);

            void Warn(string line) => error.WriteLine(TenantParts.Prefix(tenant, line));

            void Write(byte[] bytes)
            {
                var json = Encoding.UTF8.GetString(bytes);
                output.WriteLine(Output.Json(parse, wanted == DomainTenant.All ? TenantField.AddTo(json, tenant) : json));
            }
        }

        return isWhole ? ExitCodes.Ok : ExitCodes.Failed;
    }

    private static bool ReportParts((IReadOnlyList<string> Gaps, bool HasCold) result, Action<string> warn)
    {
        foreach (var gap in result.Gaps) warn($"WARNING: The backup has a gap. {gap}");
        if (!result.HasCold) return true;
        warn("The events in the cold tier were left out, because the backup only refers to them. Read them with: massif cold export");
        return false;
    }

    private static bool ExportArchive(
        string path, SearchQuestion question, Action<byte[]> write, Action<string> warn, CancellationToken cancel)
    {
        var (manifest, archive) = (BackupDirectory.Read(path), ArchiveView.Open(path));
        if (archive.HasGaps) warn("WARNING: The backup has gaps between its oldest and newest events.");
        if (archive.SingleCoreUntil > 0) warn(new SingleCoreEvents(null).Sentence(_ => ""));
        archive.Export(question with { Last = archive.Range.Last }, write, cancel);
        if (manifest.CheckEvents(archive.Range) is not { } loss) return true;
        warn($"The backup is damaged: {loss}.");
        return false;
    }
}
