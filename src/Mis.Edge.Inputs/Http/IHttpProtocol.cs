using Massif.Get.Records;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Edge.Inputs.Http;

/// <summary>A protocol over HTTP: which paths it has, what a body means, and what the answers look like.</summary>
internal interface IHttpProtocol
{
    /// <summary>Gets its paths, in lower case and without a slash at the end.</summary>
    IReadOnlyList<string> Paths { get; }

    /// <summary>Gets whether the request has a body with messages.</summary>
    bool HasEvents => true;

    /// <summary>Gets the error of each item that <see cref="Read"/> has left out, and that the answer reports.</summary>
    IEnumerable<string> Rejected => [];

    /// <summary>Returns why the method or path is refused; null if it is not.</summary>
    Refusal? Check(HttpRequest request) => HttpMethods.IsPost(request.Method) ? null : Refusal.WrongMethod;

    /// <summary>Removes the protocol's own framing or compression from a body.</summary>
    Task<ReadOnlyMemory<byte>> UnwrapAsync(HttpRequest request, ReadOnlyMemory<byte> body, BodyMemory.Share memory) =>
        Task.FromResult(body);

    /// <summary>Returns the messages in a body, one by one.</summary>
    /// <exception cref="MalformedRecordException">The body has a mistake; the messages before it were returned.</exception>
    /// <exception cref="RefusedRequestException">The body is of another kind.</exception>
    IEnumerable<SentRecord> Read(HttpRequest request, ReadOnlyMemory<byte> body);

    /// <summary>Answers that all messages are durable.</summary>
    Task AcceptAsync(HttpContext context, int count)
    {
        context.Response.ContentType = "application/json";
        return context.Response.WriteAsync($"{{\"accepted\":{count}}}\n");
    }

    /// <summary>Says why a request is refused. The status is set already.</summary>
    /// <param name="context">The request.</param>
    /// <param name="refusal">The reason.</param>
    /// <param name="number">The number of the message with the mistake, from 0; null if it is not one message.</param>
    Task RefuseAsync(HttpContext context, Refusal refusal, int? number)
    {
        context.Response.ContentType = "text/plain; charset=utf-8";
        return context.Response.WriteAsync(refusal.Text + "\n");
    }
}

/// <summary>The protocols of the listener. To add one, add a class and a line here.</summary>
internal static class Protocols
{
    private static readonly Dictionary<string, IHttpProtocol> ByPath =
        new IHttpProtocol[] { new LineProtocol(), new HecProtocol(), new OtlpProtocol(), new IdmefProtocol(), new LokiProtocol() }
            .SelectMany(protocol => protocol.Paths.Select(path => (path, protocol)))
            .ToDictionary(one => one.path, one => one.protocol, StringComparer.OrdinalIgnoreCase);

    /// <summary>Gets the main paths, for a sender that uses another one.</summary>
    public static IReadOnlyList<string> Paths { get; } = [.. ByPath.Values.Distinct().Select(protocol => protocol.Paths[0]), "/_bulk"];

    /// <summary>Returns the protocol of a request; null if there is none. Those with a result for each item are created for it.</summary>
    public static IHttpProtocol? Of(HttpRequest request, string path)
    {
        if (HttpProtocol.IsHttp2(request.Protocol) && request.ContentType is GrpcProtocol.MediaType or GrpcProtocol.MediaType + "+proto")
            return new GrpcProtocol();
        var known = ByPath.GetValueOrDefault(path.Length > 1 ? path.TrimEnd('/') : path);
        return known is null || path == "/" ? ElasticsearchProtocol.Of(request) ?? known : known;
    }
}
