using Massif.Archive;
using Massif.Domain;
using NSec.Cryptography;

namespace Massif.Mis.Core.Cold;

/// <summary>Makes and verifies the signatures of cold objects.</summary>
public static class ColdSigning
{
    /// <summary>Signs an entry of a core's catalog.</summary>
    /// <param name="domain">The name of the domain.</param>
    /// <param name="origin">The current origin of its ledger.</param>
    /// <param name="core">The ID of the core.</param>
    /// <param name="key">Its signature key.</param>
    /// <param name="entry">The entry.</param>
    public static ColdSignature Sign(string domain, string origin, string core, Key key, ColdObject entry)
    {
        var value = BackupSignatures.ColdObject.Sign(key, domain, ColdSignature.StatementOf(origin, entry));
        return new(domain, origin, core, TextOf(key.PublicKey), value, entry);
    }

    /// <summary>Returns whether a signature was made with the key that it names.</summary>
    public static bool IsValid(ColdSignature signature)
    {
        var statement = ColdSignature.StatementOf(signature.Origin, signature.Entry);
        return KeyOf(signature.Key) is { } key
            && BackupSignatures.ColdObject.Verify(key, signature.Domain, statement, signature.Value);
    }

    /// <summary>Reads what <see cref="TextOf"/> returns; null for anything else.</summary>
    internal static PublicKey? KeyOf(string text)
    {
        var algorithm = SignatureAlgorithm.Ed25519;
        var bytes = new byte[algorithm.PublicKeySize];
        return Convert.TryFromBase64String(text, bytes, out var length)
            && PublicKey.TryImport(algorithm, bytes.AsSpan(0, length), KeyBlobFormat.RawPublicKey, out var key)
                ? key
                : null;
    }

    internal static string TextOf(PublicKey key) => Convert.ToBase64String(key.Export(KeyBlobFormat.RawPublicKey));
}
