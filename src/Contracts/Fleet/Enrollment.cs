using System.Text;
using NSec.Cryptography;

namespace Massif.Contracts;

/// <summary>An agent's request to enroll. It proves the token without revealing it, so an edge cannot enroll another key.</summary>
/// <param name="Invitation">The <see cref="AgentInvitation.Key"/> of the token.</param>
/// <param name="Name">The agent's name, in lower case.</param>
/// <param name="Key">Its <see cref="EnrolledAgent.Key"/>.</param>
/// <param name="Signature">The token's signature of the name and the key, in hex.</param>
public sealed record Enrollment(string Invitation, string Name, string Key, string Signature)
{
    /// <summary>The state of the command report in which an edge passes a request to the cores.</summary>
    public const string ReportState = "enrollment";

    /// <summary>The most requests that the cores read from one batch, which limits the signatures that an edge makes them check.</summary>
    public const int PerBatchMax = 64;

    private static SignatureAlgorithm Ed25519 => SignatureAlgorithm.Ed25519;

    /// <summary>Returns the <see cref="AgentInvitation.Key"/> for a secret of 32 random bytes.</summary>
    public static string InvitationOf(ReadOnlySpan<byte> secret) => Sign(secret, "", "").Invitation;

    /// <summary>Makes a request with the secret of a token.</summary>
    public static Enrollment Sign(ReadOnlySpan<byte> secret, string name, string key)
    {
        using var token = NSec.Cryptography.Key.Import(Ed25519, secret, KeyBlobFormat.RawPrivateKey);
        var invitation = Convert.ToHexStringLower(token.PublicKey.Export(KeyBlobFormat.RawPublicKey));
        return new(invitation, name, key, Convert.ToHexStringLower(Ed25519.Sign(token, Statement(name, key))));
    }

    /// <summary>Reverses <see cref="ToString"/>; null for anything else.</summary>
    public static Enrollment? Parse(string line) =>
        line?.Split(' ') is [var invitation, var name, var key, var signature] ? new(invitation, name, key, signature) : null;

    /// <summary>Returns the detail of the edge's report.</summary>
    public override string ToString() => $"{Invitation} {Name} {Key} {Signature}";

    internal static bool IsHex(string text, int digits) => text.Length == digits && text.All(char.IsAsciiHexDigitLower);

    internal static bool IsName(string name) => OnDemand.AgentOf(name) == name;

    internal bool IsAuthentic() => IsName(Name) && IsHex(Key, 64) && IsHex(Invitation, 64) && IsHex(Signature, 128)
        && PublicKey.TryImport(Ed25519, Convert.FromHexString(Invitation), KeyBlobFormat.RawPublicKey, out var token)
        && Ed25519.Verify(token!, Statement(Name, Key), Convert.FromHexString(Signature));

    private static byte[] Statement(string name, string key) => Encoding.UTF8.GetBytes($"massif enrollment 1\n{name}\n{key}");
}
