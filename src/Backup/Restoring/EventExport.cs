using Massif.Archive;
using Massif.Archive.Copies;
using Massif.Archive.Search;
using Massif.Domain;

namespace Massif.Backup;

/// <summary>Reads the events of a domain's backup without a domain. It checks the hashes, but not who signed the manifest.</summary>
internal static class EventExport
{
    private const int Days = 36_500;

    /// <summary>Returns whether a directory is the backup of a domain.</summary>
    public static bool IsDomainBackup(string directory) => File.Exists(new PartFiles(directory).ManifestPath);

    /// <summary>Returns the tenants of a backup, except the default one.</summary>
    /// <exception cref="IOException">Its manifest is damaged.</exception>
    public static IReadOnlyList<string> ListTenants(string directory) =>
        [.. SignedManifest.Read(new PartFiles(directory).ManifestPath)?.Content.Tenants?.Select(tenant => tenant.Name) ?? []];

    /// <summary>Writes the matching events as JSON, part by part. Returns the gaps, and whether it refers to cold events.</summary>
    /// <exception cref="IOException">The backup is damaged, or the identity does not fit.</exception>
    public static (IReadOnlyList<string> Gaps, bool HasCold) Run(
        string directory, string? identityFile, string tenant, SearchQuestion question, Action<byte[]> write, CancellationToken cancel)
    {
        var (signed, files) = OpenBackup.Read(directory, identityFile);
        var manifest = signed.Content.Of(tenant) ?? throw new BackupException($"the backup has no tenant {tenant}");
        foreach (var part in manifest.PartsOf(Part.Events))
        {
            var span = part.ToSpan();
            var copy = ArchiveCopy.Read(files.Read(part), span) ?? throw new BackupException($"the part {part.Sha256} is malformed");
            if (copy.Batches.Count == 0) continue;
            var scratch = Directory.CreateTempSubdirectory("massif-export-"); // Only its owner can enter it.
            try
            {
                var isColumnar = Feature.ColumnarArchive.IsAt(manifest.FeatureLevel);
                using var archive = new EventArchive(new(scratch.FullName, Days) { IsColumnar = isColumnar });
                archive.SkipTo(span.First);
                foreach (var batch in copy.Batches) archive.Add(batch);
                archive.Commit(span.Last + 1);
                archive.View.Export(question, write, cancel);
            }
            finally
            {
                scratch.Delete(recursive: true);
            }
        }

        var copies = new CopiedRanges(manifest.Parts);
        var refersToCold = Coverage.CountReferred(manifest.Parts) > 0 || !manifest.PartsOf(Part.Expired).All(copies.Has);
        return ([.. Coverage.DescribeGaps(manifest)], refersToCold);
    }
}
