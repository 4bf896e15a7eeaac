using System.Security.Cryptography.X509Certificates;
using Massif.Configuration;
using Massif.Domain;
using Massif.Replicated.Renewals;

namespace Massif.Simulation;

/// <summary>
/// The certificates and stored descriptions of one node of each role, in real directories, and the certificates of an administrator and a
/// holder. The production code renews and checks them in simulated time.
/// </summary>
internal sealed class SimulatedCredentials : TimeProvider, IDisposable
{
    // Self-signed with the seeded keys of "ca-1" and "ca-2", for ten years from 2026 and 2035. They are constants because ECDSA
    // signatures are random, and a description must be the same in every run.
    private static readonly DomainAuthority First = new(
        "MIIBhTCCASugAwIBAgICB+owCgYIKoZIzj0EAwIwKDEPMA0GA1UECgwGTWFzc2lmMRUwEwYDVQQDDAxzaW11bGF0ZWQgQ0EwHhcNMjUxMjMxMDAwMDAwWhcNMzYw"
        + "MTAxMDAwMDAwWjAoMQ8wDQYDVQQKDAZNYXNzaWYxFTATBgNVBAMMDHNpbXVsYXRlZCBDQTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABCDcPvVo1FVt9Xe1cpQo"
        + "qgU8fPPfX8NVLniJOljoDCrE8Ni0Khe5GPY8Va4/HcqKGlB7rdt0aZJIL+L++NfyjzijRTBDMBIGA1UdEwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/BAQDAgEGMB0G"
        + "A1UdDgQWBBTFxNBlpZ3cxSgB4apCsnsB/7k3DzAKBggqhkjOPQQDAgNIADBFAiAIuCFCHI/0d6xTw4Ok2QPn4baHp1aDOuXZz5nbQyZkFgIhAK3G7bPHPLYGrQ/g"
        + "NQqtdgF4kP0F1OtPwX/CRGapXxbA");

    private static readonly DomainAuthority Second = new(
        "MIIBhTCCASugAwIBAgICB/MwCgYIKoZIzj0EAwIwKDEPMA0GA1UECgwGTWFzc2lmMRUwEwYDVQQDDAxzaW11bGF0ZWQgQ0EwHhcNMzQxMjMxMDAwMDAwWhcNNDUw"
        + "MTAxMDAwMDAwWjAoMQ8wDQYDVQQKDAZNYXNzaWYxFTATBgNVBAMMDHNpbXVsYXRlZCBDQTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABBEGwU40CmtVzyiWiD+r"
        + "PJjWHmUkERHcOWPoMjoIcbnhEdnFDQPk91zZkJODhUvsMRFxgnbe2I2YrdjzfXf1CAKjRTBDMBIGA1UdEwEB/wQIMAYBAf8CAQAwDgYDVR0PAQH/BAQDAgEGMB0G"
        + "A1UdDgQWBBT80fykkn0JH89SsFjqIGXxsaO6FDAKBggqhkjOPQQDAgNIADBFAiEAsM3IdxqSqhFmzPENHsU5suVtGJjxIhwdg+nHIAAvKuUCIEDbHv0OsPIx8cjT"
        + "njboCD9x6xtbycBFU0W8YLTmt7gT");

    private readonly DomainWorld _world;
    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory("massif-simulation-");
    private readonly CertificateAuthority _first, _second;
    private readonly List<(SimulatedNode Node, string Data, NodeIdentity Identity)> _nodes = [];
    private readonly X509Certificate2 _holder;
    private X509Certificate2 _admin;
    private uint _stored = 1;

