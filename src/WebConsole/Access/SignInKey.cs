using System.Security.Cryptography;
using System.Text;
using Massif.Domain;

namespace Massif.WebConsole.Access;

/// <summary>A secret that lives as long as the console. Whoever has it may read everything that the console shows.</summary>
public sealed class SignInKey
{
    private readonly byte[] _digest;
    private readonly byte[] _cookieDigest;

    private SignInKey(string text)
    {
        Text = text;
        CookieText = Convert.ToHexStringLower(DigestOf($"session {text}"));
        (_digest, _cookieDigest) = (DigestOf(text), DigestOf(CookieText));
    }

    /// <summary>Gets the secret.</summary>
    public string Text { get; }

    /// <summary>Gets the secret of the cookie, from which this one cannot be found.</summary>
    internal string CookieText { get; }

    /// <summary>Makes a random one.</summary>
    public static SignInKey Create() => new(SecretText.New());

    /// <summary>Returns whether a text is the secret. The time that it takes tells nothing about the secret.</summary>
    public bool Is(string? text) => text is not null && CryptographicOperations.FixedTimeEquals(DigestOf(text), _digest);

    /// <inheritdoc />
    public override string ToString() => "a secret"; // So that it cannot get into a log by accident.

    /// <summary>Returns whether a text is <see cref="CookieText"/>.</summary>
    internal bool IsCookieText(string? text) =>
        text is not null && CryptographicOperations.FixedTimeEquals(DigestOf(text), _cookieDigest);

    // Digests have one length, whatever the text is.
    private static byte[] DigestOf(string text) => SHA256.HashData(Encoding.UTF8.GetBytes(text));
}
