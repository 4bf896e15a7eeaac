using System.Text.Json;
using Massif.Get.Parsers;
using Massif.Get.Structured;
using Massif.Get.Windows;

namespace Massif.Get.Definitions;

/// <summary>An object in JSON. The name of a nested value has dots: <c>alert.signature</c>. Of a list the first value counts.</summary>
/// <param name="mayBeCut">Whether the object may end too early. Then the whole values before its end are read.</param>
/// <param name="hasAnyDepth">Whether values that are nested too deeply are skipped. Otherwise they make the object invalid.</param>
/// <param name="pairsMax">Most values that are read.</param>
internal sealed class JsonForm(bool mayBeCut, bool hasAnyDepth = false, int pairsMax = PairForm.PairsMax) : PairForm
{
    private const int DepthMax = 16;
    private const int NameMax = 256;

    private static readonly JsonReaderOptions Options = new() { MaxDepth = DepthMax, AllowTrailingCommas = true };
    private static readonly JsonReaderOptions AnyDepth = Options with { MaxDepth = int.MaxValue };

    internal override bool MayBegin(byte first) => first is (byte)'{' or (byte)' ';

    internal override bool Accepts(ReadOnlySpan<byte> text) => text.TrimStart((byte)' ').StartsWith("{"u8);

    internal override bool IsValid(ReadOnlySpan<byte> text, out bool isCut)
    {
        isCut = false;
        if (text is [(byte)'{', .., (byte)'}'] && JsonTokens.EndOfContainer(text, 0, DepthMax) == text.Length) return true;
        var reader = new Utf8JsonReader(text, isFinalBlock: !mayBeCut, new(hasAnyDepth ? AnyDepth : Options));
        isCut = true;
        try
        {
            while (reader.Read()) isCut = reader.CurrentDepth > 0 || reader.TokenType != JsonTokenType.EndObject;
            return true;
        }
        catch (JsonException)
        {
            return false;
        }
    }

    // Only conditions read a broken text, and IsValid refuses it after them.
    internal override void Read(scoped ReadOnlySpan<byte> text, ref PairTaker taker)
    {
        const int Nowhere = -1; // No file names what comes after the first value of a list.
        var reader = new JsonWalker(text);
        Span<byte> path = stackalloc byte[NameMax];
        Span<int> ends = stackalloc int[DepthMax + 1]; // Where the name of each open object or list ends.
        var (named, pairs) = (0, 0);
        while (!taker.IsDone && reader.Read() && pairs < pairsMax)
        {
            switch (reader.Kind)
            {
                case JsonTokenType.PropertyName:
                    named = Append(path, ends[reader.Depth - 1], reader.Text);
                    break;
                case JsonTokenType.StartObject or JsonTokenType.StartArray when reader.Depth == DepthMax:
                    if (!reader.TrySkip()) return;
                    named = Nowhere;
                    break;
                case JsonTokenType.StartObject or JsonTokenType.StartArray:
                    ends[reader.Depth] = named;
                    break;
                case JsonTokenType.EndObject or JsonTokenType.EndArray or JsonTokenType.Null:
                    named = Nowhere;
                    break;
                default:
                    pairs++;
                    var isEscaped = reader is { Kind: JsonTokenType.String, IsEscaped: true };
                    if (named > 0 && (!isEscaped || taker.Wants(path[..named])))
                        taker.Take(path[..named], isEscaped ? JsonEscapes.Remove(reader.Text) : reader.Text);
                    named = Nowhere;
                    break;
            }
        }
    }

    private static int Append(Span<byte> path, int length, ReadOnlySpan<byte> name)
    {
        if (length < 0 || length + 1 + name.Length > path.Length) return -1;
        if (length > 0) path[length++] = (byte)'.';
        name.CopyTo(path[length..]);
        return length + name.Length;
    }
}

/// <summary>
/// Flat XML, as Windows writes events: <c>&lt;EventID&gt;4625&lt;/EventID&gt;</c> and <c>&lt;Data Name="IpAddress"&gt;...&lt;/Data&gt;</c>.
/// An element is known by its attribute Name, otherwise by its own name.
/// </summary>
internal sealed class XmlForm : PairForm
{
    internal override bool MayBegin(byte first) => first is (byte)'<' or (byte)' ';

    internal override bool Accepts(ReadOnlySpan<byte> text) => text.TrimStart((byte)' ').StartsWith("<"u8);

    // A relay that cuts a line does not say so.
    internal override bool IsValid(ReadOnlySpan<byte> text, out bool isCut)
    {
        isCut = text.LastIndexOf("</EventData>"u8) < 0 && text.IndexOf("<EventData>"u8) >= 0;
        return true;
    }

    internal override void Read(scoped ReadOnlySpan<byte> text, ref PairTaker taker)
    {
        for (var pairs = 0; pairs < PairsMax; pairs++)
        {
            var open = text.IndexOf((byte)'<');
            if (open < 0) break;
            text = text[(open + 1)..];
            var close = text.IndexOf((byte)'>');
            if (close < 0) break;
            var element = text[..close];
            text = text[(close + 1)..];
            if (element.IsEmpty || element[0] is (byte)'/' or (byte)'?' or (byte)'!') continue;
            SetAttributes(element, ref taker);
            var end = text.IndexOf((byte)'<');
            if (element[^1] != '/' && end > 0) taker.Take(EventDataXml.NameOf(element), EventDataXml.ValueOf(element, text[..end]));
        }
    }

    // <TimeCreated SystemTime='2026-12-01T10:00:00Z'/> has its value in an attribute, with the name "TimeCreated.SystemTime".
    private static void SetAttributes(scoped ReadOnlySpan<byte> element, ref PairTaker taker)
    {
        var space = element.IndexOf((byte)' ');
        if (space < 0 || element[^1] != '/') return;
        var name = element[..space];
        var rest = element[(space + 1)..^1];
        for (var equals = rest.IndexOf((byte)'='); equals > 0 && equals + 1 < rest.Length; equals = rest.IndexOf((byte)'='))
        {
            var mark = rest[equals + 1];
            var value = rest[(equals + 2)..];
            var end = value.IndexOf(mark);
            if (end < 0) return;
            ReadOnlySpan<byte> path = [.. name, (byte)'.', .. rest[..equals].Trim((byte)' ')];
            taker.Take(path, EventDataXml.Decode(value[..end]));
            rest = value[(end + 1)..];
        }
    }
}
