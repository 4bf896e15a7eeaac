using System.Buffers;
using System.Collections.Immutable;
using System.Text.Unicode;
using Massif.Events;
using Massif.Query;
using Massif.Query.Stages;
using Massif.Query.Tables;

namespace Massif.Cep.Schedules;

/// <summary>One key in the result of a run.</summary>
/// <param name="Key">For each column one length byte and the value, as in the key of an alarm.</param>
/// <param name="Origin">The events behind it; null if it has none.</param>
internal sealed record ScheduledRow(byte[] Key, RowOrigin? Origin)
{
    /// <summary>Gets how long before the run the first period with this row has ended, in nanoseconds.</summary>
    public long FirstAge { get; init; }

    /// <summary>Gets the same for the last one; 0 if the current period has the row.</summary>
    public long LastAge { get; init; }

    public static byte[] KeyOf(IEnumerable<string> values)
    {
        var key = new ArrayBufferWriter<byte>();
        foreach (var value in values)
        {
            var field = key.GetSpan(1 + KeyReader.ValueBytesMax);
            Utf8.FromUtf16(value, field.Slice(1, KeyReader.ValueBytesMax), out _, out var length);
            field[0] = (byte)length;
            key.Advance(1 + length);
        }

        return key.WrittenSpan.ToArray();
    }
}

/// <summary>What a run has found: rows for alarms, a table, or an error. All correct cores write the same bytes for it.</summary>
public sealed record ScheduledResult
{
    /// <summary>The most bytes of a result without a table. In base64, they fit in one post.</summary>
    public const int PartBytes = 90_000;

    /// <summary>The most bytes of any result.</summary>
    public const int MaxBytes = RuleSchedule.MaxTableBytes + 64;

    private const int MaxDetailLength = 300;

    private enum Kind : byte
    {
        Rows,
        Table,
        Failure,
        UntracedRows,
        Late, // What was left out, then one of the kinds with rows, then their ages. Only from feature level 5 on.
    }

    /// <summary>Gets why the run has no rows; null if it succeeded.</summary>
    public SearchFailure? Failure { get; private init; }

    /// <summary>Gets more about the failure. It can quote values of events.</summary>
    public string Detail { get; private init; } = "";

    /// <summary>Gets the new table of a rule with <c>into</c>; null if it is unchanged.</summary>
    public LookupTable? Table { get; internal init; }

    /// <summary>Gets the number of keys, or of rows in the table.</summary>
    public int Count { get; internal init; }

    /// <summary>Gets how many keys have no row here, because of a limit. Below feature level 5, such a run fails instead.</summary>
    public int KeysLeftOut => Rows.IsEmpty ? 0 : Count - Rows.Length;

    /// <summary>Gets how many rows were left out because they lack a column of the key.</summary>
    public long Skipped { get; internal init; }

    /// <summary>Gets whether the rows lack their events, because the search exceeded a limit when it traced them.</summary>
    public bool IsUntraced { get; internal init; }

    /// <summary>Gets how many events were too late to be searched.</summary>
    public long TooLate { get; internal init; }

    /// <summary>Gets how many earlier periods have late events but no result, because of a limit.</summary>
    public long Unsearched { get; internal init; }

    /// <summary>Gets how its lookups were read, and what they nearly matched. That is not in the binary form.</summary>
    public IEnumerable<string> LookupNotes { get; internal init; } = [];

    internal ImmutableArray<ScheduledRow> Rows { get; init; } = [];

    /// <summary>Returns the result of a run that has failed.</summary>
    public static ScheduledResult Failed(SearchFailure failure, string detail = "") =>
        new() { Failure = failure, Detail = string.Concat(detail.EnumerateRunes().Take(MaxDetailLength)) };

    /// <summary>Reads what <see cref="ToBytes"/> wrote for a rule.</summary>
    /// <exception cref="FormatException">The bytes are no result of that rule.</exception>
    public static ScheduledResult Read(ReadOnlySpan<byte> bytes, RuleDefinition rule)
    {
        var reader = new BinaryFormReader(bytes);
        var kind = (Kind)reader.ReadByte();
        if (kind == Kind.Failure) return Failed(ReadFailure(ref reader), reader.ReadText());
        var isLate = kind == Kind.Late;
        var (tooLate, unsearched) = isLate ? (reader.ReadInt64(), reader.ReadInt64()) : default;
        if (isLate) kind = (Kind)reader.ReadByte();
        var result = new ScheduledResult { Count = reader.ReadInt32(), Skipped = reader.ReadInt64() };
        if (kind == Kind.Table && rule.Schedule?.Into is { } name)
            return result with { Table = LookupTable.Read(name, reader.ReadBytes().ToArray()) };
        var rows = reader.ReadList(ReadRow);
        for (var i = 0; isLate && i < rows.Length; i++)
            rows = rows.SetItem(i, rows[i] with { FirstAge = reader.ReadInt64(), LastAge = reader.ReadInt64() });
        var isValid = (kind is Kind.Rows or Kind.UntracedRows) && reader.AtEnd && rows.Length <= RuleSchedule.MaxAlarmRows
            && rows.All(row => KeyReader.IsKey(row.Key, rule.Key.Count) && row.LastAge >= 0 && row.FirstAge >= row.LastAge);
        if (!isValid) throw new FormatException("The rows do not match the rule.");
        return result with { Rows = rows, IsUntraced = kind == Kind.UntracedRows, TooLate = tooLate, Unsearched = unsearched };
    }

