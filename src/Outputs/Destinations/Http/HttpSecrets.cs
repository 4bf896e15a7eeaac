using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace Massif.Outputs.Destinations.Http;

/// <summary>Reads what stands in files at the gateway and not in the settings: passwords, tokens and certificates.</summary>
internal static class HttpSecrets
{
    private const int SecretBytesMax = 16 * 1024; // Long tokens have 4 KB.

    /// <summary>Adds the header with the password or token, if there is one.</summary>
    /// <exception cref="DestinationException">The file cannot be used.</exception>
    public static void Add(HttpRequestHeaders headers, HttpSettings settings, string tokenWord)
    {
        if (settings.PasswordFile is { } file)
        {
            var pair = Encoding.UTF8.GetBytes($"{settings.UserName}:{Read(file)}"); // RFC 7617 section 2
            headers.Authorization = new("Basic", Convert.ToBase64String(pair));
        }
        else if (settings.TokenFile is { } tokenFile)
        {
            var (name, value) = settings.TokenHeader is { } header
                ? (header, Read(tokenFile))
                : ("Authorization", $"{tokenWord} {Read(tokenFile)}");
            if (value.Any(char.IsControl) || !headers.TryAddWithoutValidation(name, value))
                throw new DestinationException($"{tokenFile} must contain the token on a single line.");
        }
    }

    /// <summary>Reads the gateway's own certificate; null if it has none for this destination.</summary>
    /// <exception cref="DestinationException">The files cannot be used.</exception>
    public static X509Certificate2? Certificate(HttpSettings settings) => settings.CertificateFile is { } file
        ? Try(file, () => X509Certificate2.CreateFromPemFile(file, settings.KeyFile))
        : null;

    /// <summary>Reads the certificates of authorities.</summary>
    /// <exception cref="DestinationException">The file cannot be used.</exception>
    public static X509Certificate2Collection Authorities(string file)
    {
        var authorities = new X509Certificate2Collection();
        Try(file, () =>
        {
            authorities.ImportFromPemFile(file);
            return true;
        });
        return authorities.Count > 0 ? authorities : throw new DestinationException($"{file} contains no PEM certificate.");
    }

    /// <summary>Reads a password, a token or another secret from a file.</summary>
    /// <exception cref="DestinationException">The file cannot be used.</exception>
    public static string Read(string file)
    {
        var text = Try(file, () => new FileInfo(file).Length > SecretBytesMax ? "" : File.ReadAllText(file).Trim());
        return text.Length > 0 ? text : throw new DestinationException($"{file} is empty or too large for a password or token.");
    }

    private static T Try<T>(string file, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException or CryptographicException)
        {
            throw new DestinationException($"{file} cannot be used: {failure.Message}", failure);
        }
    }
}