    public SimulatedCredentials(DomainWorld world)
    {
        _world = world;
        (_first, _second) = (Open(First, "ca-1"), Open(Second, "ca-2"));
        foreach (var node in world.Nodes.Reverse().DistinctBy(RoleOf))
        {
            var certificate = Issue(_first, YamlMap.Word(RoleOf(node)), node.Name);
            _nodes.Add((node, _root.CreateSubdirectory(node.Name).FullName, new(certificate, First.Load())));
        }

        _admin = IssueToAdmin(_first);
        var holder = world.Domain.Operators[1].Id;
        using var issued = Issue(_first, DomainTrust.OperatorRole, holder);
        _holder = ServiceCertificate.Renew(world.Domain, issued, world.Kit.KeysOf(holder, 1).Signature, GetUtcNow())!;
    }

    public IEnumerable<(SimulatedNode Node, string Data)> Directories => _nodes.Select(one => (one.Node, one.Data));

    public override DateTimeOffset GetUtcNow() => AgreedRenewals.TimeOf(_world.Cores[0].Clock.Read().WallNanoseconds);

    /// <summary>Returns the CAs of the next step of the replacement, in the last year of the first; null if no step is due.</summary>
    public DomainAuthority[]? NextAuthorities() => _world.Domain.Authorities.Count switch
    {
        0 when GetUtcNow().AddYears(1) > _first.Certificate.NotAfter => [Second, First],
        2 => [Second],
        _ => null,
    };

    /// <summary>Stores new descriptions, renews what is due, and checks whom the cores trust.</summary>
    public void Maintain()
    {
        var (domain, now) = (_world.Domain, GetUtcNow());
        foreach (var (node, data, identity) in _nodes)
        {
            var files = DescriptionFiles.Of(RoleOf(node), data);
            for (var epoch = _stored; epoch < domain.Epoch; epoch++) files.Store(node.DescriptionAfter(epoch)!);
            Demand.That(identity.Certificate.NotAfter > now, "Certificates", $"that of {node.Name} has expired on {now:u}");
            if (new CertificateRenewal(domain, domain[node.Node], identity, data, this).RenewIfDue() is not null)
                Expect(null, identity.Certificate);
        }

        _stored = domain.Epoch;
        Expect(null, _holder);
        Expect(null, _admin);
        if (domain.Authorities.Count == 2 || CertificateRenewal.IsDue(_admin, now))
        {
            _admin.Dispose();
            _admin = IssueToAdmin(domain.Authorities.Count > 0 ? _second : _first);
        }

        if (domain.Authorities.Count != 1 || now >= _first.Certificate.NotAfter) return;
        using var replaced = IssueToAdmin(_first);
        Expect(LinkRefusal.AnotherDomain, replaced);
    }

    public void Dispose()
    {
        foreach (var (_, _, identity) in _nodes) identity.Dispose();
        _admin.Dispose();
        _holder.Dispose();
        _first.Dispose();
        _second.Dispose();
        _root.Delete(recursive: true);
    }

    private static NodeRole RoleOf(SimulatedNode node) => node.Domain[node.Node].Role;

    private void Expect(LinkRefusal? expected, X509Certificate2 certificate)
    {
        var verdict = new DomainTrust(_world.Domain, _first.Certificate, this).Check(certificate, isServer: false, out _);
        Demand.That(verdict == expected, "Certificates", $"{certificate.Subject} on {GetUtcNow():u}: {verdict?.ToString() ?? "trusted"}");
    }

    private CertificateAuthority Open(DomainAuthority authority, string name)
    {
        using var certificate = authority.Load();
        var key = _world.Kit.KeysOf(name, 1).Tls;
        return CertificateAuthority.FromPem(_world.Domain.Name, certificate.ExportCertificatePem(), key.ExportPkcs8PrivateKeyPem());
    }

    private X509Certificate2 IssueToAdmin(CertificateAuthority by) => Issue(by, DomainTrust.OperatorRole, _world.Domain.Operators[0].Id);

    private X509Certificate2 Issue(CertificateAuthority by, string role, string id)
    {
        var key = _world.Kit.KeysOf(id, 1).Tls;
        using var issued = by.Issue(key.ExportSubjectPublicKeyInfo(), role, id, GetUtcNow());
        return issued.CopyWithPrivateKey(key);
    }
}
