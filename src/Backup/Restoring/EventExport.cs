using Massif.Archive;
using Massif.Archive.Copies;
using Massif.Archive.Search;
using Massif.Domain;

namespace Massif.Backup;

/// <summary>Reads the events of a domain's backup without a domain. It checks the hashes, but not who signed the manifest.</summary>
internal sealed class EventExport
{
    private const int Days = 36_500;

    private readonly Manifest _manifest;
    private readonly PartFiles _files;
    private readonly TenantKeySearch? _keys;

    /// <summary>Opens a backup.</summary>
    /// <exception cref="IOException">Its manifest is damaged, or it needs an identity.</exception>
    public EventExport(string directory, string? identityFile, string? tenantKeys)
    {
        (var signed, _files) = OpenBackup.Read(directory, identityFile);
        _manifest = signed.Content;
        if (_manifest.Tenants is null) return;
        _keys = new(directory, new(tenantKeys), _files.Identities);
        _files.AddKeys(_keys.Keys);
    }

    /// <summary>Gets its tenants, except the default one.</summary>
    public IReadOnlyList<string> Tenants => [.. _manifest.Tenants?.Select(tenant => tenant.Name) ?? []];

    /// <summary>Returns whether a directory is the backup of a domain.</summary>
    public static bool IsDomainBackup(string directory) => File.Exists(new PartFiles(directory).ManifestPath);

    /// <summary>Returns why the events of a tenant cannot be decrypted; null if they can.</summary>
    public string? FindKeyError(string tenant)
    {
        if (_manifest.Tenants?.FirstOrDefault(one => one.Name == tenant) is not { } own) return null;
        if (_keys!.WasRemoved(own)) return "it was removed, and its key is destroyed";
        return _keys.FindMissing(own).Count > 0 ? _keys.DescribeMissing([tenant]) : null;
    }

    /// <summary>Writes the matching events as JSON, part by part. Returns the gaps, and whether it refers to cold events.</summary>
    /// <exception cref="IOException">The backup is damaged, or the identity does not fit.</exception>
    public (IReadOnlyList<string> Gaps, bool HasCold) Run(
        string tenant, SearchQuestion question, Action<byte[]> write, CancellationToken cancel)
    {
        var manifest = _manifest.Of(tenant) ?? throw new BackupException($"the backup has no tenant {tenant}");
        ReadEach(tenant, question, archive => archive.Export(question, write, cancel));
        var copies = new CopiedRanges(manifest.Parts);
        var refersToCold = Coverage.CountReferred(manifest.Parts) > 0 || !manifest.PartsOf(Part.Expired).All(copies.Has);
        return ([.. Coverage.DescribeGaps(manifest)], refersToCold);
    }

    /// <summary>Passes on each part that has events of a tenant at the positions of a question, as an archive.</summary>
    /// <exception cref="IOException">The backup is damaged, or the identity does not fit.</exception>
    public void ReadEach(string tenant, SearchQuestion question, Action<ArchiveView> read)
    {
        var parts = _manifest.Of(tenant)?.PartsOf(Part.Events) ?? [];
        foreach (var part in parts.Where(part => (ulong)part.Last >= question.First && (ulong)part.First <= question.Last))
        {
            var span = part.ToSpan();
            var copy = ArchiveCopy.Read(_files.Read(part), span) ?? throw new BackupException($"the part {part.Sha256} is malformed");
            if (copy.Batches.Count == 0) continue;
            var scratch = Directory.CreateTempSubdirectory("massif-export-"); // Only its owner can enter it.
            try
            {
                var isColumnar = Feature.ColumnarArchive.IsAt(_manifest.FeatureLevel);
                using var archive = new EventArchive(new(scratch.FullName, Days) { IsColumnar = isColumnar });
                archive.SkipTo(span.First);
                foreach (var batch in copy.Batches) archive.Add(batch);
                archive.Commit(span.Last + 1);
                read(archive.View);
            }
            finally
            {
                scratch.Delete(recursive: true);
            }
        }
    }
}
