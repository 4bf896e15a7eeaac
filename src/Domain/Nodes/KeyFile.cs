using System.Security.Cryptography;
using Massif.Configuration;
using NSec.Cryptography;

namespace Massif.Domain;

/// <summary>The contents of a key file: the three private keys of a node, and the line numbers of two of them for messages.</summary>
internal sealed record KeyFile(NodeKeys Keys, int AgreementLine, int SignatureLine)
{
    private const string Content = "a P-256, an X25519 and an Ed25519 key, each in a PEM PRIVATE KEY block";

    // Positions in the arrays of Parse.
    private const int Tls = 0;
    private const int Agreement = 1;
    private const int Signature = 2;
    private static readonly string[] Names = ["P-256", "X25519", "Ed25519"];

    /// <summary>Reads the three keys in any order; null if there is a mistake. Messages never contain text from the file.</summary>
    public static KeyFile? Parse(string file, ReadOnlySpan<char> pem, ConfigErrors errors)
    {
        var before = errors.Count;
        var keys = new IDisposable?[Names.Length];
        var lines = new int[Names.Length];
        var line = 1;
        while (PemEncoding.TryFind(pem, out var fields))
        {
            var (start, length) = fields.Location.GetOffsetAndLength(pem.Length);
            line += pem[..start].Count('\n');
            var block = pem.Slice(start, length);
            if (pem[fields.Label].EndsWith("PRIVATE KEY", StringComparison.Ordinal))
            {
                var (kind, key) = ReadKey(block, pem[fields.Base64Data], fields.DecodedDataLength);
                if (key is null) errors.Add(file, line, "", "this private key is corrupt, encrypted or of an unsupported type", Content);
                else if (keys[kind] is not null) errors.Add(file, line, "", $"duplicate {Names[kind]} key", Content);
                else (keys[kind], lines[kind], key) = (key, line, null);
                key?.Dispose();
            }

            line += block.Count('\n');
            pem = pem[(start + length)..];
        }

        // If a key is damaged, one of the keys would also be reported as missing.
        if (errors.Count == before)
        {
            foreach (var (_, name) in keys.Zip(Names).Where(pair => pair.First is null))
                errors.Add(file, 0, "", $"has no {name} key", Content);
        }

        if (errors.Count == before)
            return new(new((ECDsa)keys[Tls]!, (Key)keys[Agreement]!, (Key)keys[Signature]!), lines[Agreement], lines[Signature]);
        foreach (var key in keys) key?.Dispose();
        return null;
    }

    private static (int Kind, IDisposable? Key) ReadKey(ReadOnlySpan<char> block, ReadOnlySpan<char> base64, int length)
    {
        var der = new byte[length];
        var tls = ECDsa.Create();
        try
        {
            Convert.TryFromBase64Chars(base64, der, out _);
            if (Key.TryImport(KeyAgreementAlgorithm.X25519, der, KeyBlobFormat.PkixPrivateKey, out var key)) return (Agreement, key);
            if (Key.TryImport(SignatureAlgorithm.Ed25519, der, KeyBlobFormat.PkixPrivateKey, out key)) return (Signature, key);
            tls.ImportFromPem(block);
            (var read, tls) = (tls, null);
            return (Tls, read);
        }
        catch (Exception e) when (e is CryptographicException or ArgumentException or PlatformNotSupportedException)
        {
            return (Tls, null);
        }
        finally
        {
            tls?.Dispose();
            CryptographicOperations.ZeroMemory(der);
        }
    }
}
