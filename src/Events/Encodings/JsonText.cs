using System.Buffers;
using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using System.Text.Json;

namespace Massif.Events;

/// <summary>Writes parts of JSON one after the other. Values are escaped as <see cref="Utf8JsonWriter"/> does.</summary>
internal ref struct JsonText(IBufferWriter<byte> destination)
{
    private const int EscapeBytes = 6; // \u00e9
    private const int NumberBytes = 20;

    // What the standard encoder makes of each character of ASCII.
    private static readonly ImmutableArray<byte[]> Escapes =
        [.. Enumerable.Range(0, 128).Select(c => JsonEncodedText.Encode([(char)c]).EncodedUtf8Bytes.ToArray())];

    private static readonly SearchValues<byte> Plain =
        SearchValues.Create([.. Enumerable.Range(0, 128).Where(c => Escapes[c] is [var same] && same == c).Select(c => (byte)c)]);

    private Span<byte> _free = destination.GetSpan();
    private int _written;

    /// <summary>Adds JSON as it is.</summary>
    public void Add(scoped ReadOnlySpan<byte> json)
    {
        json.CopyTo(Room(json.Length));
        _written += json.Length;
    }

    /// <summary>Adds a number.</summary>
    public void Add(long number)
    {
        number.TryFormat(Room(NumberBytes), out var length, default, CultureInfo.InvariantCulture);
        _written += length;
    }

    /// <summary>Adds an address in quotes.</summary>
    public void Add(IpAddress address)
    {
        var room = Room(IpAddress.TextLengthMax + 2);
        address.TryFormat(room[1..], out var length);
        room[0] = room[length + 1] = (byte)'"';
        _written += length + 2;
    }

    /// <summary>Adds text in quotes. Bytes that are not UTF-8 appear as U+FFFD.</summary>
    public void AddEscaped(scoped ReadOnlySpan<byte> text)
    {
        var room = Room((EscapeBytes * text.Length) + 2);
        var at = 0;
        room[at++] = (byte)'"';
        while (!text.IsEmpty)
        {
            var plain = text.IndexOfAnyExcept(Plain);
            if (plain < 0) plain = text.Length;
            text[..plain].CopyTo(room[at..]);
            at += plain;
            text = text[plain..];
            if (text.IsEmpty) break;
            if (text[0] < Escapes.Length)
            {
                var escape = Escapes[text[0]];
                escape.CopyTo(room[at..]);
                at += escape.Length;
                text = text[1..];
                continue;
            }

            Rune.DecodeFromUtf8(text, out var rune, out var length); // U+FFFD for what is not UTF-8.
            at += Escape(rune, room[at..]);
            text = text[length..];
        }

        room[at++] = (byte)'"';
        _written += at;
    }

    /// <summary>Hands on what was written.</summary>
    public void Flush()
    {
        destination.Advance(_written);
        _free = default;
        _written = 0;
    }

    private static int Escape(Rune rune, Span<byte> to)
    {
        Span<char> units = stackalloc char[2];
        var at = 0;
        foreach (var unit in units[..rune.EncodeToUtf16(units)])
        {
            "\\u"u8.CopyTo(to[at..]);
            ((int)unit).TryFormat(to[(at + 2)..], out _, "X4", CultureInfo.InvariantCulture);
            at += EscapeBytes;
        }

        return at;
    }

    private Span<byte> Room(int bytes)
    {
        if (_free.Length - _written < bytes)
        {
            Flush();
            _free = destination.GetSpan(bytes);
        }

        return _free[_written..];
    }
}
