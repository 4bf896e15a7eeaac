using System.Security.Cryptography;
using Massif.Configuration;

namespace Massif.Domain;

/// <summary>Reads and identifies the 32-byte keys of a cold tier.</summary>
public static class ColdKeys
{
    /// <summary>The length of a key or fingerprint in hexadecimal digits.</summary>
    public const int Digits = 64;

    /// <summary>The largest number of earlier keys. A core lists the store once for each.</summary>
    public const int MaxOld = 64;

    private const int IdDigits = 16;
    private const int MaxKeyFileBytes = 4096; // Room for any spacing and encoding of the digits.

    /// <summary>Returns the public fingerprint of a key. It begins with the ID that the names of the key's objects have.</summary>
    public static string FingerprintOf(byte[] key) =>
        Convert.ToHexStringLower(HKDF.DeriveKey(HashAlgorithmName.SHA256, key, Digits / 2, info: "massif cold 1 id"u8.ToArray()));

    /// <summary>Returns the ID in a fingerprint.</summary>
    public static string IdOf(string fingerprint) => fingerprint[..Math.Min(IdDigits, fingerprint.Length)];

    /// <summary>Returns whether a text has the format of a fingerprint.</summary>
    public static bool IsFingerprint(string text) => text.Length == Digits && text.All(char.IsAsciiHexDigitLower);

    /// <summary>Parses a key as the API and a core's own file write it; null for any other text.</summary>
    public static byte[]? Parse(string text) => IsFingerprint(text) ? Convert.FromHexString(text) : null;

    /// <summary>Reads a key file that a user has written.</summary>
    /// <exception cref="IOException">It cannot be used. The message contains none of its text.</exception>
    public static byte[] ReadFile(string file)
    {
        var bytes = new byte[MaxKeyFileBytes + 1];
        try
        {
            using var stream = File.OpenRead(file);
            bytes = bytes[..stream.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false)];
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            var isMissing = failure is FileNotFoundException or DirectoryNotFoundException;
            throw new IOException($"the key file {file} {(isMissing ? "does not exist" : $"cannot be read: {failure.Message}")}", failure);
        }

        var text = TextEncodings.Decode(bytes);
        var digits = string.Concat(text.Where(c => !char.IsWhiteSpace(c) && c is not ('\0' or '\uFEFF' or '\u200B' or '\u001A' or ':')))
            .Trim('"');
        if (digits is ['0', 'x' or 'X', ..]) digits = digits[2..];
        var error = bytes.Length > MaxKeyFileBytes ? "is too large"
            : !digits.All(char.IsAsciiHexDigit) ? "has other characters"
            : digits.Length != Digits ? FormattableString.Invariant($"has {digits.Length}") : null;
        return error is null
            ? Convert.FromHexString(digits)
            : throw new IOException($"the key file {file} must have 64 hexadecimal digits (openssl rand -hex 32), but {error}");
    }
}
