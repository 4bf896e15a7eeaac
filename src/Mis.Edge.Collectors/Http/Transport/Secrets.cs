using System.Text;

namespace Massif.Mis.Edge.Collectors.Http;

/// <summary>Reads the secrets of a collector, and removes them from texts in which a service or a library repeats them.</summary>
internal sealed class Secrets
{
    private const int FileBytesMax = 64 * 1024;
    private const int RememberedMax = 16; // Tokens are renewed every hour, and an error concerns the latest.

    private readonly List<string> _known = [];

    /// <summary>Returns the text of a file, without a byte order mark and blanks around it.</summary>
    /// <exception cref="CollectorException">It cannot be read, or is empty.</exception>
    public static string ReadFile(string path)
    {
        try
        {
            using var reader = new StreamReader(path, Encoding.UTF8);
            var buffer = new char[FileBytesMax + 1];
            var length = reader.ReadBlock(buffer);
            var text = length > FileBytesMax ? "" : new string(buffer, 0, length).Trim();
            return text.Length > 0 ? text : throw Unusable($"{path} is empty, or too large for a secret");
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw Unusable($"cannot read the secret: {failure.Message}");
        }
    }

    /// <summary>Returns whether a header can carry a text.</summary>
    public static bool IsPrintable(string text) => !text.AsSpan().ContainsAnyExceptInRange(' ', '~');

    /// <summary>Returns the secret in a file of one line, and remembers it.</summary>
    /// <exception cref="CollectorException">The file has no such secret.</exception>
    public string ReadLine(string path)
    {
        var secret = ReadFile(path);
        return IsPrintable(secret) ? Add(secret) : throw Unusable($"{path} must have one line of printable ASCII characters");
    }

    /// <summary>Remembers a secret, and returns it.</summary>
    public string Add(string secret)
    {
        _known.Remove(secret);
        _known.Add(secret);
        if (_known.Count > RememberedMax) _known.RemoveAt(0);
        return secret;
    }

    public string HideIn(string text) => _known.OrderByDescending(secret => secret.Length)
        .SelectMany(secret => (string[])[secret, Uri.EscapeDataString(secret)])
        .Aggregate(text, (rest, secret) => rest.Replace(secret, "***", StringComparison.OrdinalIgnoreCase));

    private static CollectorException Unusable(string text) => new(CollectorFailure.Authentication, text);
}
