using System.Security.Cryptography;

namespace Massif.Archive;

/// <summary>Names and encrypts the pages of an index file that are in the cold store. Thread-safe.</summary>
/// <remarks>
/// The key is random, and only the local file has it. So neither the store nor another core can forge a page, and deleting
/// that file erases the pages wherever they remain. A page's nonce is its number, so it is invalid in any other place.
/// </remarks>
/// <param name="stem">The start of the names of its objects.</param>
/// <param name="key">The key for AES-256-GCM.</param>
internal sealed class StoredPages(string stem, byte[] key)
{
    public const int KeyBytes = 32, TagBytes = 16;

    /// <summary>The pages are cut into objects of this size, so that an upload needs no disk and little memory.</summary>
    public const int ObjectBytes = 8 * 1024 * 1024;

    private const int NonceBytes = 12;

    public string Stem => stem;

    public ReadOnlySpan<byte> Key => key;

    /// <summary>Gets or sets their length, once they are written.</summary>
    public long Length { get; set; }

    /// <summary>Returns the name of the object that has the byte at an offset.</summary>
    public string NameAt(long offset) => FormattableString.Invariant($"{stem}{offset / ObjectBytes}");

    /// <summary>Returns the ciphertext of a page, followed by its tag.</summary>
    public byte[] Encrypt(int number, ReadOnlySpan<byte> page)
    {
        using var aes = new AesGcm(key, TagBytes);
        var stored = new byte[page.Length + TagBytes];
        aes.Encrypt(NonceOf(number), page, stored.AsSpan(0, page.Length), stored.AsSpan(page.Length));
        return stored;
    }

    /// <summary>Writes the plaintext of a page. False if it has been altered.</summary>
    public bool TryDecrypt(int number, ReadOnlySpan<byte> stored, Span<byte> page)
    {
        using var aes = new AesGcm(key, TagBytes);
        try
        {
            aes.Decrypt(NonceOf(number), stored[..^TagBytes], stored[^TagBytes..], page);
            return true;
        }
        catch (AuthenticationTagMismatchException)
        {
            return false;
        }
    }

    private static byte[] NonceOf(int number)
    {
        var nonce = new byte[NonceBytes];
        _ = BitConverter.TryWriteBytes(nonce, number);
        return nonce;
    }
}
