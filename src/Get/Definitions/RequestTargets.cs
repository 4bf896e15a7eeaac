using System.Buffers;
using Massif.Events;
using Massif.Get.Parsers;

namespace Massif.Get.Definitions;

/// <summary>The target of an HTTP request (RFC 9112 section 3.2): <c>/a?b=c</c>, or <c>https://www.example.org/a?b=c</c>.</summary>
/// <remarks>Both forms give the same path and query, so a client cannot evade a rule by sending an absolute URL.</remarks>
internal sealed class UriTarget : FieldTarget
{
    public override IEnumerable<string> Fields =>
        new[] { EventField.UrlDomain, EventField.UrlPath, EventField.UrlQuery }.Select(FieldNames.NameOf);

    public override void Set(ReadOnlySpan<byte> value, scoped in ReceiveContext context, EventDraft draft)
    {
        var uri = new UriParts(value);
        if (!uri.Host.IsEmpty && !draft.Has(EventField.UrlDomain)) draft.SetText(EventField.UrlDomain, uri.Host);
        if (!uri.Path.IsEmpty) draft.SetText(EventField.UrlPath, uri.Path);
        if (!uri.Query.IsEmpty) draft.SetText(EventField.UrlQuery, uri.Query);
    }
}

/// <summary>An HTTP request line: <c>GET /a?b=c HTTP/1.1</c>. A malformed or truncated one is kept in <c>labels.request</c>.</summary>
internal sealed class RequestTarget : FieldTarget
{
    private readonly UriTarget _uri = new();

    public override IEnumerable<string> Fields => ["http.request.method", "labels.request", .. _uri.Fields];

    public override void Set(ReadOnlySpan<byte> value, scoped in ReceiveContext context, EventDraft draft)
    {
        var space = value.IndexOf((byte)' ');
        var target = space < 0 ? [] : value[(space + 1)..].TrimStart((byte)' ');
        if (target.IndexOf(" HTTP/"u8) is > 0 and var version)
        {
            target = target[..version].TrimEnd((byte)' ');
        }
        else
        {
            draft.AddAttribute("request"u8, value);
            var hasTarget = target.StartsWith("/"u8) || UriParts.SchemeLength(target) > 0;
            if (!hasTarget || value[..space].ContainsAnyExceptInRange((byte)'A', (byte)'Z')) return;
        }

        draft.SetText(EventField.HttpMethod, value[..space]);
        _uri.Set(target, context, draft);
    }
}

/// <summary>A comma-separated address list from <c>X-Forwarded-For</c>. The client can choose it, so it only becomes a label.</summary>
internal sealed class ForwardedForTarget : FieldTarget
{
    private static readonly SearchValues<byte> ListBytes = SearchValues.Create("0123456789abcdefABCDEF.:, unkow"u8); // Also "unknown".

    public override IEnumerable<string> Fields => ["labels.forwarded_for"];

    public override bool Accepts(ReadOnlySpan<byte> value) =>
        value.Length <= CheckedBytesMax && !value.ContainsAnyExcept(ListBytes) && value.ContainsAny((byte)'.', (byte)':');

    public override void Set(ReadOnlySpan<byte> value, scoped in ReceiveContext context, EventDraft draft) =>
        draft.AddAttribute("forwarded_for"u8, value);
}
