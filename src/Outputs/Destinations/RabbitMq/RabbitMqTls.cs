using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Massif.Outputs.Destinations.Queues;
using RabbitMQ.Client;

namespace Massif.Outputs.Destinations.RabbitMq;

/// <summary>The settings of TLS, and the check of the server's certificate.</summary>
internal static class RabbitMqTls
{
    private const string ServerAuthentication = "1.3.6.1.5.5.7.3.1"; // RFC 5280 section 4.2.1.12

    /// <summary>Returns the settings of TLS.</summary>
    /// <exception cref="DestinationException">A certificate cannot be read.</exception>
    public static SslOption Of(QueueAccess access, string host)
    {
        if (!access.Tls) return new() { Enabled = false };
        try
        {
            var tls = new SslOption(host, enabled: true);
            if (access.CertificateFile is { } own) tls.Certs = [X509Certificate2.CreateFromPemFile(own, access.KeyFile)];
            if (access.CaFile is not { } file) return tls;

            var authorities = new X509Certificate2Collection();
            authorities.ImportFromPemFile(file);
            tls.CertificateValidationCallback = (_, certificate, chain, errors) => IsTrusted(certificate, chain, errors, authorities);
            return tls;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or CryptographicException)
        {
            throw new DestinationException($"Cannot load a certificate for the output: {failure.Message}", failure);
        }
    }

    // Only the authorities of the file count, not those of the system.
    private static bool IsTrusted(
        X509Certificate? certificate, X509Chain? sent, SslPolicyErrors errors, X509Certificate2Collection authorities)
    {
        if (certificate is not X509Certificate2 leaf || (errors & ~SslPolicyErrors.RemoteCertificateChainErrors) != 0) return false;
        using var chain = new X509Chain();
        chain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        chain.ChainPolicy.CustomTrustStore.AddRange(authorities);
        chain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        chain.ChainPolicy.DisableCertificateDownloads = true;
        chain.ChainPolicy.ApplicationPolicy.Add(new Oid(ServerAuthentication));
        if (sent is not null) chain.ChainPolicy.ExtraStore.AddRange(sent.ChainPolicy.ExtraStore);
        return chain.Build(leaf);
    }
}
