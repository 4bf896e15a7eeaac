using System.Formats.Asn1;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Massif.Configuration;

namespace Massif.Domain;

/// <summary>The owner of a certificate of the domain.</summary>
/// <param name="Role">The role in the certificate: <c>edge</c>, <c>relay</c>, <c>core</c>, <c>operator</c> or <c>console</c>.</param>
/// <param name="Id">The id in the certificate.</param>
/// <param name="Node">The node in the domain description; null for an operator, a console or a warden.</param>
public sealed record PeerIdentity(string Role, string Id, DomainNode? Node);

/// <summary>Decides which certificates are trusted, at links, at the API and at its clients.</summary>
/// <remarks>
/// Every certificate has exactly one name, <c>spiffe://domain/role/id</c>, and is for TLS. Beyond that there are two kinds:
/// <list type="bullet">
/// <item>A node is trusted by its key. TLS proves that the node has the private key, and the domain description pins the public one. So
/// who signed the certificate and when it ends do not matter: nodes renew their certificates themselves (<see
/// cref="CertificateRenewal"/>), and an expired one stops nothing.</item>
/// <item>An operator is trusted by the signature of a CA of the domain, within the dates of the certificate, as long as it stands in the
/// domain description. A console or holder may show a <see cref="ServiceCertificate"/> instead.</item>
/// </list>
/// There are no revocation lists: who is removed from the domain description is refused, and no network access is needed.
/// Thread-safe.
/// </remarks>
/// <param name="domain">The domain.</param>
/// <param name="authority">Its CA, unless the description names others.</param>
/// <param name="time">The clock for the dates of operators' certificates; null for that of the system.</param>
public sealed class DomainTrust(DomainDescription domain, X509Certificate2 authority, TimeProvider? time = null)
{
    /// <summary>The role in the certificates of operators.</summary>
    public const string OperatorRole = "operator";

    /// <summary>The role in the certificates of consoles for teams.</summary>
    public const string ConsoleRole = "console";

    /// <summary>The role in the certificates of wardens, which have the ID of their node and are trusted by their pinned key.</summary>
    public const string WardenRole = "warden";

    /// <summary>The role in the certificates of gateways, which use the API for scheduled reports.</summary>
    public const string GatewayRole = "gateway";

    private const string SubjectAlternativeName = "2.5.29.17";
    private static readonly Asn1Tag UriName = new(TagClass.ContextSpecific, 6);

    /// <summary>
    /// Returns a policy for the chain of certificates that TLS builds before it asks this class. By default it would search the store of
    /// the machine, and load what a certificate names from the network.
    /// </summary>
    public static X509ChainPolicy ChainPolicy() => new()
    {
        TrustMode = X509ChainTrustMode.CustomRootTrust,
        RevocationMode = X509RevocationMode.NoCheck,
        DisableCertificateDownloads = true,
    };

    /// <summary>Returns whether an operator stands in the domain description.</summary>
    public bool HasOperator(string id) => FindOperator(id) is not null;

    /// <summary>Gets the description.</summary>
    public DomainDescription Description => domain;

    /// <summary>Returns the tenant to which an operator or a console is confined; null for any other client.</summary>
    public string? TenantOf(string? id) => id is null ? null : FindOperator(id)?.Tenant;

    /// <summary>Gets the feature level of this epoch.</summary>
    public int FeatureLevel => domain.FeatureLevel;

    /// <summary>Returns whether a feature is in effect in this epoch.</summary>
    public bool Has(Feature feature) => domain.Has(feature);

    /// <summary>Returns whether a node is a core.</summary>
    public bool IsCore(string id) => domain.Find(id)?.Role == NodeRole.Core;

    /// <summary>Returns whether an operator is a holder, who may read only the ledger.</summary>
    public bool IsHolder(string? id) => domain.Operators.Any(known => known.Id == id && known.Role == Domain.OperatorRole.Holder);

    /// <summary>Returns whether an operator is an administrator of the provider.</summary>
    public bool IsAdmin(string? id) => domain.Operators.Any(known => known.Id == id && known.Role == Domain.OperatorRole.Admin);

