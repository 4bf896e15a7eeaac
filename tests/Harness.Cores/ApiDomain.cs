using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Massif.Configuration;
using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Tests.Support;

/// <summary>A domain of four cores and an edge, with certificates made for the test.</summary>
public sealed class ApiDomain : IDisposable
{
    private readonly CertificateAuthority _authority;
    private readonly Dictionary<string, ECDsa> _keys = [];
    private readonly List<IDisposable> _made = [];

    public ApiDomain(string name = "test")
    {
        Name = name;
        _authority = CertificateAuthority.Create(name, DateTimeOffset.UtcNow);
        DomainNode[] nodes =
        [
            .. Enumerable.Range(0, 4).Select(i => Node(i, $"core{i + 1}", NodeRole.Core)),
            Node(4, "edge1", NodeRole.Edge),
        ];
        Domain = new(name, 1, 0, 0, 1, demo: false, nodes, [new("events", StreamClass.Bulk, ChannelPaths.One)], new ProtocolConstants());
        Trust = new(Domain, _authority.Certificate);
    }

    public string Name { get; }

    public DomainDescription Domain { get; }

    public DomainTrust Trust { get; }

    public X509Certificate2 Authority => _authority.Certificate;

    public X509Certificate2 Operator() => Certificate("operator", "operator");

    /// <summary>Returns the certificate of the gateway of <see cref="At(int, DomainOperator[])"/>, which has the key of the edge.</summary>
    public X509Certificate2 Gateway()
    {
        _keys["gateway1"] = _keys["edge1"];
        return Certificate("gateway", "gateway1");
    }

    /// <summary>Returns the same domain with operators.</summary>
    public DomainDescription With(params DomainOperator[] operators) => At(FeatureLevels.Newest, operators);

    /// <summary>Returns the same domain at a feature level, with operators, a gateway and a second channel.</summary>
    public DomainDescription At(int level, params DomainOperator[] operators) => At(level, ApprovalRules.None, operators);

    /// <summary>The same, with approval rules.</summary>
    public DomainDescription At(int level, ApprovalRules approvals, params DomainOperator[] operators)
    {
        var gateway = Domain.Nodes[^1] with { Index = new(5), Id = "gateway1", Role = NodeRole.Gateway };
        var payments = Domain.Channels[0] with { Name = "payments" };
        return new(Name, 1, 0, 0, 1, demo: false, [.. Domain.Nodes, gateway], [.. Domain.Channels, payments], Domain.Protocol, level)
        {
            Operators = operators,
            Approvals = approvals,
        };
    }

    /// <summary>Makes a certificate with its key; days below 0 give one that has expired.</summary>
    public X509Certificate2 Certificate(string role, string id, int days = 30)
    {
        if (!_keys.TryGetValue(id, out var key)) _keys.Add(id, key = ECDsa.Create(ECCurve.NamedCurves.nistP256));
        var from = DateTimeOffset.UtcNow.AddDays(Math.Min(0, days) - 1);
        using var certificate = _authority.Issue(key.ExportSubjectPublicKeyInfo(), role, id, from, Math.Abs(days));
        var withKey = certificate.CopyWithPrivateKey(key);
        _made.Add(withKey);
        return withKey;
    }

    public NodeIdentity Identity(string id) => new(Certificate("core", id, days: 90), Authority);

    public void Dispose()
    {
        foreach (var certificate in _made) certificate.Dispose();
        foreach (var key in _keys.Values) key.Dispose();
        _authority.Dispose();
    }

    private DomainNode Node(int index, string id, NodeRole role)
    {
        var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        _keys.Add(id, key);
        HostPort? address = role == NodeRole.Core ? new HostPort("127.0.0.1", 1) : null;
        using var keys = NodeKeys.Create();
        return new(new((ushort)index), id, role, [], address, key.ExportSubjectPublicKeyInfo(), keys.Public);
    }
}
