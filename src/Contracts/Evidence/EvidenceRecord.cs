using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Serialization;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>The stage of a record.</summary>
public enum RecordState : byte
{
    /// <summary>A rule keeps it, and waits for further revisions of the alarm.</summary>
    [JsonStringEnumMemberName("settling")]
    Settling,

    /// <summary>The cores are building it.</summary>
    [JsonStringEnumMemberName("building")]
    Building,

    /// <summary>Its content is agreed and it can be read, but fewer than n - f cores hold a piece.</summary>
    [JsonStringEnumMemberName("sealed")]
    Sealed,

    /// <summary>At least n - f cores hold a piece.</summary>
    [JsonStringEnumMemberName("safe")]
    Safe,

    /// <summary>Too few of its pieces, or of the shares of its key, remain. The API derives this state; it is never stored.</summary>
    [JsonStringEnumMemberName("unreadable")]
    Unreadable,
}

/// <summary>A record in resilient storage.</summary>
/// <param name="Id">32 hex digits.</param>
/// <param name="Number">Its position among all records, from 1.</param>
/// <param name="Label">The label of the first request; the ID of the alarm if a rule made it.</param>
/// <param name="Subject">A hash of the alarms and events that were requested.</param>
/// <param name="Owner">Whose quota it uses: <c>rule/ID</c>, <c>operator/ID</c> or <c>user/NAME</c>.</param>
/// <param name="Requested">When it was first requested.</param>
/// <param name="Until">The end of its retention period.</param>
/// <param name="State">Its stage.</param>
/// <param name="Holders">The cores that hold a piece.</param>
/// <param name="Bytes">Its size; an estimate until it is sealed.</param>
/// <param name="Version">Rises with every change of the record.</param>
/// <param name="Header">What the cores have agreed on; absent until it is sealed.</param>
/// <param name="LedgerIndex">The ledger entry whose body is the manifest; absent until it is sealed.</param>
public sealed record EvidenceRecord(
    string Id, long Number, string Label, string Subject, string Owner, DateTimeOffset Requested, DateTimeOffset Until, RecordState State,
    IReadOnlyList<string> Holders, long Bytes, long Version = 0, RecordHeader? Header = null, long? LedgerIndex = null)
{
    /// <summary>Gets how many events a rule has added that its alarm does not list. Absent if none.</summary>
    public int? UnlistedEvents { get; init; }

    /// <summary>Gets the tenant whose alarms and events it has. Absent for the default one.</summary>
    public string? Tenant { get; init; }

    /// <summary>Gets whether that tenant was removed, so that the provider has taken it over. Absent otherwise.</summary>
    public bool? IsInherited { get; init; }

    /// <summary>Returns the name of the tenant in which it is listed, read and released.</summary>
    public string ListedIn() => IsInherited is null && Tenant is { } own ? own : DomainTenant.DefaultName;

    /// <summary>Returns whether a text has the form of the ID of a record or an alarm.</summary>
    public static bool IsId(string text) => text is { Length: 32 } && text.All(char.IsAsciiHexDigitLower);
}

/// <summary>The public part of a sealed record.</summary>
/// <param name="Manifest">The exact text of <c>manifest.json</c>, in ASCII.</param>
/// <param name="Wrap">The record's key, wrapped to the domain's key, in base64.</param>
/// <param name="Bytes">The length of the ciphertext.</param>
/// <param name="Sha256">The hash of the ciphertext, in hex.</param>
public sealed record RecordHeader(string Manifest, string Wrap, int Bytes, string Sha256)
{
    /// <summary>Returns the bytes of <c>manifest.json</c>.</summary>
    public byte[] ManifestBytes() => Encoding.UTF8.GetBytes(Manifest);

    /// <summary>Returns the SHA-256 of <c>manifest.json</c>.</summary>
    public byte[] ManifestHash() => SHA256.HashData(ManifestBytes());

    /// <summary>Returns the wrapped key.</summary>
    public byte[] WrapBytes() => Convert.FromBase64String(Wrap);

    /// <summary>Returns the manifest; null if it is malformed, which that of an agreed header never is.</summary>
    public EvidenceManifest? ReadManifest() => ApiJson.TryRead<EvidenceManifest>(ManifestBytes());
}

/// <summary>Describes a record, without personal data. Members are in alphabetical order, so the JSON is canonical (RFC 8785).</summary>
/// <param name="Alarms">The number of alarms.</param>
/// <param name="AlarmsOnly">Why all events were left out: <c>no_agreement</c> or <c>quota</c>; absent if they were not.</param>
/// <param name="Domain">The name of the domain.</param>
/// <param name="Events">The number of events in <c>events.jsonl</c>.</param>
/// <param name="Files">The files, in the order of the plaintext.</param>
/// <param name="First">The time of the first event; absent without events.</param>
/// <param name="Format"><see cref="CurrentFormat"/>.</param>
/// <param name="Id">The ID of the record.</param>
/// <param name="Last">The time of the last event; absent without events.</param>
/// <param name="Missing">How many requested events it lacks. A batch of unknown size in a range counts as one.</param>
/// <param name="Requested">When it was requested, in agreed time.</param>
/// <param name="Unlisted">How many events the alarms count without listing their IDs, whether or not the record has them.</param>
public sealed record EvidenceManifest(
    int Alarms, string? AlarmsOnly, string Domain, int Events, IReadOnlyList<ManifestFile> Files, string? First, string Format, string Id,
    string? Last, int Missing, string Requested, long Unlisted)
{
    /// <summary>The format that this version writes.</summary>
    public const string CurrentFormat = "massif-evidence-1";

    /// <summary>Returns the text of <c>manifest.json</c>.</summary>
    public override string ToString() => ApiJson.Write(this);
}

/// <summary>A file of a record.</summary>
/// <param name="Bytes">Its length.</param>
/// <param name="Name">Its name.</param>
/// <param name="Sha256">Its hash, as <c>sha256sum</c> prints it.</param>
public sealed record ManifestFile(int Bytes, string Name, string Sha256);
