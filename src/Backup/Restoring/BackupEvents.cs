using Massif.Archive.Copies;
using Massif.Client;
using Massif.Domain;
using Massif.Mis.Core.Healing;

namespace Massif.Backup;

/// <summary>Offers the events of a domain's backup to a copy of the archive, from which running cores can restore them.</summary>
/// <param name="backup">The backup.</param>
internal sealed class BackupEvents(OpenBackup backup)
{
    private (Part Part, ArchiveCopy Copy)? _lastRead;

    /// <summary>Returns a backup of the archive that takes from this one what no core has.</summary>
    public ArchiveBackup CreateArchiveBackup(VotingClient client, DomainDescription domain, Action<string> warn) =>
        new(client, domain, warn) { OpenFallback = OpenSource };

    // Before a recovery or restore, the same positions may have had other events.
    private CopySource OpenSource(string origin, string tenant)
    {
        List<Part> parts = [.. backup.Manifest.Of(tenant)?.PartsOf(Part.Events) ?? []];
        return new("the domain's backup", (wanted, _) => Copy(parts, wanted))
        {
            IsTrusted = true,
            IsLastResort = true,
            NeedsSeal = () => origin != backup.Manifest.Point.Origin,
        };
    }

    private CopyResult Copy(List<Part> parts, ArchiveSpan wanted)
    {
        var last = (long)wanted.Last;
        var part = parts.Find(part => part.First <= last && last <= part.Last && part.ToSpan().Channels.Includes(wanted.Channels));
        if (part is null) return new(null, IsAbsent: true);
        if (_lastRead?.Part != part)
        {
            var copy = ArchiveCopy.Read(backup.Read(part), part.ToSpan()) ?? throw new InvalidDataException(CopySource.Malformed);
            _lastRead = (part, copy);
        }

        // What no seal confirms rests on the word of the administrator who signed the backup.
        return new(_lastRead.Value.Copy.Select(wanted) with { SingleCoreUntil = wanted.Last });
    }
}
