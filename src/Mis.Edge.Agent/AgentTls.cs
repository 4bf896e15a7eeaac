using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Mis.Edge.Agent;

/// <summary>How an agent checks the certificate of its edge, and which one it shows. The files may be renewed at any time.</summary>
/// <param name="Ca">The authorities of the edge; null for those of the system.</param>
/// <param name="Name">The name in the certificate of the edge.</param>
/// <param name="Own">The certificate of the agent; null if it has none.</param>
public sealed record AgentTls(string? Ca, string Name, TlsFiles? Own)
{
    /// <summary>Reads the section <c>tls</c>.</summary>
    /// <param name="section">The section.</param>
    /// <param name="host">The host to which the agent connects.</param>
    internal static AgentTls Read(YamlMap section, string host)
    {
        section.Refuse("client_ca", "is only valid for a listener; use ca to verify the edge's certificate");
        var directory = Path.GetDirectoryName(Path.GetFullPath(section.File)) ?? "/";
        var tls = new AgentTls(
            section.Has("ca") ? Path.GetFullPath(section.Text("ca"), directory) : null,
            section.Text("name", host),
            TlsFiles.Read(section, required: false));
        section.Know(known => known.Text("ca"));
        section.End();
        try
        {
            tls.Authorities();
        }
        catch (IOException error)
        {
            section.Error("ca", error.Message);
        }

        return tls;
    }

    /// <summary>Reads the files and returns the settings of a connection.</summary>
    /// <exception cref="IOException">A file cannot be used.</exception>
    internal SslClientAuthenticationOptions ToOptions()
    {
        var options = new SslClientAuthenticationOptions { TargetHost = Name };
        if (Own is not null) options.ClientCertificateContext = Own.Load(Own.ReadAll()).Own;
        if (Authorities() is not { } authorities) return options;
        options.CertificateChainPolicy = new()
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck, // An authority of one's own seldom has a list.
        };
        options.CertificateChainPolicy.CustomTrustStore.AddRange(authorities);
        return options;
    }

    private X509Certificate2Collection? Authorities()
    {
        if (Ca is null) return null;
        var authorities = new X509Certificate2Collection();
        try
        {
            authorities.ImportFromPemFile(Ca);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or CryptographicException)
        {
            throw new IOException($"{Ca} cannot be read: {failure.Message}", failure);
        }

        return authorities.Count > 0 ? authorities : throw new IOException($"{Ca} contains no PEM certificate");
    }
}
