using System.Globalization;
using System.Text;
using Massif.Domain;
using Massif.Events;
using Massif.Reb.Protocol;

namespace Massif.Ledger;

/// <summary>The kinds of leaves. docs/internals/ledger.md lists their fields and bodies.</summary>
public static class LeafKind
{
    /// <summary>Closes a block, and commits to all batches in it.</summary>
    public const string Seal = "seal";

    /// <summary>The members and keys of an epoch.</summary>
    public const string Epoch = "epoch";

    /// <summary>Starts a new origin after a disaster recovery.</summary>
    public const string Restart = "restart";

    /// <summary>A revision of an alarm.</summary>
    public const string Alarm = "alarm";

    /// <summary>One event of a channel with <c>ledger: true</c>.</summary>
    public const string Event = "event";

    /// <summary>A signed decision.</summary>
    public const string Decision = "decision";

    /// <summary>An entry of the history that nobody signed, such as a block that a rule caused.</summary>
    public const string Change = "change";

    /// <summary>A fault of a node.</summary>
    public const string Fault = "fault";

    /// <summary>The manifest of a record in resilient storage. The field is the ID of the record.</summary>
    public const string Evidence = "evidence";

    /// <summary>What a core or a console says that someone did.</summary>
    public const string Audit = "audit";

    /// <summary>What a warden started, or a start that it rejected.</summary>
    public const string Attest = "attest";

    /// <summary>Lists the leaves whose bodies are erased.</summary>
    public const string Erase = "erase";

    /// <summary>Lists erased events, and commits to the remaining events of their batches.</summary>
    public const string Redact = "redact";

    /// <summary>Counts and commits to what got no entries, because a quota was used up.</summary>
    public const string Summary = "summary";

    /// <summary>The start or the end of a node's outage. The fields are the node, and one of the next two words.</summary>
    public const string Outage = "outage";

    /// <summary>The word for the start of an outage.</summary>
    public const string OutageBegan = "began";

    /// <summary>The word for its end.</summary>
    public const string OutageEnded = "ended";

    /// <summary>Gets all kinds.</summary>
    public static IReadOnlyList<string> All { get; } =
        [Alarm, Attest, Audit, Change, Decision, Epoch, Erase, Event, Evidence, Fault, Outage, Redact, Restart, Seal, Summary];
}

/// <summary>A leaf of the ledger: one line of ASCII that contains neither personal data nor an unsalted hash of it.</summary>
/// <param name="Kind">One of <see cref="LeafKind"/>.</param>
/// <param name="Time">Agreed time, in nanoseconds since 1970 UTC.</param>
/// <param name="Position">The last position of the feed at that moment. It never decreases from leaf to leaf.</param>
/// <param name="Fields">Words that depend on the kind.</param>
/// <param name="Commitment">SHA-256 of salt and body; null if it has no body.</param>
public sealed record Leaf(string Kind, long Time, ulong Position, IReadOnlyList<string> Fields, Digest? Commitment)
{
    /// <summary>The kind of decisions that erase bodies.</summary>
    public const string LedgerDecision = DecisionKind.Ledger;

    private const string NoBody = "-";
    private const char TenantMark = '@';

    /// <summary>Gets the agreed time.</summary>
    public DateTimeOffset When => DateTimeOffset.UnixEpoch.AddTicks(Time / 100);

    /// <summary>Gets the channel of an event; null for other kinds.</summary>
    public string? Channel => Kind == LeafKind.Event && Fields is [var channel, ..] ? channel : null;

    /// <summary>Gets the tenant to which it belongs. Any but the default one is the last field, as in <c>@acme</c>.</summary>
    public string Tenant => TenantIn(Fields is [.., var last] ? last : null);

    /// <summary>Gets whether an erasure applies to it. What establishes trust, or explains an erasure, cannot be erased.</summary>
    public bool IsErasable => Commitment is not null
        && Kind is not (LeafKind.Seal or LeafKind.Epoch or LeafKind.Evidence or LeafKind.Redact)
        && !(Kind is LeafKind.Decision or LeafKind.Change && Fields is [var kind, ..] && IsPermanent(kind));

    /// <summary>Returns whether the decisions of a kind cannot be erased.</summary>
    public static bool IsPermanent(string kind) => kind is DecisionKind.Domain or DecisionKind.Signing or DecisionKind.Retention
        or LedgerDecision or DecisionKind.Holds or DecisionKind.Erasure;

    /// <summary>Gets the indexes that it names for erasure.</summary>
    public IEnumerable<long> Erases =>
        Kind == LeafKind.Erase ? Enumerable.Range(0, Fields.Count - (NamesTenant ? 1 : 0)).Select(NumberAt) : [];

    /// <summary>Gets whether its last field is a tenant. An erasure then applies only to the entries of that one.</summary>
    public bool NamesTenant => Fields is [.., [TenantMark, ..]];

    /// <summary>Returns the fields of an erasure. Without a tenant, it applies to the entries of all.</summary>
    public static string[] FieldsOfErasure(IEnumerable<long> indexes, string? tenant)
    {
        string[] fields = [.. indexes.Select(index => index.ToString(CultureInfo.InvariantCulture))];
        return tenant is null ? fields : [.. fields, $"{TenantMark}{tenant}"];
    }

    /// <summary>Returns the fields of an audit record. Without a tenant, it may concern any.</summary>
    public static string[] FieldsOfAudit(string claimant, string? tenant) =>
        tenant is null ? [claimant] : [claimant, $"{TenantMark}{tenant}"];

    /// <summary>Returns the fields of a leaf that belongs to a tenant.</summary>
    public static string[] FieldsOf(string tenant, params string[] fields) =>
        tenant == DomainTenant.DefaultName ? fields : [.. fields, $"{TenantMark}{tenant}"];

    /// <summary>Returns the tenant that a word names; the default one for any other word.</summary>
    internal static string TenantIn(string? word) => word is [TenantMark, .. var name] ? name : DomainTenant.DefaultName;

    /// <summary>Reads a leaf.</summary>
    /// <exception cref="FormatException">The bytes are not a leaf of a Massif ledger.</exception>
    public static Leaf Parse(ReadOnlySpan<byte> bytes) =>
        bytes is [.. var line, (byte)'\n']
        && Encoding.ASCII.GetString(line).Split(' ') is [var kind, var when, var at, .. var fields, var last]
        && Rfc3339.TryParse(when, out var time) && ulong.TryParse(at, NumberStyles.None, CultureInfo.InvariantCulture, out var position)
        && Base64Text.ToDigest(last) is var commitment && (commitment is not null || last == NoBody)
            ? new(kind, time, position, fields, commitment)
            : throw new FormatException("the leaf is malformed");

    /// <summary>Returns whether the bytes of a leaf are of a kind, without parsing the rest.</summary>
    public static bool IsOf(ReadOnlySpan<byte> bytes, string kind) => Ascii.Equals(bytes[..Math.Max(0, bytes.IndexOf((byte)' '))], kind);

    /// <summary>Returns a field that is a number; -1 if it is something else.</summary>
    public long NumberAt(int field) =>
        long.TryParse(Fields.ElementAtOrDefault(field), NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : -1;

    /// <summary>Returns the bytes that are hashed into the tree.</summary>
    public byte[] ToBytes() => Encoding.ASCII.GetBytes(string.Create(
        CultureInfo.InvariantCulture,
        $"{Kind} {Rfc3339.ToString(Time)} {Position} "
        + $"{string.Join(' ', [.. Fields, Commitment is { } hash ? Base64Text.Of(hash) : NoBody])}\n"));
}
