using System.Globalization;
using System.Text;
using Massif.Events;

namespace Massif.Get.Definitions;

/// <summary><c>key=value key="a value"</c>, as firewalls and auditd write it. Words without <c>=</c> are left out.</summary>
internal sealed class KeyValueForm : PairForm
{
    internal override bool Accepts(ReadOnlySpan<byte> text) => text.Contains((byte)'=');

    internal override void Read(scoped ReadOnlySpan<byte> text, ref PairTaker taker)
    {
        for (var pairs = 0; pairs < PairsMax && !taker.IsDone;)
        {
            var from = 0;
            while (from < text.Length && text[from] is (byte)' ' or (byte)',' or (byte)';' or (byte)'\t') from++;
            var end = NearbySearch.EndAt(text, from, (byte)' ', (byte)'=', (byte)'\t');
            if (end == text.Length) break;
            var name = text[from..end];
            var isPair = text[end] == '=';
            text = text[(end + 1)..];
            if (!isPair) continue;
            pairs++;
            var value = Value(ref text);
            taker.Take(name, value);
        }
    }

    // auditd writes further pairs between apostrophes (msg='op=login acct="root"'), so an apostrophe is only left out there.
    private static ReadOnlySpan<byte> Value(ref ReadOnlySpan<byte> text)
    {
        if (text.IsEmpty) return text;
        if (text[0] == '\'' && text[1..].IndexOf((byte)'\'') is >= 0 and var close)
        {
            var inner = text.Slice(1, close);
            text = inner.Contains((byte)'=') ? text[1..] : text[(close + 2)..];
            return inner.Contains((byte)'=') ? [] : inner;
        }

        if (text[0] == '"') return Quoted(ref text);
        var value = text[..NearbySearch.EndAt(text, 0, (byte)' ', (byte)'\t', (byte)'\t')];
        text = text[value.Length..];
        while (value is [.., (byte)',' or (byte)';' or (byte)'\'']) value = value[..^1];
        return value;
    }

    internal static ReadOnlySpan<byte> Quoted(scoped ref ReadOnlySpan<byte> text)
    {
        var end = 1;
        while (end < text.Length && text[end] != '"') end += text[end] == '\\' ? 2 : 1;
        end = Math.Min(end, text.Length);
        var value = text[1..end];
        text = end < text.Length ? text[(end + 1)..] : [];
        return Escapes.Remove(value);
    }
}

/// <summary>The extension of CEF: <c>key=value</c>, where values have spaces and end before the next key.</summary>
internal sealed class CefForm : PairForm
{
    internal override bool Accepts(ReadOnlySpan<byte> text) => true; // A message may have no extension.

    internal override void Read(scoped ReadOnlySpan<byte> text, ref PairTaker taker)
    {
        var equals = NextEquals(text, 0);
        for (var pairs = 0; equals >= 0 && pairs < PairsMax; pairs++)
        {
            var name = text[..equals].TrimStart((byte)' ');
            if (pairs == 0 && name.LastIndexOf((byte)'|') is >= 0 and var bar)
            {
                // No name has this character. The header had one that is not escaped, and it ends only here.
                name = name[(bar + 1)..];
                taker.MarkAmbiguous();
            }

            var next = NextEquals(text, equals + 1);
            var end = next < 0 ? text.Length : text[..next].LastIndexOf((byte)' ');
            if (end <= equals) end = next < 0 ? text.Length : next; // "a==b": an equals sign that nobody has escaped.
            taker.Take(name, Escapes.Remove(text[(equals + 1)..end].Trim((byte)' ')));
            if (next < 0) break;
            text = text[end..];
            equals = next - end;
        }
    }

    private static int NextEquals(ReadOnlySpan<byte> text, int from)
    {
        for (var i = from; i < text.Length; i++)
        {
            if (text[i] == '\\') i++;
            else if (text[i] == '=') return i;
        }

        return -1;
    }
}

/// <summary>The attributes of LEEF: <c>key=value</c> between tabs. Version 2 can name another character before them: <c>^|</c>.</summary>
internal sealed class LeefForm : PairForm
{
    internal override bool Accepts(ReadOnlySpan<byte> text) => true;

