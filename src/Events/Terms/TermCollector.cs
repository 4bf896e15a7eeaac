using System.Buffers;
using System.Buffers.Binary;
using System.Globalization;
using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;

namespace Massif.Events.Terms;

/// <summary>Collects the distinct terms of a block's events, in bounded memory. Reusable, and not thread-safe.</summary>
/// <remarks>It reads the line, all fields that are texts, addresses or numbers, and all labels.</remarks>
public sealed class TermCollector
{
    /// <summary>The most terms of a block.</summary>
    public const int MaxTerms = MaxNames + MaxIds + MaxAddresses + MaxLongParts + 1;

    // For each event of a full segment: 2 names, 16 parts of IDs and 4 addresses that no other event has.
    private const int MaxNames = 1 << 17, MaxIds = 1 << 20, MaxAddresses = 1 << 18;
    private const int MaxLongParts = 1 << 13; // They add at most 0.2 bytes for each event of a full segment.
    private const int OctetDigits = 3, MinColonsWithoutGap = 6;

    private readonly TermSorter _sorter = new();
    private readonly TermSet _names, _ids, _addresses, _longParts;
    private readonly ArrayBufferWriter<uint> _all = new();
    private bool _hasEscapedArray;

    /// <summary>Creates an empty collector.</summary>
    public TermCollector()
    {
        _names = new(MaxNames, _sorter);
        _ids = new(MaxIds, _sorter);
        _addresses = new(MaxAddresses, _sorter);
        _longParts = new(MaxLongParts, _sorter);
    }

    /// <summary>Returns whether the text of a field has terms. The channel and the words of the header have none.</summary>
    public static bool ReadsText(EventField field) =>
        field == EventField.Original || ((int)field < 64 && (EventFormat.TextFields >> (int)field & 1) != 0);

    /// <summary>Begins the next block.</summary>
    public void Clear()
    {
        _names.Clear();
        _ids.Clear();
        _addresses.Clear();
        _longParts.Clear();
        _hasEscapedArray = false;
    }

    /// <summary>Adds a valid event.</summary>
    public void Add(in EventView view)
    {
        AddText(view.Raw);
        for (var rest = view.Mask; rest != 0; rest &= rest - 1)
        {
            var field = (EventField)BitOperations.TrailingZeroCount(rest);
            var bit = 1UL << (int)field;
            if ((bit & EventFormat.TextFields) != 0 && !view.Stored(field).Overlaps(view.Raw)) AddText(view.Stored(field));
            else if ((bit & EventFormat.AddressFields) != 0) AddStoredAddress(view.Stored(field));
            else if ((bit & EventFormat.NumberFields) != 0 && view.TryGetNumber(field, out var number)) AddNumber(number);
        }

        for (var labels = view.Attributes; labels.MoveNext();)
        {
            if (labels.IsNumber)
            {
                AddNumber(labels.Number);
                continue;
            }

            NoteLabel(labels.Value);
            AddText(labels.Value);
        }
    }

    /// <summary>Returns the terms in ascending order. They are valid until the next call.</summary>
    public ReadOnlyMemory<uint> Finish()
    {
        _all.ResetWrittenCount();
        _all.Write(_names.TryGet(out var names) ? names : [TermHash.AnyName]);
        _all.Write(_ids.TryGet(out var ids) ? ids : [TermHash.AnyId]);
        _all.Write(_addresses.TryGet(out var addresses) ? addresses : [TermHash.AnyAddress]);
        _all.Write(_longParts.TryGet(out var parts) ? parts : [TermHash.ManyLongNumbers]);
        if (_hasEscapedArray) _all.Write([TermHash.EscapedArray]);
        var all = MemoryMarshal.AsMemory(_all.WrittenMemory);
        return all[.._sorter.SortDistinct(all.Span)];
    }

    /// <summary>Adds a value, or a part of one that is cut at bytes of the kind <see cref="TermByte.Separator"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    internal void AddText(ReadOnlySpan<byte> text)
    {
        var (kinds, window) = (TermHash.Kinds, 0UL);
        var (inWord, inId, afterLetter) = (0, 0, TermHash.NameBytes);
        var (dots, colons) = (0, 0);
        for (var at = 0; at < text.Length; at++)
        {
            var next = text[at];
            var kind = kinds[next];
            if (kind <= TermByte.Dot && inId >= TermHash.MinIdLength) AddId(text[(at - inId)..at]);
            inId = kind <= TermByte.Dot ? 0 : inId + 1;
            if (kind < TermByte.Dot)
            {
                inWord = 0;
                if (kind == TermByte.Colon) colons++;
                continue;
            }

            window = TermHash.Shift(window, next);
            afterLetter = kind == TermByte.Letter ? 0 : afterLetter + 1;
            if (++inWord >= TermHash.NameBytes && afterLetter < TermHash.NameBytes) _names.Add(TermHash.OfName(window));
            if (kind == TermByte.Dot) dots++;
        }

        if (inId >= TermHash.MinIdLength) AddId(text[^inId..]);
        if (dots >= 3) AddIpv4In(text);
        if (colons >= 2) AddIpv6In(text);
    }

