using Massif.Reb.Protocol;

namespace Massif.Ledger;

/// <summary>Standard base64 that accepts only the canonical form, so that no two texts have the same meaning.</summary>
public static class Base64Text
{
    /// <summary>Encodes a hash.</summary>
    public static string Of(Digest hash)
    {
        Span<byte> bytes = stackalloc byte[Digest.Length];
        hash.Write(bytes);
        return Convert.ToBase64String(bytes);
    }

    /// <summary>Decodes a text; null if it is not canonical base64.</summary>
    public static byte[]? ToBytes(string text)
    {
        var bytes = new byte[text.Length / 4 * 3];
        return Convert.TryFromBase64String(text, bytes, out var length) && Convert.ToBase64String(bytes, 0, length) == text
            ? bytes[..length]
            : null;
    }

    /// <summary>Decodes a hash; null for anything else.</summary>
    public static Digest? ToDigest(string text) => ToBytes(text) is { Length: Digest.Length } bytes ? Digest.Read(bytes) : null;
}
