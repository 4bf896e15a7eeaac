using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Massif.Configuration;

namespace Massif.Domain;

/// <summary>The settings of a member, in its <c>member.yaml</c>. Its certificate and key are beside the file.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Listen">Where it listens for its node.</param>
/// <param name="Node">The core or edge that it belongs to.</param>
/// <param name="Role">The role of that node.</param>
public sealed record MemberOptions(string Id, HostPort Listen, MemberAddress Node, NodeRole Role = NodeRole.Core)
{
    /// <summary>The names of the files.</summary>
    public const string FileName = "member.yaml", CertificateName = "member.pem", KeyName = "member.key";

    private const int Years = 10; // The core believes the key, not the date.

    /// <summary>Returns the data directory of the member with this <c>member.yaml</c>.</summary>
    public static string DataDirectoryOf(string file) => Path.Combine(Path.GetDirectoryName(Path.GetFullPath(file))!, "data");

    /// <summary>Reads the file. If there is a mistake, returns null, and the errors have the reasons.</summary>
    public static MemberOptions? Load(string file, ConfigErrors errors)
    {
        var before = errors.Count;
        if (YamlDocument.Load(file, errors) is not { } root) return null;
        var id = root.Text("id", pattern: DomainReader.Name(), allowed: DomainReader.NameForm);
        var listen = root.Value<HostPort?>("listen", MemberAddress.PlaceOf, HostPort.Form);
        var role = root.Has("edge") ? NodeRole.Edge : NodeRole.Core;
        if (role == NodeRole.Edge) root.Refuse("core", "cannot be combined with edge: a member belongs to one node");
        var node = root.Map(KeyOf(role));
        var address = node is null ? null : MemberAddress.Read(node);
        node?.End();
        root.End();
        return errors.Count == before ? new(id, listen!.Value, address!, role) : null;
    }

    /// <summary>Finds every mistake in the file, its certificate and its key.</summary>
    public static void Check(string file, ConfigErrors errors)
    {
        if (Load(file, errors) is not null) LoadCertificate(file, errors)?.Dispose();
    }

    /// <summary>Reads the certificate and the key beside a <c>member.yaml</c>. If that fails, returns null; the errors say why.</summary>
    public static X509Certificate2? LoadCertificate(string file, ConfigErrors errors) =>
        LoadCertificate(file, errors, CertificateName, KeyName);

    internal static X509Certificate2? LoadCertificate(string file, ConfigErrors errors, string certificateName, string keyName)
    {
        var home = Path.GetDirectoryName(Path.GetFullPath(file))!;
        var (certificate, key) = (Path.Combine(home, certificateName), Path.Combine(home, keyName));
        try
        {
            if (!KeyCredential.IsLocked(key)) return X509Certificate2.CreateFromPemFile(certificate, KeyCredential.Resolve(key));
            errors.Add(key, 0, "", KeyCredential.Explain(key));
        }
        catch (Exception wrong) when (wrong is IOException or UnauthorizedAccessException)
        {
            errors.Add(certificate, 0, "", $"cannot be read with {keyName}: {wrong.Message}");
        }
        catch (Exception wrong) when (wrong is CryptographicException or ArgumentException) // The latter: the key belongs to another one.
        {
            errors.Add(certificate, 0, "", $"is not a certificate that matches {keyName}");
        }

        return null;
    }

    /// <summary>Returns the text of the file.</summary>
    public string ToYaml() => string.Concat(
        $"# A member of {Node.Id}. Run it with: massif member -c {FileName}\n",
        $"id: {YamlText.Value(Id)}\n",
        $"listen: {YamlText.Quoted(Listen.ToString())}\n",
        $"{KeyOf(Role)}: {Node.ToYaml()}\n");

    /// <summary>Makes a key and a certificate for a member.</summary>
    /// <param name="domain">The name of the domain.</param>
    /// <param name="id">The id of the member.</param>
    /// <param name="now">The time.</param>
    /// <returns>The certificate and its key in PEM, and the member's key as its core pins it.</returns>
    public static (string Certificate, string Key, Reb.Protocol.Digest Pin) MakeKeys(string domain, string id, DateTimeOffset now)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = CertificateForm.Request(key.ExportSubjectPublicKeyInfo(), domain, "member", id);
        using var made = request.Create(
            request.SubjectName,
            X509SignatureGenerator.CreateForECDsa(key),
            now.AddDays(-1),
            now.AddYears(Years),
            CertificateForm.NewSerial());
        return (made.ExportCertificatePem(), key.ExportPkcs8PrivateKeyPem(), MemberAddress.KeyOf(made));
    }

    private static string KeyOf(NodeRole role) => role == NodeRole.Edge ? "edge" : "core";
}
