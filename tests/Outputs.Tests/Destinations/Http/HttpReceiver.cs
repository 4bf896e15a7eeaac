using System.Collections.Concurrent;
using System.IO.Compression;
using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Massif.Outputs.Tests.Destinations.Http;

/// <summary>A request as the receiver got it, with its body unpacked.</summary>
internal sealed record Request(string Method, string Path, string Body, IReadOnlyDictionary<string, string> Headers);

/// <summary>An answer; null in place of one closes the connection.</summary>
internal sealed record Reply(int Status, string Body = "", string? RetryAfter = null, string? LoginReason = null);

/// <summary>An HTTP server of a test on loopback.</summary>
internal sealed class HttpReceiver : IAsyncDisposable
{
    private readonly WebApplication _web;

    private HttpReceiver(WebApplication web) => _web = web;

    /// <summary>Gets all requests in their order.</summary>
    public ConcurrentQueue<Request> Requests { get; } = new();

    /// <summary>Gets the address.</summary>
    public Uri Url => new(_web.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.Single());

    /// <summary>Starts a server that answers each request with a function.</summary>
    public static Task<HttpReceiver> StartAsync(Func<Request, Reply?> answer, X509Certificate2? certificate = null) =>
        StartAsync((request, _) => Task.FromResult(answer(request)), certificate);

    /// <summary>Starts a server that can also write to the connection itself.</summary>
    public static async Task<HttpReceiver> StartAsync(Func<Request, HttpContext, Task<Reply?>> answer, X509Certificate2? certificate = null)
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(options => options.Listen(OwnAddress.AnyPort, listen =>
        {
            if (certificate is not null) listen.UseHttps(certificate);
        }));
        if (certificate is not null) builder.WebHost.UseKestrelHttpsConfiguration();
        var receiver = new HttpReceiver(builder.Build());
        receiver._web.Run(context => receiver.AnswerAsync(context, answer));
        await receiver._web.StartAsync();
        return receiver;
    }

    /// <summary>Returns a certificate that signs itself, and writes it to a file as an authority.</summary>
    public static X509Certificate2 Certificate(string caFile, IPAddress? address, int days = 1)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=receiver", key, HashAlgorithmName.SHA256);
        if (address is not null)
        {
            var names = new SubjectAlternativeNameBuilder();
            names.AddIpAddress(address);
            request.CertificateExtensions.Add(names.Build());
        }

        var certificate = request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-10), DateTimeOffset.UtcNow.AddDays(days));
        File.WriteAllText(caFile, certificate.ExportCertificatePem());
        return certificate;
    }

    public async ValueTask DisposeAsync() => await _web.DisposeAsync();

    private async Task AnswerAsync(HttpContext context, Func<Request, HttpContext, Task<Reply?>> answer)
    {
        var isPacked = context.Request.Headers.ContentEncoding == "gzip";
        await using var body = isPacked ? new GZipStream(context.Request.Body, CompressionMode.Decompress) : context.Request.Body;
        using var reader = new StreamReader(body, Encoding.UTF8);
        var headers = context.Request.Headers.ToDictionary(
            header => header.Key, header => header.Value.ToString(), StringComparer.OrdinalIgnoreCase);
        var request = new Request(
            context.Request.Method,
            context.Request.Path + context.Request.QueryString,
            await reader.ReadToEndAsync(),
            headers);
        Requests.Enqueue(request);
        if (await answer(request, context) is not { } reply)
        {
            context.Abort();
            return;
        }

        if (context.Response.HasStarted) return;
        context.Response.StatusCode = reply.Status;
        if (reply.RetryAfter is { } pause) context.Response.Headers.RetryAfter = pause;
        if (reply.LoginReason is { } reason) context.Response.Headers["X-Seraph-LoginReason"] = reason;

        // With the status 204, even an empty write throws, and Kestrel then closes the connection under the next request.
        if (reply.Body.Length > 0) await context.Response.WriteAsync(reply.Body);
    }
}