    /// <summary>Returns whether an operator is an administrator of the domain or of its tenant.</summary>
    public bool MayErase(string? id) => id is not null && FindOperator(id)?.Role == Domain.OperatorRole.Admin;

    /// <summary>Returns the channels that an operator may read; empty for all.</summary>
    public IReadOnlyList<string> ChannelsOf(string id) => FindOperator(id)?.Channels ?? [];

    /// <summary>Returns whether a client of an earlier epoch is still trusted, with the same key and rights.</summary>
    public bool TreatsAlike(DomainTrust before, X509Certificate2 certificate)
    {
        if (Check(certificate, isServer: false, out var who) is not null) return false;
        var (was, now) = (before.FindOperator(who!.Id), FindOperator(who.Id));
        return was is null || now is null
            ? was is null && now is null
            : was.Role == now.Role && was.Key.Equals(now.Key) && was.Channels.SequenceEqual(now.Channels) && was.Tenant == now.Tenant;
    }

    /// <summary>Checks the certificate of a node at the other end of a link.</summary>
    /// <param name="certificate">The certificate of the other end; null if it sent none.</param>
    /// <param name="isServer">Whether the other end accepted the connection.</param>
    /// <param name="node">The node, if the result is null.</param>
    /// <returns>Null if the certificate is valid; otherwise the first reason to refuse it.</returns>
    public LinkRefusal? CheckNode(X509Certificate2? certificate, bool isServer, out DomainNode? node)
    {
        node = null;
        if (Check(certificate, isServer, out var identity) is { } refusal) return refusal;
        node = identity!.Node;
        return node is null ? LinkRefusal.WrongRole : null; // Operators use the API; the bus is only for nodes.
    }

    /// <summary>Checks a certificate of a node or of an operator.</summary>
    /// <param name="certificate">The certificate of the other end; null if it sent none.</param>
    /// <param name="isServer">Whether the other end accepted the connection.</param>
    /// <param name="identity">The owner, if the result is null.</param>
    /// <returns>Null if the certificate is valid; otherwise the first reason to refuse it.</returns>
    public LinkRefusal? Check(X509Certificate2? certificate, bool isServer, out PeerIdentity? identity)
    {
        identity = null;
        if (certificate is null) return LinkRefusal.NoCertificate;
        if (CheckName(certificate, domain.Name, out var role, out var id) is { } unnamed) return unnamed;
        var node = domain.Find(id);
        var refusal = IsOperator(role, id) ? CheckOperator(certificate, id, isServer)
            : node is null ? LinkRefusal.UnknownNode
            : role == WardenRole && node.Attester is { } warden ? CheckKey(certificate, warden.PublicKey.Span, isServer)
            : role != YamlMap.Word(node.Role) ? LinkRefusal.WrongRole
            : CheckKey(certificate, node.PublicKey.Span, isServer);
        if (refusal is null) identity = new(role, id, MayOnlyRead(role) ? null : node);
        return refusal;
    }

    /// <summary>Checks the certificate of a core for a client that knows its name and its key.</summary>
    /// <param name="certificate">The certificate of the server; null if it sent none.</param>
    /// <param name="domain">The name of the domain.</param>
    /// <param name="id">The id of the core.</param>
    /// <param name="publicKey">The key that the domain description pins.</param>
    /// <returns>Null if the certificate is valid; otherwise the first reason to refuse it.</returns>
    public static LinkRefusal? CheckCore(X509Certificate2? certificate, string domain, string id, ReadOnlySpan<byte> publicKey)
    {
        if (certificate is null) return LinkRefusal.NoCertificate;
        if (CheckName(certificate, domain, out var role, out var shown) is { } unnamed) return unnamed;
        return (role, shown) == ("core", id) ? CheckKey(certificate, publicKey, isServer: true) : LinkRefusal.UnexpectedPeer;
    }

    /// <summary>Returns the role in the certificate of an operator.</summary>
    public static string RoleOf(OperatorRole role) => role == Domain.OperatorRole.Console ? ConsoleRole : OperatorRole;

    /// <summary>Returns whether the owner of a certificate with this role uses the API only, and is no node.</summary>
    public static bool MayOnlyRead(string role) => role is OperatorRole or ConsoleRole or WardenRole;

