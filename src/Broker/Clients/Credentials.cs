using System.Security.Cryptography;
using Massif.Contracts;

namespace Massif.Broker.Clients;

/// <summary>What a client presented. It is checked again whenever the table changes.</summary>
/// <remarks>Passwords are random, and only hashes are compared, so the time that a comparison takes reveals nothing useful.</remarks>
internal sealed record Credentials(string? UserName, string? PasswordSha256, string? CertificateKeySha256)
{
    public static Credentials Of(string? userName, byte[]? password, string? certificateKeySha256) =>
        new(userName, password is [_, ..] ? Convert.ToHexStringLower(SHA256.HashData(password)) : null, certificateKeySha256);

    /// <summary>Returns the name of the client that they prove; null for none. A wrong password is never accepted.</summary>
    public string? Authenticate(TopicTable table)
    {
        var client = string.IsNullOrEmpty(UserName) ? table.Clients.FirstOrDefault(HasCertificate) : table.FindClient(UserName);
        if (client is null) return null;
        return (PasswordSha256 is null ? HasCertificate(client) : PasswordSha256 == client.PasswordSha256) ? client.Name : null;
    }

    private bool HasCertificate(TopicClient client) =>
        CertificateKeySha256 is not null && client.CertificateKeySha256 == CertificateKeySha256;
}
