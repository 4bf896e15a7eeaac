using Massif.Domain;

namespace Massif.Provisioning;

/// <summary>A node or operator that generated its own keys. The domain directory keeps only its certificate and settings.</summary>
/// <param name="Id">Its ID.</param>
/// <param name="CertificateRole">The role in its certificate.</param>
/// <param name="CertificateKey">The public key of its certificate.</param>
/// <param name="NodeText">A node's <c>node.yaml</c>; null for an operator.</param>
public sealed record JoinedMember(string Id, string CertificateRole, byte[] CertificateKey, string? NodeText) : INewMember
{
    /// <inheritdoc />
    public string Folder => JoinToken.IsClient(CertificateRole) ? "clients" : DomainDirectory.Joined;

    /// <inheritdoc />
    public (string Name, string Text)? Settings =>
        NodeText is null ? null : (CertificateRole == DomainTrust.ConsoleRole ? "console.yaml" : "node.yaml", NodeText);

    /// <inheritdoc />
    public string? Host { get; init; }

    /// <inheritdoc />
    public string? ExportKeys() => null;

    /// <inheritdoc />
    public void Dispose()
    {
    }
}
