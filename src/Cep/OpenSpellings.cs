using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace Massif.Cep;

/// <summary>Finds the open alarm whose key is another spelling of a key, for the rules that <see cref="Rule.JoinsSpellings"/>.</summary>
/// <remarks>Its answers depend only on which alarms are open, so a snapshot need not have it.</remarks>
internal sealed class OpenSpellings
{
    // Senders choose the domains, and could give thousands of alarms the same short names. Beyond these, a copy raises its own alarm.
    private const int CandidatesMax = 8;

    // Root, or a missing account, can be anybody. It counts as a copy only this close to the alarm's last event, so that the alarm of an
    // administrator does not hide what an intruder does later.
    private const long CopyNanoseconds = 10_000_000_000;

    private readonly SortedSet<Entry> _entries = new(Comparer<Entry>.Create(
        static (one, other) => (one.Place, one.Account, one.Id).CompareTo((other.Place, other.Account, other.Id))));

    public void Add(OpenAlarm alarm)
    {
        if (alarm.Table.Rule.JoinsSpellings) _entries.Add(EntryOf(alarm));
    }

    public void Remove(OpenAlarm alarm)
    {
        if (alarm.Table.Rule.JoinsSpellings) _entries.Remove(EntryOf(alarm));
    }

    /// <summary>Returns the alarm that takes an event of a key which has no alarm of its own; null if there is none.</summary>
    public OpenAlarm? Find(KeyTable table, ReadOnlySpan<byte> key, in Occurrence item)
    {
        if (!table.Rule.JoinsSpellings) return null;
        var spelling = new KeySpelling(table.Rule.KeyNames, key);
        var first = FirstOf(table, spelling);
        var last = first with { Id = UInt128.MaxValue };
        if (spelling.Account.Length == 0 || table.Rule.JoinsRoot)
        {
            first = first with { Account = UInt128.MinValue };
            last = last with { Account = UInt128.MaxValue };
        }

        foreach (var entry in _entries.GetViewBetween(first, last).Take(CandidatesMax))
        {
            var alarm = entry.Alarm!;
            if (key.SequenceEqual(alarm.Key)) continue;
            while (alarm.Earlier is { } earlier && !alarm.Takes(item)) alarm = earlier;
            var isClose = Math.Abs(item.Time - alarm.Latest.Time) <= CopyNanoseconds;
            if (spelling.Account.Length == 0 && !isClose && table.Rule.KeyNames.Contains("user.name")) continue;
            var other = new KeySpelling(table.Rule.KeyNames, alarm.Key);
            if (alarm.Takes(item) && spelling.IsCoveredBy(other, table.Rule.JoinsRoot && isClose)) return alarm;
        }

        return null;
    }

    private static Entry EntryOf(OpenAlarm alarm) =>
        FirstOf(alarm.Table, new(alarm.Table.Rule.KeyNames, alarm.Key)) with { Id = alarm.Id.Value, Alarm = alarm };

    private static Entry FirstOf(KeyTable table, KeySpelling spelling) =>
        new(HashOf($"{table.Rule.Definition.Id} {table.Edge} {spelling.Place}"), HashOf(spelling.Account), UInt128.MinValue, null);

    // A hash keeps the entries small however long the keys are.
    private static UInt128 HashOf(string text) => BinaryPrimitives.ReadUInt128BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes(text)));

    private readonly record struct Entry(UInt128 Place, UInt128 Account, UInt128 Id, OpenAlarm? Alarm);
}
