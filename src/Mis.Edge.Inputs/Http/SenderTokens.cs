using System.Security.Cryptography;
using System.Text;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Http;

/// <summary>Checks the tokens of senders. A changed file counts from the next request; while it cannot be read, the old one does.</summary>
internal sealed class SenderTokens
{
    private readonly TokenSource? _source;
    private readonly Lock _gate = new();
    private DateTime _changed;
    private byte[][] _hashes = [];

    /// <summary>Reads the tokens.</summary>
    /// <param name="source">Where they stand; null if senders need none.</param>
    /// <exception cref="IOException">The file cannot be read.</exception>
    public SenderTokens(TokenSource? source)
    {
        _source = source;
        if (source is null) return;
        _changed = ChangeOf(source);
        _hashes = HashesOf(source.Load());
    }

    /// <summary>Returns why a sender is refused; null if it is not.</summary>
    /// <param name="authorization">
    /// The header Authorization: <c>Splunk TOKEN</c>, <c>Bearer TOKEN</c>, <c>ApiKey TOKEN</c>, or <c>Basic</c> with the token as password.
    /// </param>
    public Refusal? Check(string? authorization)
    {
        if (_source is null) return null;
        if (string.IsNullOrEmpty(authorization)) return Refusal.NoToken;
        // Elasticsearch's clients send an API key as it is configured, or encode "ID:KEY" like a password.
        if (authorization.StartsWith("ApiKey ", StringComparison.OrdinalIgnoreCase) && authorization["ApiKey".Length..] is var key)
            return Check("Basic" + key) is null ? null : Check("Bearer" + key);
        if (TokenOf(authorization) is not { } token) return Refusal.BadAuthorization;
        var hash = SHA256.HashData(Encoding.UTF8.GetBytes(token));
        var isRight = false;
        foreach (var known in Hashes(_source)) isRight |= CryptographicOperations.FixedTimeEquals(hash, known);
        return isRight ? null : Refusal.WrongToken;
    }

    private static string? TokenOf(string authorization)
    {
        var space = authorization.IndexOf(' ', StringComparison.Ordinal);
        if (space < 0) return null;
        var (scheme, value) = (authorization[..space], authorization[(space + 1)..].Trim());
        if (scheme.Equals("Splunk", StringComparison.OrdinalIgnoreCase) || scheme.Equals("Bearer", StringComparison.OrdinalIgnoreCase))
            return value;
        if (!scheme.Equals("Basic", StringComparison.OrdinalIgnoreCase)) return null;
        var pair = new byte[value.Length];
        if (!Convert.TryFromBase64String(value, pair, out var length)) return null;
        var colon = Array.IndexOf(pair, (byte)':', 0, length);
        return colon < 0 ? null : Encoding.UTF8.GetString(pair.AsSpan((colon + 1)..length));
    }

    private static byte[][] HashesOf(string[] tokens) => [.. tokens.Select(token => SHA256.HashData(Encoding.UTF8.GetBytes(token)))];

    private static DateTime ChangeOf(TokenSource source) => source.File is { } file ? File.GetLastWriteTimeUtc(file) : default;

    private byte[][] Hashes(TokenSource source)
    {
        var changed = ChangeOf(source);
        lock (_gate)
        {
            if (changed == _changed) return _hashes;
            try
            {
                _hashes = HashesOf(source.Load());
                _changed = changed;
            }
            catch (IOException)
            {
                // It is being replaced. The next request looks again.
            }

            return _hashes;
        }
    }
}