    /// <summary>Returns the binary form.</summary>
    public byte[] ToBytes()
    {
        var bytes = new ArrayBufferWriter<byte>();
        if (Failure is { } failure)
        {
            bytes.WriteByte((byte)Kind.Failure);
            bytes.WriteByte((byte)failure);
            bytes.WriteText(Detail);
            return bytes.WrittenSpan.ToArray();
        }

        var isLate = TooLate > 0 || Unsearched > 0 || Rows.Any(row => row.FirstAge > 0);
        if (isLate)
        {
            bytes.WriteByte((byte)Kind.Late);
            bytes.WriteInt64(TooLate);
            bytes.WriteInt64(Unsearched);
        }

        bytes.WriteByte((byte)(Table is not null ? Kind.Table : IsUntraced ? Kind.UntracedRows : Kind.Rows));
        bytes.WriteInt32(Count);
        bytes.WriteInt64(Skipped);
        if (Table is null) bytes.WriteList(Rows, row => WriteRow(bytes, row));
        else bytes.WriteBytes(Table.Content);
        foreach (var row in isLate ? Rows : [])
        {
            bytes.WriteInt64(row.FirstAge);
            bytes.WriteInt64(row.LastAge);
        }

        return bytes.WrittenSpan.ToArray();
    }

    private static SearchFailure ReadFailure(ref BinaryFormReader reader) =>
        (SearchFailure)reader.ReadByte() is var failure && Enum.IsDefined(failure) ? failure : throw new FormatException("Unknown cause.");

    private static void WriteRow(ArrayBufferWriter<byte> bytes, ScheduledRow row)
    {
        bytes.WriteBytes(row.Key);
        bytes.WriteFlag(row.Origin is not null);
        if (row.Origin is not { } origin) return;
        ImmutableArray<string> edges = [.. origin.Events.Select(one => one.Id.Edge).Distinct()];
        bytes.WriteTexts(edges);
        Alarm.WriteEvents(bytes, [.. origin.Events.Select(one => one.Id)], edges);
        foreach (var (place, _) in origin.Events) bytes.WriteVariable(place.Position);
        bytes.WriteVariable((ulong)origin.Count);
        bytes.WriteVariable((ulong)origin.NewCount);
        bytes.WriteInt64(origin.First);
        bytes.WriteInt64(origin.Last);
        bytes.WriteTexts(origin.Channels);
        bytes.WriteList(origin.Newest.Related, field => Alarm.WriteField(bytes, field));
        bytes.WriteByte((byte)origin.Newest.Result);
        bytes.WriteFlag(origin.IsReplayed);
    }

    private static ScheduledRow ReadRow(ref BinaryFormReader reader)
    {
        var key = reader.ReadBytes().ToArray();
        if (!reader.ReadFlag()) return new(key, null);
        var events = ImmutableArray.CreateBuilder<PlacedEvent>();
        foreach (var id in Alarm.ReadEvents(ref reader, reader.ReadTexts()))
        {
            if (id.Seq > Occurrence.SeqMax || id.Index is < 0 or >= BatchBuilder.EventsMax) throw new FormatException("Invalid event ID.");
            events.Add(new(new(reader.ReadVariable(), id.Index), id));
        }

        if (events.Count is 0 or > RowOrigin.MaxEvents) throw new FormatException("A row has a wrong number of events.");
        var origin = new RowOrigin(
            events.ToImmutable(),
            Count: (long)reader.ReadVariable(),
            NewCount: (long)reader.ReadVariable(),
            First: reader.ReadInt64(),
            Last: reader.ReadInt64(),
            Channels: reader.ReadTexts(),
            Newest: new(reader.ReadList(Alarm.ReadField), (EventResult)reader.ReadByte()),
            IsReplayed: reader.ReadFlag());
        return origin.Channels.IsEmpty ? throw new FormatException("A row has no channel.") : new(key, origin);
    }
}
