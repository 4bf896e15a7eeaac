using System.Buffers.Text;
using System.Globalization;
using System.Text;
using Massif.Events;
using Massif.Get.Parsers;

namespace Massif.Get.Definitions;

/// <summary>Where a value of a message goes: a field, an attribute, the time of the event, or a table of values.</summary>
public abstract class FieldTarget
{
    /// <summary>Most bytes of a value that <see cref="Accepts"/> looks at. Longer ones are no address and no number.</summary>
    internal const int CheckedBytesMax = 256;

    /// <summary>Gets the names of the fields that can get a value.</summary>
    public virtual IEnumerable<string> Fields => [];

    /// <summary>Gets the length in bytes above which <see cref="Accepts"/> rejects every value.</summary>
    public virtual int LengthMax => int.MaxValue;

    /// <summary>Returns whether a value can go there, for example an address into <c>source.ip</c>.</summary>
    public virtual bool Accepts(ReadOnlySpan<byte> value) => true;

    /// <summary>Sets the value. One that is not accepted is left out.</summary>
    public abstract void Set(ReadOnlySpan<byte> value, scoped in ReceiveContext context, EventDraft draft);

    /// <summary>Sets the value of a pair. No text around it can say where its parts end, as in <c>10.0.0.1:99</c>.</summary>
    public virtual void SetPair(ReadOnlySpan<byte> value, scoped in ReceiveContext context, EventDraft draft)
    {
        if (Accepts(value)) Set(value, context, draft);
    }

    /// <summary>
    /// Reads a target: <c>_</c> (nowhere), the name of a field, <c>labels.NAME</c>, <c>@timestamp FORM</c>, <c>table NAME</c>,
    /// <c>client</c>, <c>url</c>, <c>uri</c>, <c>request</c>, <c>forwarded_for</c>, <c>command</c>, <c>techniques</c> or
    /// <c>descriptor</c>. <c>unless TEXT</c> can follow any of them, and <c>fallback</c> a timestamp. Null if there is an error.
    /// </summary>
    public static FieldTarget? Parse(string text, IReadOnlyDictionary<string, ValueTable> tables, out string? error)
    {
        error = null;
        if (text.LastIndexOf(" unless ", StringComparison.Ordinal) is > 0 and var unless)
        {
            var placeholder = Encoding.UTF8.GetBytes(text[(unless + " unless ".Length)..]);
            return Parse(text[..unless], tables, out error) is { } target ? new UnlessTarget(target, placeholder) : null;
        }

        if (text == "_") return new NoTarget();
        if (text == "client") return new ClientTarget();
        if (text == "url") return new UrlTarget();
        if (text == "uri") return new UriTarget();
        if (text == "request") return new RequestTarget();
        if (text == "forwarded_for") return new ForwardedForTarget();
        if (text == "command") return new CommandTarget();
        if (text == "techniques") return new TechniquesTarget();
        if (text == "descriptor") return new DescriptorTarget();
        if (text.StartsWith("table ", StringComparison.Ordinal))
        {
            if (tables.TryGetValue(text["table ".Length..].Trim(), out var table)) return new TableTarget(table);
            error = $"unknown table '{text["table ".Length..].Trim()}'";
            return null;
        }

        if (text.StartsWith("@timestamp", StringComparison.Ordinal) && text.EndsWith(" fallback", StringComparison.Ordinal))
            return Parse(text[..^" fallback".Length], tables, out error) is { } time ? new FallbackTimeTarget(time) : null;
        if (text.StartsWith("@timestamp", StringComparison.Ordinal)) return TimeTarget.Parse(text["@timestamp".Length..].Trim(), out error);
        if (text.StartsWith("labels.", StringComparison.Ordinal) && !FieldNames.TryParse(text, out _))
        {
            var name = text["labels.".Length..];
            if (name.Length is > 0 and <= 64 && !name.Contains(' ', StringComparison.Ordinal))
                return new LabelTarget(Encoding.UTF8.GetBytes(name));
            error = "a label name must have 1 to 64 characters and no spaces";
            return null;
        }

        var found = FieldNames.TryParse(text, out var field) ? OfField(field) : null;
        if (found is null) error = $"'{text}' is not a field that a parser can fill from a message";
        return found;
    }

