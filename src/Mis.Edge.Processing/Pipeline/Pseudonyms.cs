using System.Buffers.Binary;
using System.Diagnostics.CodeAnalysis;
using System.Security.Cryptography;
using System.Text;
using Massif.Events;
using Massif.Query;

namespace Massif.Mis.Edge.Processing.Pipeline;

/// <summary>
/// Replaces texts and addresses by pseudonyms. The same value always gets the same pseudonym, and only the key gives it back.
/// </summary>
/// <remarks>
/// A text is encrypted as in SIV (RFC 5297), with HMAC-SHA256 and AES-256 in counter mode: the first 12 bytes are a MAC of the text and
/// also the start of the counter. The pseudonym is these bytes and the encrypted text in hexadecimal digits, so its length shows that of
/// the text. Addresses use <see cref="CryptoPan"/>. Each purpose has its own key, derived with HKDF (RFC 5869).
/// Not thread-safe.
/// </remarks>
public sealed class Pseudonyms
{
    /// <summary>Length of a key in bytes.</summary>
    public const int KeyBytes = 32;

    private const int MacBytes = 12;
    private const int BlockBytes = 16;

    // The same values come again and again, and encryption takes longer than all the rest of the step.
    private const int KnownMax = 4096;
    private const int KnownBytesMax = 128;

    private readonly Dictionary<IpAddress, IpAddress> _knownAddresses = [];
    private readonly Dictionary<byte[], byte[]> _knownTexts = new(new KeyComparer());
    private readonly byte[] _macKey;
    private readonly Aes _aes = Aes.Create();
    private readonly CryptoPan _addresses;

    /// <summary>Creates the pseudonyms of a key.</summary>
    public Pseudonyms(ReadOnlySpan<byte> key)
    {
        _macKey = Derive(key, "text mac");
        _aes.Key = Derive(key, "text");
        _addresses = new(Derive(key, "address"));
    }

    /// <summary>Creates a file with a new key that only its owner can read.</summary>
    /// <exception cref="IOException">The file exists, or cannot be written.</exception>
    public static void CreateKey(string path)
    {
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows()) options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        using var file = new StreamWriter(path, Encoding.ASCII, options);
        file.Write(Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(KeyBytes)) + "\n");
    }

    /// <summary>Reads a file that <see cref="CreateKey"/> made. The error never has text of the file.</summary>
    public static bool TryLoad(string path, [NotNullWhen(true)] out Pseudonyms? pseudonyms, [NotNullWhen(false)] out string? error)
    {
        (pseudonyms, error) = (null, null);
        try
        {
            var text = File.ReadAllText(path).Trim();
            if (text.Length != 2 * KeyBytes || !text.All(char.IsAsciiHexDigit))
                error = $"{path} is not a valid key: expected {2 * KeyBytes} hexadecimal digits, as written by massif edge new-key";
            else if (Domain.KeyMode.Check(path) is not null)
                error = $"{path} can be read by other users; run: chmod 600 {path}";
            else
                pseudonyms = new(Convert.FromHexString(text));
        }
        catch (Exception e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            error = $"{path} does not exist; create it with: massif edge new-key {path}";
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            error = $"{path} cannot be read: {e.Message}";
        }

        return error is null && pseudonyms is not null;
    }

    /// <summary>Returns the pseudonym of an address, which is an address too.</summary>
    public IpAddress Of(IpAddress address)
    {
        if (_knownAddresses.TryGetValue(address, out var known)) return known;
        if (_knownAddresses.Count == KnownMax) _knownAddresses.Clear();
        return _knownAddresses[address] = _addresses.Encrypt(address);
    }

    /// <summary>Returns the pseudonym of a text: hexadecimal digits.</summary>
    public byte[] Of(ReadOnlySpan<byte> text)
    {
        if (text.Length > KnownBytesMax) return Seal(text);
        var texts = _knownTexts.GetAlternateLookup<ReadOnlySpan<byte>>();
        if (texts.TryGetValue(text, out var known)) return known;
        if (_knownTexts.Count == KnownMax) _knownTexts.Clear();
        return texts[text] = Seal(text);
    }

    /// <summary>Returns the value of a pseudonym. False if it is none that was made with this key.</summary>
    /// <remarks>Every address is a pseudonym of another one, so for addresses a wrong key gives a wrong address.</remarks>
    public bool TryReveal(string pseudonym, [NotNullWhen(true)] out string? value)
    {
        value = null;
        if (IpAddress.TryParse(pseudonym, out var address))
        {
            value = _addresses.Decrypt(address).ToString();
            return true;
        }

        if (pseudonym.Length <= 2 * MacBytes || pseudonym.Length % 2 != 0 || !pseudonym.All(char.IsAsciiHexDigit)) return false;
        var text = Convert.FromHexString(pseudonym);
        Encrypt(text); // The counter mode decrypts too.
        Span<byte> mac = stackalloc byte[MacBytes];
        MacOf(text.AsSpan(MacBytes), mac);
        if (!CryptographicOperations.FixedTimeEquals(mac, text.AsSpan(0, MacBytes))) return false;
        value = EventText.Decode(text.AsSpan(MacBytes));
        return true;
    }

    private static byte[] Derive(ReadOnlySpan<byte> key, string purpose)
    {
        var derived = new byte[KeyBytes];
        HKDF.Expand(HashAlgorithmName.SHA256, key, derived, Encoding.ASCII.GetBytes($"massif pseudonyms: {purpose}"));
        return derived;
    }

    private byte[] Seal(ReadOnlySpan<byte> text)
    {
        var sealedText = new byte[MacBytes + text.Length];
        MacOf(text, sealedText);
        text.CopyTo(sealedText.AsSpan(MacBytes));
        Encrypt(sealedText);
        return Encoding.ASCII.GetBytes(Convert.ToHexStringLower(sealedText));
    }

    private void MacOf(ReadOnlySpan<byte> text, Span<byte> mac)
    {
        Span<byte> whole = stackalloc byte[HMACSHA256.HashSizeInBytes];
        HMACSHA256.HashData(_macKey, text, whole);
        whole[..MacBytes].CopyTo(mac);
    }

    /// <summary>Encrypts or decrypts what follows the MAC, in place.</summary>
    private void Encrypt(Span<byte> sealedText)
    {
        var text = sealedText[MacBytes..];
        var blocks = new byte[(text.Length + BlockBytes - 1) / BlockBytes * BlockBytes];
        for (var at = 0; at < blocks.Length; at += BlockBytes)
        {
            sealedText[..MacBytes].CopyTo(blocks.AsSpan(at));
            BinaryPrimitives.WriteInt32BigEndian(blocks.AsSpan(at + MacBytes), at / BlockBytes);
        }

        _aes.EncryptEcb(blocks, blocks, PaddingMode.None);
        for (var i = 0; i < text.Length; i++) text[i] ^= blocks[i];
    }
}
