using System.Collections.Concurrent;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Threading.Channels;
using Massif.Configuration;
using Massif.Domain;
using Massif.Mis.Edge.Settings;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using NSec.Cryptography;

namespace Massif.Mis.Edge.Tests.Inputs.Kubernetes;

/// <summary>A kubelet's directory, and an API server that lists one pod per page.</summary>
internal sealed class PodFixture : IAsyncDisposable
{
    public const string Time = "2026-12-01T10:00:00.123456789Z";

    private readonly Key _key = Key.Create(SignatureAlgorithm.Ed25519);
    private WebApplication? _server;
    private Channel<string> _watch = Channel.CreateUnbounded<string>();

    public TemporaryDirectory Home { get; } = new();

    public MessageSink Sink { get; } = new();

    public string[] Pods { get; set; } = [];

    public ConcurrentQueue<string> Watches { get; } = [];

    public ConcurrentQueue<string> Lists { get; } = [];

    public bool IsRestored { get; set; }

    public static string Cri(params string[] lines) => string.Concat(lines.Select(line => $"{Time} stdout F {line}\n"));

    public static string Pod(string name, string status = "", string meta = "") => $$$"""
        {'metadata':{'namespace':'shop','name':'{{{name}}}','uid':'u-{{{name}}}','resourceVersion':'8'{{{meta}}}},
        'spec':{'nodeName':'n1','containers':[{'name':'app','image':'r.example/nginx:1'}]},
        'status':{'containerStatuses':[{'name':'app'{{{status}}}}]}}
        """.ReplaceLineEndings("").Replace('\'', '"');

    public string Append(string file, string text, string pod = "web_u-web")
    {
        var path = Path.Combine(Directory.CreateDirectory(Home[$"pods/shop_{pod}/app"]).FullName, file);
        File.AppendAllText(path, text);
        return path;
    }

    public KubernetesOptions Options(string more = "")
    {
        var (errors, api) = (new ConfigErrors(), _server is null ? "false" : $"{{url: '{_server.Urls.Single()}', token_file: token}}");
        var map = YamlDocument.Parse(Home["node.yaml"], $"directory: pods\nnode: n1\napi: {api}\n{more}", errors)!;
        var options = KubernetesOptions.Read("pods", map);
        map.End();
        Assert.Empty(errors.Items);
        return options;
    }

    public RunningInput Start(string more = "") =>
        new(Options(more), Sink, Home["state"], sign: record => SignedRecord.Sign(record, "test", "edge1", _key));

    public async Task<string[]> LinesAsync(int count) =>
        [.. (await Sink.WaitAsync(count)).Select(text => text[$"{Time} stdout F ".Length..])];

    public List<ContainerRecord> Records() => [.. Sink.Messages.Select(one =>
        new SignedRecord(Encoding.UTF8.GetString(one.Bytes), Encoding.UTF8.GetString(one.Known!.Labels[0].Value.Span)).Verify())];

    public void Send(string type, string item) => _watch.Writer.TryWrite($"{{\"type\":\"{type}\",\"object\":{item}}}\n");

    public void EndWatch() => _watch.Writer.Complete();

    public Task WatchAsync(int count) => Wait.UntilAsync(() => Watches.Count >= count);

    public Task ServeAsync(string token = "valid", X509Certificate2? certificate = null)
    {
        Home.Write("token", token);
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseKestrelHttpsConfiguration().ConfigureKestrel(kestrel =>
            kestrel.Listen(System.Net.IPAddress.Loopback, 0, port => _ = certificate is null ? port : port.UseHttps(certificate)));
        (_server = builder.Build()).Run(RespondAsync);
        return _server.StartAsync();
    }

    public async ValueTask DisposeAsync()
    {
        if (_server is not null) await _server.DisposeAsync();
        _key.Dispose();
        Home.Dispose();
    }

    private async Task RespondAsync(HttpContext http)
    {
        if (http.Request.Headers.Authorization != "Bearer valid")
        {
            http.Response.StatusCode = 401;
        }
        else if (http.Request.Query.ContainsKey("watch"))
        {
            var watch = _watch = Channel.CreateUnbounded<string>();
            Watches.Enqueue(http.Request.QueryString.Value!);
            await http.Response.Body.FlushAsync();
            await foreach (var line in watch.Reader.ReadAllAsync(http.RequestAborted)) await http.Response.WriteAsync(line);
        }
        else if (IsRestored && http.Request.Query["resourceVersionMatch"] == "NotOlderThan")
        {
            http.Response.StatusCode = 504;
            await http.Response.WriteAsync("""{"message":"Timeout: Too large resource version: 7, current: 3","code":504}""");
        }
        else
        {
            Lists.Enqueue(http.Request.QueryString.Value!);
            var page = http.Request.Query["continue"].ToString().Length;
            var next = page + 1 < Pods.Length ? new string('+', page + 1) : "";
            await http.Response.WriteAsync(
                $$"""{"metadata":{"resourceVersion":"7","continue":"{{next}}"},"items":[{{Pods.ElementAtOrDefault(page)}}]}""");
        }
    }
}
