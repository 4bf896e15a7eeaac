using System.Security.Cryptography;
using Massif.Configuration;
using Massif.Contracts;
using NSec.Cryptography;

namespace Massif.Cli;

/// <summary>PEM files with a client's Ed25519 and X25519 keys, in the formats of OpenSSL.</summary>
internal static class ClientKeys
{
    private const string PrivateLabel = "PRIVATE KEY";

    /// <summary>Generates a key. Returns its public part as the table stores it, and its private part as PEM.</summary>
    public static (string Public, string Pem) Generate(Algorithm algorithm)
    {
        using var key = Key.Create(algorithm, new() { ExportPolicy = KeyExportPolicies.AllowPlaintextExport });
        var pem = PemEncoding.WriteString(PrivateLabel, key.Export(KeyBlobFormat.PkixPrivateKey));
        return (MessageProtection.WriteKey(key.PublicKey), pem + "\n");
    }

    /// <summary>Returns the first private key of an algorithm in the text of a file; null if there is none.</summary>
    public static Key? FindPrivate(string pem, Algorithm algorithm) => Blocks(pem, PrivateLabel)
        .Select(block => Key.TryImport(algorithm, block, KeyBlobFormat.PkixPrivateKey, out var key) ? key : null)
        .FirstOrDefault(key => key is not null);

    /// <summary>Returns the public key in a file as the table stores it; null after adding an error.</summary>
    public static string? ReadPublic(string file, Algorithm algorithm, ConfigErrors errors)
    {
        foreach (var block in Blocks(TextEncodings.ReadFile(file), "PUBLIC KEY"))
            if (PublicKey.TryImport(algorithm, block, KeyBlobFormat.PkixPublicKey, out var key)) return MessageProtection.WriteKey(key!);
        errors.Add(file, 0, "", $"has no {algorithm.GetType().Name} public key in PEM; export one with: openssl pkey -pubout");
        return null;
    }

    private static IEnumerable<byte[]> Blocks(string pem, string label)
    {
        for (; PemEncoding.TryFind(pem, out var block); pem = pem[block.Location.End..])
            if (pem[block.Label] == label) yield return Convert.FromBase64String(pem[block.Base64Data]);
    }
}
