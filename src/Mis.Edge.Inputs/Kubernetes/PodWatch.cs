using System.Buffers;
using System.Collections.Concurrent;
using System.IO.Pipelines;
using System.Net;
using System.Security.Cryptography;
using System.Text.Json;
using System.Text.Json.Nodes;
using Massif.Domain;
using Massif.Events;
using Massif.Mis.Edge.Settings;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Inputs.Kubernetes;

/// <summary>Lists the pods of a node, or of the cluster if the name is empty, and follows their changes. Failures are retried.</summary>
internal abstract partial class PodWatch(KubernetesOptions options, InputContext context, string node)
{
    public const int MaxResponseBytes = 64 * 1024 * 1024; // A page has 32 pods, and etcd allows 1.5 MiB for each.

    private static readonly TimeSpan ResponseTimeout = TimeSpan.FromSeconds(20), WatchTimeout = TimeSpan.FromSeconds(90);

    public string? Error { get; private set; }

    public long Failures { get; private set; }

    protected KubernetesOptions Options => options;

    protected InputContext Context => context;

    /// <summary>Gets or sets the resource version up to which changes were applied; null if a list is needed.</summary>
    protected string? Version { get; set; }

    private string Selector => node.Length > 0 ? $"&fieldSelector=spec.nodeName%3D{Uri.EscapeDataString(node)}" : "";

