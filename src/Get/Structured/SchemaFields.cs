using System.Globalization;
using System.Text;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Parsers.Syslog;

namespace Massif.Get.Structured;

/// <summary>Fills the empty fields of the schema from <see cref="SchemaNames"/>. A value of the wrong type is only a label.</summary>
internal static class SchemaFields
{
    private static readonly EventWord HttpRequest = EventWord.Of("http_request");

    /// <summary>Fills the schema of an event that no parser has read, from the labels of the input or shipper.</summary>
    public static void Fill(scoped in ReceiveContext context, EventDraft draft)
    {
        var none = new LogFields([]);
        Fill(ref none, context, draft);
    }

    /// <summary>Fills the schema from the labels of the input or shipper, and then from the fields of the line.</summary>
    public static void Fill(ref LogFields fields, scoped in ReceiveContext context, EventDraft draft)
    {
        var (ofLine, knowsContainer) = (fields.Count, false);
        if (context.Known is { Labels: var labels } known)
        {
            for (var i = 0; i < labels.Count; i++)
            {
                var name = labels[i].Name.Span;
                knowsContainer |= known.IsOwnLog && name.SequenceEqual("container"u8);
                if (SchemaNames.Of(name) is not null) fields.Add(name, labels[i].Value.Span);
            }

            Fill(fields, ofLine, fields.Count, knowsContainer, draft);
        }

        Fill(fields, 0, ofLine, knowsContainer, draft);
    }

    /// <summary>Empties the schema again, except for what an access log says.</summary>
    public static void Declassify(EventDraft draft)
    {
        if (draft.Action == HttpRequest || draft.ParserName is null) return;
        (draft.Category, draft.Action) = (EventCategory.None, null);
        if (draft.Has(EventField.HttpStatus) || draft.Has(EventField.UrlPath)) return;
        for (var i = 0; i < ForbiddenFields.OfContent.Count; i++) draft.Remove(ForbiddenFields.OfContent[i]);
    }

    private static void Fill(in LogFields fields, int from, int to, bool knowsContainer, EventDraft draft)
    {
        var (conventions, client, status, target, request) = (0, 0, 0, 0, -1);
        for (var i = from; i < to; i++)
        {
            if (fields.Meaning(i).Schema is not { } name) continue;
            conventions |= 1 << (int)name.Convention;
            if (name.Convention < Convention.Nginx) continue;
            if (name.Field == EventField.SourceAddress) client = 1;
            else if (name.Field == EventField.UrlPath) target = 1;
            else if (name.Field == EventField.HttpStatus && IsStatus(fields.Name(i), fields.Value(i))) status = 1;
            if (request < 0 && fields.Name(i).SequenceEqual("request"u8) && fields.Value(i).Contains((byte)'/')) request = i;
        }

        var isRequest = client + status + target + ((conventions >> (int)Convention.Nginx) & 1) >= 3;
        for (var convention = Convention.Ecs; convention <= (isRequest ? Convention.Request : Convention.Alias); convention++)
        {
            // It is what the client sent, whereas "uri" is the result of rewrites.
            if (convention == Convention.Request && request >= 0) SetRequest(fields.Value(request), draft);
            for (var i = from; i < to && (conventions & (1 << (int)convention)) != 0; i++)
            {
                if (fields.Meaning(i).Schema is not { } name || name.Convention != convention) continue;
                if (knowsContainer && name.Field is EventField.ContainerId or EventField.ContainerName or EventField.ContainerImage)
                    continue;
                if (FirstItem(fields.Value(i), name.Field) is not ([] or [(byte)'-']) and var value) Set(name, value, draft);
            }
        }

        if (isRequest && draft is { Category: EventCategory.None, Action: null })
            (draft.Category, draft.Action) = (EventCategory.Web, HttpRequest);
    }

    // Envoy writes 0 if the client left before the response.
    private static bool IsStatus(ReadOnlySpan<byte> name, ReadOnlySpan<byte> code) =>
        (code.Length == 3 && Digits.Run(code, 0) == 3) || (code is [(byte)'0'] && name.SequenceEqual("response_code"u8));

