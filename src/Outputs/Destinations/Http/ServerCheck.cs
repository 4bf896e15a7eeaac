using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace Massif.Outputs.Destinations.Http;

/// <summary>Checks the certificate of a destination as the runtime does, and keeps in plain words why it was refused.</summary>
/// <param name="host">The host name that the certificate must have.</param>
/// <param name="caFile">The file with the authorities; null for those of the system.</param>
internal sealed class ServerCheck(string host, string? caFile)
{
    private volatile string? _refusal;

    /// <summary>Gets why the last certificate was refused; null if it was accepted.</summary>
    public string? Refusal => _refusal;

    /// <summary>Gets the name that <see cref="Options"/> requires of the certificate in place of the host; null for the host.</summary>
    public string? ServerName { get; init; }

    /// <summary>Returns a policy with the authorities of the system that fetches nothing.</summary>
    /// <remarks>Otherwise the runtime gets missing issuers from any URL in the certificate, past a tenant's address limit.</remarks>
    public static X509ChainPolicy OfflinePolicy() =>
        new() { RevocationMode = X509RevocationMode.NoCheck, DisableCertificateDownloads = true };

    /// <summary>Returns the settings of TLS.</summary>
    /// <exception cref="DestinationException">The file with the authorities cannot be used.</exception>
    public SslClientAuthenticationOptions Options(X509Certificate2? own)
    {
        var options = new SslClientAuthenticationOptions
        {
            RemoteCertificateValidationCallback = (_, certificate, chain, errors) => Accept(chain, WithServerName(certificate, errors)),
        };
        if (own is not null) options.ClientCertificates = [own];
        if (caFile is null) return options;

        options.CertificateChainPolicy = Policy(caFile);
        return options;
    }

    /// <summary>Returns whether a certificate is accepted, for a library that checks only with the authorities of the system.</summary>
    /// <exception cref="DestinationException">The file with the authorities cannot be used.</exception>
    public bool Accept(X509Certificate? certificate, X509Chain? chain, SslPolicyErrors errors)
    {
        if (caFile is null || certificate is null) return Accept(chain, errors);
        using var own = new X509Chain { ChainPolicy = Policy(caFile) };
        foreach (var element in chain?.ChainElements ?? Enumerable.Empty<X509ChainElement>())
            own.ChainPolicy.ExtraStore.Add(element.Certificate);
        using var shown = X509CertificateLoader.LoadCertificate(certificate.GetRawCertData());
        errors &= ~SslPolicyErrors.RemoteCertificateChainErrors;
        return Accept(own, own.Build(shown) ? errors : errors | SslPolicyErrors.RemoteCertificateChainErrors);
    }

    // The Host header and SNI keep the host of the URL, by which proxies and load balancers route.
    private SslPolicyErrors WithServerName(X509Certificate? certificate, SslPolicyErrors errors)
    {
        if (ServerName is null || certificate is null) return errors;
        using var shown = X509CertificateLoader.LoadCertificate(certificate.GetRawCertData());
        return shown.MatchesHostname(ServerName)
            ? errors & ~SslPolicyErrors.RemoteCertificateNameMismatch
            : errors | SslPolicyErrors.RemoteCertificateNameMismatch;
    }

    private static X509ChainPolicy Policy(string file)
    {
        var policy = OfflinePolicy();
        policy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        policy.CustomTrustStore.AddRange(HttpSecrets.Authorities(file));
        return policy;
    }

    private bool Accept(X509Chain? chain, SslPolicyErrors errors)
    {
        var isExpired = chain?.ChainStatus.Any(status => status.Status == X509ChainStatusFlags.NotTimeValid) == true;
        _refusal = errors switch
        {
            SslPolicyErrors.None => null,
            _ when errors.HasFlag(SslPolicyErrors.RemoteCertificateNotAvailable) => "presented no certificate",
            _ when errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch) =>
                $"presented a certificate that is not valid for {ServerName ?? host}",
            _ when isExpired => "presented a certificate that has expired or is not valid yet",
            _ => $"presented a certificate that is not signed by a CA in {caFile ?? "the system trust store (ca_file is not set)"}",
        };
        return _refusal is null;
    }
}
