using System.Buffers;

namespace Massif.Get.Audit;

/// <summary>The records of an audit event that have come so far: the first message whole, and each further record on a line.</summary>
internal sealed class GatheredRecords
{
    private const int RecordsMax = 256;
    private const int UsualBytes = 1_536;
    private const int RepeatedBytesMax = 2_048; // A real call has less than half.

    private readonly ArrayBufferWriter<byte> _text = new(UsualBytes);
    private readonly List<Range> _records = [];
    private readonly int _headerLength;
    private Range? _call;
    private long _missingPaths;
    private bool _hasTitle;
    private int _taken; // The number of records that were taken, alone or with the others.

    /// <summary>Begins an event.</summary>
    /// <param name="header">What stands before its first record.</param>
    public GatheredRecords(ReadOnlySpan<byte> header)
    {
        _text.Write(header);
        _headerLength = header.Length;
    }

    /// <summary>Gets the last line of a message with records that are stored again, when their event is whole.</summary>
    public static ReadOnlySpan<byte> PartEnd => "\n(to be continued)"u8;

    public int MemoryBytes => _text.Capacity + (8 * _records.Capacity);

    public bool HasCall => _call is not null;

    /// <summary>Gets or sets whether a record has lost its end.</summary>
    public bool IsCut { get; set; }

    /// <summary>Gets whether all records have come. Without a title after the call, only time can tell.</summary>
    public bool IsWhole => _hasTitle && _missingPaths <= 0;

    private ReadOnlySpan<byte> Text => _text.WrittenSpan;

    /// <summary>Returns the message.</summary>
    public byte[] TakeAll()
    {
        _taken = _records.Count;
        return Text.ToArray();
    }

    /// <summary>Returns a message with the records that were not taken before.</summary>
    public byte[] TakePart()
    {
        var start = _records[_taken].Start;
        _taken = _records.Count;
        return [.. Text[.._headerLength], .. Text[start..], .. PartEnd];
    }

    public bool Has(ReadOnlySpan<byte> record)
    {
        foreach (var range in _records)
            if (Text[range].SequenceEqual(record)) return true;
        return false;
    }

    public bool HasRoomFor(int length, int bytesMax) => _records.Count < RecordsMax && _text.WrittenCount + 1 + length <= bytesMax;

    public void Add(ReadOnlySpan<byte> text, scoped in RecordText record)
    {
        Append(text, isCall: record.Type.Role == RecordRole.Call);
        if (record.Type.Role == RecordRole.Path) _missingPaths--;
        if (record.Type.Role == RecordRole.Title) _hasTitle = HasCall; // ausearch writes the records in reverse.
        if (record.Type.Role != RecordRole.Call) return;
        var values = new AuditValues(text, record.IsInterpreted);
        values.Add(record.Rest, replaces: false);
        _missingPaths += values.NumberOf(AuditKey.Items) ?? 0;
    }

    /// <summary>Returns the start of an event for the records that do not fit. It repeats the call, which names the process.</summary>
    public GatheredRecords Continue()
    {
        var next = new GatheredRecords(Text[.._headerLength]) { _missingPaths = _missingPaths };
        if (_call is { } call) next.Append(Text[call][..Math.Min(Text[call].Length, RepeatedBytesMax)], isCall: true);
        return next;
    }

    private void Append(ReadOnlySpan<byte> record, bool isCall)
    {
        if (_records.Count > 0) _text.Write("\n"u8);
        _records.Add(_text.WrittenCount..(_text.WrittenCount + record.Length));
        _text.Write(record);
        if (isCall) _call = _records[^1];
    }
}