    internal override void Read(scoped ReadOnlySpan<byte> text, ref PairTaker taker)
    {
        var separator = ReadSeparator(ref text);
        // Either the product uses a separator that it does not name, or the only value imitates further pairs.
        if (!text.Contains(separator) && text.Count((byte)'=') > 1) taker.MarkAmbiguous();
        for (var pairs = 0; pairs < PairsMax && !text.IsEmpty; pairs++)
        {
            var end = text.IndexOf(separator);
            var pair = end < 0 ? text : text[..end];
            text = end < 0 ? [] : text[(end + 1)..];
            var equals = pair.IndexOf((byte)'=');
            if (equals > 0) taker.Take(pair[..equals].Trim((byte)' '), pair[(equals + 1)..].Trim((byte)' '));
        }
    }

    // Only the header decides: a value can have any other character. It names the character itself, or its number as in "x5E" or "0x5E".
    private static byte ReadSeparator(scoped ref ReadOnlySpan<byte> text)
    {
        var end = text is [_, (byte)'|', ..] ? 1 : text.IndexOfAny((byte)'|', (byte)'=');
        if (end < 0 || text[end] != '|') return (byte)'\t';
        var name = text[..end];
        text = text[(end + 1)..];
        if (name.Length == 1) return name[0];
        return byte.TryParse(name.TrimStart("0xX"u8), NumberStyles.HexNumber, CultureInfo.InvariantCulture, out var one) ? one : (byte)'\t';
    }
}

/// <summary>Values between commas (RFC 4180). Their names are the numbers of the columns, from 1.</summary>
internal sealed class CsvForm : PairForm
{
    private const int ColumnsMax = 512;

    internal static readonly byte[][] Names =
        [.. Enumerable.Range(1, ColumnsMax).Select(number => Encoding.UTF8.GetBytes(number.ToString(CultureInfo.InvariantCulture)))];

    internal override bool Accepts(ReadOnlySpan<byte> text) => text.Contains((byte)',');

    internal override void Read(scoped ReadOnlySpan<byte> text, ref PairTaker taker)
    {
        foreach (var name in Names)
        {
            var end = EndOf(text);
            var value = text[..end];
            if (value.Length > 1 && value[0] == '"' && value[^1] == '"') value = value[1..^1];
            taker.Take(name, value);
            if (end == text.Length) break;
            text = text[(end + 1)..];
        }
    }

    private static int EndOf(ReadOnlySpan<byte> text)
    {
        var isQuoted = false;
        for (var i = 0; i < text.Length; i++)
        {
            if (text[i] == '"') isQuoted = !isQuoted;
            else if (text[i] == ',' && !isQuoted) return i;
        }

        return text.Length;
    }
}

/// <summary>The structured data of RFC 5424 section 6.3. Names are those of the parameters, of all elements together.</summary>
internal sealed class StructuredDataForm : PairForm
{
    internal override bool Accepts(ReadOnlySpan<byte> text) => text.StartsWith("["u8);

    internal override void Read(scoped ReadOnlySpan<byte> text, ref PairTaker taker)
    {
        var reader = new StructuredDataReader(text);
        for (var pairs = 0; reader.NextElement();)
            while (pairs++ < PairsMax && reader.NextParameter()) taker.Take(reader.Name, Escapes.Remove(reader.Value));
    }
}

/// <summary>Characters behind a backslash.</summary>
internal static class Escapes
{
    /// <summary>Returns the text without its backslashes; most texts have none, and are not copied.</summary>
    public static ReadOnlySpan<byte> Remove(ReadOnlySpan<byte> text)
    {
        if (!text.Contains((byte)'\\')) return text;
        var (plain, length) = (new byte[text.Length], 0);
        for (var i = 0; i < text.Length; i++)
        {
            if (text[i] == '\\' && i + 1 < text.Length)
            {
                i++;
                plain[length++] = text[i] switch
                {
                    (byte)'n' => (byte)'\n',
                    (byte)'r' => (byte)'\r',
                    (byte)'t' => (byte)'\t',
                    var other => other,
                };
            }
            else
            {
                plain[length++] = text[i];
            }
        }

        return plain.AsSpan(0, length);
    }
}
