using Massif.Domain;
using Massif.Provisioning;
using Massif.Reb.Protocol;
using NSec.Cryptography;

namespace Massif.Tests.Support;

/// <summary>The signing keys of a test domain's cores and wardens. It signs renewals in their place.</summary>
internal sealed class KeyRing(LiveDomain domain) : IDisposable
{
    private readonly Dictionary<string, Key> _read = [];
    private readonly Dictionary<PublicKey, NodeKeys> _made = [];

    public DomainDescription Current { get; set; } = domain.Description;

    /// <summary>Returns the Ed25519 key in a folder of the domain directory, as it was when first read.</summary>
    public Key In(string folder)
    {
        if (_read.TryGetValue(folder, out var known)) return known;
        var pem = File.ReadAllText(Path.Combine(domain.Home, folder, "key.pem"));
        var last = pem.Split("-----", StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)[^2];
        return _read[folder] = Key.Import(SignatureAlgorithm.Ed25519, Convert.FromBase64String(last), KeyBlobFormat.PkixPrivateKey);
    }

    /// <summary>Signs a renewal with end signatures, and advances <see cref="Current"/>.</summary>
    public SignedText Renew(string core)
    {
        var fresh = NodeKeys.Create();
        _made[fresh.Public.Signature] = fresh;
        var deadline = DateTimeOffset.UtcNow.AddHours(1);
        var permits = Current.Replicas.Take(2)
            .Select(one => new Approval(one.Id, Convert.ToBase64String(Sign(one, Renewal.PermitStatement(core, deadline)))));
        var next = Renewal.Next(Current, core, fresh.Tls.ExportSubjectPublicKeyInfo(), fresh.Public);
        var text = Renewal.Sign(Current, next, core, In($"wardens/{core}"), DateTimeOffset.UtcNow, deadline, permits);
        var end = OrderStatements.OfEnd(Current.Epoch, text.Digest);
        EndSignature[] ends = [.. Current.Replicas.Select(one => new EndSignature(one.Id, Sign(one, end)))];
        Current = next;
        return text with { Ends = ends };
    }

    /// <summary>Gives a stopped core its new keys, a description and an empty disk.</summary>
    public void Install(string core, SignedText description)
    {
        var (home, node) = (Path.Combine(domain.Home, "nodes", core), Current.Find(core)!);
        using var authority = new DomainDirectory(domain.Home).OpenAuthority(Current.Name);
        using var certificate = authority.Issue(node.PublicKey.Span, "core", core, DateTimeOffset.UtcNow);
        File.WriteAllText(Path.Combine(home, "key.pem"), _made[node.EndToEndKeys.Signature].ExportPem());
        File.WriteAllText(Path.Combine(home, "cert.pem"), certificate.ExportCertificatePem());
        File.WriteAllText(Path.Combine(home, "domain.yaml"), description.ToString());
        if (Directory.Exists(domain.DataOf(core))) Directory.Delete(domain.DataOf(core), recursive: true);
        Directory.CreateDirectory(domain.DataOf(core));
    }

    public void Dispose()
    {
        foreach (var key in _read.Values.Concat<IDisposable>(_made.Values)) key.Dispose();
    }

    private byte[] Sign(DomainNode core, byte[] statement) => new StatementSigner(Current, core.Index, KeyOf(core)).Sign(statement);

    private Key KeyOf(DomainNode core) => _made.GetValueOrDefault(core.EndToEndKeys.Signature)?.Signature ?? In($"nodes/{core.Id}");
}
