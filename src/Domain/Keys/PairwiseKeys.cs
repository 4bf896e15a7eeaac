using System.Security.Cryptography;
using NSec.Cryptography;

namespace Massif.Domain;

/// <summary>The purposes of MACs. Each has its own keys, so a MAC is valid only for its purpose.</summary>
public enum MacPurpose : byte
{
    /// <summary>An INITIAL, over the digest of its header (R2).</summary>
    Initial,

    /// <summary>An overlay envelope, end to end (docs/internals/protocols/paths.md).</summary>
    Envelope,

    /// <summary>No MAC: the key that encrypts envelopes (<see cref="EnvelopeKeys"/>).</summary>
    Encryption,

    /// <summary>No MAC: the group key of an edge, which is derived from its secret with the first replica.</summary>
    Group,
}

/// <summary>
/// The MAC keys that this node shares with each other node. X25519 of its private key and the public key in the domain description
/// gives a shared secret. HKDF-SHA256 derives one key per (domain, epoch, sender, receiver, purpose). The MACs are BLAKE2b with 16
/// bytes.
/// </summary>
/// <remarks>
/// The two directions of a pair have different keys, so a MAC cannot be sent back to its sender as a MAC of the receiver. Not
/// thread-safe: a key is derived at its first use, without a lock. The only user is a host, which has one thread. After the first use
/// of a key, nothing is allocated.
/// </remarks>
public sealed class PairwiseKeys : IDisposable
{
    /// <summary>Length of a MAC in bytes.</summary>
    public const int MacLength = 16;

    private static readonly Blake2bMac Algorithm = MacAlgorithm.Blake2b_128;
    private static readonly int Purposes = Enum.GetValues<MacPurpose>().Length;

    private readonly DomainDescription _domain;
    private readonly NodeIndex _self;
    private readonly SharedSecret?[] _secrets;
    private readonly Key?[] _keys;

    /// <summary>Calculates the shared secret with every other node.</summary>
    /// <param name="domain">The domain description with the public keys.</param>
    /// <param name="self">This node.</param>
    /// <param name="privateKey">The X25519 key of this node; it is not stored.</param>
    /// <exception cref="CryptographicException">
    /// A public key gives no secret. The reader of the domain description already refuses such keys.
    /// </exception>
    public PairwiseKeys(DomainDescription domain, NodeIndex self, Key privateKey)
    {
        (_domain, _self) = (domain, self);
        Envelopes = new((peer, outgoing) => KeyFor(peer, MacPurpose.Encryption, outgoing), DeriveGroupSecret);
        _secrets = new SharedSecret?[domain.Nodes.Count];
        _keys = new Key?[domain.Nodes.Count * Purposes * 2];
        foreach (var node in domain.Nodes)
        {
            if (node.Index == self || node.Role == NodeRole.Retired) continue; // A node needs no MAC for itself.
            _secrets[node.Index.Value] = KeyAgreementAlgorithm.X25519.Agree(privateKey, node.EndToEndKeys.Agreement)
                ?? throw new CryptographicException($"Key agreement with the X25519 key of {node.Id} failed.");
        }
    }

    /// <summary>Gets the keys that encrypt envelopes.</summary>
    public EnvelopeKeys Envelopes { get; }

    /// <summary>Writes the MAC of this node for data sent to a peer.</summary>
    /// <param name="peer">The receiver; not this node.</param>
    /// <param name="purpose">The purpose of the MAC.</param>
    /// <param name="data">The data; hash large data first.</param>
    /// <param name="mac">The destination, exactly <see cref="MacLength"/> bytes.</param>
    public void Mac(NodeIndex peer, MacPurpose purpose, ReadOnlySpan<byte> data, Span<byte> mac) =>
        Algorithm.Mac(KeyFor(peer, purpose, outgoing: true), data, mac);

    /// <summary>Returns, in constant time, whether the peer made this MAC for data sent to this node.</summary>
    public bool Verify(NodeIndex peer, MacPurpose purpose, ReadOnlySpan<byte> data, ReadOnlySpan<byte> mac) =>
        Algorithm.Verify(KeyFor(peer, purpose, outgoing: false), data, mac);

    /// <summary>Wipes the secrets and the keys.</summary>
    public void Dispose()
    {
        Envelopes.Dispose();
        foreach (var secret in _secrets) secret?.Dispose();
        foreach (var key in _keys) key?.Dispose();
    }

    private Key KeyFor(NodeIndex peer, MacPurpose purpose, bool outgoing)
    {
        ref var key = ref _keys[(((peer.Value * Purposes) + (int)purpose) * 2) + (outgoing ? 1 : 0)];
        return key ??= outgoing ? Derive(_self, peer, purpose) : Derive(peer, _self, purpose);
    }

    private Key Derive(NodeIndex from, NodeIndex to, MacPurpose purpose) => KeyDerivationAlgorithm.HkdfSha256.DeriveKey(
        SecretWith(from == _self ? to : from),
        [],
        ContextOf(from, to, purpose),
        purpose == MacPurpose.Encryption ? EnvelopeKeys.Algorithm : Algorithm);

    private byte[] DeriveGroupSecret()
    {
        var first = _domain.Replicas[0].Index;
        var context = ContextOf(_self, first, MacPurpose.Group);
        return KeyDerivationAlgorithm.HkdfSha256.DeriveBytes(SecretWith(first), [], context, EnvelopeKeys.KeyLength);
    }

    private SharedSecret SecretWith(NodeIndex peer) =>
        _secrets[peer.Value] ?? throw new ArgumentException("A node has no MAC key with itself.", nameof(peer));

    private byte[] ContextOf(NodeIndex from, NodeIndex to, MacPurpose purpose) =>
        CryptoContext.Of("massif mac 2", _domain, [from, to], [(byte)purpose]);
}
