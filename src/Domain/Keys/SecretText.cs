using System.Security.Cryptography;

namespace Massif.Domain;

/// <summary>Generates tokens, passwords and API keys. Edges and agents recognize them by their prefix, and mask them in events.</summary>
public static class SecretText
{
    /// <summary>The beginning of each. At least 32 letters and digits must follow it.</summary>
    public const string Prefix = "massif_";

    /// <summary>Returns the prefix and 256 random bits in hexadecimal digits.</summary>
    public static string New() => Prefix + RandomNumberGenerator.GetHexString(64, lowercase: true);
}
