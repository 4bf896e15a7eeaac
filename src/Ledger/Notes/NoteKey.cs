using System.Buffers.Binary;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using NSec.Cryptography;

namespace Massif.Ledger;

/// <summary>The signature types of c2sp.org/signed-note that Massif supports.</summary>
public enum NoteKeyType
{
    /// <summary>No type.</summary>
    None = 0,

    /// <summary>Ed25519 over the text, which is how a log signs.</summary>
    Log = 1,

    /// <summary>Ed25519 with a timestamp (c2sp.org/tlog-cosignature).</summary>
    Cosigner = 4,
}

/// <summary>A named key that signs checkpoints.</summary>
/// <param name="Name">The key name; for a log, its origin.</param>
/// <param name="Type">The signature type.</param>
/// <param name="Key">The Ed25519 public key.</param>
public sealed record NoteKey(string Name, NoteKeyType Type, PublicKey Key)
{
    /// <summary>Gets the key ID that precedes its signatures.</summary>
    public uint Id => BinaryPrimitives.ReadUInt32BigEndian(SHA256.HashData([.. Encoding.UTF8.GetBytes(Name + "\n"), .. Encoded]));

    private byte[] Encoded => [(byte)Type, .. Key.Export(KeyBlobFormat.RawPublicKey)];

    private int TimeLength => Type == NoteKeyType.Cosigner ? sizeof(long) : 0;

    /// <summary>Reads a verifier key, <c>NAME+ID+KEY</c>; null if it is malformed or of an unsupported type.</summary>
    public static NoteKey? Parse(string text) =>
        text?.Split('+', 3) is [var name, _, var encoded] && NoteSignature.IsName(name)
        && Base64Text.ToBytes(encoded) is [(byte)NoteKeyType.Log or (byte)NoteKeyType.Cosigner, ..] bytes
        && PublicKey.TryImport(SignatureAlgorithm.Ed25519, bytes.AsSpan(1), KeyBlobFormat.RawPublicKey, out var key)
        && new NoteKey(name, (NoteKeyType)bytes[0], key!) is var parsed && parsed.ToString() == text
            ? parsed
            : null;

    /// <summary>Returns whether a text has the form of a verifier key of another type, such as ML-DSA.</summary>
    public static bool IsUnsupported(string text) => text?.Split('+', 3) is [[_, ..], { Length: 8 }, var encoded]
        && Base64Text.ToBytes(encoded) is [not ((byte)NoteKeyType.Log or (byte)NoteKeyType.Cosigner), _, ..];

    /// <summary>Signs a note.</summary>
    /// <param name="secret">The private key of <see cref="Key"/>.</param>
    /// <param name="text">What is signed.</param>
    /// <param name="time">The timestamp of a cosignature.</param>
    public NoteSignature Sign(Key secret, string text, DateTimeOffset time = default)
    {
        var stamp = new byte[TimeLength];
        if (TimeLength > 0) BinaryPrimitives.WriteInt64BigEndian(stamp, time.ToUnixTimeSeconds());
        byte[] value = [.. stamp, .. SignatureAlgorithm.Ed25519.Sign(secret, MessageOf(text, stamp))];
        return new(Name, Id, value);
    }

    /// <summary>Returns whether a signature claims to be of this key.</summary>
    public bool IsNamedBy(NoteSignature signature) => signature?.Name == Name && signature.KeyId == Id;

    /// <summary>Returns whether a signature is of this key and valid for a checkpoint.</summary>
    public bool Verifies(NoteSignature signature, TreeHead head) => Verifies(signature, head.Text);

    /// <summary>Returns whether a signature is of this key and valid for the text of a note.</summary>
    public bool Verifies(NoteSignature signature, string text) =>
        IsNamedBy(signature) && signature.Value.Length == TimeLength + SignatureAlgorithm.Ed25519.SignatureSize
        && SignatureAlgorithm.Ed25519.Verify(Key, MessageOf(text, signature.Value.Span[..TimeLength]), signature.Value.Span[TimeLength..]);

    /// <summary>Returns the verifier key.</summary>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Name}+{Id:x8}+{Convert.ToBase64String(Encoded)}");

    private static byte[] MessageOf(string text, ReadOnlySpan<byte> stamp) => Encoding.UTF8.GetBytes(
        stamp.IsEmpty ? text : FormattableString.Invariant($"cosignature/v1\ntime {BinaryPrimitives.ReadUInt64BigEndian(stamp)}\n{text}"));
}
