using System.Text;
using NSec.Cryptography;
using static System.FormattableString;

namespace Massif.Domain;

/// <summary>Signs and verifies claims: audit records and posts that one core, warden or console submits on its own authority.</summary>
/// <remarks>
/// A claim has the syntax of a decision, with the claimant in place of the operator, and travels like one. Its signature has another
/// context, so that neither is valid as the other. Its time identifies it, also when it is signed again for a later epoch.
/// </remarks>
public static class Claim
{
    /// <summary>The kind in the signature line.</summary>
    public const string Kind = "audit";

    /// <summary>The maximum size of a signed claim in bytes.</summary>
    public const int BytesMax = 128 * 1024;

    private const string CorePrefix = "core/";

    /// <summary>Returns whether a signed text must be treated as a claim. Feature level 1 has none.</summary>
    public static bool Is(SignedText text, DomainDescription domain) =>
        text?.Kind is Kind or Post.Kind && domain?.Has(Feature.Audit) is true;

    /// <summary>Returns the name under which a core claims.</summary>
    public static string NameOfCore(string id) => CorePrefix + id;

    /// <summary>Returns the name under which the warden of a node posts.</summary>
    public static string NameOfWarden(string id) => "warden/" + id;

    /// <summary>Returns the name under which a gateway posts.</summary>
    public static string NameOfGateway(string id) => "gateway/" + id;

    /// <summary>Returns the name under which a console with this key claims; null if the key may not.</summary>
    public static string? NameOf(DomainOperator owner) => owner?.Role switch
    {
        OperatorRole.Console => $"console/{owner.Id}",
        OperatorRole.Admin or OperatorRole.Analyst => $"operator/{owner.Id}",
        _ => null,
    };

    /// <summary>Returns whether a claimant is a core.</summary>
    public static bool IsCore(string claimant) => claimant?.StartsWith(CorePrefix, StringComparison.Ordinal) == true;

    /// <summary>Returns whether the domain has a claimant of this name.</summary>
    public static bool IsKnown(string claimant, DomainDescription domain) => KeyOf(claimant, domain) is not null;

    /// <summary>Signs lines, each of which ends with a line feed.</summary>
    public static SignedText Sign(DomainDescription domain, string claimant, Key key, DateTimeOffset time, string lines)
    {
        var claim = new SignedText(Kind, domain.Epoch, claimant, time, lines, default);
        return claim with { Signature = SignatureAlgorithm.Ed25519.Sign(key, MessageOf(claim, domain)) };
    }

    /// <summary>Signs a <see cref="Post"/>, whose body is one line.</summary>
    public static SignedText SignPost(DomainDescription domain, string claimant, Key key, DateTimeOffset time, string topic, string body)
    {
        var post = new SignedText(Post.Kind, domain.Epoch, claimant, time, $"{topic}\n{body}\n", default);
        return post with { Signature = SignatureAlgorithm.Ed25519.Sign(key, MessageOf(post, domain)) };
    }

    /// <summary>Returns the place in which a claim waits for a cut. A later claim with the same place replaces it.</summary>
    public static string QueueOf(SignedText claim, DomainDescription domain) =>
        $"{claim.Operator} {(Post.Read(claim, domain) is { } post ? DomainTenant.Qualify(post.Tenant, post.Topic) : "")}";

    /// <summary>Checks the size, the epoch, the claimant and the signature. Returns null if replicas may order the claim.</summary>
    public static Rejection? Verify(SignedText claim, DomainDescription domain)
    {
        var bare = new SignedText(claim.Kind, claim.Epoch, claim.Operator, claim.Time, claim.Text, claim.Signature).ToBytes();
        if (bare.Length > BytesMax || !bare.AsSpan().SequenceEqual(claim.ToFile()))
            return new(RejectionCodes.Malformed, "a claim has exactly one signature, and at most 128 KiB");
        if (claim.Epoch != domain.Epoch)
            return new(RejectionCodes.WrongEpoch, Invariant($"it is for epoch {claim.Epoch}, and the domain is in epoch {domain.Epoch}"));
        var post = Post.Read(claim, domain);
        var warden = post is { IsFromWarden: true } ? post.Node.Attester : null;
        var gateway = post is { IsFromGateway: true } ? post.Node : null;
        return (warden?.EndToEndKeys.Signature ?? gateway?.EndToEndKeys.Signature ?? KeyOf(claim.Operator, domain)) is { } key
            && SignatureAlgorithm.Ed25519.Verify(key, MessageOf(claim, domain), claim.Signature.Span)
                ? null
                : new(RejectionCodes.Unauthenticated, $"the signature is not that of \"{claim.Operator}\" in this domain");
    }

    private static PublicKey? KeyOf(string claimant, DomainDescription domain) => IsCore(claimant)
        ? domain.Replicas.FirstOrDefault(core => NameOfCore(core.Id) == claimant)?.EndToEndKeys.Signature
        : domain.AllOperators().FirstOrDefault(known => NameOf(known) == claimant)?.Key;

    private static byte[] MessageOf(SignedText claim, DomainDescription domain) => CryptoContext.Of(
        claim.Kind == Post.Kind ? "massif post 1" : "massif claim 1", domain, [],
        Encoding.UTF8.GetBytes(Invariant($"{claim.Operator}\n{claim.Time.UtcTicks}\n{claim.Text}")));
}
