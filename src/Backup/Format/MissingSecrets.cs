using Massif.Domain;

namespace Massif.Backup;

/// <summary>Describes the kept evidence and the cold keys that a backup lacks, or that its reader cannot decrypt.</summary>
internal static class MissingSecrets
{
    private static readonly string Remedy =
        $"Use a new directory with --recipient. {Feature.RestoreNotices.UpgradeMessage("Without recipients, this requires")}";

    /// <summary>Gets the gap of a backup that cannot have secrets, in a domain with a cold tier.</summary>
    public static string ColdKeys { get; } = $"The keys of the cold tier are left out. {Remedy}";

    /// <summary>Returns that gap for kept evidence, which includes that of all tenants; none if there are no records.</summary>
    public static IEnumerable<string> DescribeEvidence(SavedState state) => state.Records.Count(state.IsReadable) is > 0 and var count
        ? [$"Kept evidence ({BackupSummary.Count(count, "record", "records")}) is left out. {Remedy}"]
        : [];

    /// <summary>Returns a gap for each other administrator without whose key a secret cannot be read.</summary>
    public static IEnumerable<string> DescribeUnreadable(Manifest manifest, PartFiles files, DomainDescription domain)
    {
        var readable = manifest.Parts.Where(part => part.Reader is not null && files.CanDecrypt(part)).Select(part => part.Id).ToHashSet();
        return from part in manifest.Parts
               where !files.CanDecrypt(part) && !readable.Contains(part.Id)
               group part.Kind == Part.Shares ? "the evidence key" : "the keys of the cold tier" by part.Reader into secrets
               let admin = domain.Operators.FirstOrDefault(one => SecretsKey.ReaderOf(one.Key) == secrets.Key)?.Id
               select $"Only {(admin is null ? "a former administrator" : $"the administrator {admin}")} can decrypt "
                   + $"{string.Join(" and ", secrets.Distinct())}. Use the directory with that key.";
    }
}
