using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Massif.Storage;
using NSec.Cryptography;
using static System.FormattableString;

namespace Massif.Backup;

/// <summary>The file of a manifest: a line of JSON, and a line with an administrator's signature.</summary>
/// <param name="Content">The manifest, which is not trusted before <see cref="RequireTrust"/>.</param>
/// <param name="Json">The signed line.</param>
/// <param name="Signature">The signature in base64.</param>
internal sealed record SignedManifest(Manifest Content, string Json, string Signature)
{
    private const long MaxBytes = 512 * 1024 * 1024;

    /// <summary>Signs a manifest, and replaces a file with it durably.</summary>
    public static void Write(string path, Manifest manifest, Key key)
    {
        var json = ApiJson.Write(manifest);
        AtomicFile.Write(path, $"{json}\n{BackupSignatures.Manifest.Sign(key, manifest.Domain, json)}\n");
    }

    /// <summary>Reads a file; null if it does not exist.</summary>
    /// <exception cref="BackupException">It is damaged, or a newer version wrote it.</exception>
    public static SignedManifest? Read(string path)
    {
        if (!File.Exists(path)) return null;
        if (new FileInfo(path).Length > MaxBytes || RegularFile.ReadAllText(path).Split('\n') is not [var json, var signature, ""])
            throw new BackupException($"{path} is truncated or damaged");
        var bytes = Encoding.UTF8.GetBytes(json);
        if (ApiJson.TryRead<Versions>(bytes) is { } needs
            && (needs.Format > Manifest.CurrentFormat || needs.FeatureLevel > FeatureLevels.Newest))
        {
            throw new BackupException(Invariant($"{path} has format {needs.Format} and feature level {needs.FeatureLevel}, but this ")
                + Invariant($"version reads up to format {Manifest.CurrentFormat} and level {FeatureLevels.Newest}; use a newer version"));
        }

        return ApiJson.TryRead<Manifest>(bytes) is { } manifest && manifest.Tenants?.Contains(null) is not true
            && manifest.AllParts().All(IsWellFormed)
            ? new(manifest, json, signature)
            : throw new BackupException($"{path} is damaged");
    }

    /// <summary>Checks that a domain made the backup, and that nothing in the manifest has changed. Returns its description.</summary>
    /// <param name="known">A trusted description. Its keys may be older or newer than those of the backup.</param>
    /// <exception cref="BackupException">That is not so.</exception>
    public DomainDescription RequireTrust(DomainDescription known)
    {
        if (Content.Domain != known.Name) throw new BackupException($"it is a backup of the domain {Content.Domain}, not of {known.Name}");
        var attestation = Content.Attestation;
        if (StateAttestation.HashOf(Content.Description) != attestation.Description
            || DomainDescription.Parse(Content.Description).Domain is not { } own
            || BackupSignatures.Manifest.FindAdmin(own, Json, Signature) is null
            || attestation.SignersIn(own).Count <= own.Quorums.Faults)
        {
            throw new BackupException("its manifest was altered or is damaged: the signatures do not match");
        }

        return BackupSignatures.Manifest.FindAdmin(known, Json, Signature) is not null
            || attestation.SignersIn(known).Count > known.Quorums.Faults
                ? own
                : throw new BackupException(
                    $"it is a backup of another domain named {known.Name}: neither an administrator nor f + 1 cores of this one signed it");
    }

    private static bool IsWellFormed(Part? part) =>
        part is { Sha256.Length: 64, Bytes: >= 0 and <= int.MaxValue } && part.Sha256.All(char.IsAsciiHexDigitLower);

    private sealed record Versions(int Format, int FeatureLevel);
}
