using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>Everything that a machine needs to enroll as an agent.</summary>
/// <param name="Secret">32 random bytes, which never leave the machine.</param>
/// <param name="Pin">The result of <see cref="PinOf"/> for the description of one epoch.</param>
/// <param name="Epoch">That epoch.</param>
/// <param name="Since">
/// The version of the fleet's state at its creation. An edge tells a fresh token from a revoked one by it, and the agent rejects older
/// configurations.
/// </param>
/// <param name="Expires">When it expires.</param>
/// <param name="Edge">The edge's ID.</param>
/// <param name="Group">The agent's group.</param>
/// <param name="Address">The edge's listener.</param>
public sealed record AgentToken(
    ReadOnlyMemory<byte> Secret, string Pin, uint Epoch, long Since, DateTimeOffset Expires, string Edge, string Group, HostPort Address)
{
    /// <summary>The value of <see cref="Since"/> if the cores did not report their version.</summary>
    public const long UnknownVersion = long.MaxValue;

    private const string Prefix = "massif-agent-1.";
    private const int HashBytes = 32, ChecksumBytes = 4;

    /// <summary>Returns the digest of a description with all its keys, in hex. Comments may differ between releases.</summary>
    public static string PinOf(DomainDescription domain) =>
        FleetManifest.HashOf(string.Join('\n', DomainText.Of(domain).Split('\n').Where(line => !line.TrimStart().StartsWith('#'))));

    /// <summary>Reads a token; null if it is mistyped or incomplete.</summary>
    public static AgentToken? Parse(string text)
    {
        if (!text.StartsWith(Prefix, StringComparison.Ordinal) || !Base64Url.IsValid(text.AsSpan(Prefix.Length))) return null;
        var bytes = Base64Url.DecodeFromChars(text.AsSpan(Prefix.Length));
        if (bytes.Length < (2 * HashBytes) + ChecksumBytes || Encode(bytes[..^ChecksumBytes]) != text) return null;
        var (secret, pin) = (bytes[..HashBytes], Convert.ToHexStringLower(bytes, HashBytes, HashBytes));
        var words = Encoding.UTF8.GetString(bytes.AsSpan()[(2 * HashBytes)..^ChecksumBytes]).Split(' ');
        return words is [var a, var b, var c, var edge, var group, var d]
            && uint.TryParse(a, out var epoch) && long.TryParse(b, out var since) && uint.TryParse(c, out var end)
            && HostPort.TryParse(d, out var address) && DomainNames.IsValid(edge) && DomainNames.IsValid(group)
                ? new(secret, pin, epoch, since, DateTimeOffset.FromUnixTimeSeconds(end), edge, group, address)
                : null;
    }

    /// <summary>Returns the public part, for the cores.</summary>
    public AgentInvitation ToInvitation(int uses = 1) => new(Enrollment.InvitationOf(Secret.Span), Edge, Group, uses, Expires);

    /// <summary>Returns the token as one word.</summary>
    public string Encode() => Encode([.. Secret.Span, .. Convert.FromHexString(Pin), .. Encoding.UTF8.GetBytes(
        FormattableString.Invariant($"{Epoch} {Since} {uint.CreateSaturating(Expires.ToUnixTimeSeconds())} {Edge} {Group} {Address}"))]);

    private static string Encode(byte[] body) => Prefix + Base64Url.EncodeToString([.. body, .. SHA256.HashData(body)[..ChecksumBytes]]);
}
