using System.Buffers;

namespace Massif.Get.Records;

/// <summary>A section of an envelope.</summary>
public enum EnvelopeSection : byte
{
    /// <summary>Outside of any envelope.</summary>
    None,

    /// <summary>The list of records in an object.</summary>
    List,

    /// <summary>A list of records that has no object around it.</summary>
    BareList,

    /// <summary>The members that follow the list.</summary>
    Tail,
}

/// <summary>A place in a text that may have envelopes. With an offset, it is all that is needed to continue.</summary>
/// <param name="Section">Its section.</param>
/// <param name="Depth">The open braces of a record that was cut, and whose rest is skipped.</param>
/// <param name="IsInString">Whether it is in a string of that record.</param>
/// <param name="IsEscaped">Whether it follows a backslash there.</param>
public readonly record struct EnvelopePlace(EnvelopeSection Section, long Depth = 0, bool IsInString = false, bool IsEscaped = false);

/// <summary>The first part of a text. The default value means that no envelope begins or continues there.</summary>
/// <param name="Length">The bytes of its record; 0 if it is none. One more than the limit shows that the record was cut.</param>
/// <param name="End">Where the next part begins.</param>
/// <param name="Next">The place there.</param>
public readonly record struct EnvelopePart(int Length, int End, EnvelopePlace Next);

/// <summary>Splits the envelopes of <see cref="RecordEnvelope"/> while they arrive, so that they can have any size.</summary>
/// <remarks>
/// It is a function of the bytes. It follows only braces and strings, so a record that is too long or invalid does not cost those after
/// it. Only punctuation and the members that describe the list are left out; any other text remains an ordinary message.
/// </remarks>
public static class EnvelopeCutter
{
    /// <summary>The most bytes that it needs in order to recognize an envelope.</summary>
    public const int LookAheadBytes = 64 * 1024;

    private const int NameBytesMax = 32;

    private static readonly SearchValues<byte> ScalarEnds = SearchValues.Create(",} \t\r\n"u8);

    private enum Outcome : byte
    {
        Open,
        Ended,
        Broken,
    }

    private static ReadOnlySpan<byte> Blanks => " \t\r\n"u8;

    private static ReadOnlySpan<byte> Separators => " \t\r\n,"u8;

    /// <summary>Finds the first part of a text. False if the text ends before the part does.</summary>
    /// <param name="text">The text, from the start of a message or from the end of the last part.</param>
    /// <param name="place">The place at its start.</param>
    /// <param name="bytesMax">The longest record.</param>
    /// <param name="isFinal">Whether nothing will follow.</param>
    /// <param name="part">The part.</param>
    public static bool TryTake(ReadOnlySpan<byte> text, EnvelopePlace place, int bytesMax, bool isFinal, out EnvelopePart part)
    {
        part = default;
        if (place.Section == EnvelopeSection.None)
            return text is not [(byte)'{' or (byte)'[' or (byte)' ', ..] || TryOpen(text, isFinal, out part);
        if (text.IsEmpty) return false;
        if (place.Depth > 0 || (text[0] == '{' && place.Section != EnvelopeSection.Tail))
        {
            var isRest = place.Depth > 0;
            var outcome = Follow(text, isRest ? text.Length : bytesMax + 1, ref place, out var length);
            part = new(isRest ? 0 : length, length, outcome == Outcome.Broken ? default : place);
            return outcome != Outcome.Open || (isRest ? length > 0 : length > bytesMax || isFinal);
        }

        var rest = text.TrimStart(Separators);
        if (rest.Length < text.Length) part = new(0, text.Length - rest.Length, place);
        else if (place.Section == EnvelopeSection.Tail) return TryTakeTail(text, isFinal, out part);
        else if (text[0] == ']') part = new(0, 1, place.Section == EnvelopeSection.List ? new(EnvelopeSection.Tail) : default);
        return true;
    }

    private static bool TryOpen(ReadOnlySpan<byte> text, bool isFinal, out EnvelopePart part)
    {
        part = default;
        var isAll = isFinal || text.Length >= LookAheadBytes;
        text = text[..Math.Min(text.Length, LookAheadBytes)];
        var rest = text.TrimStart((byte)' ');
        if (rest.IsEmpty) return isAll;
        var isDescribed = false;
        var name = ReadOnlySpan<byte>.Empty;
        if (rest[0] == '{')
        {
            for (rest = rest[1..]; ; isDescribed = true)
            {
                var outcome = ReadName(ref rest, out name);
                if (outcome == Outcome.Ended && RecordEnvelope.IsListName(name)) break;
                if (outcome == Outcome.Ended) outcome = SkipDescription(name, ref rest);
                if (outcome != Outcome.Ended) return outcome == Outcome.Broken || isAll;
            }
        }

        if (rest[0] != '[') return true;
        var mayBeAlone = !isDescribed && RecordEnvelope.IsRecordsName(name);
        var isEnvelope = HasRecords(rest[1..], mayBeAlone, mayBeEmpty: name.SequenceEqual("Records"u8));
        if (isEnvelope is null && !isAll) return false;
        if (isEnvelope ?? (mayBeAlone || (isDescribed && text.Length == LookAheadBytes)))
            part = new(0, text.Length - rest.Length + 1, new(name.IsEmpty ? EnvelopeSection.BareList : EnvelopeSection.List));
        return true;
    }

