using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Massif.Configuration;

namespace Massif.Domain;

/// <summary>The PEM files of a listener with TLS. Their contents may be renewed at any time.</summary>
/// <param name="Certificate">Its certificate, followed by those of intermediate authorities if there are any.</param>
/// <param name="Key">The private key of the certificate.</param>
/// <param name="ClientCa">The authorities of clients; null if clients need no certificate.</param>
public sealed record TlsFiles(string Certificate, string Key, string? ClientCa)
{
    /// <summary>
    /// Reads <c>certificate</c>, <c>key</c> and <c>client_ca</c>, and checks the files. Paths are relative to the map's file.
    /// </summary>
    /// <param name="entry">The entry of the listener.</param>
    /// <param name="required">Whether the listener must use TLS. If not, null is returned when all keys are missing.</param>
    public static TlsFiles? Read(YamlMap entry, bool required)
    {
        string? Path(string key, bool isRequired)
        {
            var directory = System.IO.Path.GetDirectoryName(System.IO.Path.GetFullPath(entry.File)) ?? "/";
            return entry.Value(key, text => text.Length == 0 ? null : System.IO.Path.GetFullPath(text, directory), "a file", isRequired);
        }

        required |= entry.Has("certificate") || entry.Has("key") || entry.Has("client_ca");
        var (certificate, key, clientCa) = (Path("certificate", required), Path("key", required), Path("client_ca", isRequired: false));
        if (certificate is null || key is null) return null;
        var files = new TlsFiles(certificate, key, clientCa);
        try
        {
            if (!KeyCredential.IsLocked(key)) files.Load(files.ReadAll());
        }
        catch (TlsFileException error)
        {
            entry.Error(error.Key, error.Message);
        }

        return files;
    }

    /// <summary>Reads the text of all files.</summary>
    public TlsTexts ReadAll() => new(
        Read("certificate", Certificate), Read("key", KeyCredential.ResolveMissing(Key)),
        ClientCa is null ? null : Read("client_ca", ClientCa));

    /// <summary>Makes certificates of the texts.</summary>
    /// <exception cref="TlsFileException">A file has the wrong contents.</exception>
    public TlsIdentity Load(TlsTexts texts)
    {
        var chain = Certificates("certificate", Certificate, texts.Certificate);
        X509Certificate2 own;
        try
        {
            own = X509Certificate2.CreateFromPem(texts.Certificate, texts.Key);
        }
        catch (Exception failure) when (failure is CryptographicException or ArgumentException)
        {
            throw new TlsFileException("key", $"{Key} contains no private key for the certificate {Certificate}: {failure.Message}");
        }

        return new(
            texts,
            SslStreamCertificateContext.Create(own, chain, offline: true),
            texts.ClientCa is null ? null : Certificates("client_ca", ClientCa!, texts.ClientCa));
    }

    private static string Read(string key, string path)
    {
        try
        {
            return File.ReadAllText(path);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            var reason = KeyCredential.IsLocked(path) ? KeyCredential.Explain(path) : $"cannot be read: {failure.Message}";
            throw new TlsFileException(key, $"{path} {reason}");
        }
    }

    private static X509Certificate2Collection Certificates(string key, string path, string text)
    {
        var certificates = new X509Certificate2Collection();
        try
        {
            certificates.ImportFromPem(text);
        }
        catch (CryptographicException failure)
        {
            throw new TlsFileException(key, $"{path} contains an invalid certificate: {failure.Message}");
        }

        return certificates.Count > 0 ? certificates : throw new TlsFileException(key, $"{path} contains no PEM certificate");
    }
}

/// <summary>The contents of the files at one moment.</summary>
public sealed record TlsTexts(string Certificate, string Key, string? ClientCa);

/// <summary>What a listener shows to its clients, and which certificates of clients it accepts.</summary>
/// <param name="Texts">The contents of the files from which it was made.</param>
/// <param name="Own">The certificate of the listener.</param>
/// <param name="Clients">The authorities of clients; null if clients need no certificate.</param>
public sealed record TlsIdentity(TlsTexts Texts, SslStreamCertificateContext Own, X509Certificate2Collection? Clients);

/// <summary>A file of a listener with TLS cannot be used.</summary>
/// <param name="key">The key of the file in the configuration.</param>
/// <param name="message">What is wrong.</param>
public sealed class TlsFileException(string key, string message) : IOException(message)
{
    /// <summary>Gets the key of the file in the configuration.</summary>
    public string Key => key;
}
