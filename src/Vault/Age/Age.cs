using System.Security.Cryptography;
using NSec.Cryptography;

namespace Massif.Vault;

/// <summary>An age file or key is invalid. The message is for the user, and begins with a lower-case letter.</summary>
public sealed class AgeException(string message) : IOException(message);

/// <summary>Encrypts and decrypts streams in the binary age v1 format (c2sp.org/age) with X25519 keys.</summary>
public static class Age
{
    /// <summary>The largest number of recipients of a file.</summary>
    public const int RecipientsMax = 256;

    private const int NonceBytes = 16;

    /// <summary>Parses a recipient, <c>age1...</c>.</summary>
    /// <exception cref="AgeException">It is not one. The message does not quote the text, which may be a secret key.</exception>
    public static PublicKey ParseRecipient(string text) => Bech32.DecodeKey(text, "age") is { } key
        ? PublicKey.Import(KeyAgreementAlgorithm.X25519, key, KeyBlobFormat.RawPublicKey)
        : throw new AgeException("the recipient is mistyped, or is not an X25519 public key (age1...) as age-keygen prints it");

    /// <summary>Parses the text of an identity file, as <c>age-keygen</c> writes it.</summary>
    /// <exception cref="AgeException">It has no key, or a line that is not one.</exception>
    public static IReadOnlyList<Key> ParseIdentities(string text)
    {
        var keys = new List<Key>();
        foreach (var (index, line) in text.ReplaceLineEndings("\n").Split('\n', StringSplitOptions.TrimEntries).Index())
        {
            if (line is "" or ['#', ..]) continue;
            var key = Bech32.DecodeKey(line, "AGE-SECRET-KEY-")
                ?? throw new AgeException($"line {index + 1} of the identity file is not an X25519 key (AGE-SECRET-KEY-1...)");
            keys.Add(Key.Import(KeyAgreementAlgorithm.X25519, key, KeyBlobFormat.RawPrivateKey));
        }

        return keys.Count > 0 ? keys : throw new AgeException("the identity file has no key");
    }

    /// <summary>Returns whether a file with these first bytes is an age file, binary or armored.</summary>
    public static bool IsEncrypted(ReadOnlySpan<byte> start) =>
        start.StartsWith("age-encryption.org/"u8) || start.StartsWith("-----BEGIN AGE "u8);

    /// <summary>Returns a stream for the plaintext. Disposing it writes the last chunk, and leaves the destination open.</summary>
    public static Stream Encrypt(Stream destination, IReadOnlyList<PublicKey> recipients)
    {
        if (recipients.Count is 0 or > RecipientsMax) throw new AgeException($"a file needs 1 to {RecipientsMax} recipients");
        var (fileKey, nonce) = (RandomNumberGenerator.GetBytes(AgeHeader.FileKeyBytes), RandomNumberGenerator.GetBytes(NonceBytes));
        destination.Write([.. AgeHeader.Write(fileKey, recipients), .. nonce]);
        return new AgePayload(destination, PayloadKey(fileKey, nonce), isWriting: true);
    }

    /// <summary>Returns the plaintext, and leaves the source open. Only reading to the end proves that the file is complete.</summary>
    /// <exception cref="AgeException">No identity matches, or the file is damaged. Reading the result can also throw it.</exception>
    public static Stream Decrypt(Stream source, IReadOnlyList<Key> identities)
    {
        var (fileKey, nonce) = (AgeHeader.Read(source, identities), new byte[NonceBytes]);
        if (source.ReadAtLeast(nonce, NonceBytes, throwOnEndOfStream: false) < NonceBytes) throw new AgeException("it is truncated");
        return new AgePayload(source, PayloadKey(fileKey, nonce), isWriting: false);
    }

    private static Key PayloadKey(byte[] fileKey, byte[] nonce) =>
        KeyDerivationAlgorithm.HkdfSha256.DeriveKey(fileKey, nonce, "payload"u8, AeadAlgorithm.ChaCha20Poly1305);
}
