using Massif.Configuration;
using Massif.Domain;

namespace Massif.Provisioning;

/// <summary>An operator, made for an existing domain: somebody who signs, or a console for a team.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Domain">Name of the domain.</param>
/// <param name="Role">What it may sign.</param>
/// <param name="Keys">Its private keys.</param>
public sealed record NewOperator(string Id, string Domain, OperatorRole Role, OperatorKeys Keys) : INewMember
{
    /// <summary>The port of a console unless another one is chosen.</summary>
    public const int DefaultConsolePort = 7700;

    /// <summary>The file in a console's data directory with the secret of the link that the domain's founder was shown.</summary>
    public const string LinkFile = "first-link.key";

    /// <summary>Gets the loopback port of a console.</summary>
    public int ConsolePort { get; init; } = DefaultConsolePort;

    /// <summary>Gets the channels that the operator may read; empty for all.</summary>
    public IReadOnlyList<string> Channels { get; init; } = [];

    /// <summary>Gets its organization; null for none.</summary>
    public string? Organization { get; init; }

    /// <summary>Gets the tenant to which it is confined; null for an operator of the provider.</summary>
    public required string? Tenant { get; init; }

    /// <summary>Makes an operator with new keys.</summary>
    public static NewOperator Make(DomainDescription domain, string id, OperatorRole role, string? tenant) =>
        new(id, domain.Name, role, OperatorKeys.Create()) { Tenant = tenant };

    /// <summary>Gets its entry in the description.</summary>
    public DomainOperator Operator =>
        new(Id, Role, Keys.Signature.PublicKey) { Channels = Channels, Organization = Organization, Tenant = Tenant };

    /// <inheritdoc />
    public string Folder => "clients";

    /// <inheritdoc />
    public string CertificateRole => DomainTrust.RoleOf(Role);

    /// <inheritdoc />
    public byte[] CertificateKey => Keys.Tls.ExportSubjectPublicKeyInfo();

    /// <inheritdoc />
    public (string Name, string Text)? Settings =>
        Role != OperatorRole.Console ? null : ("console.yaml", ConsoleText(Id, Domain, new("127.0.0.1", ConsolePort)));

    /// <summary>Returns the <c>console.yaml</c> of a console that browsers reach at an address.</summary>
    public static string ConsoleText(string id, string domain, HostPort address) => $"""
        # Settings of console "{id}" in domain "{domain}". Paths are relative to this file.
        id: {id}
        listen: "{(address.Address is null ? new("0.0.0.0", address.Port) : address)}"   # address that browsers connect to
        data: data                 # accounts and sessions
        {(address.Address is null ? $"host_name: {address.Host}\n" : "")}
        """;

    /// <inheritdoc />
    public string ExportKeys() => Keys.ExportPem();

    /// <inheritdoc />
    public void Dispose() => Keys.Dispose();
}
