using Massif.Reb.Protocol;
using NSec.Cryptography;

namespace Massif.Domain;

/// <summary>
/// Signs what a node says about its starts (R13) and its votes on the order (T3) with Ed25519, not with MACs: peers show these
/// statements to others.
/// </summary>
/// <param name="domain">The domain.</param>
/// <param name="self">This node.</param>
/// <param name="key">The Ed25519 key of this node, which the caller must dispose of.</param>
public class StatementSigner(DomainDescription domain, NodeIndex self, Key key)
{
    /// <summary>Length of a signature in bytes.</summary>
    public const int SignatureLength = 64;

    internal const string Use = "massif statement 1";
    internal const string RegisterUse = "massif register 1";
    internal const string ConfirmationUse = "massif confirmed description 1";

    /// <summary>Returns the signature of a statement of this node, valid only in this domain and epoch.</summary>
    public virtual byte[] Sign(ReadOnlySpan<byte> statement) =>
        SignatureAlgorithm.Ed25519.Sign(key, MessageOf(domain, self, statement));

    /// <summary>Returns the signature of a register value's digest (Q1). It remains valid in later epochs.</summary>
    public byte[] SignRegister(Digest value) => SignatureAlgorithm.Ed25519.Sign(key, LastingMessageOf(RegisterUse, domain, self, value));

    /// <summary>Returns the signature by which a core confirms that a signed description took effect (A7), valid in any epoch.</summary>
    public byte[] SignConfirmation(Digest description) =>
        SignatureAlgorithm.Ed25519.Sign(key, LastingMessageOf(ConfirmationUse, domain, self, description));

    internal static byte[] LastingMessageOf(string use, DomainDescription domain, NodeIndex node, Digest value)
    {
        Span<byte> bytes = stackalloc byte[Digest.Length];
        value.Write(bytes);
        return CryptoContext.Of(use, domain, [node], bytes, everyEpoch: true);
    }

    /// <summary>
    /// Returns the bytes that are signed. They begin with a text that is used for no other purpose, so that a signature for another
    /// purpose or another domain is never valid here.
    /// </summary>
    internal static byte[] MessageOf(DomainDescription domain, NodeIndex node, ReadOnlySpan<byte> statement) =>
        CryptoContext.Of(Use, domain, [node], statement);
}

/// <summary>Verifies statements of <see cref="StatementSigner"/> against the keys of the domain.</summary>
/// <param name="domain">The domain.</param>
public class StatementVerifier(DomainDescription domain)
{
    /// <summary>Returns whether the node signed this statement in this domain and epoch.</summary>
    public virtual bool Verify(NodeIndex node, ReadOnlySpan<byte> statement, ReadOnlySpan<byte> signature) =>
        node.Value < domain.Nodes.Count
        && SignatureAlgorithm.Ed25519.Verify(
            domain[node].EndToEndKeys.Signature, StatementSigner.MessageOf(domain, node, statement), signature);

    /// <summary>Returns whether the node is a gateway, and signed a register value's digest with its current key.</summary>
    public bool VerifyRegister(NodeIndex node, Digest value, ReadOnlySpan<byte> signature) =>
        node.Value < domain.Nodes.Count
        && domain[node] is { Role: NodeRole.Gateway, Tenant: DomainTenant.DefaultName }
        && VerifyLasting(StatementSigner.RegisterUse, node, value, signature);

    /// <summary>Returns whether a core of this epoch has confirmed that a signed description took effect.</summary>
    public bool VerifyConfirmation(string core, Digest description, ReadOnlySpan<byte> signature) =>
        domain.Find(core) is { Role: NodeRole.Core } node
        && VerifyLasting(StatementSigner.ConfirmationUse, node.Index, description, signature);

    private bool VerifyLasting(string use, NodeIndex node, Digest value, ReadOnlySpan<byte> signature) => SignatureAlgorithm.Ed25519.Verify(
        domain[node].EndToEndKeys.Signature, StatementSigner.LastingMessageOf(use, domain, node, value), signature);
}
