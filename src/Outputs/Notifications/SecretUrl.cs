using Massif.Configuration;
using Massif.Contracts;
using Massif.Outputs.Destinations.Http;

namespace Massif.Outputs.Notifications;

/// <summary>The URL of a chat's webhook. It is kept in a file on the gateway, because anyone who knows it can post.</summary>
internal static class SecretUrl
{
    /// <summary>Reads the setting <c>url_file</c>.</summary>
    public static string FileOf(YamlMap map)
    {
        map.Refuse("url", "is a secret, and output settings are sent to every core: save it in a file on the gateway and set url_file");
        var file = HttpSettings.FileOf(map, "url_file");
        if (!map.Has("url_file") && !map.Has("url")) map.Error("url_file", "is missing");
        return file ?? "";
    }

    /// <summary>Reads the file, and returns a sender for its URL.</summary>
    /// <exception cref="DestinationException">A file cannot be used.</exception>
    public static HttpSender Open(string file, string? caFile, TimeProvider time, AddressLimit? limit)
    {
        var text = HttpSecrets.Read(file);
        if (!Uri.TryCreate(text, UriKind.Absolute, out var url) || text.Any(char.IsControl)
            || !(url.Scheme == Uri.UriSchemeHttps || (url.Scheme == Uri.UriSchemeHttp && url.IsLoopback)))
            throw new DestinationException($"{file} must contain an https:// URL on a single line");
        var http = new HttpSender(new(url) { CaFile = caFile, Gzip = false }, "Bearer", time, limit);
        http.Open();
        return http;
    }
}
