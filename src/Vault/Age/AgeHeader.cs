using System.Security.Cryptography;
using System.Text;
using NSec.Cryptography;

namespace Massif.Vault;

/// <summary>The header of an age file: the file key, wrapped for each recipient, and a MAC.</summary>
internal static class AgeHeader
{
    public const int FileKeyBytes = 16;

    private const string Version = "age-encryption.org/v1";
    private const int BytesMax = 256 * 1024, Columns = 64, ValueBytes = 32;

    private static readonly byte[] ZeroNonce = new byte[12];

    public static byte[] Write(byte[] fileKey, IReadOnlyList<PublicKey> recipients)
    {
        var text = Version + "\n";
        foreach (var recipient in recipients)
        {
            using var ephemeral = Key.Create(KeyAgreementAlgorithm.X25519);
            using var key = WrapKey(ephemeral, recipient, [.. Raw(ephemeral.PublicKey), .. Raw(recipient)]);
            var wrapped = AeadAlgorithm.ChaCha20Poly1305.Encrypt(key, ZeroNonce, [], fileKey);
            text += $"-> X25519 {Encode(Raw(ephemeral.PublicKey))}\n{Encode(wrapped)}\n";
        }

        return Encoding.ASCII.GetBytes($"{text}--- {Encode(Mac(fileKey, text + "---"))}\n");
    }

    /// <summary>Reads exactly the header, and returns the file key.</summary>
    public static byte[] Read(Stream source, IReadOnlyList<Key> identities)
    {
        var text = new StringBuilder();
        if (ReadLine(source, text) != Version) throw new AgeException("it is not in the binary age v1 format");
        byte[]? fileKey = null;
        string[] words;
        while ((words = ReadLine(source, text).Split(' ')) is ["->", var type, .. var arguments] && !words.Contains(""))
        {
            var body = ReadBody(source, text);
            if (type != "X25519") continue;
            if (arguments is not [var only] || Decode(only) is not { Length: ValueBytes } share || body.Length != ValueBytes)
                throw Damaged();
            foreach (var identity in identities) fileKey ??= Unwrap(identity, share, body);
        }

        if (words is not ["---", var mac]) throw Damaged();
        if (fileKey is null) throw new AgeException("it is not encrypted to any key in the identity file");
        var expected = Mac(fileKey, text.ToString(0, text.Length - $" {mac}\n".Length));
        return CryptographicOperations.FixedTimeEquals(expected, Decode(mac)) ? fileKey : throw Damaged();
    }

    private static byte[]? Unwrap(Key identity, byte[] share, byte[] body)
    {
        var ephemeral = PublicKey.Import(KeyAgreementAlgorithm.X25519, share, KeyBlobFormat.RawPublicKey);
        using var key = WrapKey(identity, ephemeral, [.. share, .. Raw(identity.PublicKey)]);
        return AeadAlgorithm.ChaCha20Poly1305.Decrypt(key, ZeroNonce, [], body);
    }

    private static Key WrapKey(Key own, PublicKey other, byte[] salt)
    {
        using var secret = KeyAgreementAlgorithm.X25519.Agree(own, other) ?? throw new AgeException("an X25519 key has low order");
        return KeyDerivationAlgorithm.HkdfSha256.DeriveKey(secret, salt, "age-encryption.org/v1/X25519"u8, AeadAlgorithm.ChaCha20Poly1305);
    }

    private static byte[] Mac(byte[] fileKey, string text) => HMACSHA256.HashData(
        KeyDerivationAlgorithm.HkdfSha256.DeriveBytes(fileKey, [], "header"u8, ValueBytes), Encoding.ASCII.GetBytes(text));

    private static byte[] ReadBody(Stream source, StringBuilder text)
    {
        var body = new List<byte>();
        while (ReadLine(source, text) is { Length: <= Columns } line)
        {
            body.AddRange(Decode(line));
            if (line.Length < Columns) return [.. body];
        }

        throw Damaged();
    }

    private static string ReadLine(Stream source, StringBuilder text)
    {
        var start = text.Length;
        for (var next = source.ReadByte(); next != '\n'; next = source.ReadByte())
            text.Append(next is >= ' ' and <= '~' && text.Length < BytesMax ? (char)next : throw Damaged());
        return text.Append('\n').ToString(start, text.Length - start - 1);
    }

    private static byte[] Raw(PublicKey key) => key.Export(KeyBlobFormat.RawPublicKey);

    private static string Encode(byte[] bytes) => Convert.ToBase64String(bytes).TrimEnd('=');

    private static byte[] Decode(string text)
    {
        var bytes = new byte[text.Length * 3 / 4];
        var isCanonical = Convert.TryFromBase64String(text.PadRight((text.Length + 3) & ~3, '='), bytes, out _) && Encode(bytes) == text;
        return isCanonical ? bytes : throw Damaged();
    }

    private static AgeException Damaged() => new("its age header is damaged");
}
