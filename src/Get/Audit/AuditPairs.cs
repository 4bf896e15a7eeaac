using System.Buffers;
using System.Text;

namespace Massif.Get.Audit;

/// <summary>The names and values of an audit record.</summary>
/// <remarks>
/// Programs put their own pairs between apostrophes (<c>msg='op=login'</c>), which are read like the others. In the format ENRICHED,
/// upper-case names follow the byte 0x1D, which shippers replace or drop.
/// </remarks>
/// <param name="text">The text after the head of the record.</param>
/// <param name="isInterpreted">Whether values can contain spaces although they have no quotes.</param>
internal ref struct AuditPairs(ReadOnlySpan<byte> text, bool isInterpreted)
{
    private const int PairsMax = 2_048; // More than fit into a record of the kernel. Finding the end of a value can take a whole scan.

    private static readonly SearchValues<byte> Capitals = SearchValues.Create("ABCDEFGHIJKLMNOPQRSTUVWXYZ-"u8);
    private static readonly SearchValues<byte> SmallName = SearchValues.Create("abcdefghijklmnopqrstuvwxyz0123456789_-[]"u8);
    private static readonly SearchValues<byte> HexDigits = SearchValues.Create("0123456789ABCDEFabcdef"u8);

    // The names with which auditd's additions can begin, longer ones first, and what remains of the separator before them.
    private static readonly byte[][] FirstNames = [.. "SADDR ARCH OAUID OUID AUID UID".Split(' ').Select(Encoding.ASCII.GetBytes)];
    private static readonly byte[][] Separators = ["#035"u8.ToArray(), "^]"u8.ToArray(), @"\x1d"u8.ToArray(), @"\u001d"u8.ToArray()];

    private readonly bool _hasArguments = text.StartsWith("argc="u8) || text is [(byte)'a', >= (byte)'0' and <= (byte)'9', ..];
    private ReadOnlySpan<byte> _rest = text;
    private int _count;

    public ReadOnlySpan<byte> Name { get; private set; }

    /// <summary>Gets the value as it is written, with its quotes.</summary>
    public ReadOnlySpan<byte> Value { get; private set; }

    /// <summary>Returns a value without its quotes.</summary>
    public static ReadOnlySpan<byte> Unquoted(ReadOnlySpan<byte> value) => value is [(byte)'"', .. var inner, (byte)'"'] ? inner : value;

    /// <summary>Returns a string that is in quotes, or in hexadecimal digits as when it has a space (audit_log_untrustedstring).</summary>
    /// <remarks>A line that was cut can end inside either form.</remarks>
    public static ReadOnlySpan<byte> Decoded(ReadOnlySpan<byte> value)
    {
        const int WordLengthMax = 16; // Old programs write some names as they are, such as "dba".
        if (value is [(byte)'"', .. var inner]) return inner is [.. var whole, (byte)'"'] ? whole : inner;
        if (value.ContainsAnyExcept(HexDigits) || (value.Length % 2 == 1 && value.Length <= WordLengthMax)) return value;
        return Convert.FromHexString(value[..(value.Length & ~1)]);
    }

    public bool MoveNext()
    {
        while (_count++ < PairsMax && _rest.IndexOf((byte)'=') is >= 0 and var equals)
        {
            var before = _rest[..equals];
            var isCapital = before is [.., >= (byte)'A' and <= (byte)'Z'];
            Name = before[(before.LastIndexOfAnyExcept(isCapital ? Capitals : SmallName) + 1)..];
            _rest = _rest[(equals + 1)..];
            if (_rest is [(byte)'\'', ..]) continue;
            Value = _rest[..ValueLength()];
            _rest = _rest[Value.Length..];
            return true;
        }

        return false;
    }

    private static int LengthBeforeNames(ReadOnlySpan<byte> word)
    {
        if (word.IndexOf((byte)'=') is not (> 0 and var equals)) return LengthBeforeSeparator(word);
        foreach (var name in FirstNames)
            if (word[..equals].EndsWith(name)) return LengthBeforeSeparator(word[..(equals - name.Length)]);
        return word.Length;
    }

    private static int LengthBeforeSeparator(ReadOnlySpan<byte> word)
    {
        foreach (var separator in Separators)
            if (word.EndsWith(separator)) return word.Length - separator.Length;
        return word.Length;
    }

    private readonly int ValueLength()
    {
        if (isInterpreted && _rest is not [(byte)'{', ..]) return InterpretedLength();
        if (_rest is [(byte)'"' or (byte)'{', .. var inner])
            return inner.IndexOf(_rest[0] == '"' ? (byte)'"' : (byte)'}') is >= 0 and var close ? close + 2 : _rest.Length;
        return LengthBeforeNames(_rest.IndexOfAny((byte)' ', (byte)'\'', (byte)0x1D) is >= 0 and var end ? _rest[..end] : _rest);
    }

    /// <summary>Such a value ends before the next name, unless it is one that can contain anything.</summary>
    private readonly int InterpretedLength()
    {
        var isArgument = Name is [(byte)'a', >= (byte)'0' and <= (byte)'9', ..] && _hasArguments;
        if (Name.SequenceEqual("proctitle"u8)) return _rest.Length;
        if (Name.SequenceEqual("cmd"u8) && _rest.LastIndexOf(" exe="u8) is >= 0 and var program) return program;
        for (var at = 0; _rest[at..].IndexOf((byte)' ') is >= 0 and var space; at += space + 1)
        {
            var word = _rest[(at + space + 1)..];
            var length = word.IndexOfAnyExcept(SmallName);
            if (length > 0 && word[length] == '=' && (!isArgument || word is [(byte)'a', >= (byte)'0' and <= (byte)'9', ..]))
                return at + space;
        }

        return _rest.TrimEnd(isArgument ? " "u8 : " '"u8).Length;
    }
}
