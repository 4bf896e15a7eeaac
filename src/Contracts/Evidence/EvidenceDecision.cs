using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Serialization;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>A decision of the kind <c>evidence</c>. It has exactly one member.</summary>
/// <param name="Keep">Keeps alarms with their events.</param>
/// <param name="Read">Puts a read on record.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record EvidenceDecision(KeepRequest? Keep = null, ReadRequest? Read = null)
{
    /// <summary>Reads a decision. Returns null after adding an error.</summary>
    public static EvidenceDecision? Parse(string text, ConfigErrors errors)
    {
        var decision = DecisionJson.TryRead<EvidenceDecision>(text, errors);
        var error = decision switch
        {
            { Keep: { } keep, Read: null } => keep.Check(),
            { Keep: null, Read: { } read } => read.Check(),
            _ => "must be JSON with either keep or read",
        };
        if (error is null) return decision;
        errors.Add(DecisionKind.Evidence, 0, "", error);
        return null;
    }

    /// <summary>Returns the text of the decision.</summary>
    public override string ToString() => ApiJson.Write(this) + "\n";

    internal static string HashOf(IEnumerable<string> lines) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(string.Join('\n', lines))), 0, 16);
}

/// <summary>Keeps alarms with their events. Its history entry has the code <c>evidence.kept</c> and the record's <c>id</c>.</summary>
/// <param name="Label">A name for the record, such as the ID of an incident. It is not encrypted.</param>
/// <param name="Alarms">The full IDs of the alarms.</param>
/// <param name="Period">The <see cref="KeepPeriod"/>.</param>
/// <param name="Events">Further events: IDs, or ranges <c>FIRST..LAST</c> of two IDs with the same edge and incarnation.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record KeepRequest(
    string Label, IReadOnlyList<string> Alarms, string Period = KeepPeriod.Default, IReadOnlyList<string>? Events = null)
{
    /// <summary>The most alarms in a record.</summary>
    public const int MaxAlarms = 1_000;

    /// <summary>The most further IDs, and the most batches that they and the ranges may span.</summary>
    public const int MaxEvents = 10_000;

    /// <summary>Returns the <see cref="EvidenceRecord.Subject"/> of the record that it makes or extends.</summary>
    public string Subject() => EvidenceDecision.HashOf(Alarms.Concat(Events ?? []).Distinct().Order(StringComparer.Ordinal));

    /// <summary>Returns why it is invalid, or null. The cores also check the syntax of the events.</summary>
    public string? Check()
    {
        if (Label.Trim(' ').Length == 0 || Label.Length > 64 || Label.Any(char.IsControl))
            return "the label must have 1 to 64 characters, without control characters";
        if (Alarms.Count is 0 or > MaxAlarms) return "a record must have 1 to 1,000 alarms";
        if (!Alarms.All(EvidenceRecord.IsId)) return "the ID of an alarm must have 32 hex digits";
        if (Events?.Count > MaxEvents) return "a request can name at most 10,000 further events; use ranges";
        return KeepPeriod.IsValid(Period) ? null : $"the period must be {KeepPeriod.Syntax}";
    }
}

/// <summary>Puts a read on record. The custodians then answer it, and the signer may fetch the pieces for an hour.</summary>
/// <param name="Id">The full ID of a sealed record.</param>
/// <param name="ReaderKey">A one-time X25519 public key, in base64.</param>
/// <param name="Reason">Why it is read, for the history.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
public sealed record ReadRequest(string Id, string ReaderKey, string? Reason = null)
{
    /// <summary>Returns the ID of the request to the custodians.</summary>
    public string CustodyId() => EvidenceDecision.HashOf([Id, ReaderKey]);

    internal string? Check() => !EvidenceRecord.IsId(Id) ? "the ID of a record must have 32 hex digits"
        : Reason?.Length > 200 || Reason?.Any(char.IsControl) == true ? "the reason must be one line of at most 200 characters"
        : ReaderKey.Length == 44 && Base64.IsValid(ReaderKey, out var length) && length == 32 ? null
        : "the reader's key must be 32 bytes in base64";
}
