using NSec.Cryptography;

namespace Massif.Domain;

/// <summary>Encrypts envelopes with XChaCha20-Poly1305, so that relays cannot read them. Not thread-safe.</summary>
/// <remarks>
/// An envelope for one node uses the key of that pair. One for several replicas uses the group key of its edge, and carries that key
/// wrapped under the key of each pair, so that a relay can fan out one ciphertext. All keys change with the epoch. The group key only
/// hides the content: since every replica knows it, authenticity comes from the pairwise MACs.
/// </remarks>
/// <param name="pairKey">Returns the key that this node shares with a peer, for sending (true) or receiving (false).</param>
/// <param name="groupSecret">Returns the bytes of this node's group key.</param>
public sealed class EnvelopeKeys(Func<NodeIndex, bool, Key> pairKey, Func<byte[]> groupSecret) : IDisposable
{
    /// <summary>Lengths in bytes.</summary>
    public const int KeyLength = 32, NonceLength = 24, TagLength = 16, WrappedLength = KeyLength + TagLength;

    // Under the key of a pair, it encrypts one value only.
    private static readonly byte[] WrapNonce = new byte[NonceLength];

    private readonly Dictionary<NodeIndex, byte[]> _wrapped = [];
    private readonly Dictionary<NodeIndex, (byte[] Wrapped, Key Key)> _groups = [];
    private Key? _ownGroup;

    /// <summary>Gets the cipher.</summary>
    internal static AeadAlgorithm Algorithm => AeadAlgorithm.XChaCha20Poly1305;

    /// <summary>Returns the group key of this node, wrapped for a peer.</summary>
    public ReadOnlySpan<byte> WrappedFor(NodeIndex peer) => _wrapped.TryGetValue(peer, out var known)
        ? known
        : _wrapped[peer] = Algorithm.Encrypt(pairKey(peer, true), WrapNonce, [], groupSecret());

    /// <summary>Encrypts a buffer in place. Its last <see cref="TagLength"/> bytes receive the tag.</summary>
    /// <param name="peer">The only destination; null for the group key.</param>
    /// <param name="nonce">A value that no other content has.</param>
    /// <param name="buffer">The plaintext and room for the tag.</param>
    public void Encrypt(NodeIndex? peer, ReadOnlySpan<byte> nonce, Span<byte> buffer)
    {
        var key = peer is { } only ? pairKey(only, true) : _ownGroup ??= Import(groupSecret());
        Algorithm.Encrypt(key, nonce, [], buffer[..^TagLength], buffer);
    }

    /// <summary>Decrypts; false if something was changed.</summary>
    /// <param name="source">The sender.</param>
    /// <param name="wrapped">Its group key, wrapped for this node; empty if it used the key of the pair.</param>
    /// <param name="nonce">The nonce.</param>
    /// <param name="ciphertext">The ciphertext with its tag.</param>
    /// <param name="plaintext">The destination.</param>
    public bool TryDecrypt(
        NodeIndex source, ReadOnlySpan<byte> wrapped, ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> ciphertext, Span<byte> plaintext) =>
        (wrapped.IsEmpty ? pairKey(source, false) : GroupKeyOf(source, wrapped)) is { } key
        && Algorithm.Decrypt(key, nonce, [], ciphertext, plaintext);

    /// <summary>Wipes the group keys.</summary>
    public void Dispose()
    {
        _ownGroup?.Dispose();
        foreach (var (_, key) in _groups.Values) key.Dispose();
    }

    private static Key Import(byte[] secret) => Key.Import(Algorithm, secret, KeyBlobFormat.RawSymmetricKey);

    private Key? GroupKeyOf(NodeIndex source, ReadOnlySpan<byte> wrapped)
    {
        if (_groups.TryGetValue(source, out var known) && wrapped.SequenceEqual(known.Wrapped)) return known.Key;
        if (Algorithm.Decrypt(pairKey(source, false), WrapNonce, [], wrapped) is not { } secret) return null;
        known.Key?.Dispose();
        return (_groups[source] = (wrapped.ToArray(), Import(secret))).Key;
    }
}