    public virtual async Task RunAsync(CancellationToken cancel)
    {
        for (var seconds = 1; !cancel.IsCancellationRequested; seconds = Error is null ? 1 : Math.Min(2 * seconds, 30))
        {
            try
            {
                using var handler = ClusterTrust.CreateHandler(options.Api!.CaFile);
                using var http = new HttpClient(handler) { Timeout = ResponseTimeout, MaxResponseContentBufferSize = MaxResponseBytes };
                if (Version is null) await ListAsync(http, cancel);
                else if (node.Length == 0 || Error is not null) await CheckVersionAsync(http, cancel);
                await WatchAsync(http, cancel);
            }
            catch (HttpRequestException expired) when (expired.StatusCode == HttpStatusCode.Gone)
            {
                Version = null;
            }
            catch (Exception failure) when (failure is not OutOfMemoryException)
            {
                if (cancel.IsCancellationRequested) return;
                var reason = failure is OperationCanceledException ? "timed out" : EventText.Printable(failure.GetBaseException().Message);
                var error = $"cannot read pods from the Kubernetes API server {options.Api!.Url}: {reason}";
                if (error != Error) KubernetesInput.LogFailure(context.Logger, options.Name, error);
                (Error, Failures) = (error, Failures + 1);
            }

            var pause = TimeSpan.FromMilliseconds(seconds * RandomNumberGenerator.GetInt32(250, 1000)); // All nodes fail together.
            await Task.Delay(pause, context.Time, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>The server has begun to send a list, if <see cref="Version"/> is null, or else changes.</summary>
    protected abstract Task BeginAsync();

    protected abstract Task ApplyAsync(Pod pod, bool isDeleted);

    /// <summary>The server has completed its response, which for a watch takes a minute.</summary>
    protected virtual Task EndAsync() => Task.CompletedTask;

    private async Task ListAsync(HttpClient http, CancellationToken cancel)
    {
        for (var next = ""; Version is null;)
        {
            // Only the server's cache has an index of nodes.
            var from = next.Length == 0 && node.Length > 0 ? "resourceVersion=0" : $"continue={Uri.EscapeDataString(next)}";
            using var response = await GetAsync(http, $"limit=32&{from}{Selector}", cancel);
            var page = JsonNode.Parse(await response.Content.ReadAsByteArrayAsync(cancel));
            var version = (string?)page?["metadata"]?["resourceVersion"] ?? throw new JsonException("the response is not a list of pods");
            if (next.Length == 0) await BeginAsync();
            foreach (var pod in page!["items"]?.AsArray() ?? []) await ApplyAsync(Pod.Parse(pod, options.Labels), isDeleted: false);
            if ((next = (string?)page["metadata"]!["continue"] ?? "").Length > 0) continue;
            await EndAsync();
            Version = version;
        }
    }

    private async Task WatchAsync(HttpClient http, CancellationToken cancel)
    {
        var query = $"watch=true&allowWatchBookmarks=true&timeoutSeconds=60&resourceVersion={Uri.EscapeDataString(Version!)}";
        var start = Version;
        using var response = await GetAsync(http, query + Selector, cancel);
        if (Error is not null) LogRecovery(context.Logger, options.Name);
        Error = null;
        await BeginAsync();
        var reader = PipeReader.Create(await response.Content.ReadAsStreamAsync(cancel), new(bufferSize: 64 * 1024));
        for (var isOver = false; !isOver;)
        {
            var read = await reader.ReadAsync(cancel).AsTask().WaitAsync(WatchTimeout, context.Time, cancel);
            (var rest, isOver) = (read.Buffer, read.IsCompleted);
            for (; rest.PositionOf((byte)'\n') is { } end; rest = rest.Slice(end).Slice(1))
            {
                var (change, version) = (JsonNode.Parse(rest.Slice(0, end).ToArray()), Version);
                var (type, item) = ((string?)change?["type"], change?["object"]);
                if (type == "ERROR") throw new HttpRequestException((string?)item?["message"], null, (HttpStatusCode?)(int?)item?["code"]);
                Version = null; // An event that fails would fail again.
                if (type != "BOOKMARK") await ApplyAsync(Pod.Parse(item, options.Labels), type == "DELETED");
                Version = (string?)item?["metadata"]?["resourceVersion"] ?? version;
            }

            if (rest.Length > (isOver ? 0 : MaxResponseBytes / 4)) throw new JsonException("an event is truncated or exceeds 16 MiB");
            reader.AdvanceTo(rest.Start, rest.End);
        }

        if (Version == start) await CheckVersionAsync(http, cancel);
        await EndAsync();
    }

    // After a restore of etcd, the server accepts a watch from a version that it has not reached, and sends nothing.
    private async Task CheckVersionAsync(HttpClient http, CancellationToken cancel) =>
        (await GetAsync(http, $"limit=1&resourceVersionMatch=NotOlderThan&resourceVersion={Uri.EscapeDataString(Version!)}", cancel))
            .Dispose();

    private async Task<HttpResponseMessage> GetAsync(HttpClient http, string query, CancellationToken cancel)
    {
        if (options.Api!.TokenFile is { } file) // The kubelet rotates it.
            http.DefaultRequestHeaders.Authorization = new("Bearer", (await File.ReadAllTextAsync(file, cancel)).Trim());
        var until = Version is null ? HttpCompletionOption.ResponseContentRead : HttpCompletionOption.ResponseHeadersRead;
        var response = await http.GetAsync(new Uri(options.Api.Url, "api/v1/pods?" + query), until, cancel);
        if (response.IsSuccessStatusCode) return response;
        using var failed = response;
        await failed.Content.LoadIntoBufferAsync(MaxResponseBytes, cancel).WaitAsync(ResponseTimeout, context.Time, cancel);
        if ((await failed.Content.ReadAsStringAsync(cancel)).Contains("Too large resource version", StringComparison.Ordinal))
            throw new HttpRequestException(null, null, HttpStatusCode.Gone);
        var advice = response.StatusCode == HttpStatusCode.Forbidden ? "; the account needs a ClusterRole with list and watch on pods" : "";
        throw new HttpRequestException($"{(int)response.StatusCode} {response.StatusCode}{advice}", null, response.StatusCode);
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "{Input}: the Kubernetes API server is available again")]
    private static partial void LogRecovery(ILogger logger, string input);
}

/// <summary>The current pods of this node.</summary>
internal sealed class PodCache(KubernetesOptions options, InputContext context) : PodWatch(options, context, options.Node)
{
    private readonly ConcurrentDictionary<string, Pod> _pods = [];
    private int _containers;

    /// <summary>Gets or sets the node of the first pod whose log was found here.</summary>
    public string? Node { get; set; }

    // By name first, because any pod can have the annotation with a static pod's UID.
    public Pod? Find(LogName log) =>
        _pods.TryGetValue(log.Key, out var pod) && (pod.Uid == log.Uid || pod.StaticUid == log.Uid) ? pod : null;

    protected override Task BeginAsync()
    {
        if (Version is not null) return Task.CompletedTask;
        _pods.Clear(); // Each log retains its pod.
        _containers = 0;
        return Task.CompletedTask;
    }

    protected override Task ApplyAsync(Pod pod, bool isDeleted)
    {
        if (_pods.TryRemove(pod.Name, out var old)) _containers -= Math.Max(1, old.Containers.Count);
        if (_containers >= KubernetesOptions.MaxContainers) throw new IOException("too many containers; set node or NODE_NAME");
        if (!isDeleted && _pods.TryAdd(pod.Name, pod)) _containers += Math.Max(1, pod.Containers.Count);
        return Task.CompletedTask;
    }
}
