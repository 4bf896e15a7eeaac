using System.Buffers;

namespace Massif.Get.Audit;

/// <summary>What the records of one audit event say, whatever their order.</summary>
internal ref struct AuditEvent
{
    private const int TypesMax = 16;

    private readonly ArrayBufferWriter<byte>? _types; // A JSON array; null if there is one record.
    private readonly ReadOnlySpan<byte> _firstType;
    private AuditValues _values;
    private AuditPaths _paths;

    /// <summary>Reads the records of a message.</summary>
    /// <param name="message">The message.</param>
    /// <param name="first">The record with which it begins.</param>
    public AuditEvent(ReadOnlySpan<byte> message, RecordText first)
    {
        _values = new(message, first.IsInterpreted);
        _firstType = NameOf(first);
        var (hasNext, types) = (true, 0);
        for (var record = first; hasNext;)
        {
            var text = record.Split(out var next, out hasNext);
            if (hasNext) _types ??= new();
            if (_types is not null && types < TypesMax && TryAddType(_types, NameOf(record))) types++;
            Add(message, record.Type, text);
            record = next;
        }

        _types?.Write("]"u8);
    }

    /// <summary>Gets the values of all records but those of paths and arguments. Those of the system call take precedence.</summary>
    public readonly AuditValues Values => _values;

    public readonly AuditPaths Paths => _paths;

    /// <summary>Gets the arguments; null if no record has any.</summary>
    public AuditArguments? Arguments { get; private set; }

    /// <summary>Gets the type of the record that says what has happened; null if there is only a system call.</summary>
    public RecordType? Subject { get; private set; }

    /// <summary>Gets the text of that record.</summary>
    public ReadOnlySpan<byte> SubjectText { get; private set; }

    public bool HasCall { get; private set; }

    /// <summary>Gets the type of its record, or a JSON array of the types.</summary>
    public readonly ReadOnlySpan<byte> Types => _types is null ? _firstType : _types.WrittenSpan;

    /// <summary>Gets whether a record is missing that the others announce or imply, apart from arguments.</summary>
    public readonly bool LacksRecords =>
        HasCall ? _paths.Count < _values.NumberOf(AuditKey.Items) : Subject is null || _paths.Count > 0 || Arguments is not null;

    private static ReadOnlySpan<byte> NameOf(RecordText record) => record.Type == RecordType.Other ? record.TypeText : record.Type.Utf8;

    private static bool TryAddType(ArrayBufferWriter<byte> types, ReadOnlySpan<byte> name)
    {
        ReadOnlySpan<byte> item = [(byte)'"', .. name, (byte)'"'];
        if (types.WrittenSpan.IndexOf(item) >= 0) return false;
        types.Write(types.WrittenCount == 0 ? "["u8 : ","u8);
        types.Write(item);
        return true;
    }

    private void Add(ReadOnlySpan<byte> message, RecordType type, ReadOnlySpan<byte> text)
    {
        switch (type.Role)
        {
            case RecordRole.Arguments:
                (Arguments ??= new()).Add(text, _values.IsInterpreted);
                return;
            case RecordRole.Path:
                var path = new AuditValues(message, _values.IsInterpreted);
                path.Add(text, replaces: false);
                _paths.Add(path);
                return;
            case RecordRole.Call:
                HasCall = true;
                break;
            case <= RecordRole.Subject when Subject is null:
                Subject = type;
                SubjectText = text;
                break;
        }

        _values.Add(text, replaces: type.Role == RecordRole.Call || !type.IsPart);
    }
}