    // ECS defines these fields as arrays.
    private static ReadOnlySpan<byte> FirstItem(ReadOnlySpan<byte> value, EventField field)
    {
        if (field is not (EventField.Category or EventField.EmailFrom or EventField.EmailTo) || !value.StartsWith("["u8)) return value;
        value = value[1..].TrimStart(" \t\r\n"u8);
        return value.StartsWith("\""u8) ? JsonEscapes.Remove(value[1..LogfmtParser.ClosingQuote(value)]) : [];
    }

    private static void Set(SchemaName name, ReadOnlySpan<byte> value, EventDraft draft)
    {
        switch (name.Field)
        {
            case EventField.Action: draft.Action ??= SentActions.Of(value); break;
            case EventField.Category:
                for (var one = EventCategory.Authentication; one <= EventCategory.Web && draft.Category == EventCategory.None; one++)
                    if (Ascii.EqualsIgnoreCase(value, EventWords.Of(one))) draft.Category = one;
                break;
            case EventField.Outcome:
                for (var one = EventOutcome.Success; one <= EventOutcome.Unknown && draft.Outcome == EventOutcome.None; one++)
                    if (Ascii.EqualsIgnoreCase(value, EventWords.Of(one))) draft.Outcome = one;
                break;
            case EventField.SourceAddress: SetAddress(name, EventField.SourcePort, EventField.SourceHost, value, draft); break;
            case EventField.DestinationAddress:
                SetAddress(name, EventField.DestinationPort, EventField.DestinationHost, value, draft);
                break;
            case EventField.UrlPath when name.Convention != Convention.Ecs: SetRequest(value, draft); break;
            case var field when FieldNames.KindOf(field) == FieldKind.Number: SetNumber(field, value, draft); break;
            default: SetText(name.Field, value, draft); break;
        }
    }

    private static void SetAddress(SchemaName name, EventField port, EventField host, ReadOnlySpan<byte> value, EventDraft draft)
    {
        if (draft.Has(name.Field)) return;
        if (IpAddress.TryParse(value, out var address))
        {
            draft.SetAddress(name.Field, address);
        }
        else if (value.LastIndexOf((byte)':') is > 0 and var colon && IpAddress.TryParse(value[..colon].Trim("[]"u8), out address))
        {
            draft.SetAddress(name.Field, address);
            SetNumber(port, value[(colon + 1)..], draft);
        }
        else if (name.Convention == Convention.Alias && ProgramLog.IsHostName(value))
        {
            SetText(host, value, draft);
        }
    }

    /// <summary>Sets the parts of a URL, a request target, or a whole request line.</summary>
    private static void SetRequest(ReadOnlySpan<byte> value, EventDraft draft)
    {
        if (value.IndexOfAnyExceptInRange((byte)'A', (byte)'Z') is > 0 and var space && value[space] == ' ')
        {
            SetText(EventField.HttpMethod, value[..space], draft);
            value = value[space..(value.LastIndexOf(" HTTP/"u8) is > 0 and var version ? version : value.Length)].Trim((byte)' ');
        }

        var uri = new UriParts(value);
        SetText(EventField.UrlDomain, uri.Host, draft);
        SetText(EventField.UrlPath, uri.Path, draft);
        SetText(EventField.UrlQuery, uri.Query, draft);
    }

    private static void SetNumber(EventField field, ReadOnlySpan<byte> value, EventDraft draft)
    {
        if (draft.Has(field) || !ulong.TryParse(value, NumberStyles.None, CultureInfo.InvariantCulture, out var number)) return;
        var most = field switch { EventField.NetworkBytes => ulong.MaxValue, EventField.ProcessPid => uint.MaxValue, _ => ushort.MaxValue };
        if (number <= most) draft.SetNumber(field, (uint)Math.Min(number, uint.MaxValue));
    }

    private static void SetText(EventField field, ReadOnlySpan<byte> value, EventDraft draft)
    {
        if (!value.IsEmpty && !draft.Has(field)) draft.SetText(field, value);
    }
}
