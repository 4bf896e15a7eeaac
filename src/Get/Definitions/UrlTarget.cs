using Massif.Events;
using Massif.Get.Parsers;

namespace Massif.Get.Definitions;

/// <summary>
/// A URL (RFC 3986): <c>http://www.example.org:8080/a?b=c</c>, only <c>/a?b=c</c>, or <c>www.example.org:443</c> as in a request CONNECT.
/// The whole goes to <c>labels.url</c>, its parts to <c>url.domain</c>, <c>url.path</c> and <c>url.query</c>.
/// </summary>
internal sealed class UrlTarget : FieldTarget
{
    public override IEnumerable<string> Fields =>
        ["labels.url", .. new[] { EventField.UrlDomain, EventField.UrlPath, EventField.UrlQuery }.Select(FieldNames.NameOf)];

    public override void Set(ReadOnlySpan<byte> value, scoped in ReceiveContext context, EventDraft draft)
    {
        draft.AddAttribute("url"u8, value);
        var scheme = value.IndexOf("://"u8);
        var rest = scheme < 0 || value[..scheme].ContainsAny((byte)'/', (byte)'?') ? value : value[(scheme + 3)..];
        var end = rest.IndexOfAny((byte)'/', (byte)'?', (byte)'#');
        var host = UriParts.HostOf(end < 0 ? rest : rest[..end]);
        if (!host.IsEmpty) draft.SetText(EventField.UrlDomain, host);
        if (end < 0) return;
        rest = rest[end..];
        if (rest.IndexOf((byte)'#') is >= 0 and var fragment) rest = rest[..fragment];
        var query = rest.IndexOf((byte)'?');
        if (query != 0 && !rest.IsEmpty) draft.SetText(EventField.UrlPath, query < 0 ? rest : rest[..query]);
        if (query >= 0 && query + 1 < rest.Length) draft.SetText(EventField.UrlQuery, rest[(query + 1)..]);
    }
}
