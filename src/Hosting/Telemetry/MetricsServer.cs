using System.Globalization;
using System.Net;
using Massif.Telemetry;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace Massif.Hosting;

/// <summary>The health of a node.</summary>
/// <param name="Ready">Whether it works at the moment.</param>
/// <param name="Reason">Why it does not work, in one line; <c>ok</c> if it does.</param>
public readonly record struct NodeHealth(bool Ready, string Reason)
{
    /// <summary>Gets what should be repaired although the node works, in one line; null for nothing.</summary>
    public string? Warning { get; init; }
}

/// <summary>Provides metrics and health. The host of the node answers both queries in one of its turns.</summary>
public interface ITelemetrySource
{
    /// <summary>Returns the current values of all metrics.</summary>
    ValueTask<IReadOnlyList<Metric>> CollectAsync(CancellationToken cancel);

    /// <summary>Returns the health of the node.</summary>
    ValueTask<NodeHealth> CheckAsync(CancellationToken cancel);

    /// <summary>Returns another page of this node; null if there is none with this path.</summary>
    /// <exception cref="IOException">The page is temporarily unavailable.</exception>
    ValueTask<byte[]?> ReadPageAsync(string path, CancellationToken cancel) => new((byte[]?)null);

    /// <summary>Returns the media type of such a page.</summary>
    string MediaTypeOf(string path) => "application/json";
}

/// <summary>Limits of a <see cref="MetricsServer"/>.</summary>
public sealed record MetricsServerLimits
{
    internal bool IsMonitor { get; init; }

    /// <summary>Gets how long the host may take to answer. Default 2 s; a turn takes milliseconds.</summary>
    public TimeSpan AnswerTimeout { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>Gets the time limit for the first byte of a request, and for the rest after that. Default 5 s.</summary>
    public TimeSpan RequestTimeout { get; init; } = TimeSpan.FromSeconds(5);
}

/// <summary>Answers <c>/metrics</c>, <c>/healthz</c> and <c>/readyz</c> over plain HTTP.</summary>
/// <remarks>
/// It has no authentication. <c>/healthz</c> reports whether the host answers; a supervisor can
/// restart a node that does not. <c>/readyz</c> also reports whether the node works.
/// </remarks>
public sealed class MetricsServer : IAsyncDisposable
{
    /// <summary>
    /// Header of the answers about health, with the id of the process that answers. So the program that started a node can tell its answer
    /// from that of another program at the same address.
    /// </summary>
    public const string ProcessHeader = "Massif-Process";

    private const int RequestBytesMax = 16 * 1024; // A scraper sends a few hundred bytes.

    /// <summary>Largest number of connections. Above it, the oldest one that has sent nothing is closed.</summary>
    public const int ConnectionsMax = 64;

    private readonly WebApplication _web;
    private readonly ConnectionLimiter _limiter;

    private MetricsServer(WebApplication web, ConnectionLimiter limiter) => (_web, _limiter) = (web, limiter);

    /// <summary>Gets how many connections were closed to make room for others.</summary>
    public long Evicted => _limiter.Evicted;

    /// <summary>Gets the address on which it listens, with the actual port.</summary>
    public IPEndPoint Endpoint
    {
        get
        {
            var addresses = _web.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!;
            return IPEndPoint.Parse(new Uri(addresses.Addresses.Single()).Authority);
        }
    }

    /// <summary>Starts the server.</summary>
    /// <param name="endpoint">The address to listen on.</param>
    /// <param name="source">Provides the answers.</param>
    /// <param name="limits">Time limits; null for the defaults.</param>
    /// <param name="cancel">Ends the attempt.</param>
    /// <exception cref="IOException">The address cannot be used, for example because another program uses the port.</exception>
    public static async Task<MetricsServer> StartAsync(
        IPEndPoint endpoint, ITelemetrySource source, MetricsServerLimits? limits = null, CancellationToken cancel = default)
    {
        limits ??= new();
        var limiter = new ConnectionLimiter(ConnectionsMax, ConnectionsMax, limits.RequestTimeout);
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(options =>
        {
            options.AddServerHeader = false;
            options.Limits.MaxRequestBodySize = 0;
            options.Limits.MaxRequestHeadersTotalSize = RequestBytesMax; // Kestrel requires a buffer that is large enough for all headers.
            options.Limits.MaxRequestBufferSize = RequestBytesMax;
            options.Limits.RequestHeadersTimeout = limits.RequestTimeout;
            options.Listen(endpoint, limiter.Guard);
        });
        var web = builder.Build();
        web.Run(context => AnswerAsync(context, source, limits));
        try
        {
            await web.StartAsync(cancel);
            return new(web, limiter);
        }
        catch (Exception failure) when (ListenFailure.Is(failure))
        {
            await web.DisposeAsync();
            throw ListenFailure.Of(limits.IsMonitor ? "monitor_listen" : "http.listen", endpoint, failure);
        }
    }

