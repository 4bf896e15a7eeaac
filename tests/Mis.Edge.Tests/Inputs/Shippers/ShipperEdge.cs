using System.IO.Compression;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Massif.Hosting;
using Massif.Mis.Edge.Inputs.Http;
using Massif.Mis.Edge.Settings;
using Microsoft.Extensions.Time.Testing;
using static Massif.Benchmarks.ShipperBodies;

namespace Massif.Mis.Edge.Tests.Inputs.Shippers;

/// <summary>An HTTP input and a Forward input with one sink.</summary>
internal sealed class ShipperEdge : IAsyncDisposable
{
    private readonly RunningInput _http, _forward;

    public ShipperEdge(string? secret = null, Domain.TlsFiles? tls = null)
    {
        var token = secret is null ? null : new TokenSource(secret, null);
        _forward = new(new ForwardOptions("forward", Forward) { SharedKey = token, Tls = tls, RequestMebibytesMax = 8 }, Sink, "");
        _http = new(new HttpOptions("http", OwnAddress.AnyPort) { Token = token, Tls = tls, RequestMebibytesMax = 8 }, Sink, "", Time);
        Url = $"{(tls is null ? "http" : "https")}://{Http}";
    }

    public MessageSink Sink { get; } = new();

    public FakeTimeProvider Time { get; } = new();

    public HttpClient Client { get; } =
        HttpClients.Create(Wait.Hang, new HttpClientHandler { ServerCertificateCustomValidationCallback = (_, _, _, _) => true });

    public IPEndPoint Forward { get; } = new(OwnAddress.Value, OwnPort.Next());

    public IPEndPoint Http => ((HttpInput)_http.Input).EndPoint;

    public string Url { get; }

    public static string Text(ReadOnlyMemory<byte> bytes) => Encoding.UTF8.GetString(bytes.Span);

    public static byte[] Gzip(byte[] bytes)
    {
        using var packed = new MemoryStream();
        using (var gzip = new GZipStream(packed, CompressionLevel.Fastest)) gzip.Write(bytes);
        return packed.ToArray();
    }

    public string LabelsOf(int message) =>
        string.Join(' ', Sink.Messages[message].Known!.Labels.Select(label => $"{Text(label.Name)}={Text(label.Value)}"));

    public long Refused(string reason) =>
        _http.Input.Counters.Concat(_forward.Input.Counters).Where(one => one.Reason == reason).Sum(one => one.Value);

    /// <summary>Returns the status, which for gRPC is its own, and the body or the details of the status.</summary>
    public async Task<(int Status, string Text)> PostAsync((string, string, byte[]) body, string method = "POST")
    {
        using var request = Request(Url, body);
        request.Method = new(method);
        using var response = await Client.SendAsync(request);
        var headers = response.Headers.Concat(response.TrailingHeaders).ToDictionary(one => one.Key, one => one.Value.First());
        if (!headers.TryGetValue("grpc-status", out var code))
            return ((int)response.StatusCode, await response.Content.ReadAsStringAsync());
        var details = Convert.FromBase64String(headers.GetValueOrDefault("grpc-status-details-bin", ""));
        return (int.Parse(code, provider: null), Text(details) + Text(await response.Content.ReadAsByteArrayAsync()));
    }

    public async Task<NetworkStream> ConnectAsync()
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(Forward);
        return new(socket, ownsSocket: true);
    }

    /// <summary>Sends bytes on a new connection, and returns all replies.</summary>
    public async Task<byte[]> ForwardAsync(byte[] bytes)
    {
        await using var stream = await ConnectAsync();
        await stream.WriteAsync(bytes);
        stream.Socket.Shutdown(SocketShutdown.Send);
        using var replies = new MemoryStream();
        await stream.CopyToAsync(replies).WaitAsync(Wait.Hang);
        return replies.ToArray();
    }

    public async Task SendAsync(string protocol, params IEnumerable<string> lines)
    {
        if (protocol == "forward") Assert.Equal(Map("ack", "c"), await ForwardAsync(Of(protocol, lines).Body));
        else Assert.Contains((await PostAsync(Of(protocol, lines))).Status, (int[])[0, 200, 204]);
    }

    /// <summary>Keeps the edge full until it has refused a request.</summary>
    public async Task RefuseOneAsync(Action send)
    {
        var room = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Sink.Room = room.Task;
        send();
        await Wait.UntilAsync(() =>
        {
            Time.Advance(TimeSpan.FromSeconds(5));
            return Refused("edge_full") > 0;
        });
        room.SetResult();
    }

    public async ValueTask DisposeAsync()
    {
        Client.Dispose();
        await _http.DisposeAsync();
        await _forward.DisposeAsync();
    }
}