    private static FieldTarget? OfField(EventField field) => field switch
    {
        EventField.SourceAddress => new AddressTarget(field, EventField.SourceHost, EventField.SourcePort),
        EventField.DestinationAddress => new AddressTarget(field, EventField.DestinationHost, EventField.DestinationPort),
        EventField.PeerAddress or EventField.PeerPort or EventField.PeerSubject or EventField.TimestampText
            or EventField.StructuredData or EventField.Original or EventField.Channel => null,
        _ when (int)field >= 64 => null,
        _ => FieldNames.KindOf(field) switch
        {
            FieldKind.Text => new TextTarget(field),
            FieldKind.Number => new NumberTarget(field),
            _ => null,
        },
    };
}

internal sealed class NoTarget : FieldTarget
{
    public override void Set(ReadOnlySpan<byte> value, scoped in ReceiveContext context, EventDraft draft)
    {
        // The text is not needed.
    }
}

internal sealed class TextTarget(EventField field) : FieldTarget
{
    public override IEnumerable<string> Fields => [FieldNames.NameOf(@field)];

    public override void Set(ReadOnlySpan<byte> value, scoped in ReceiveContext context, EventDraft draft) => draft.SetText(field, value);
}

internal sealed class LabelTarget(byte[] name) : FieldTarget
{
    public override IEnumerable<string> Fields => [$"labels.{Encoding.UTF8.GetString(name)}"];

    public override void Set(ReadOnlySpan<byte> value, scoped in ReceiveContext context, EventDraft draft) =>
        draft.AddAttribute(name, value);
}

/// <summary>An address. Some programs write a host name in its place, which goes into another field.</summary>
internal sealed class AddressTarget(EventField field, EventField host, EventField port) : FieldTarget
{
    public override IEnumerable<string> Fields => [FieldNames.NameOf(@field), FieldNames.NameOf(host)];

    public override bool Accepts(ReadOnlySpan<byte> value) =>
        value.Length <= CheckedBytesMax && (IpAddress.TryParse(value, out _) || IsHost(value));

    public override void Set(ReadOnlySpan<byte> value, scoped in ReceiveContext context, EventDraft draft)
    {
        if (IpAddress.TryParse(value, out var address)) draft.SetAddress(field, address);
        else if (IsHost(value)) draft.SetText(host, value);
    }

    public override void SetPair(ReadOnlySpan<byte> value, scoped in ReceiveContext context, EventDraft draft)
    {
        if (!value.Contains((byte)':'))
        {
            Set(value, context, draft);
            return;
        }

        value = WithoutInterface(value);
        var colon = value.LastIndexOf((byte)':');
        if (!Accepts(value) && colon > 0 && Utf8Parser.TryParse(value[(colon + 1)..], out ushort number, out var digits)
            && colon + 1 + digits == value.Length)
        {
            value = value[..colon];
            if (value is [(byte)'[', .., (byte)']']) value = value[1..^1];
            else if (value.Contains((byte)':')) return;
            if (Accepts(value) && !draft.Has(port)) draft.SetNumber(port, number);
        }

        base.SetPair(value, context, draft);
    }

    // SonicWall appends the interface and the host name to an IPv4 address and its port, which can be empty: "10.0.0.1:99:X0:pc-1".
    private static ReadOnlySpan<byte> WithoutInterface(ReadOnlySpan<byte> value)
    {
        var colon = value.IndexOf((byte)':');
        if (colon < 0 || !IpAddress.TryParse(value[..colon], out _)) return value;
        var length = value[(colon + 1)..].IndexOf((byte)':');
        return length < 0 ? value : value[..(length == 0 ? colon : colon + 1 + length)];
    }

    // A part of an IPv6 address is not a name: "fe80" in "fe80::1:22", where the port follows.
    private static bool IsHost(ReadOnlySpan<byte> value)
    {
        if (value.Length is 0 or > 255) return false;
        var isHex = true;
        foreach (var one in value)
        {
            var letter = one | 0x20;
            var isLetterOrDigit = letter is (>= 'a' and <= 'z') or (>= '0' and <= '9');
            if (!isLetterOrDigit && one is not ((byte)'.' or (byte)'-' or (byte)'_')) return false;
            isHex &= letter is (>= 'a' and <= 'f') or (>= '0' and <= '9') or '.';
        }

        return !isHex;
    }
}