    /// <summary>Starts a server for other machines, without the source's other pages.</summary>
    public static async Task<IAsyncDisposable> StartMonitorAsync(IPEndPoint endpoint, ITelemetrySource source) =>
        await StartAsync(endpoint, source, new() { IsMonitor = true });

    /// <inheritdoc />
    public ValueTask DisposeAsync() => _web.DisposeAsync();

    private static async Task AnswerAsync(HttpContext context, ITelemetrySource source, MetricsServerLimits limits)
    {
        using var cancel = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted);
        cancel.CancelAfter(limits.AnswerTimeout);
        // An idle keep-alive connection counts as unauthenticated and could be closed exactly when the next scrape begins.
        context.Response.Headers.Connection = "close";
        try
        {
            var path = context.Request.Path.Value;
            if (!HttpMethods.IsGet(context.Request.Method))
                await WriteAsync(context, StatusCodes.Status405MethodNotAllowed, "method not allowed: use GET\n");
            else if (path == "/metrics")
                await WriteMetricsAsync(context, await source.CollectAsync(cancel.Token).AsTask().WaitAsync(cancel.Token));
            else if (path is "/healthz" or "/readyz")
                await WriteHealthAsync(context, await CheckAsync(context.Request, source, cancel.Token).WaitAsync(cancel.Token), path);
            else if (!limits.IsMonitor
                && await source.ReadPageAsync(path ?? "", cancel.Token).AsTask().WaitAsync(cancel.Token) is { } page)
                await WritePageAsync(context, page, source.MediaTypeOf(path ?? ""));
            else
                await WriteAsync(context, StatusCodes.Status404NotFound, "not found: use /metrics, /healthz or /readyz\n");
        }
        catch (OperationCanceledException) when (!context.RequestAborted.IsCancellationRequested)
        {
            await WriteAsync(context, StatusCodes.Status503ServiceUnavailable, "the node's main loop is not responding\n");
        }
        catch (IOException) when (!context.Response.HasStarted)
        {
            await WriteAsync(context, StatusCodes.Status503ServiceUnavailable, "temporarily unavailable\n");
        }
    }

    // A core without its votes still serves searches, but a disruption budget must count it as down.
    private static async Task<NodeHealth> CheckAsync(HttpRequest request, ITelemetrySource source, CancellationToken cancel)
    {
        var health = await source.CheckAsync(cancel);
        var isLost = health.Ready && request.Query.ContainsKey("voting")
            && (await source.CollectAsync(cancel)).Any(metric => metric is { Name: "massif_replica_votes_lost", Samples: [{ Value: 1 }] });
        return isLost ? new(false, "this core has lost its votes; run: massif domain rotate") : health;
    }

    private static Task WriteMetricsAsync(HttpContext context, IReadOnlyList<Metric> metrics)
    {
        context.Response.ContentType = PrometheusText.ContentType;
        return context.Response.WriteAsync(PrometheusText.Write(metrics));
    }

    private static Task WritePageAsync(HttpContext context, byte[] page, string mediaType)
    {
        context.Response.ContentType = mediaType;
        context.Response.Headers.CacheControl = "no-store"; // Even a tile of the ledger can change, after a recovery.
        return context.Response.Body.WriteAsync(page).AsTask();
    }

    private static Task WriteHealthAsync(HttpContext context, NodeHealth health, string path)
    {
        var good = health.Ready || path == "/healthz";
        context.Response.Headers[ProcessHeader] = Environment.ProcessId.ToString(CultureInfo.InvariantCulture);
        var warning = health.Warning is { } text ? $"WARNING: {text}\n" : "";
        return WriteAsync(
            context, good ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable, $"{health.Reason}\n{warning}");
    }

    private static Task WriteAsync(HttpContext context, int status, string text)
    {
        context.Response.StatusCode = status;
        context.Response.ContentType = "text/plain; charset=utf-8";
        return context.Response.WriteAsync(text);
    }
}
