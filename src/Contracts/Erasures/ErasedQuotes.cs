using System.Text.Json.Serialization;
using static System.FormattableString;

namespace Massif.Contracts;

/// <summary>An audit record that an erasure names.</summary>
/// <param name="Entry">Its index in the ledger.</param>
/// <param name="Second">The time of that entry, in seconds since 1970 UTC. Legal holds are checked against it.</param>
public sealed record ErasedRecord(long Entry, long Second)
{
    private const long Nanoseconds = 1_000_000_000;

    /// <summary>Gets whether the numbers are possible.</summary>
    internal bool IsValid => Entry >= 0 && Second is >= 0 and < long.MaxValue / Nanoseconds;

    /// <summary>Returns whether a legal hold covers it.</summary>
    public bool IsHeldBy(LegalHold hold)
    {
        ArgumentNullException.ThrowIfNull(hold);
        return hold.Covers(null, Second * Nanoseconds, ((Second + 1) * Nanoseconds) - 1);
    }
}

/// <summary>What has an erased value without listing an erased event. Only the signer knows that value.</summary>
/// <param name="AuditRecords">The audit records whose query has it.</param>
/// <param name="Alarms">The IDs of the alarms that have it, such as from a lookup table.</param>
public sealed record ErasedQuotes(IReadOnlyList<ErasedRecord> AuditRecords, IReadOnlyList<string> Alarms)
{
    /// <summary>The most of each kind in one decision. The replicated state has them until the erasure is done.</summary>
    public const int MaxItems = 2_048;

    /// <summary>How long a client waits before it lists audit records. Cores and consoles submit theirs every five seconds.</summary>
    public static readonly TimeSpan AuditDelay = TimeSpan.FromSeconds(6);

    /// <summary>Gets the number of both.</summary>
    [JsonIgnore]
    public int Count => AuditRecords.Count + Alarms.Count;

    /// <summary>Divides them into parts that fit in a decision; none if there is nothing.</summary>
    public IEnumerable<ErasedQuotes> Split()
    {
        for (var done = 0; done < Math.Max(AuditRecords.Count, Alarms.Count); done += MaxItems)
            yield return new([.. AuditRecords.Skip(done).Take(MaxItems)], [.. Alarms.Skip(done).Take(MaxItems)]);
    }

    /// <summary>Returns why a decision cannot have them; null if it can.</summary>
    internal string? FindError()
    {
        if (Count == 0 || Math.Max(AuditRecords.Count, Alarms.Count) > MaxItems)
            return Invariant($"the quotes of an erasure must not be empty, or have more than {MaxItems} audit records or alarms");
        return AuditRecords.All(one => one is { IsValid: true }) && Alarms.All(id => id is not null && EvidenceRecord.IsId(id))
            ? null
            : "an audit record is an entry with its time in seconds, and an alarm ID has 32 hex digits";
    }
}
