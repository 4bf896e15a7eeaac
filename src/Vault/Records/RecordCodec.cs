using System.Security.Cryptography;
using System.Text;
using Massif.Contracts;

namespace Massif.Vault;

/// <summary>A file of a record.</summary>
/// <param name="Name">Its name, without a directory.</param>
/// <param name="Content">Its bytes.</param>
public sealed record RecordFile(string Name, ReadOnlyMemory<byte> Content)
{
    /// <summary>Returns its entry in the manifest.</summary>
    public ManifestFile Describe() => new(Content.Length, Name, RecordCodec.HashOf(Content.Span));
}

/// <summary>A record in plaintext.</summary>
/// <param name="Manifest">Its manifest.</param>
/// <param name="Files">The files that the manifest lists.</param>
public sealed record PlainRecord(EvidenceManifest Manifest, IReadOnlyList<RecordFile> Files);

/// <summary>Encrypts and decrypts records with AES-256-GCM. The manifest is the associated data.</summary>
public static class RecordCodec
{
    private const int TagLength = 16;

    // The key is derived from the content, so it never encrypts two different messages.
    private static readonly byte[] Nonce = new byte[12];

    /// <summary>Encrypts a record. Equal arguments give equal bytes.</summary>
    /// <param name="record">The record.</param>
    /// <param name="salt">The secret of its <see cref="RecordPlan"/>.</param>
    /// <param name="wrap">Derives a key from a seed, and wraps it to the domain's key.</param>
    public static (RecordHeader Header, byte[] Ciphertext) Seal(
        PlainRecord record, byte[] salt, Func<byte[], (byte[] Key, byte[] Wrap)> wrap)
    {
        var manifest = record.Manifest.ToString();
        var bytes = new byte[record.Files.Sum(file => file.Content.Length) + TagLength];
        var length = 0;
        foreach (var file in record.Files)
        {
            file.Content.CopyTo(bytes.AsMemory(length));
            length += file.Content.Length;
        }

        // The manifest is public, so it alone would make the salt as good as the key.
        var associated = Encoding.UTF8.GetBytes(manifest);
        var (key, wrapped) = wrap(HMACSHA256.HashData(HMACSHA256.HashData(salt, associated), bytes));
        using var cipher = new AesGcm(key, TagLength);
        cipher.Encrypt(Nonce, bytes.AsSpan(0, length), bytes.AsSpan(0, length), bytes.AsSpan(length), associated);
        CryptographicOperations.ZeroMemory(key);
        return (new(manifest, Convert.ToBase64String(wrapped), bytes.Length, HashOf(bytes)), bytes);
    }

    /// <summary>Decrypts a record, and checks each file against the manifest.</summary>
    /// <exception cref="InvalidDataException">The key is wrong, or the record does not match its header.</exception>
    public static PlainRecord Open(RecordHeader header, ReadOnlySpan<byte> ciphertext, ReadOnlySpan<byte> key)
    {
        if (header.ReadManifest() is not { Format: EvidenceManifest.CurrentFormat } manifest
            || manifest.Files is not
                [{ Name: RecordBuilder.AlarmsFile }, { Name: RecordBuilder.EventsFile }, { Name: RecordBuilder.MissingFile }])
        {
            throw new InvalidDataException($"the manifest is not in the format {EvidenceManifest.CurrentFormat}");
        }

        if (manifest.Files.Any(file => file.Bytes < 0) || manifest.Files.Sum(file => (long)file.Bytes) + TagLength != ciphertext.Length)
            throw new InvalidDataException("the length of the record does not match its manifest");
        var (rest, files) = (Decrypt(header, ciphertext, key).AsMemory(), new List<RecordFile>());
        foreach (var listed in manifest.Files)
        {
            files.Add(new(listed.Name, rest[..listed.Bytes]));
            if (files[^1].Describe() != listed) throw new InvalidDataException($"{listed.Name} does not match the manifest");
            rest = rest[listed.Bytes..];
        }

        return new(manifest, files);
    }

    internal static string HashOf(ReadOnlySpan<byte> bytes) => Convert.ToHexStringLower(SHA256.HashData(bytes));

    private static byte[] Decrypt(RecordHeader header, ReadOnlySpan<byte> ciphertext, ReadOnlySpan<byte> key)
    {
        try
        {
            var plain = new byte[ciphertext.Length - TagLength];
            using var cipher = new AesGcm(key, TagLength);
            cipher.Decrypt(Nonce, ciphertext[..^TagLength], ciphertext[^TagLength..], plain, header.ManifestBytes());
            return plain;
        }
        catch (CryptographicException error)
        {
            throw new InvalidDataException("the key does not open this record", error);
        }
    }
}
