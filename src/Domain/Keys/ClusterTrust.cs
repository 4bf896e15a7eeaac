using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace Massif.Domain;

/// <summary>Trusts an API server as kubectl does: any certificate of the CA file is an anchor, whereas .NET requires a root.</summary>
public static class ClusterTrust
{
    /// <summary>Returns a handler that trusts the authorities in a file, or else those of the system.</summary>
    public static SocketsHttpHandler CreateHandler(string? caFile)
    {
        var tls = new SslClientAuthenticationOptions { CertificateChainPolicy = caFile is null ? null : DomainTrust.ChainPolicy() };
        var anchors = tls.CertificateChainPolicy?.CustomTrustStore ?? [];
        if (caFile is not null) anchors.ImportFromPemFile(caFile);
        tls.RemoteCertificateValidationCallback = (_, _, chain, errors) => errors == SslPolicyErrors.None
            || (errors == SslPolicyErrors.RemoteCertificateChainErrors
                && chain!.ChainStatus.All(one => one.Status is X509ChainStatusFlags.PartialChain or X509ChainStatusFlags.UntrustedRoot)
                && chain.ChainElements.Any(one => anchors.Any(anchor => anchor.RawData.SequenceEqual(one.Certificate.RawData))))
            ? true
            : throw new IOException($"untrusted certificate: {errors} {chain?.ChainStatus.Select(one => one.Status).FirstOrDefault()}");
        return new() { UseProxy = false, AllowAutoRedirect = false, SslOptions = tls };
    }
}
