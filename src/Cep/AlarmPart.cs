using System.Collections.Immutable;
using System.Text;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Alarms that a rule counts under one key; the counterpart of <see cref="RulePart"/>.</summary>
/// <param name="Rules">The IDs of the rules that raise them.</param>
/// <param name="Key">The fields of the key.</param>
/// <param name="Value">Returns what is remembered of an alarm; null if it does not count.</param>
internal sealed record AlarmPart(
    ImmutableArray<string> Rules, ImmutableArray<(RecordField<Alarm> Field, bool IsOptional)> Key, Func<Alarm, long?> Value)
{
    /// <summary>Gets the length of the longest key in bytes.</summary>
    public int KeyBytesMax => Key.Length * (1 + KeyReader.ValueBytesMax);

    /// <summary>Returns a field with the bytes that the events had, even if they are not UTF-8; empty if the alarm lacks it.</summary>
    public static ReadOnlySpan<byte> BytesOf(Alarm alarm, RecordField<Alarm> field) =>
        AlarmConditions.IsOwn(field) ? Encoding.UTF8.GetBytes(field.Read(alarm).First()) : alarm.KeyValue(field.Name);

    /// <summary>Writes the key in the form of <see cref="RuleKey"/> and returns its length; -1 if the alarm lacks a field.</summary>
    public int ReadKey(Alarm alarm, Span<byte> key)
    {
        var end = 0;
        foreach (var (field, isOptional) in Key)
        {
            var value = BytesOf(alarm, field);
            if (value.IsEmpty && !isOptional) return -1;
            key[end] = (byte)Math.Min(value.Length, KeyReader.ValueBytesMax);
            value[..key[end]].CopyTo(key[(end + 1)..]);
            end += 1 + key[end];
        }

        return end;
    }
}
