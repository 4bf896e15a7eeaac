using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Massif.Outputs.Destinations.Syslog;

/// <summary>The client side of syslog over TLS (RFC 5425).</summary>
/// <remarks>The files are read for each connection, so new certificates need no restart.</remarks>
internal static class SyslogTls
{
    /// <summary>Makes the handshake.</summary>
    /// <exception cref="DestinationException">A file cannot be used, or the receiver's certificate was refused.</exception>
    public static async Task<Stream> OpenAsync(Stream stream, SyslogDestinationOptions options, CancellationToken cancel)
    {
        var refusal = default(string);
        var settings = new SslClientAuthenticationOptions
        {
            TargetHost = options.ServerName,
            CertificateChainPolicy = new()
            {
                TrustMode = X509ChainTrustMode.CustomRootTrust,
                RevocationMode = X509RevocationMode.NoCheck,
                DisableCertificateDownloads = true,
            },
            RemoteCertificateValidationCallback = (_, _, chain, errors) => (refusal = Refusal(options, chain, errors)) is null,
        };
        settings.CertificateChainPolicy.CustomTrustStore.AddRange(ReadCertificates(options.CaFile));
        if (options.CertificateFile.Length > 0) settings.ClientCertificateContext = ReadIdentity(options);
        var tls = new SslStream(stream);
        try
        {
            await tls.AuthenticateAsClientAsync(settings, cancel);
            return tls;
        }
        catch (AuthenticationException failure) when (refusal is not null)
        {
            throw new DestinationException($"{options.Target}: {refusal}", failure);
        }
    }

    private static string? Refusal(SyslogDestinationOptions options, X509Chain? chain, SslPolicyErrors errors)
    {
        if (errors == SslPolicyErrors.None) return null;
        if (errors.HasFlag(SslPolicyErrors.RemoteCertificateNotAvailable)) return "the receiver presented no certificate";
        if (errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch))
            return $"the receiver's certificate is not valid for {options.ServerName}";
        var status = X509ChainStatusFlags.NoError;
        foreach (var one in chain?.ChainStatus ?? []) status |= one.Status;
        return status == X509ChainStatusFlags.NotTimeValid
            ? "the receiver's certificate has expired or is not valid yet"
            : $"the receiver's certificate is not signed by a CA in {options.CaFile} ({status})";
    }

    private static X509Certificate2Collection ReadCertificates(string path) => Read(path, () =>
    {
        var certificates = new X509Certificate2Collection();
        certificates.ImportFromPemFile(path);
        return certificates.Count > 0 ? certificates : throw new CryptographicException("it contains no PEM certificate");
    });

    private static SslStreamCertificateContext ReadIdentity(SyslogDestinationOptions options)
    {
        var chain = ReadCertificates(options.CertificateFile);
        var own = Read(options.KeyFile, () => X509Certificate2.CreateFromPemFile(options.CertificateFile, options.KeyFile));
        return SslStreamCertificateContext.Create(own, chain, offline: true);
    }

    private static T Read<T>(string path, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception failure)
            when (failure is IOException or UnauthorizedAccessException or CryptographicException or ArgumentException)
        {
            throw new DestinationException($"{path} cannot be used: {failure.Message}", failure);
        }
    }
}
