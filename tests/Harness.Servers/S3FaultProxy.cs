using System.Text;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace Massif.Tests.Support;

public enum S3Fault
{
    None,
    Down,
    SlowDown,
    InvalidArgument,
    AccessDenied,
    InvalidObjectState,
    NotImplemented,
    DisabledKmsKey,
    Glacier,
    AlterBytes,
    DropLock,
    IgnoreRange,
    WrongRange,
    StallBody,
    CutBody,
    LoseResponse,
}

/// <summary>Forwards requests to <see cref="SeaweedFs"/>, with faults.</summary>
public sealed class S3FaultProxy : IAsyncDisposable
{
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false });
    private readonly WebApplication _server;
    private long _bytesRead;

    private S3FaultProxy(Uri target)
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
        {
            kestrel.Listen(OwnAddress.AnyPort);
            kestrel.Limits.MaxRequestBodySize = null;
        });
        (_server, _http.BaseAddress) = (builder.Build(), target);
        _server.Run(ForwardAsync);
    }

    public Uri Endpoint => new(_server.Urls.Single());

    /// <summary>Gets or sets the choice of a fault for each request.</summary>
    public Func<HttpRequest, S3Fault> Fault { get; set; } = _ => S3Fault.None;

    /// <summary>Gets the bytes that range reads have returned.</summary>
    public long BytesRead => Interlocked.Read(ref _bytesRead);

    public static async Task<S3FaultProxy> StartAsync(Uri target)
    {
        var proxy = new S3FaultProxy(target);
        await proxy._server.StartAsync();
        return proxy;
    }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _http.Dispose();
    }

    private static byte[] AsArchived(HttpResponse response, byte[] body)
    {
        response.Headers["x-amz-storage-class"] = "GLACIER";
        if (body.Length == 0) return body;
        response.ContentLength = null;
        return Encoding.UTF8.GetBytes(Encoding.UTF8.GetString(body).Replace(">STANDARD<", ">GLACIER<", StringComparison.Ordinal));
    }

    private async Task ForwardAsync(HttpContext context)
    {
        var fault = Fault(context.Request);
        var status = fault switch
        {
            S3Fault.InvalidArgument or S3Fault.DisabledKmsKey => 400,
            S3Fault.AccessDenied or S3Fault.InvalidObjectState => 403,
            S3Fault.NotImplemented => 501,
            S3Fault.SlowDown => 503,
            _ => 0,
        };
        if (status > 0)
        {
            context.Response.StatusCode = status;
            var code = fault == S3Fault.DisabledKmsKey ? "KMS.DisabledException" : $"{fault}";
            await context.Response.WriteAsync($"<Error><Code>{code}</Code><Message>Rejected.</Message></Error>");
            return;
        }

        var isRead = context.Request.Headers.ContainsKey("Range");
        using var response = fault == S3Fault.Down ? null : await SendAsync(context, fault);
        if (response is null || fault == S3Fault.LoseResponse)
        {
            context.Abort();
            return;
        }

        var body = await response.Content.ReadAsByteArrayAsync();
        context.Response.StatusCode = (int)response.StatusCode;
        foreach (var (name, values) in response.Headers.NonValidated.Concat(response.Content.Headers.NonValidated))
            if (name != "Transfer-Encoding") context.Response.Headers[name] = values.ToString();
        if (fault == S3Fault.Glacier) body = AsArchived(context.Response, body);
        if (body.Length == 0) return;
        if (isRead && response.IsSuccessStatusCode)
        {
            Interlocked.Add(ref _bytesRead, body.Length);
            if (fault == S3Fault.AlterBytes) body[body.Length / 2] ^= 1;
        }

        var sent = fault is S3Fault.StallBody or S3Fault.CutBody ? body.Length / 2 : body.Length;
        await context.Response.Body.WriteAsync(body.AsMemory(0, sent));
        if (fault == S3Fault.StallBody) await Task.Delay(Timeout.Infinite, context.RequestAborted);
    }

    private async Task<HttpResponseMessage> SendAsync(HttpContext context, S3Fault fault)
    {
        var headers = context.Request.Headers;
        var dropped = fault switch
        {
            S3Fault.DropLock => headers.Remove("x-amz-object-lock-mode") && headers.Remove("x-amz-object-lock-retain-until-date"),
            S3Fault.IgnoreRange or S3Fault.WrongRange => headers.Remove("Range"),
            _ => false,
        };
        if (dropped) headers.Remove("Authorization");
        if (dropped && fault == S3Fault.WrongRange) headers.Range = "bytes=1-";
        using var body = new MemoryStream();
        await context.Request.Body.CopyToAsync(body);
        using var request = new HttpRequestMessage(new(context.Request.Method), context.Features.Get<IHttpRequestFeature>()!.RawTarget);
        request.Content = new ByteArrayContent(body.ToArray());
        foreach (var (name, value) in headers)
            if (!request.Headers.TryAddWithoutValidation(name, $"{value}")) request.Content.Headers.Add(name, $"{value}");
        return await _http.SendAsync(request);
    }
}
