using System.Text.RegularExpressions;
using Massif.Configuration;

namespace Massif.Mis.Edge.Settings;

/// <summary>A service whose definition is in <c>node.yaml</c>.</summary>
internal static partial class CustomDefinition
{
    private const string HeaderForm = "the name of a header";
    private const int IdsMax = 8;

    public static PollerOptions Read(string name, YamlMap entry)
    {
        var url = CollectorOptions.ReadUrl(entry, "url");
        if (url?.OriginalString.Contains(FeedOptions.Since, StringComparison.Ordinal) == false)
            entry.Error("url", $"lacks {FeedOptions.Since}, which stands for the time from which records are requested");
        var feed = new FeedOptions("records", url?.OriginalString ?? "")
        {
            TimeFormat = entry.Enum<RequestTimeFormat>("time_format", RequestTimeFormat.Iso),
            Records = entry.Text("records", ""),
            MayOmitRecords = entry.Flag("records_optional", false),
            Ids = ReadIds(entry),
            Time = entry.Text("time", ""),
            Next = ReadNext(entry.Map("next", required: false)),
            HasCursor = entry.Flag("cursor", false),
        };
        if (feed.HasCursor && feed.Request.Contains(FeedOptions.Until, StringComparison.Ordinal))
            entry.Error("cursor", $"cannot be used together with {FeedOptions.Until}, because a cursor has no end");
        var options = new PollerOptions(name, url ?? PollerOptions.NoUrl, ReadCredentials(entry), [feed])
        {
            App = entry.Text("app", ""),
            Headers = ReadHeaders(entry.Map("headers", required: false)),
        };
        return options.WithCommonKeys(entry);
    }

    private static List<string> ReadIds(YamlMap entry)
    {
        if (!entry.HasList("id")) return entry.Text("id", "") is { Length: > 0 } only ? [only] : [];
        var items = entry.List("id", 1, IdsMax);
        foreach (var item in items.Where(item => item is not YamlScalar)) entry.Error(item, $"is {item.Kind}", "the name of a field");
        return [.. items.OfType<YamlScalar>().Select(item => item.Text)];
    }

    private static NextPage ReadNext(YamlMap? map)
    {
        if (map is null) return new(NextPageKind.Link);
        NextPage[] forms =
        [
            new(NextPageKind.Header, map.Text("header", "", HeaderName(), HeaderForm)),
            new(NextPageKind.Url, map.Text("url", "")),
            new(NextPageKind.Token, map.Text("token", ""), map.Text("parameter", map.Has("token") ? null : "")),
        ];
        map.End();
        var given = Array.FindAll(forms, form => form.Source.Length > 0);
        if (given.Length != 1) map.Error(map, "must have exactly one of header, url and token");
        return given.FirstOrDefault() ?? forms[0];
    }

    private static PollerCredentials ReadCredentials(YamlMap entry)
    {
        var file = CollectorOptions.ReadPath(entry, "token_file", required: !entry.Has("oauth"));
        var header = entry.Text("token_header", "Authorization", HeaderName(), HeaderForm);
        var scheme = entry.Text("token_scheme", entry.Has("token_header") ? "" : "Bearer", HeaderName(), "one word");
        if (entry.Map("oauth", required: false) is not { } map) return new FixedToken(file ?? "", scheme, header);
        foreach (var key in ((string[])["token_file", "token_header", "token_scheme"]).Where(entry.Has))
            entry.Error(key, "cannot be used together with oauth");
        var client = new OAuthClient(
            CollectorOptions.ReadUrl(map, "token_url") ?? PollerOptions.NoUrl,
            map.Text("client_id"),
            CollectorOptions.ReadPath(map, "client_secret_file") ?? "",
            map.Value("scope", text => text, "a text", required: false),
            map.Flag("basic", false));
        map.End();
        return client;
    }

    private static Dictionary<string, string> ReadHeaders(YamlMap? map)
    {
        var headers = new Dictionary<string, string>(StringComparer.OrdinalIgnoreCase);
        if (map is null) return headers;
        foreach (var name in map.Entries.Keys)
        {
            if (!HeaderName().IsMatch(name)) map.Error(name, "is not the name of a header");
            else if (name.Equals("Authorization", StringComparison.OrdinalIgnoreCase)) map.Error(name, "is a secret; use token_file");
            else headers[name] = map.Text(name, pattern: HeaderValue(), allowed: "printable ASCII characters");
        }

        return headers;
    }

    [GeneratedRegex(@"^[A-Za-z][A-Za-z0-9_-]{0,63}\z")]
    private static partial Regex HeaderName();

    [GeneratedRegex(@"^[ -~]{1,1024}\z")]
    private static partial Regex HeaderValue();
}
