using System.Buffers.Text;
using System.Globalization;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Provisioning;

/// <summary>What a new machine needs to join a domain, in one line (docs/internals/formats.md).</summary>
/// <param name="Address">Where the invitation is waiting.</param>
/// <param name="Role">A node's role, or <c>operator</c>.</param>
/// <param name="Id">The ID of the new node or operator.</param>
/// <param name="Expires">When the invitation ends.</param>
/// <param name="Secret">16 random bytes.</param>
/// <param name="Pin">The SHA-256 of the CA's public key.</param>
public sealed record JoinToken(
    HostPort Address, string Role, string Id, DateTimeOffset Expires, ReadOnlyMemory<byte> Secret, ReadOnlyMemory<byte> Pin)
{
    /// <summary>The length of the secret in bytes.</summary>
    public const int SecretLength = 16;

    private const string Prefix = "massif1_";
    private const int KeysLength = SecretLength + SHA256.HashSizeInBytes;
    private const int ChecksumLength = 4;

    /// <summary>Returns whether a role is listed among the operators of a domain.</summary>
    public static bool IsClient(string role) => role is DomainTrust.OperatorRole or DomainTrust.ConsoleRole;

    /// <summary>Returns the pin of a CA certificate.</summary>
    public static byte[] PinOf(X509Certificate2 authority) => SHA256.HashData(authority.PublicKey.ExportSubjectPublicKeyInfo());

    /// <summary>Reads a token. White space is ignored, because mail programs wrap long lines.</summary>
    /// <exception cref="JoinException">It is not a token, or it is mistyped.</exception>
    public static JoinToken Parse(string text)
    {
        text = string.Concat(text.Where(c => !char.IsWhiteSpace(c)));
        if (!text.StartsWith(Prefix, StringComparison.Ordinal))
            throw new JoinException($"This is not a token. Tokens begin with {Prefix}, and \"massif domain invite\" prints them.");
        var encoded = text.AsSpan(Prefix.Length);
        var bytes = Base64Url.IsValid(encoded) ? Base64Url.DecodeFromChars(encoded) : [];
        if (bytes.Length > KeysLength + ChecksumLength
            && Encoding.UTF8.GetString(bytes[KeysLength..^ChecksumLength]).Split(' ') is [var address, var role, var id, var expires]
            && DomainNames.IsValid(role) && DomainNames.IsValid(id) // They become part of paths and unit names.
            && HostPort.TryParse(address, out var place) && uint.TryParse(expires, CultureInfo.InvariantCulture, out var seconds))
        {
            var token = new JoinToken(
                place, role, id, DateTimeOffset.FromUnixTimeSeconds(seconds), bytes.AsMemory(..SecretLength),
                bytes.AsMemory(SecretLength..KeysLength));
            if (token.ToString() == text) return token; // This also compares the checksum.
        }

        throw new JoinException("The token is mistyped or incomplete: its checksum does not match. Copy the whole token again.");
    }

    /// <summary>Returns the proof that whoever sends these public keys knows the secret.</summary>
    public byte[] Prove(JoinKeys keys) => Authenticate("massif join 1", keys);

    /// <summary>Returns the same proof for the keys of a start warden; null if none is offered.</summary>
    /// <remarks>It is separate, because an inviter of 0.3.0 ignores those keys and must accept the first proof.</remarks>
    public byte[]? ProveStartWarden(JoinKeys keys) =>
        keys.StartWarden is { } warden ? Authenticate("massif join warden 1", keys, warden) : null;

    /// <inheritdoc />
    public override string ToString()
    {
        var fields = string.Create(CultureInfo.InvariantCulture, $"{Address} {Role} {Id} {Expires.ToUnixTimeSeconds()}");
        byte[] body = [.. Secret.Span, .. Pin.Span, .. Encoding.UTF8.GetBytes(fields)];
        return Prefix + Base64Url.EncodeToString([.. body, .. SHA256.HashData(body)[..ChecksumLength]]);
    }

    private byte[] Authenticate(string context, params JoinKeys[] owners)
    {
        var parts = owners.SelectMany(keys => new[] { keys.Tls, keys.Agreement, keys.Signature }).Select(Convert.ToBase64String);
        return HMACSHA256.HashData(Secret.Span, Encoding.UTF8.GetBytes(string.Join('\n', [context, Role, Id, .. parts])));
    }
}
