using System.Globalization;
using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using Massif.Domain;
using Microsoft.Extensions.Logging;

namespace Massif.Hosting;

/// <summary>The server side of TLS 1.2 and 1.3 for one listener (RFC 5425).</summary>
/// <remarks>
/// The files are read again for each connection, so a renewed certificate needs no restart. While the new files cannot be used, for
/// example because only one of them has been replaced yet, the listener goes on with the old ones.
/// </remarks>
public sealed partial class TlsServer
{
    private readonly string _name;
    private readonly TlsFiles _files;
    private readonly ILogger _logger;
    private readonly Lock _gate = new();
    private TlsIdentity _identity;
    private string? _error;

    /// <summary>Reads the files.</summary>
    /// <exception cref="IOException">A file cannot be used; the message names it.</exception>
    public TlsServer(string name, TlsFiles files, ILogger logger)
    {
        (_name, _files, _logger) = (name, files, logger);
        _identity = files.Load(files.ReadAll());
        LogCertificate();
    }

    /// <summary>Returns the options for the next handshake.</summary>
    /// <param name="refused">Called with the reason if the certificate of the sender is refused.</param>
    public SslServerAuthenticationOptions Options(Action<string> refused)
    {
        var identity = Renewed();
        var options = new SslServerAuthenticationOptions
        {
            EnabledSslProtocols = SslProtocols.Tls12 | SslProtocols.Tls13,
            ServerCertificateContext = identity.Own,
            ClientCertificateRequired = identity.Clients is not null,
            AllowTlsResume = false, // Senders stay connected, so a session to resume would only use memory.
        };
        if (identity.Clients is not { } clients) return options;
        options.CertificateChainPolicy = new()
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
        };
        options.CertificateChainPolicy.CustomTrustStore.AddRange(clients);
        options.RemoteCertificateValidationCallback = (_, _, chain, errors) =>
        {
            if (Refusal(chain, errors) is not { } reason) return true;
            refused(reason);
            return false;
        };
        return options;
    }

    private static string? Refusal(X509Chain? chain, SslPolicyErrors errors)
    {
        if (errors == SslPolicyErrors.None) return null;
        if (errors.HasFlag(SslPolicyErrors.RemoteCertificateNotAvailable)) return "the client presented no certificate";
        var status = X509ChainStatusFlags.NoError;
        foreach (var one in chain?.ChainStatus ?? []) status |= one.Status;
        return status == X509ChainStatusFlags.NotTimeValid
            ? "the client certificate has expired or is not valid yet"
            : $"the client certificate is not signed by a CA in client_ca ({status})";
    }

    private TlsIdentity Renewed()
    {
        lock (_gate)
        {
            try
            {
                var texts = _files.ReadAll();
                if (texts == _identity.Texts) return _identity;
                _identity = _files.Load(texts);
                _error = null;
                LogCertificate();
            }
            catch (TlsFileException failure)
            {
                if (failure.Message != _error) LogCertificateKept(_logger, _name, failure.Message);
                _error = failure.Message;
            }

            return _identity;
        }
    }

    private void LogCertificate()
    {
        var own = _identity.Own.TargetCertificate;
        var end = own.NotAfter.ToUniversalTime().ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);
        LogCertificate(_logger, _name, own.Subject, $"{end} UTC");
    }

    [LoggerMessage(
        Level = LogLevel.Information, Message = "listener {Listener} uses the certificate {Subject}, valid until {End}")]
    private static partial void LogCertificate(ILogger logger, string listener, string subject, string end);

    [LoggerMessage(Level = LogLevel.Warning, Message = "listener {Listener} keeps its previous certificate; reload failed: {Reason}")]
    private static partial void LogCertificateKept(ILogger logger, string listener, string reason);
}
