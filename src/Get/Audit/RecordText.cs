using System.Buffers;

namespace Massif.Get.Audit;

/// <summary>The text of one audit record, in any of its forms.</summary>
/// <remarks>
/// auditd writes <c>node=web-1 type=PATH msg=audit(1796119200.123:77): item=0</c>, and the kernel's log has
/// <c>[ 12.3] audit: type=1302 audit(1796119200.123:77): item=0</c>. <c>ausearch -i</c> writes a date in the parentheses.
/// The journal has only <c>PATH item=0</c>.
/// </remarks>
internal readonly ref struct RecordText
{
    private const int StampLengthMax = 48;

    private static readonly SearchValues<byte> TypeCharacters = SearchValues.Create("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_[]"u8);

    /// <summary>Gets the host that auditd has named; empty if it names none.</summary>
    public ReadOnlySpan<byte> Node { get; private init; }

    /// <summary>Gets the type as it is written.</summary>
    public ReadOnlySpan<byte> TypeText { get; private init; }

    public RecordType Type { get; private init; }

    /// <summary>Gets the time and the serial number, which identify the event on its host; empty in the journal's form.</summary>
    public ReadOnlySpan<byte> Stamp { get; private init; }

    /// <summary>Gets all text after the head, with any further records.</summary>
    public ReadOnlySpan<byte> Rest { get; private init; }

    /// <summary>Gets whether ausearch has decoded the values, and written them without quotes.</summary>
    public bool IsInterpreted => Stamp.Contains((byte)' ');

    /// <summary>Reads the record at the start of a text. False if there is none.</summary>
    /// <param name="text">The text.</param>
    /// <param name="isOfJournal">Whether it is in the journal's form.</param>
    /// <param name="record">The record.</param>
    public static bool TryRead(ReadOnlySpan<byte> text, bool isOfJournal, out RecordText record)
    {
        record = default;
        ReadOnlySpan<byte> node = [], stamp = [];
        if (!isOfJournal && !TrySkipToType(ref text, out node)) return false;
        var length = text.IndexOfAnyExcept(TypeCharacters);
        if (length is <= 0 or > RecordType.NameLengthMax || text[length] != ' ') return false;
        var rest = text[(length + 1)..];
        if (!isOfJournal && !TryTakeStamp(ref rest, out stamp)) return false;
        record = new() { Node = node, TypeText = text[..length], Type = RecordType.Find(text[..length]), Stamp = stamp, Rest = rest };
        return true;
    }

    /// <summary>Returns the values of this record, and finds the next record of its event.</summary>
    /// <remarks>Only the kernel's records are followed by others. It encodes spaces, so no value can imitate a record.</remarks>
    /// <param name="next">The next record, after a line break or, as Wazuh joins them, a space.</param>
    /// <param name="hasNext">Whether there is one.</param>
    public ReadOnlySpan<byte> Split(out RecordText next, out bool hasNext)
    {
        next = default;
        var at = Stamp.IsEmpty ? Rest.IndexOf((byte)'\n') : Rest.IndexOf(Stamp);
        hasNext = at >= 0 && (Type.IsPart || Type == RecordType.Other) && TryReadNext(ref at, out next);
        return hasNext ? Rest[..at].TrimEnd(" \r"u8) : Rest;
    }

    private static bool TrySkipToType(scoped ref ReadOnlySpan<byte> text, out ReadOnlySpan<byte> node)
    {
        const int UptimeLengthMax = 32;
        node = [];
        if (text.StartsWith("["u8) && text[..Math.Min(text.Length, UptimeLengthMax)].IndexOf("] "u8) is > 0 and var bracket)
            text = text[(bracket + 2)..];
        if (text.StartsWith("audit: "u8)) text = text["audit: ".Length..];
        if (text.StartsWith("node="u8) && text.IndexOf((byte)' ') is > 0 and var space)
        {
            node = text["node=".Length..space];
            text = text[(space + 1)..];
        }

        if (!text.StartsWith("type="u8)) return false;
        text = text["type=".Length..];
        return true;
    }

    private static bool TryTakeStamp(scoped ref ReadOnlySpan<byte> text, out ReadOnlySpan<byte> stamp)
    {
        stamp = [];
        if (text.StartsWith("msg="u8)) text = text["msg=".Length..];
        if (!text.StartsWith("audit("u8)) return false;
        text = text["audit(".Length..];
        var end = text[..Math.Min(text.Length, StampLengthMax)].IndexOf((byte)')');
        if (end < 0 || !text[..end].Contains((byte)':')) return false;
        stamp = text[..end];
        text = text[(end + 1)..].TrimStart(" :"u8);
        return true;
    }

    /// <summary>Moves a position from the next stamp or line break to the end of this record.</summary>
    private bool TryReadNext(scoped ref int at, out RecordText next)
    {
        next = default;
        if (Stamp.IsEmpty) return TryRead(Rest[(at + 1)..], isOfJournal: true, out next);
        var start = Rest[..at].LastIndexOf("type="u8);
        if (start < 0) return false;
        at = Rest[..start].LastIndexOf((byte)'\n') is >= 0 and var lineBreak ? lineBreak : start;
        return TryRead(Rest[start..], isOfJournal: false, out next);
    }
}
