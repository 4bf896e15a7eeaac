using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Massif.Domain;
using Massif.Storage;

namespace Massif.Provisioning;

/// <summary>The CA in a directory: <c>ca.pem</c> and <c>ca.key</c>.</summary>
internal static class AuthorityFiles
{
    private const string Certificate = "ca.pem";
    private const string Key = "ca.key";

    /// <summary>Reads the CA.</summary>
    /// <exception cref="IOException"><c>ca.key</c> is missing, does not match, or has been replaced in the domain.</exception>
    public static CertificateAuthority Open(string directory, string domain)
    {
        var trusted = DomainDescription.Load(Path.Combine(directory, "domain.yaml")).Domain?.Authorities;
        var (key, file) = (Path.Combine(directory, Key), Path.Combine(directory, Certificate));
        try
        {
            using var certificate = X509Certificate2.CreateFromPem(File.ReadAllText(file));
            return trusted is [var newest, ..] && newest != DomainAuthority.Of(certificate)
                ? throw new IOException($"The domain has a newer CA than {file}. Copy ca.pem and ca.key from whoever replaced it.")
                : CertificateAuthority.FromPem(domain, File.ReadAllText(file), File.ReadAllText(key));
        }
        catch (CryptographicException wrong)
        {
            throw new IOException($"{key} does not match {Certificate}.", wrong);
        }
    }

    /// <summary>Writes a new CA.</summary>
    public static void Write(string directory, CertificateAuthority authority)
    {
        File.WriteAllText(Path.Combine(directory, Certificate), authority.Certificate.ExportCertificatePem() + "\n");
        DomainFiles.WriteSecret(Path.Combine(directory, Key), authority.ExportKeyPem() + "\n");
    }

    /// <summary>Puts the CA of a prepared change in place, if it has one. Returns whether it has.</summary>
    /// <remarks>May be repeated after a crash. The old key is overwritten, because nothing more may be issued with it.</remarks>
    public static bool Install(string prepared, string directory)
    {
        if (!File.Exists(Path.Combine(prepared, Key))) return false;
        AtomicFile.Write(Path.Combine(directory, Key), File.ReadAllBytes(Path.Combine(prepared, Key)), isPrivate: true);
        AtomicFile.Write(Path.Combine(directory, Certificate), File.ReadAllBytes(Path.Combine(prepared, Certificate)));
        return true;
    }

    /// <summary>Issues the certificates of the directory's operators again.</summary>
    public static void Reissue(string directory, DomainDescription domain)
    {
        foreach (var one in domain.AllOperators().Where(one => File.Exists(Path.Combine(directory, "clients", one.Id, "cert.pem"))))
            if (DomainMaker.Renew(directory, one.Id) is [var error, ..]) throw new IOException(error.Message);
    }
}