    internal void AddNumber(long number)
    {
        Span<byte> text = stackalloc byte[EventValues.BufferBytes];
        _ = number.TryFormat(text, out var length, default, CultureInfo.InvariantCulture);
        AddText(text[..length]);
    }

    internal void AddIpv4(uint bits) => _addresses.Add(TermHash.OfIpv4(bits));

    internal void AddStoredAddress(ReadOnlySpan<byte> bytes)
    {
        if (IpAddress.TryRead(bytes, out var address)) AddAddress(address);
    }

    /// <summary>Notes whether a label may be an array with escapes. A number in its text may be left out.</summary>
    internal void NoteLabel(ReadOnlySpan<byte> text) => _hasEscapedArray |= text is [(byte)'[', ..] && text.Contains((byte)'\\');

    /// <summary>Returns the eight bytes that begin at an index, as <see cref="TermHash.Shift"/> collects them.</summary>
    private static ulong WindowAt(ReadOnlySpan<byte> run, int start) =>
        BinaryPrimitives.ReadUInt64BigEndian(run[start..]) | 0x2020_2020_2020_2020;

    /// <summary>Adds a whole run between the dots of a word. A search for digits uses only the terms of its numbers.</summary>
    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddId(ReadOnlySpan<byte> run)
    {
        var digits = 0;
        for (var at = 0; at < run.Length; at++)
        {
            var ifDigit = (run[at] - ('9' + 1)) >> 31; // A mask, as letters are unpredictable. All of them come after the digits.
            if ((digits & ~ifDigit) >= TermHash.MinIdLength) AddDigits(run[(at - digits)..at]);
            digits = (digits + 1) & ifDigit;
        }

        if (digits >= TermHash.MinIdLength) AddDigits(run[^digits..]);
        if (digits == run.Length) return;
        for (var start = 0; start + TermHash.MinIdLength <= run.Length; start += TermHash.IdStride)
            _ids.Add(TermHash.OfId(WindowAt(run, start)));
    }

    [MethodImpl(MethodImplOptions.AggressiveOptimization)]
    private void AddDigits(ReadOnlySpan<byte> number)
    {
        var isLong = number.Length > TermHash.MaxNumberDigits;
        for (var start = 0; start + TermHash.MinIdLength <= number.Length; start++)
        {
            var window = WindowAt(number, start);
            (isLong ? _longParts : _ids).Add(TermHash.OfNumber(window));
            if (isLong && start % TermHash.IdStride == 0) _ids.Add(TermHash.OfLongNumber(window));
        }
    }

    private void AddAddress(IpAddress? found)
    {
        if (found is { } address) _addresses.Add(TermHash.OfAddress(address));
    }

    // A search also decodes escapes. In \x221.2.3.4 and #0121.2.3.4, the address then begins within the first number.
    private void AddIpv4In(ReadOnlySpan<byte> text)
    {
        for (var dot = 1; dot < text.Length; dot++)
        {
            if (text[dot] != '.') continue;
            var start = dot;
            while (start > 0 && char.IsAsciiDigit((char)text[start - 1])) start--;
            var mayFollowEscape = dot - start > OctetDigits || (start > 0 && char.IsAsciiLetter((char)text[start - 1]));
            if (!mayFollowEscape) AddAddress(AddressText.ReadIpv4(text[start..]));
            else for (var at = Math.Max(start, dot - OctetDigits); at < dot; at++) AddAddress(AddressText.ReadIpv4(text[at..]));
        }
    }

    // After an escape or a word, the address can begin anywhere up to the first colon of its run.
    private void AddIpv6In(ReadOnlySpan<byte> text)
    {
        for (var end = 0; text[end..].IndexOf((byte)':') is >= 0 and var distance;)
        {
            var colon = end + distance;
            end = text[colon..].IndexOfAnyExcept(AddressText.Ipv6Bytes) is >= 0 and var length ? colon + length : text.Length;
            var tail = text[colon..end];
            if (tail.Count((byte)':') < MinColonsWithoutGap && tail.IndexOf("::"u8) < 0) continue;
            var start = Math.Max(text[..colon].LastIndexOfAnyExcept(AddressText.Ipv6Bytes) + 1, colon - IpAddress.TextLengthMax);
            for (; start <= colon; start++) AddAddress(AddressText.ReadIpv6(text[start..end]));
        }
    }
}
