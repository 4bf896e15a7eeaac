using System.Text;
using NSec.Cryptography;
using static System.FormattableString;

namespace Massif.Domain;

/// <summary>Signs and verifies the one domain change that needs no administrator: new keys for a core (W8, W9).</summary>
/// <remarks>
/// It has the syntax of a proposal. The core's warden is the proposer, the deadline of the grant is the expiry, and the permits of f + 1
/// cores are the approvals. See docs/internals/protocols/recovery.md.
/// </remarks>
public static class Renewal
{
    private const int CommentsMax = 16 * 1024;

    // The DER of an uncompressed P-256 key, up to its coordinates. Cryptographic libraries differ in which other forms they accept.
    private static readonly byte[] TlsKeyPrefix = Convert.FromHexString("3059301306072A8648CE3D020106082A8648CE3D03010703420004");

    /// <summary>Returns the core whose warden is named as the signer of a description; null for any other decision.</summary>
    public static string? CoreOf(SignedText decision) => CoreOf(decision.Kind, decision.Operator);

    /// <inheritdoc cref="CoreOf(SignedText)"/>
    public static string? CoreOf(string kind, string signer) =>
        kind == DecisionKind.Domain && signer.Split('/') is ["warden", var core] ? core : null;

    /// <summary>Returns the next description, in which one core has new keys.</summary>
    /// <param name="present">The current description.</param>
    /// <param name="core">The core's ID.</param>
    /// <param name="tlsKey">SubjectPublicKeyInfo (DER) of its new P-256 key.</param>
    /// <param name="keys">Its new X25519 and Ed25519 keys.</param>
    public static DomainDescription Next(DomainDescription present, string core, ReadOnlyMemory<byte> tlsKey, NodePublicKeys keys) =>
        DomainEdit.Renew(present, DomainEdit.Add(present, present.Find(core)! with { PublicKey = tlsKey, EndToEndKeys = keys }));

    /// <summary>Returns the statement with which a core permits a renewal until a deadline. Its signature adds the epoch.</summary>
    public static byte[] PermitStatement(string core, DateTimeOffset deadline) =>
        Encoding.UTF8.GetBytes(Invariant($"massif renewal permit 1\n{core}\n{deadline.UtcTicks}"));

    /// <summary>Returns whether a permit was signed by a core of this epoch, for this renewed core and deadline.</summary>
    public static bool IsPermit(DomainDescription present, string core, DateTimeOffset deadline, Approval permit)
    {
        var signature = new byte[StatementSigner.SignatureLength];
        return present.Find(permit.Operator) is { Role: NodeRole.Core } signer
            && Convert.TryFromBase64String(permit.Signature, signature, out _) && Convert.ToBase64String(signature) == permit.Signature
            && new StatementVerifier(present).Verify(signer.Index, PermitStatement(core, deadline), signature);
    }

    /// <summary>Signs the result of <see cref="Next"/> with the Ed25519 key of the core's warden, and attaches the permits.</summary>
    public static SignedText Sign(
        DomainDescription present, DomainDescription next, string core, Key warden, DateTimeOffset time, DateTimeOffset deadline,
        IEnumerable<Approval> permits)
    {
        var precise = new DateTimeOffset(time.UtcTicks | 1, TimeSpan.Zero);
        var signed =
            SignedText.SignAt(present, DecisionKind.Domain, Claim.NameOfWarden(core), warden, precise, DomainText.Of(next), deadline);
        return signed with { Approvals = [.. permits] };
    }

    /// <summary>Checks the warden's signature over <paramref name="message"/>, the permits, and that only the keys change.</summary>
    internal static Rejection? Verify(DomainDescription present, SignedText decision, DomainNode core, byte[] message)
    {
        if (!SignatureAlgorithm.Ed25519.Verify(core.Warden!.EndToEndKeys.Signature, message, decision.Signature.Span))
            return new(RejectionCodes.Unauthenticated, $"the signature is not that of the warden of {core.Id}");
        if (decision.Expires is not { } deadline) return new(RejectionCodes.Malformed, "a renewal must name the deadline of its grant");
        if (decision.Approvals.FirstOrDefault(permit => !IsPermit(present, core.Id, deadline, permit)) is { } invalid)
            return new(RejectionCodes.Unauthenticated, $"the permit of \"{invalid.Operator}\" is not valid for this renewal");
        if (decision.Approvals.DistinctBy(permit => permit.Operator).Count() < present.Quorums.OneCorrect)
            return new(RejectionCodes.Forbidden, Invariant($"a renewal needs the permits of {present.Quorums.OneCorrect} cores"));
        var (next, errors) = DomainDescription.Parse(decision.Text);
        if (next is null) return Rejection.Invalid(string.Join("; ", errors));
        if (next.Find(core.Id) is not { Role: NodeRole.Core } renewed || next.RestartedBy is not null || next.RestartNotes.Count > 0
            || DomainText.Of(next) != DomainText.Of(Next(present, core.Id, renewed.PublicKey, renewed.EndToEndKeys)))
            return new(RejectionCodes.Forbidden, $"a renewal may change only the keys of {core.Id}");
        if (!HasLayoutOf(DomainText.Of(next), decision.Text) || !renewed.PublicKey.Span.StartsWith(TlsKeyPrefix))
            return new(RejectionCodes.Malformed, "a renewal must have the standard layout, and at most 16 KiB of ASCII comments");
        if (present.Operators.Any(one => one.Key.Equals(renewed.EndToEndKeys.Signature)))
            return Rejection.Invalid("a renewal cannot use the key of an operator");
        var keepsKey = renewed.PublicKey.Span.SequenceEqual(core.PublicKey.Span)
            || renewed.EndToEndKeys.Agreement.Equals(core.EndToEndKeys.Agreement)
            || renewed.EndToEndKeys.Signature.Equals(core.EndToEndKeys.Signature);
        return keepsKey ? Rejection.Invalid($"a renewal must replace all three keys of {core.Id}") : null;
    }

    // Every node later loads this text from a file, with signatures appended and with its encoding guessed, so a warden gets no freedom
    // in the syntax. The verdict must not change when another version rewords the comments or writes further keys.
    internal static bool HasLayoutOf(string standard, string text)
    {
        var (settings, next, comments) = (Array.ConvertAll(standard.Split('\n'), SettingOf), 0, 0);
        foreach (var line in text.Split('\n'))
        {
            var setting = SettingOf(line);
            comments += setting.Length == 0 ? line.Length + 1 : line.Length - setting.Length;
            if (comments > CommentsMax || line.AsSpan(setting.Length).ContainsAnyExceptInRange(' ', '~')) return false;
            if (setting.Length == 0) continue;
            next = Array.IndexOf(settings, setting, next) + 1;
            if (next == 0) return false;
        }

        return true;

        static string SettingOf(string line) => line.Split('#', 2)[0].TrimEnd(' ');
    }
}
