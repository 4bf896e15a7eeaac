using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Massif.Configuration;
using Massif.Storage;

namespace Massif.Domain;

/// <summary>Renews the certificate of a running node for the same key, without the CA and without a restart.</summary>
/// <remarks>
/// Other nodes and clients trust the key that the domain description pins (<see cref="DomainTrust"/>), so the node signs its new
/// certificate itself. It keeps it in its data directory, the only one that it may write.
/// </remarks>
public sealed class CertificateRenewal
{
    /// <summary>Name of the file in the data directory.</summary>
    public const string FileName = "cert.pem";

    private static readonly TimeSpan LookEvery = TimeSpan.FromHours(1);

    private readonly DomainDescription _domain;
    private readonly DomainNode _self;
    private readonly NodeIdentity _identity;
    private readonly string _directory;
    private readonly TimeProvider _time;

    /// <summary>Prepares the renewal. If the data directory has a certificate that ends later, the node uses it from now on.</summary>
    public CertificateRenewal(DomainDescription domain, DomainNode self, NodeIdentity identity, string dataDirectory, TimeProvider time)
    {
        (_domain, _self, _identity, _directory, _time) = (domain, self, identity, dataDirectory, time);
        if (ReadStored() is not { } stored) return;
        if (stored.NotAfter > identity.Certificate.NotAfter) identity.Replace(stored);
        else stored.Dispose();
    }

    /// <summary>Returns whether it is time for a new certificate: less than a third of the validity is left.</summary>
    public static bool IsDue(X509Certificate2 certificate, DateTimeOffset now)
    {
        var (from, to) = (certificate.NotBefore.ToUniversalTime(), certificate.NotAfter.ToUniversalTime());
        return to - now.UtcDateTime < (to - from) / 3;
    }

    /// <summary>Uses a new certificate from now on if it is time for one.</summary>
    /// <returns>When the new certificate ends; null if the present one is kept.</returns>
    /// <exception cref="IOException">The new certificate is in use, but could not be stored. A restart makes another one.</exception>
    public DateTimeOffset? RenewIfDue()
    {
        var now = _time.GetUtcNow();
        if (!IsDue(_identity.Certificate, now)) return null;
        using var key = _identity.Certificate.GetECDsaPrivateKey()!;
        using var certificate = CertificateForm.SelfSigned(key, _domain.Name, YamlMap.Word(_self.Role), _self.Id, now);
        _identity.Replace(certificate.CopyWithPrivateKey(key));
        Store(certificate);
        return now.AddDays(CertificateForm.DefaultDays);
    }

    /// <summary>Looks every hour whether it is time, until cancelled.</summary>
    /// <param name="look">Calls <see cref="RenewIfDue"/>, and logs the result.</param>
    /// <param name="cancel">Ends it.</param>
    public async Task RunAsync(Action look, CancellationToken cancel)
    {
        using var timer = new PeriodicTimer(LookEvery, _time);
        while (await timer.WaitForNextTickAsync(cancel)) look();
    }

    private void Store(X509Certificate2 certificate)
    {
        if (OperatingSystem.IsWindows()) Directory.CreateDirectory(_directory);
        else Directory.CreateDirectory(_directory, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        try
        {
            AtomicFile.Write(Path.Combine(_directory, FileName), certificate.ExportCertificatePem() + "\n");
        }
        catch (UnauthorizedAccessException e)
        {
            throw new IOException(e.Message, e);
        }
    }

    /// <summary>Returns the stored certificate with the key; null if there is none, or it is not for this node and its key.</summary>
    private X509Certificate2? ReadStored()
    {
        try
        {
            using var stored = X509Certificate2.CreateFromPem(File.ReadAllText(Path.Combine(_directory, FileName)));
            if (new DomainTrust(_domain, _identity.Authority).CheckNode(stored, isServer: true, out var node) is not null || node != _self)
                return null;
            using var key = _identity.Certificate.GetECDsaPrivateKey()!;
            return stored.CopyWithPrivateKey(key);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or CryptographicException)
        {
            return null;
        }
    }
}