    /// <summary>Returns whether a list begins with an audit record, or is the only member; null if that is not known yet.</summary>
    private static bool? HasRecords(ReadOnlySpan<byte> list, bool mayBeAlone, bool mayBeEmpty)
    {
        for (var isFirst = true; ; isFirst = false)
        {
            list = list.TrimStart(Separators);
            if (list.IsEmpty) return null;
            if (list[0] == ']' && mayBeAlone && (!isFirst || mayBeEmpty))
                return list[1..].TrimStart(Blanks) is [var next, ..] ? next == '}' : null;
            if (list[0] != '{') return false;
            var place = default(EnvelopePlace);
            if (Follow(list, list.Length, ref place, out var length) is not Outcome.Ended and var outcome)
                return outcome == Outcome.Broken ? false : null;
            if (isFirst && list[1..].TrimStart(Blanks)[0] == '"' && AuditRecord.Is(list[..length].ToArray())) return true;
            if (!mayBeAlone) return false;
            list = list[length..];
        }
    }

    private static bool TryTakeTail(ReadOnlySpan<byte> text, bool isFinal, out EnvelopePart part)
    {
        part = text[0] == '}' ? new(0, 1, default) : default;
        if (part.End > 0) return true;
        text = text[..Math.Min(text.Length, LookAheadBytes)];
        var rest = text;
        var outcome = ReadName(ref rest, out var name);
        if (outcome == Outcome.Ended) outcome = SkipDescription(name, ref rest);
        if (outcome == Outcome.Ended) part = new(0, text.Length - rest.Length, new(EnvelopeSection.Tail));
        return outcome != Outcome.Open || isFinal || text.Length == LookAheadBytes;
    }

    /// <summary>Moves to the first byte of the next member's value.</summary>
    private static Outcome ReadName(scoped ref ReadOnlySpan<byte> text, out ReadOnlySpan<byte> name)
    {
        name = default;
        text = text.TrimStart(Separators);
        if (text is not [(byte)'"', ..]) return text.IsEmpty ? Outcome.Open : Outcome.Broken;
        var length = text[1..Math.Min(text.Length, NameBytesMax)].IndexOfAny((byte)'"', (byte)'\n');
        if (length < 0) return text.Length < NameBytesMax ? Outcome.Open : Outcome.Broken;
        if (text[length + 1] != '"') return Outcome.Broken;
        name = text.Slice(1, length);
        text = text[(length + 2)..].TrimStart(Blanks);
        if (text is not [(byte)':', ..]) return text.IsEmpty ? Outcome.Open : Outcome.Broken;
        text = text[1..].TrimStart(Blanks);
        return text.IsEmpty ? Outcome.Open : Outcome.Ended;
    }

    /// <summary>Moves past the value of a member with which Kubernetes, Microsoft Graph, Azure or Google describe a list.</summary>
    private static Outcome SkipDescription(scoped ReadOnlySpan<byte> name, scoped ref ReadOnlySpan<byte> text)
    {
        var isDescription = name.StartsWith("@odata."u8) || name.SequenceEqual("kind"u8) || name.SequenceEqual("apiVersion"u8)
            || name.SequenceEqual("metadata"u8) || name.SequenceEqual("etag"u8) || name.SequenceEqual("nextPageToken"u8)
            || name.SequenceEqual("nextLink"u8);
        if (!isDescription || text[0] == '[') return Outcome.Broken;
        var (place, length) = (default(EnvelopePlace), text.IndexOfAny(ScalarEnds));
        var outcome = text[0] is (byte)'{' or (byte)'"' ? Follow(text, text.Length, ref place, out length)
            : length < 0 ? Outcome.Open
            : Outcome.Ended;
        if (outcome == Outcome.Ended) text = text[length..];
        return outcome;
    }

    /// <summary>Follows an object or a string. It is broken where a line begins that cannot continue it, as after a crash.</summary>
    private static Outcome Follow(ReadOnlySpan<byte> text, int lengthMax, ref EnvelopePlace place, out int length)
    {
        var (section, depth, isInString, isEscaped) = place;
        var outcome = Outcome.Open;
        for (length = 0; outcome == Outcome.Open && length < Math.Min(text.Length, lengthMax); length++)
        {
            var one = text[length];
            if (one == '\n' && !isInString && length + 1 == text.Length) break;
            if (one == '\n' && (isInString || !" \t\r\n,\"]}"u8.Contains(text[length + 1]))) return Outcome.Broken;
            if (isEscaped) isEscaped = false;
            else if (one == '"') isInString = !isInString;
            else if (isInString) isEscaped = one == '\\';
            else if (one == '{') depth++;
            else if (one == '}') depth--;
            if (depth == 0 && !isInString) outcome = Outcome.Ended;
        }

        place = new(section, depth, isInString, isEscaped);
        return outcome;
    }
}
