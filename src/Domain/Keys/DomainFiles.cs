using System.Security.Cryptography.X509Certificates;

namespace Massif.Domain;

/// <summary>Writes the files of a domain's directory. Only the owner can read them.</summary>
internal static class DomainFiles
{
    private const UnixFileMode OwnerOnlyFile = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    private const UnixFileMode OwnerOnlyDirectory = OwnerOnlyFile | UnixFileMode.UserExecute;

    public static void WriteIdentity(string home, X509Certificate2 certificate, string? keyPem)
    {
        MakeDirectory(home);
        if (keyPem is not null) WriteSecret(Path.Combine(home, "key.pem"), keyPem);
        File.WriteAllText(Path.Combine(home, "cert.pem"), certificate.ExportCertificatePem() + "\n");
    }

    public static void WriteShared(string home, string domainText, string authorityPem)
    {
        File.WriteAllText(Path.Combine(home, "domain.yaml"), domainText);
        File.WriteAllText(Path.Combine(home, "ca.pem"), authorityPem);
    }

    // The mode is set when the file is created, so other users can never read the key.
    public static void WriteSecret(string file, string pem)
    {
        var how = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows()) how.UnixCreateMode = OwnerOnlyFile;
        using var stream = new StreamWriter(file, how);
        stream.Write(pem);
    }

    public static void MakeDirectory(string path)
    {
        if (OperatingSystem.IsWindows()) Directory.CreateDirectory(path);
        else Directory.CreateDirectory(path, OwnerOnlyDirectory);
    }
}
