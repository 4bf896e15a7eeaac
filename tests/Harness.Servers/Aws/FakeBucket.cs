using System.Collections.Concurrent;
using System.Globalization;
using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using System.Xml.Linq;
using Microsoft.AspNetCore.Http;

namespace Massif.Tests.Support;

/// <summary>The bucket "logs", whose objects have the times that a test gives them.</summary>
public sealed class FakeBucket(TimeProvider time)
{
    public const string Name = "logs";

    private readonly ConcurrentDictionary<string, Stored> _objects = new();

    /// <summary>Gets the path of each request for an object.</summary>
    public ConcurrentQueue<string> Fetched { get; } = new();

    /// <summary>Gets the authorization header of the last request.</summary>
    public string Signature { get; private set; } = "";

    public int Listings { get; set; }

    /// <summary>Gets the status and the code with which requests for some keys fail.</summary>
    public ConcurrentDictionary<string, (int Status, string Code)> Errors { get; } = new();

    /// <summary>Gets or sets after how many bytes each download breaks off.</summary>
    public int BytesPerDownload { get; set; } = int.MaxValue;

    /// <summary>Gets or sets the reply to every listing; null for the true one.</summary>
    public string? Listing { get; set; }

    public static byte[] Gzip(string text)
    {
        var bytes = new MemoryStream();
        using (var gzip = new GZipStream(bytes, CompressionLevel.Optimal)) gzip.Write(Encoding.UTF8.GetBytes(text));
        return bytes.ToArray();
    }

    public void Put(string key, string text, DateTimeOffset? written = null) => Put(key, Encoding.UTF8.GetBytes(text), written);

    public void Put(string key, byte[] content, DateTimeOffset? written = null) =>
        _objects[key] = new(content, $"\"{Convert.ToHexStringLower(SHA256.HashData(content))[..30]}-1\"", written ?? time.GetUtcNow());

    internal Task RespondAsync(HttpContext context)
    {
        Signature = context.Request.Headers.Authorization.ToString();
        if (context.Request.Method == "PUT") return context.Request.Body.CopyToAsync(Stream.Null);
        if (!context.Request.Query.ContainsKey("list-type")) return SendObjectAsync(context);
        Listings++;
        return context.Response.WriteAsync(Listing ?? List(context.Request.Query).ToString());
    }

    private static Task FailAsync(HttpResponse response, int status, string code)
    {
        response.StatusCode = status;
        return response.WriteAsync($"<Error><Code>{code}</Code><Message>Rejected.</Message></Error>");
    }

    private XElement List(IQueryCollection query)
    {
        var after = $"{query["continuation-token"]}{query["start-after"]}";
        var count = int.Parse(query["max-keys"]!, CultureInfo.InvariantCulture);
        var keys = _objects.Keys
            .Where(key => key.StartsWith($"{query["prefix"]}", StringComparison.Ordinal) && string.CompareOrdinal(key, after) > 0)
            .Order(StringComparer.Ordinal).Take(count + 1).ToList();
        return new(
            "ListBucketResult",
            new XElement("IsTruncated", keys.Count > count),
            keys.Count > count ? new XElement("NextContinuationToken", keys[count - 1]) : null,
            keys.Take(count).Select(key => new XElement(
                "Contents",
                new XElement("Key", key),
                new XElement("LastModified", _objects[key].Written.UtcDateTime),
                new XElement("ETag", _objects[key].Tag),
                new XElement("Size", _objects[key].Content.Length))));
    }

    private Task SendObjectAsync(HttpContext context)
    {
        var (request, response) = (context.Request, context.Response);
        Fetched.Enqueue(request.Path.Value!);
        var key = request.Path.Value![$"/{Name}/".Length..];
        if (Errors.TryGetValue(key, out var error)) return FailAsync(response, error.Status, error.Code);
        if (!_objects.TryGetValue(key, out var stored)) return FailAsync(response, 404, "NoSuchKey");
        if (request.Headers.IfMatch is [{ } wanted] && wanted != stored.Tag) return FailAsync(response, 412, "PreconditionFailed");
        var from = (int)(request.GetTypedHeaders().Range?.Ranges.Single().From ?? 0);
        var rest = stored.Content.AsMemory(from);
        response.StatusCode = from > 0 ? 206 : 200;
        response.Headers.ETag = stored.Tag;
        response.GetTypedHeaders().LastModified = stored.Written;
        response.ContentLength = rest.Length;
        return response.Body.WriteAsync(rest[..Math.Min(rest.Length, BytesPerDownload)]).AsTask();
    }

    private sealed record Stored(byte[] Content, string Tag, DateTimeOffset Written);
}
