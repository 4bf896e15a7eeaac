using System.Diagnostics.CodeAnalysis;
using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json.Serialization;
using Massif.Contracts;
using Massif.Domain;
using Massif.Storage;

namespace Massif.Mis.Edge.Agent;

/// <summary>The result of a join. <c>Token</c> is the token's ID, which names the folder of its domain descriptions.</summary>
/// <remarks><c>Epoch</c> and <c>Version</c> are the fleet's state when the token was created; 0 if they are unknown.</remarks>
internal sealed record AgentEnrollment(string Name, string Edge, string Group, string Token, uint Epoch = 0, long Version = 0)
{
    private static readonly RecordJson Json = new(EnrollmentJson.Default);

    public static AgentEnrollment? TryRead(ReadOnlySpan<byte> json) => Json.TryRead<AgentEnrollment>(json);

    public static AgentEnrollment Of(string name, AgentToken token)
    {
        var version = token.Since == AgentToken.UnknownVersion ? 0 : token.Since;
        return new(name, token.Edge, token.Group, token.ToInvitation().Id(), token.Epoch, version);
    }

    /// <summary>Returns whether the token is newer than a manifest. A recovery can lower the version, but raises the epoch.</summary>
    public bool IsAfter(FleetManifest manifest) => (Epoch, Version).CompareTo((manifest.Epoch, manifest.Version)) > 0;

    public string ToJson() => Json.Write(this);
}

[JsonSerializable(typeof(AgentEnrollment))]
internal sealed partial class EnrollmentJson : JsonSerializerContext;

/// <summary>The key of an enrolled agent, and the descriptions by which it recognizes its edge. Files are read on first use.</summary>
internal sealed class AgentIdentity(string dataDirectory, AgentEnrollment enrollment)
{
    public const string RecordFile = "enrollment.json", KeyFile = "key.pem", ManifestFile = "manifest.json";

    public AgentEnrollment Enrollment => enrollment;

    public string PinnedFile => At(Path.Combine(enrollment.Token, "domain.yaml"));

    public AgentDomain Domain => field ??= new(
        DomainDescription.Load(PinnedFile).Domain ?? throw Corrupt(PinnedFile), PinnedFile, At(enrollment.Token))
    {
        Advice = $"copy the current domain.yaml to {PinnedFile} and restart the agent",
    };

    public string Key => MemberAddress.KeyOf(Certificate.TargetCertificate).ToString();

    private SslStreamCertificateContext Certificate => field ??= LoadKey(At(KeyFile));

    /// <summary>Returns null if the agent is not enrolled.</summary>
    /// <exception cref="IOException">The record cannot be read.</exception>
    public static AgentIdentity? Load(string data) => Path.Combine(FolderOf(data), RecordFile) is var file && File.Exists(file)
        ? new(data, AgentEnrollment.TryRead(File.ReadAllBytes(file)) ?? throw Corrupt(file))
        : null;

    public static string FolderOf(string data) => Path.Combine(data, "enrollment");

    public string At(string file) => Path.Combine(FolderOf(dataDirectory), file);

    public FleetCertificate? ReadManifest() => At(ManifestFile) is var file && File.Exists(file)
        ? FleetJson.Records.TryRead<FleetCertificate>(File.ReadAllBytes(file))
            ?? throw new IOException($"{file} is corrupt; delete it")
        : null;

    public void StoreManifest(FleetCertificate certificate) => AtomicFile.Write(At(ManifestFile), FleetJson.Records.Write(certificate));

    [SuppressMessage("Security", "CA5359", Justification = "A replaced edge must first show the descriptions that lead to its key.")]
    public SslClientAuthenticationOptions ToOptions() => new()
    {
        TargetHost = "massif",
        AllowTlsResume = false,
        ClientCertificateContext = Certificate,
        CertificateChainPolicy = DomainTrust.ChainPolicy(),
        RemoteCertificateValidationCallback = static (_, shown, _, _) => shown is not null,
    };

    /// <summary>Returns whether the peer has the edge's current key. Nothing else in its certificate counts.</summary>
    public bool IsEdge(Stream stream) => Domain.Current.Find(enrollment.Edge) is { Role: NodeRole.Edge } edge
        && stream is SslStream { RemoteCertificate: X509Certificate2 shown }
        && edge.PublicKey.Span.SequenceEqual(shown.PublicKey.ExportSubjectPublicKeyInfo());

    public void RequireEdge(Stream stream)
    {
        if (!IsEdge(stream)) throw new IOException($"the listener lacks the key of {enrollment.Edge} in epoch {Domain.Current.Epoch}");
    }

    private static IOException Corrupt(string file) =>
        new($"{file} is corrupt. Retire this agent, delete the folder enrollment, and join with a new token");

    private static SslStreamCertificateContext LoadKey(string file)
    {
        using var key = ECDsa.Create();
        try
        {
            key.ImportFromPem(File.ReadAllText(file));
        }
        catch (Exception failure) when (failure is ArgumentException or CryptographicException)
        {
            throw Corrupt(file);
        }

        var (request, start) = (new CertificateRequest("CN=massif-agent", key, HashAlgorithmName.SHA256), DateTimeOffset.UnixEpoch);
        return SslStreamCertificateContext.Create(request.CreateSelfSigned(start, start.AddYears(1_000)), [], offline: true);
    }
}