/// <summary>The address of a client, with or without brackets and a port. Unlike <c>source.ip</c>, it accepts no host name.</summary>
internal sealed class ClientTarget : FieldTarget
{
    public override IEnumerable<string> Fields => ["source.ip", "source.port"];

    public override bool Accepts(ReadOnlySpan<byte> value) => value.Length <= CheckedBytesMax && TryRead(value, out _, out _);

    public override void Set(ReadOnlySpan<byte> value, scoped in ReceiveContext context, EventDraft draft)
    {
        if (TryRead(value, out var address, out var port)) draft.SetAddress(EventField.SourceAddress, address);
        if (port > 0) draft.SetNumber(EventField.SourcePort, port);
    }

    internal static bool TryReadWithPort(ReadOnlySpan<byte> value, out IpAddress address, out ushort port)
    {
        (address, port) = (default, 0);
        return value.LastIndexOf((byte)':') is > 0 and var colon && IpAddress.TryParse(value[..colon].Trim("[]"u8), out address)
            && ushort.TryParse(value[(colon + 1)..], NumberStyles.None, CultureInfo.InvariantCulture, out port);
    }

    private static bool TryRead(ReadOnlySpan<byte> value, out IpAddress address, out ushort port)
    {
        port = 0;
        return IpAddress.TryParse(value.Trim("[]"u8), out address) || TryReadWithPort(value, out address, out port);
    }
}

/// <summary>The name of a file descriptor: a path, <c>CLIENT:PORT-&gt;SERVER:PORT</c>, or the address on which a server listens.</summary>
internal sealed class DescriptorTarget : FieldTarget
{
    public override IEnumerable<string> Fields => ["file.path", "source.ip", "source.port", "destination.ip", "destination.port"];

    public override void Set(ReadOnlySpan<byte> value, scoped in ReceiveContext context, EventDraft draft)
    {
        var arrow = value.StartsWith("/"u8) ? -1 : value.IndexOf("->"u8);
        if (arrow >= 0) TrySet(value[..arrow], EventField.SourceAddress, EventField.SourcePort, draft);
        var isServer = TrySet(arrow < 0 ? value : value[(arrow + 2)..], EventField.DestinationAddress, EventField.DestinationPort, draft);
        if (isServer) return;

        // A Unix socket has two kernel addresses, and then its path if it has one.
        var path = arrow < 0 ? value : value.IndexOf((byte)' ') is >= 0 and var space ? value[(space + 1)..] : [];
        if (!path.IsEmpty) draft.SetText(EventField.FilePath, path);
    }

    private static bool TrySet(ReadOnlySpan<byte> value, EventField addressField, EventField portField, EventDraft draft)
    {
        if (value.Length > CheckedBytesMax || !ClientTarget.TryReadWithPort(value, out var address, out var port)) return false;
        draft.SetAddress(addressField, address);
        draft.SetNumber(portField, port);
        return true;
    }
}

/// <summary>A number. What is larger than its field becomes the largest that fits.</summary>
internal sealed class NumberTarget(EventField field) : FieldTarget
{
    public override IEnumerable<string> Fields => [FieldNames.NameOf(@field)];

    public override bool Accepts(ReadOnlySpan<byte> value) => value.Length <= CheckedBytesMax && TryRead(value, out _);

    public override void Set(ReadOnlySpan<byte> value, scoped in ReceiveContext context, EventDraft draft)
    {
        if (TryRead(value, out var number)) draft.SetNumber(field, (uint)Math.Min(number, uint.MaxValue));
    }

    private static bool TryRead(ReadOnlySpan<byte> value, out ulong number) =>
        Utf8Parser.TryParse(value, out number, out var length) && length == value.Length;
}

internal sealed class TableTarget(ValueTable table) : FieldTarget
{
    public override IEnumerable<string> Fields => table.Fields;

    public override bool Accepts(ReadOnlySpan<byte> value) => table.Find(value) is not null;

    public override void Set(ReadOnlySpan<byte> value, scoped in ReceiveContext context, EventDraft draft) =>
        table.Find(value)?.Apply(draft);
}