    /// <summary>Returns whether the CA of the domain signed a certificate, whenever it ends.</summary>
    public bool IsSignedByAuthority(X509Certificate2 certificate) => IsSignedByAuthority(certificate, out _);

    /// <summary>Returns the only name of a certificate if it is a URI; null if there is none or more than one.</summary>
    public static string? NameOf(X509Certificate2 certificate)
    {
        try
        {
            if (certificate.Extensions.Where(e => e.Oid?.Value == SubjectAlternativeName).ToArray() is not [var extension]) return null;
            var names = new AsnReader(extension.RawData, AsnEncodingRules.DER).ReadSequence();
            if (!names.HasData || !names.PeekTag().HasSameClassAndValue(UriName)) return null;
            var uri = names.ReadCharacterString(UniversalTagNumber.IA5String, UriName);
            return names.HasData ? null : uri;
        }
        catch (AsnContentException)
        {
            return null;
        }
    }

    private static LinkRefusal? CheckName(X509Certificate2 certificate, string domain, out string role, out string id)
    {
        (role, id) = ("", "");
        if (NameOf(certificate) is not { } name) return LinkRefusal.BadIdentity;
        if (!name.StartsWith($"spiffe://{domain}/", StringComparison.Ordinal)) return LinkRefusal.AnotherDomain;
        if (name.Split('/') is not [_, _, _, { Length: > 0 } first, { Length: > 0 } second]) return LinkRefusal.BadIdentity;
        (role, id) = (first, second);
        return null;
    }

    private static LinkRefusal? CheckKey(X509Certificate2 certificate, ReadOnlySpan<byte> publicKey, bool isServer)
    {
        if (!certificate.PublicKey.ExportSubjectPublicKeyInfo().AsSpan().SequenceEqual(publicKey)) return LinkRefusal.WrongKey;
        return IsFor(certificate, isServer) ? null : LinkRefusal.WrongUsage;
    }

    private DomainOperator? FindOperator(string id) => domain.AllOperators().FirstOrDefault(known => known.Id == id);

    // A description without operators names nobody who could read. There, the signature of the CA is enough.
    private bool IsOperator(string role, string id) =>
        (FindOperator(id) is { } one && RoleOf(one.Role) == role) || (domain.Operators.Count == 0 && role == OperatorRole);

    private static bool IsFor(X509Certificate2 certificate, bool isServer)
    {
        var usage = isServer ? CertificateForm.ServerAuthentication : CertificateForm.ClientAuthentication;
        return certificate.Extensions.OfType<X509EnhancedKeyUsageExtension>()
            .Any(extension => extension.EnhancedKeyUsages.Cast<Oid>().Any(oid => oid.Value == usage));
    }

    // For an expired certificate of another domain, the other domain is the more important reason.
    private LinkRefusal? CheckOperator(X509Certificate2 certificate, string id, bool isServer)
    {
        if (ServiceCertificate.Is(certificate))
        {
            if (!domain.AllOperators().Any(one => one.Id == id && ServiceCertificate.Verify(domain, one, certificate)))
                return LinkRefusal.WrongKey;
        }
        else if (!IsSignedByAuthority(certificate, out var isInTime)) return LinkRefusal.AnotherDomain;
        else if (!isInTime) return LinkRefusal.Expired;

        return IsFor(certificate, isServer) ? null : LinkRefusal.WrongUsage;
    }

    private bool IsSignedByAuthority(X509Certificate2 certificate, out bool isInTime)
    {
        using var chain = new X509Chain();
        chain.ChainPolicy = new X509ChainPolicy
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
            VerificationTime = (time ?? TimeProvider.System).GetUtcNow().LocalDateTime,
        };
        var named = domain.Authorities.Select(one => one.Load()).ToArray();
        chain.ChainPolicy.CustomTrustStore.AddRange(named.Length > 0 ? named : [authority]);
        isInTime = chain.Build(certificate);
        foreach (var one in named) one.Dispose();
        return isInTime || chain.ChainStatus.All(status => status.Status == X509ChainStatusFlags.NotTimeValid);
    }
}
