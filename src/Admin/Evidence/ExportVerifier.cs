using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Ledger;
using Massif.Vault;
using static Massif.Admin.EvidenceExport;

namespace Massif.Admin;

/// <summary>What a valid export establishes.</summary>
internal sealed record VerifiedExport(
    EvidenceManifest Manifest, string Sealed, string Key, string KeyDealt, string KeyDealer, IReadOnlyList<string> CosignedBy,
    long Shortfall);

/// <summary>Checks an export offline. The methods throw <see cref="FormatException"/> with the first failure.</summary>
internal static class ExportVerifier
{
    /// <summary>Checks a folder, or the ZIP file of one. Without a trusted policy, it uses the one in the export.</summary>
    public static VerifiedExport Verify(string path, Func<Checkpoint, Policy>? trusted)
    {
        if (!File.Exists(path))
            return VerifyAll(name => ReadFile(path, name), () => Directory.GetFileSystemEntries(path).Select(Path.GetFileName)!, trusted);
        try
        {
            using var zip = new FileInfo(path).Length > 0 ? ZipFile.OpenRead(path) : throw new InvalidDataException("It is empty.");
            var folder = zip.Entries is [var first, ..] && first.FullName.Split('/') is [var top, _, ..] ? $"{top}/" : "";
            if (zip.Entries.CountBy(entry => entry.FullName).FirstOrDefault(name => name.Value > 1).Key is { } repeated)
                throw new FormatException($"{path} has {repeated} more than once"); // Unpacking it could give the unchecked one.
            var names = zip.Entries.Select(entry => entry.FullName).Where(name => name != folder)
                .Select(name => name.StartsWith(folder, StringComparison.Ordinal) ? name[folder.Length..] : $"../{name}");
            return VerifyAll(
                name => ReadEntry(zip.GetEntry(folder + name) ?? throw new FormatException($"{path} has no {name}")), () => names, trusted);
        }
        catch (Exception invalid) when (invalid is InvalidDataException or EndOfStreamException)
        {
            throw new FormatException($"{path} is neither a folder nor an intact ZIP file: {invalid.Message}", invalid);
        }
    }

    /// <summary>Checks the files that a function returns by name.</summary>
    public static VerifiedExport Verify(Func<string, byte[]> read, Func<Checkpoint, Policy>? trusted)
    {
        var bytes = read(EvidenceExport.ManifestFile);
        var policy = trusted?.Invoke(Parse(ManifestProof, Proof.Parse).Checkpoint) ?? Parse(EvidenceExport.PolicyFile, Policy.Parse);
        var (proof, entry) = Parse(ManifestProof, Prove);
        if (entry.Kind != LeafKind.Evidence || !entry.Content.Span.SequenceEqual(bytes))
            throw new FormatException("manifest.json is not the manifest in the ledger");
        if (ApiJson.TryRead<EvidenceManifest>(bytes) is not { Format: EvidenceManifest.CurrentFormat } manifest
            || manifest.Files is not
                [{ Name: RecordBuilder.AlarmsFile }, { Name: RecordBuilder.EventsFile }, { Name: RecordBuilder.MissingFile }])
        {
            throw new FormatException($"manifest.json is not in the format {EvidenceManifest.CurrentFormat}");
        }

        if (manifest.Files.FirstOrDefault(file => new RecordFile(file.Name, read(file.Name)).Describe() != file) is { } changed)
            throw new FormatException($"{changed.Name} does not match the manifest");

        var (signature, dealt) = (read(SignatureFile), Parse(KeyProof, Prove).Entry);
        if (dealt.Kind != LeafKind.Decision || !SignedText.TryParse(dealt.Content.Span, out var decision)
            || decision.Kind != DecisionKind.Signing || SigningDealing.Parse(decision.Text, new()) is not { } key
            || key.Modulus is not ([>= 0x80, ..] and { Length: SigningDealing.Bits / 8 }) || !Ascii.Equals(read(KeyFile), key.ToPem()))
        {
            throw new FormatException($"{KeyFile} is not the key in the ledger");
        }

        return IsSignedBy(key, bytes, signature)
            ? new(
                manifest, Rfc3339.ToString(entry.Time), key.Fingerprint(), Rfc3339.ToString(dealt.Time), decision.Operator,
                [.. policy.WitnessesOf(proof.Checkpoint)], RecordShortfall.Of(manifest, read(RecordBuilder.AlarmsFile)))
            : throw new FormatException($"{SignatureFile} is not a signature of the manifest");

        (Proof Proof, ProvenEntry Entry) Prove(string text)
        {
            var parsed = Proof.Parse(text);
            return (parsed, ProofVerifier.Verify(parsed, policy));
        }

        T Parse<T>(string name, Func<string, T> parse)
        {
            var text = Encoding.UTF8.GetString(read(name));
            try
            {
                return parse(text);
            }
            catch (FormatException invalid)
            {
                throw new FormatException($"{name}: {invalid.Message}", invalid);
            }
        }
    }

    private static VerifiedExport VerifyAll(Func<string, byte[]> read, Func<IEnumerable<string>> list, Func<Checkpoint, Policy>? trusted)
    {
        HashSet<string> covered = [ReadmeFile, EvidenceExport.PolicyFile];
        var export = Verify(Read, trusted);
        return string.Join(", ", list().Except(covered).Order(StringComparer.Ordinal)) is [_, ..] names
            ? throw new FormatException($"the export's own files are valid, but these are not part of it: {names}")
            : export;

        byte[] Read(string name)
        {
            covered.Add(name);
            return read(name);
        }
    }

    private static byte[] ReadFile(string directory, string name) => new FileInfo(Path.Combine(directory, name)) switch
    {
        { Exists: false } => throw new FormatException($"{directory} has no {name}"),
        { LinkTarget: not null } => throw new FormatException($"{name} is a symbolic link"),
        { Length: > EvidenceLimits.MaxRecordBytes } => throw new FormatException($"{name} is larger than any record"),
        { Length: 0 } => [], // Also a pipe or a device, which would block.
        var file => File.ReadAllBytes(file.FullName),
    };

    private static byte[] ReadEntry(ZipArchiveEntry entry)
    {
        if (entry.Length is < 0 or > EvidenceLimits.MaxRecordBytes) throw new FormatException($"{entry.Name} is larger than any record");
        using var content = entry.Open();
        var bytes = new byte[entry.Length];
        content.ReadExactly(bytes);
        return bytes;
    }

    private static bool IsSignedBy(SigningDealing key, byte[] manifest, byte[] signature)
    {
        try
        {
            using var rsa = RSA.Create();
            rsa.ImportFromPem(key.ToPem());
            return rsa.VerifyData(manifest, signature, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
        }
        catch (CryptographicException)
        {
            return false;
        }
    }
}
