using System.Text.Json.Serialization;
using Massif.Domain;
using static System.FormattableString;

namespace Massif.Contracts;

/// <summary>An audit record or a decision that an erasure names.</summary>
/// <param name="Entry">Its index in the ledger.</param>
/// <param name="Second">The time of that entry, in seconds since 1970 UTC. Legal holds are checked against it.</param>
public sealed record ErasedRecord(long Entry, long Second)
{
    private const long Nanoseconds = 1_000_000_000;

    /// <summary>Gets whether the numbers are possible.</summary>
    internal bool IsValid => Entry >= 0 && Second is >= 0 and < long.MaxValue / Nanoseconds;

    /// <summary>Returns whether a legal hold covers it.</summary>
    public bool IsHeldBy(LegalHold hold) => hold.Covers(null, Second * Nanoseconds, ((Second + 1) * Nanoseconds) - 1);
}

/// <summary>What has an erased value without listing an erased event. Only the signer knows that value.</summary>
/// <param name="AuditRecords">The audit records whose query has it.</param>
/// <param name="Alarms">The IDs of the alarms that have it, such as from a lookup table.</param>
public sealed record ErasedQuotes(IReadOnlyList<ErasedRecord> AuditRecords, IReadOnlyList<string> Alarms)
{
    /// <summary>The most of each kind in one decision. The replicated state has them until the erasure is done.</summary>
    public const int MaxItems = 2_048;

    /// <summary>The most decisions, and the most texts, in one decision.</summary>
    public const int MaxWritten = MaxItems / 2;

    /// <summary>How long a client waits before it lists audit records. Cores and consoles submit theirs every five seconds.</summary>
    public static readonly TimeSpan AuditDelay = TimeSpan.FromSeconds(6);

    /// <summary>Gets the decisions and changes in the ledger that have it; null for none.</summary>
    public IReadOnlyList<ErasedRecord>? Decisions { get; init; }

    /// <summary>Gets the texts in the replicated state that have it; null for none.</summary>
    public IReadOnlyList<ErasedText>? Texts { get; init; }

    /// <summary>Gets the number of all.</summary>
    [JsonIgnore]
    public int Count => AuditRecords.Count + Alarms.Count + (Decisions?.Count ?? 0) + (Texts?.Count ?? 0);

    /// <summary>Returns whether decisions of a kind triage alarms or incidents.</summary>
    public static bool IsCasework(string kind) => kind is DecisionKind.Alarms or DecisionKind.Incidents;

    /// <summary>Returns whether decisions of a kind change configuration in which an erasure looks for its values.</summary>
    /// <remarks>An erasure takes no other kinds from the ledger, so that it cannot hide who had access or where events went.</remarks>
    public static bool IsConfiguration(string kind) => kind is DecisionKind.Rules or DecisionKind.RuleParts or DecisionKind.Tuning
        or DecisionKind.Tables or DecisionKind.Commands or DecisionKind.Workspace or DecisionKind.Assets or DecisionKind.Reports;

    /// <summary>Divides them into parts that fit in a decision; none if there is nothing.</summary>
    public IEnumerable<ErasedQuotes> Split()
    {
        for (var number = 0; ; number++)
        {
            var part = new ErasedQuotes(PartOf(AuditRecords, MaxItems) ?? [], PartOf(Alarms, MaxItems) ?? [])
            {
                Decisions = PartOf(Decisions, MaxWritten),
                Texts = PartOf(Texts, MaxWritten),
            };
            if (part.Count == 0) yield break;
            yield return part;

            T[]? PartOf<T>(IReadOnlyList<T>? all, int size) => all?.Chunk(size).ElementAtOrDefault(number);
        }
    }

    /// <summary>Returns why a decision cannot have them; null if it can.</summary>
    internal string? FindError()
    {
        if (Count == 0 || Math.Max(AuditRecords.Count, Alarms.Count) > MaxItems)
            return Invariant($"the quotes of an erasure must not be empty, or have more than {MaxItems} audit records or alarms");
        if (Decisions?.Count > MaxWritten || Texts?.Count > MaxWritten || Texts?.All(one => one is { IsValid: true }) == false)
            return Invariant($"an erasure names at most {MaxWritten} decisions, and as many texts of known kinds");
        return AuditRecords.Concat(Decisions ?? []).All(one => one is { IsValid: true })
            && Alarms.All(id => id is not null && EvidenceRecord.IsId(id))
            ? null
            : "an audit record is an entry with its time in seconds, and an alarm ID has 32 hex digits";
    }
}
