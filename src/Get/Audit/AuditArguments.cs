using System.Buffers;
using System.Globalization;
using Massif.Events;

namespace Massif.Get.Audit;

/// <summary>The arguments of a new program. They can fill several records, and a long one comes in parts: <c>a1[0]=</c>.</summary>
internal sealed class AuditArguments
{
    private const int Labeled = 8; // Sigma rules name these.

    private readonly List<(uint Number, uint Part, int At, int Length)> _parts = [];
    private readonly ArrayBufferWriter<byte> _text = new();
    private uint? _count;
    private long _missingDigits; // Of the arguments in parts.

    /// <summary>Adds those of a record. The records can come in any order.</summary>
    public void Add(ReadOnlySpan<byte> record, bool isInterpreted)
    {
        for (var pairs = new AuditPairs(record, isInterpreted); pairs.MoveNext();)
        {
            var name = pairs.Name;
            if (name.SequenceEqual("argc"u8)) _count = NumberOf(pairs.Value);
            if (name is not [(byte)'a', >= (byte)'0' and <= (byte)'9', ..]) continue;
            if (name.EndsWith("_len"u8) && !isInterpreted) _missingDigits += NumberOf(pairs.Value) ?? 0;
            var bracket = name.IndexOf((byte)'[');
            if (NumberOf(bracket < 0 ? name[1..] : name[1..bracket]) is not { } number) continue;
            if (bracket >= 0) _missingDigits -= AuditPairs.Unquoted(pairs.Value).Length;
            var value = pairs.Value.SequenceEqual("(null)"u8) ? [] : isInterpreted ? pairs.Value : AuditPairs.Decoded(pairs.Value);
            var part = bracket < 0 ? 0 : NumberOf(name[(bracket + 1)..].TrimEnd((byte)']')) ?? 0;
            _parts.Add((number, part, _text.WrittenCount, value.Length));
            _text.Write(value);
        }
    }

    /// <summary>Sets the command line, and the first arguments as labels. Returns whether all arguments are there.</summary>
    public bool Fill(EventDraft draft)
    {
        _parts.Sort();
        var line = new byte[_text.WrittenCount + _parts.Count];
        var (length, start, count) = (0, 0, 0);
        for (var i = 0; i < _parts.Count; i++)
        {
            var (number, part, at, bytes) = _parts[i];
            if (i == 0 || (number, part) != (_parts[i - 1].Number, _parts[i - 1].Part)) // Otherwise it is a repeat.
            {
                _text.WrittenSpan.Slice(at, bytes).CopyTo(line.AsSpan(length));
                length += bytes;
            }

            if (i + 1 < _parts.Count && _parts[i + 1].Number == number) continue;
            if (number < Labeled) AddLabel(number, line.AsSpan(start..length), draft);
            line[length] = (byte)' ';
            (start, count) = (++length, count + 1);
        }

        if (length > 1) draft.SetText(EventField.ProcessCommandLine, line.AsSpan(0, length - 1));
        return count >= _count && _missingDigits <= 0;
    }

    private static void AddLabel(uint number, ReadOnlySpan<byte> argument, EventDraft draft)
    {
        ReadOnlySpan<byte> name = [(byte)'a', (byte)('0' + number)];
        // The command line has the whole of a long one, so only a cut of that line may mark the event.
        if (!argument.IsEmpty && argument.Length <= draft.RoomForAttribute(name)) draft.AddAttribute(name, argument);
    }

    private static uint? NumberOf(ReadOnlySpan<byte> digits) =>
        uint.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;
}
