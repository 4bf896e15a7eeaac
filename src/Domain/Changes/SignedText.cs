using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Globalization;
using System.Text;
using Massif.Configuration;
using Massif.Reb.Protocol;
using NSec.Cryptography;

namespace Massif.Domain;

/// <summary>The signature of a core that has everything up to the end of its epoch (T13).</summary>
/// <param name="Core">Id of the core.</param>
/// <param name="Signature">Over <see cref="OrderStatements.OfEnd"/>.</param>
public readonly record struct EndSignature(string Core, ReadOnlyMemory<byte> Signature)
{
    /// <summary>Returns whether a key made this signature for a description of the named domain.</summary>
    public bool IsValid(string domain, SignedText next, PublicKey key)
    {
        var bytes = CryptoContext.InEpoch(StatementSigner.Use, domain, next.Epoch, [Core], OrderStatements.OfEnd(next.Epoch, next.Digest));
        return SignatureAlgorithm.Ed25519.Verify(key, bytes, Signature.Span);
    }
}

/// <summary>A text that an operator signed: a decision that all replicas put into their one order.</summary>
/// <remarks>
/// It is the text itself with one more line at the end, a comment in YAML, which holds the signature. So one file has everything that
/// a node needs to check it. The signature is valid in one domain and epoch only.
/// </remarks>
/// <param name="Kind">What it decides.</param>
/// <param name="Epoch">The epoch in which it was signed.</param>
/// <param name="Operator">Id of the operator; for a person at a console <c>CONSOLE/PERSON</c>, as in <c>console1/alice</c>.</param>
/// <param name="Time">When it was signed, by the operator's clock.</param>
/// <param name="Text">The text, without the line of the signature.</param>
/// <param name="Signature">The Ed25519 signature.</param>
public sealed record SignedText(
    string Kind, uint Epoch, string Operator, DateTimeOffset Time, string Text, ReadOnlyMemory<byte> Signature)
{
    /// <summary>Longest accepted, in bytes of UTF-8: a description of about 1,000 nodes.</summary>
    public const int BytesMax = 512 * 1024;

    /// <summary>The most bytes that <see cref="Ends"/> can add, given that an ID has at most 40 characters.</summary>
    internal const int EndsBytesMax = ReplicaSet.Capacity * 140;

    private const string Mark = "# signed: ";
    private const string EndMark = "# ended: ";
    private const string TimeForm = "yyyy-MM-dd'T'HH:mm:ss.FFFFFFF'Z'"; // Whole seconds have no fraction.
    private const int KindMax = 32;

    /// <summary>
    /// Gets the signatures of cores which say that their epoch has ended with this description; empty if there are none (T13). They are no
    /// part of the decision, and follow it in further lines.
    /// </summary>
    public IReadOnlyList<EndSignature> Ends { get; init; } = [];

    /// <summary>Gets the tenant in which it is decided. On the wire, that precedes the kind, as in <c>acme/rules</c>.</summary>
    public string Tenant { get; init; } = DomainTenant.DefaultName;

    /// <summary>Gets the <see cref="DecisionNotes"/>. On the wire they follow the kind, so the signature covers them.</summary>
    public ImmutableSortedDictionary<string, string> Notes { get; init; } = DecisionNotes.None;

    /// <summary>Gets until when a proposal can be applied; null for a decision that one operator signs and submits at once.</summary>
    public DateTimeOffset? Expires { get; init; }

    /// <summary>Gets <see cref="Expires"/> in nanoseconds since 1970 UTC; the largest value if there is none.</summary>
    public long ExpiresAt => Expires is { } end
        ? Math.Clamp((end - DateTimeOffset.UnixEpoch).Ticks, 0, long.MaxValue / 100) * 100
        : long.MaxValue;

    /// <summary>Gets the approvals of a proposal, which follow the proposer's signature in further lines.</summary>
    public IReadOnlyList<Approval> Approvals { get; init; } = [];

    /// <summary>Gets all who signed, beginning with the proposer.</summary>
    public IEnumerable<string> Signers => Approvals.Select(one => one.Operator).Prepend(Operator);

    /// <summary>Gets the id of the operator whose key signed.</summary>
    public string Signer => Operator.Split('/')[0];

    /// <summary>Gets the name of the person for whom a console signed; null if an operator decided alone.</summary>
    public string? PersonName => Operator.Split('/', 2) is [_, var person] ? person : null;

    /// <summary>Gets the digest of the decision, without <see cref="Approvals"/> and <see cref="Ends"/>.</summary>
    public Digest Digest => Digest.Of(Encoding.UTF8.GetBytes(WithOwnSignature()));

    /// <summary>
    /// Gets whether its time has a fraction of a second, which requires feature level 2. Such a decision differs from an equal one of the
    /// same second, and its signature covers the hash of the text, so that it can be verified without the text.
    /// </summary>
    public bool IsPrecise => Time.UtcTicks % TimeSpan.TicksPerSecond != 0;

    /// <summary>Gets what a history entry keeps of the signature.</summary>
    public DecisionProof Proof => new(Digest.ToString(), TextSha256, Convert.ToBase64String(Signature.Span))
    {
        Notes = Notes.IsEmpty ? null : new(Notes, StringComparer.Ordinal),
        Expires = Expires,
        Approvals = Approvals.Count > 0 ? Approvals : null,
    };

    private string TextSha256 => Digest.Of(Encoding.UTF8.GetBytes(Text)).ToString();

    private string WireKind => DomainTenant.Qualify(Tenant, Kind) + DecisionNotes.Write(Notes);

    /// <summary>Signs a text with a time in whole seconds, which is valid at every feature level.</summary>
    /// <param name="domain">The domain in its present epoch.</param>
    /// <param name="kind">What the text decides.</param>
    /// <param name="id">Id of the operator, or <c>CONSOLE/PERSON</c>.</param>
    /// <param name="key">The operator's Ed25519 key.</param>
    /// <param name="time">The time.</param>
    /// <param name="text">The text; a missing end of the last line is added.</param>
    public static SignedText Sign(DomainDescription domain, string kind, string id, Key key, DateTimeOffset time, string text) =>
        SignAt(domain, kind, id, key, DateTimeOffset.FromUnixTimeSeconds(time.ToUnixTimeSeconds()), text);

    /// <summary>Like <see cref="Sign"/>, for a decision that <see cref="IsPrecise"/>.</summary>
    public static SignedText SignPrecise(
        DomainDescription domain, string kind, string id, Key key, DateTimeOffset time, string text,
        ImmutableSortedDictionary<string, string>? notes = null) =>
        SignAt(domain, kind, id, key, new(time.UtcTicks | 1, TimeSpan.Zero), text, notes: notes);

    /// <summary>Like <see cref="SignPrecise"/>, for a proposal that is valid as long as the domain allows.</summary>
    public static SignedText Propose(
        DomainDescription domain, string kind, string id, Key key, DateTimeOffset time, string text,
        ImmutableSortedDictionary<string, string>? notes = null)
    {
        var expires = DateTimeOffset.FromUnixTimeSeconds(time.ToUnixTimeSeconds()).AddHours(domain.Approvals.ValidHours);
        return SignAt(domain, kind, id, key, new(time.UtcTicks | 1, TimeSpan.Zero), text, expires, notes);
    }

    /// <summary>Reads what <see cref="ToString"/> wrote. False if there is no line with a signature, or another form.</summary>
    public static bool TryParse(string file, [NotNullWhen(true)] out SignedText? found)
    {
        found = null;
        if (file.Length > BytesMax || !file.EndsWith('\n') || !TryTakeEnds(ref file, out var ends)) return false;
        var whole = file;
        if (!ApprovalSignatures.TryTake(ref file, out var approvals) || file.Length < 2) return false;
        var start = file.LastIndexOf('\n', file.Length - 2) + 1;
        if (start == 0 || !file.AsSpan(start).StartsWith(Mark, StringComparison.Ordinal)) return false;
        if (file[(start + Mark.Length)..^1].Split(' ') is not [var wireKind, var epoch, var id, var time, var signature]) return false;
        var (tenant, kind) = DomainTenant.Split(wireKind);
        if (DecisionNotes.Take(ref kind) is not { } notes) return false;
        if (kind.Length is 0 or > KindMax || !kind.All(c => char.IsAsciiLetterLower(c) || c == '_')) return false;
        var bytes = new byte[SignatureAlgorithm.Ed25519.SignatureSize];
        if (!uint.TryParse(epoch, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            || time.Split('/', 2) is not [var signed, .. var until] || ParseTime(signed) is not { } at
            || !Convert.TryFromBase64String(signature, bytes, out var length) || length != bytes.Length)
            return false;
        var expires = until is [var end] ? ParseTime(end) : null;
        found = new(kind, number, id, at, file[..start], bytes)
        {
            Tenant = tenant,
            Notes = notes,
            Ends = ends,
            Expires = expires,
            Approvals = approvals,
        };
        return found.ToString() == whole; // One form only, so that equal decisions have equal bytes.
    }

    /// <summary>Reads bytes from a peer or a client.</summary>
    public static bool TryParse(ReadOnlySpan<byte> utf8, [NotNullWhen(true)] out SignedText? found)
    {
        found = null;
        if (utf8.Length > BytesMax) return false;
        try
        {
            return TryParse(Strict.GetString(utf8), out found);
        }
        catch (DecoderFallbackException)
        {
            return false;
        }
    }

    /// <summary>Returns the message of <see cref="Verify"/>.</summary>
    public string? Refusal(DomainDescription domain) => Verify(domain)?.Message;

    /// <summary>
    /// Checks what depends only on the domain description: the epoch, the signers, their signatures and the approval rule. Replicas
    /// order only decisions that pass. Returns null if it does.
    /// </summary>
    public Rejection? Verify(DomainDescription domain)
    {
        if (Epoch != domain.Epoch && !OutlastsRenewals(domain)) return WrongEpoch(domain);
        var original = domain.Has(Feature.LastingProposals) ? CarriedProposal.OriginalOf(this) : this;
        if (ReferenceEquals(original, this)) return VerifySigners(domain);
        if (!domain.HasOnlyRenewalsSince(original.Epoch)) return original.WrongEpoch(domain);
        return original.VerifySigners(domain) ?? CarriedProposal.Verify(domain, this, original);
    }

    private Rejection WrongEpoch(DomainDescription domain) => new(RejectionCodes.WrongEpoch, string.Create(
        CultureInfo.InvariantCulture, $"it was signed for epoch {Epoch}, and the domain is in epoch {domain.Epoch}"));

    private Rejection? VerifySigners(DomainDescription domain)
    {
        // The same for a tenant that does not exist, so that one tenant cannot probe for the names of others.
        if (domain.AllOperators().FirstOrDefault(known => known.Id == Signer)?.Tenant is { } own && own != Tenant)
            return new(RejectionCodes.Forbidden, $"\"{Signer}\" can decide only within its own tenant");
        if (domain.FindTenant(Tenant) is not { } tenant) return new(RejectionCodes.Invalid, $"the domain has no tenant {Tenant}");
        if (!tenant.IsDefault && DecisionKinds.Find(Kind) is not { IsPerTenant: true })
            return new(RejectionCodes.Forbidden, $"decisions of the kind {Kind} concern the whole domain, so only the provider makes them");
        return VerifyWithin(domain.ViewOf(tenant));
    }

    private Rejection? VerifyWithin(DomainDescription domain)
    {
        if (Renewal.CoreOf(this) is { } id && domain.Find(id) is { Role: NodeRole.Core, Warden: not null } core)
            return Renewal.Verify(domain, this, core, MessageFor(domain));
        if (domain.Operators.FirstOrDefault(known => known.Id == Signer) is not { } signer)
            return new(RejectionCodes.Unauthenticated, $"\"{Signer}\" is not an operator of this domain");
        if (signer.Role == OperatorRole.Holder)
            return new(RejectionCodes.Forbidden, $"\"{Signer}\" is a holder of the ledger, which cannot sign decisions");
        if (signer.Role == OperatorRole.Console && PersonName is null)
            return new(RejectionCodes.Forbidden, $"\"{Signer}\" is a console, which can sign only on behalf of a user");
        if (signer.Role != OperatorRole.Console && PersonName is not null && !TokenSigner.IsAllowed(domain, this, signer))
            return new(RejectionCodes.Forbidden, $"\"{Signer}\" is not a console");
        if (!Notes.IsEmpty && !domain.Has(Feature.DecisionNotes))
            return new(RejectionCodes.Unsupported, Feature.DecisionNotes.UpgradeMessage("it requires"));
        var isLevel1 = !domain.Has(Feature.Receipts);
        if (isLevel1 && !Level1Signatures.Supports(Kind, IsPrecise))
            return new(RejectionCodes.Unsupported, Feature.Receipts.UpgradeMessage("it requires"));
        // An epoch ends before any application sees the decision, so this one role is checked here.
        if (Kind == DecisionKind.Domain ? signer.Role != OperatorRole.Admin : isLevel1 && !Level1Signatures.Allows(signer.Role, Kind))
            return new(RejectionCodes.Forbidden, $"\"{Operator}\" has the role {YamlMap.Word(signer.Role)}, which does not permit this");
        return SignatureAlgorithm.Ed25519.Verify(signer.Key, MessageFor(domain), Signature.Span)
            ? ApprovalSignatures.Verify(domain, this, signer)
            : new(RejectionCodes.Unauthenticated, $"the signature is not that of \"{Operator}\"");
    }

    /// <summary>
    /// Returns whether it was signed with a clock that is more than five minutes ahead of agreed time. Among decisions that replace each
    /// other the latest one counts, and one from next year would keep out all others.
    /// </summary>
    /// <param name="agreed">Agreed time, nanoseconds since 1970 UTC.</param>
    public bool IsAhead(long agreed) => Time > DateTimeOffset.UnixEpoch.AddTicks(agreed / 100) + AheadMax;

    /// <summary>Gets how far a signing time may be ahead of agreed time.</summary>
    public static TimeSpan AheadMax => TimeSpan.FromMinutes(5);

    /// <summary>Returns the bytes of the decision, as it is ordered.</summary>
    public byte[] ToBytes() => Encoding.UTF8.GetBytes(ToString());

    /// <summary>Returns the bytes as they are stored and shown to nodes of the epoch before: with <see cref="Ends"/>.</summary>
    public byte[] ToFile() => Encoding.UTF8.GetBytes(
        ToString() + string.Concat(Ends.Select(end => $"{EndMark}{end.Core} {Convert.ToBase64String(end.Signature.Span)}\n")));

    /// <summary>Returns the text with the lines of the signature and the approvals.</summary>
    public override string ToString() => WithOwnSignature() + ApprovalSignatures.Write(Approvals);

    // A proposal's signers are checked against the current description, and its receipt prevents a replay. A proposed description would
    // restore retired keys, so it has to be carried.
    private bool OutlastsRenewals(DomainDescription domain) => Expires is not null && Kind != DecisionKind.Domain
        && (domain.Has(Feature.LastingProposals) ? domain.HasOnlyRenewalsSince(Epoch) : Level2Proposals.HasOnlyNewKeysSince(domain, Epoch));

    private string WithOwnSignature()
    {
        var (time, signature) = (Format(Time) + (Expires is { } end ? $"/{Format(end)}" : ""), Convert.ToBase64String(Signature.Span));
        return string.Create(
            CultureInfo.InvariantCulture, $"{Text}{Mark}{WireKind} {Epoch} {Operator} {time} {signature}\n");
    }

    private static string Format(DateTimeOffset time) => time.UtcDateTime.ToString(TimeForm, CultureInfo.InvariantCulture);

    private static DateTimeOffset? ParseTime(string text) => DateTimeOffset.TryParseExact(
        text, TimeForm, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal | DateTimeStyles.AdjustToUniversal, out var time)
        && !text.Contains("T24", StringComparison.OrdinalIgnoreCase) // As in SignedTime.
        ? time
        : null;

    private static bool TryTakeEnds(ref string file, out EndSignature[] ends)
    {
        ends = [];
        var (found, end) = (new List<EndSignature>(), file.Length);
        while (end >= 2)
        {
            var start = file.LastIndexOf('\n', end - 2) + 1;
            if (!file.AsSpan(start, end - start).StartsWith(EndMark, StringComparison.Ordinal)) break;
            var signature = new byte[SignatureAlgorithm.Ed25519.SignatureSize];
            if (found.Count == ReplicaSet.Capacity // Before more is read: anybody can send thousands of such lines.
                || file[(start + EndMark.Length)..(end - 1)].Split(' ') is not [var core, var base64]
                || !Convert.TryFromBase64String(base64, signature, out var length) || length != signature.Length)
                return false;
            found.Add(new(core, signature));
            end = start;
        }

        found.Reverse();
        (ends, file) = ([.. found], file[..end]);
        return true;
    }

    private static readonly UTF8Encoding Strict = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    internal static SignedText SignAt(
        DomainDescription domain, string kind, string id, Key key, DateTimeOffset time, string text, DateTimeOffset? expires = null,
        ImmutableSortedDictionary<string, string>? notes = null)
    {
        var signed = new SignedText(kind, domain.Epoch, id, time, text.EndsWith('\n') ? text : text + "\n", default)
        {
            Tenant = domain.Tenant.Name,
            Notes = notes ?? DecisionNotes.None,
            Expires = expires,
        };
        return signed with { Signature = SignatureAlgorithm.Ed25519.Sign(key, signed.MessageFor(domain)) };
    }

    private byte[] MessageFor(DomainDescription domain)
    {
        var (use, time, content) = IsPrecise
            ? ("massif decision 2", (Time - DateTimeOffset.UnixEpoch).Ticks, TextSha256)
            : ("massif decision 1", Time.ToUnixTimeSeconds(), Text);
        if (Expires is { } end)
            (use, time, content) = ("massif proposal 1", Time.UtcTicks - DateTime.UnixEpoch.Ticks, $"{Format(end)}\n{TextSha256}");
        var message = string.Create(CultureInfo.InvariantCulture, $"{WireKind}\n{Operator}\n{time}\n{content}");
        return CryptoContext.InEpoch(use, domain.Name, Expires is null ? domain.Epoch : Epoch, [], Encoding.UTF8.GetBytes(message));
    }
}
