using System.Buffers;
using System.Buffers.Binary;
using System.Net;
using System.Net.WebSockets;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Massif.Tests.Support;

/// <summary>
/// An open page without a browser: speaks as <c>blazor.web.js</c> does, and confirms what the console sends, but shows nothing. So a
/// thousand of them need little memory.
/// </summary>
/// <remarks>
/// The messages are those of the SignalR Hub Protocol in MessagePack, each after its length:
/// https://github.com/dotnet/aspnetcore/blob/main/src/SignalR/docs/specs/HubProtocol.md
/// </remarks>
public sealed partial class PageConnection : IAsyncDisposable
{
    private readonly ClientWebSocket _socket = new();
    private readonly CancellationTokenSource _end = new();
    private readonly TaskCompletionSource _shown = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly SemaphoreSlim _sending = new(1);
    private readonly Action<ReadOnlyMemory<byte>>? _changed;
    private Task _reading = Task.CompletedTask;

    private PageConnection(Action<ReadOnlyMemory<byte>>? changed) => _changed = changed;

    /// <summary>Gets why the console closed the page; null if it is open.</summary>
    public string? Ended { get; private set; }

    /// <summary>Opens a page, and waits until the console has sent its contents.</summary>
    /// <param name="http">A client that is signed in.</param>
    /// <param name="page">The address of the page.</param>
    /// <param name="cookies">The cookies of the client.</param>
    /// <param name="changed">Gets each change of the page as it was sent.</param>
    /// <exception cref="HttpRequestException">The console refuses the page.</exception>
    public static async Task<PageConnection> OpenAsync(
        HttpClient http, Uri page, CookieContainer cookies, Action<ReadOnlyMemory<byte>>? changed = null)
    {
        var html = await http.GetStringAsync(page);
        var markers = Marker().Matches(html).Select(match => match.Groups[1].Value)
            .Select((marker, i) => $$"""{"type":"add","ssrComponentId":{{i + 1}},"marker":{{marker}}}""").ToList();
        Assert.NotEmpty(markers);
        var root = new Uri(page, Base().Match(html).Groups[1].Value);
        using var negotiated = await http.PostAsync(new Uri(root, "_blazor/negotiate?negotiateVersion=1"), null);
        using var answer = JsonDocument.Parse(await negotiated.EnsureSuccessStatusCode().Content.ReadAsStringAsync());
        var token = answer.RootElement.GetProperty("connectionToken").GetString();

        var one = new PageConnection(changed);
        one._socket.Options.Cookies = cookies;
        one._socket.Options.SetRequestHeader("Origin", page.GetLeftPart(UriPartial.Authority));
        var address = new UriBuilder(new Uri(root, "_blazor")) { Scheme = "ws", Query = $"id={Uri.EscapeDataString(token!)}" };
        await one._socket.ConnectAsync(address.Uri, default);
        var greeting = "{\"protocol\":\"blazorpack\",\"version\":1}\u001e"u8.ToArray();
        await one._socket.SendAsync(greeting, WebSocketMessageType.Text, true, default);
        one._reading = one.ReadAsync();
        await one.SendAsync("1", "StartCircuit", root.ToString(), page.ToString(), "[]", "");
        await one.SendAsync(null, "UpdateRootComponents", $$"""{"batchId":1,"operations":[{{string.Join(',', markers)}}]}""", "");
        await one._shown.Task.WaitAsync(Wait.Hang);
        return one;
    }

    public async ValueTask DisposeAsync()
    {
        await _end.CancelAsync();
        await _reading;
        _socket.Dispose();
        _end.Dispose();
        _sending.Dispose();
    }

    private async Task ReadAsync()
    {
        var buffer = new ArrayBufferWriter<byte>();
        var isGreeted = false;
        try
        {
            while (true)
            {
                var part = await _socket.ReceiveAsync(buffer.GetMemory(4096), _end.Token);
                buffer.Advance(part.Count);
                if (part.MessageType == WebSocketMessageType.Close)
                {
                    Fail("the console closed the connection");
                    return;
                }

                if (!part.EndOfMessage) continue;
                var rest = buffer.WrittenMemory;
                if (!isGreeted)
                {
                    rest = rest[(rest.Span.IndexOf((byte)0x1E) + 1)..];
                    isGreeted = true;
                }

                while (!rest.IsEmpty) rest = await TakeAsync(rest);
                buffer.ResetWrittenCount();
            }
        }
        catch (Exception end) when (end is OperationCanceledException or WebSocketException)
        {
            if (!_end.IsCancellationRequested) Fail(end.Message);
        }
    }

    private void Fail(string reason)
    {
        Ended = reason;
        _shown.TrySetException(new IOException(reason));
    }

    // Takes the first message, and returns the rest.
    private async Task<ReadOnlyMemory<byte>> TakeAsync(ReadOnlyMemory<byte> bytes)
    {
        var (length, shift, at) = (0, 0, 0);
        do length |= (bytes.Span[at] & 0x7F) << (7 * shift++);
        while ((bytes.Span[at++] & 0x80) != 0);
        var message = (object?[])Pack.Read(bytes.Slice(at, length))!;
        if (message is [1L, _, _, string target, object?[] arguments, ..])
        {
            if (target == "JS.Error") Fail($"{arguments[0]}");
            if (target == "JS.RenderBatch")
            {
                _changed?.Invoke(bytes.Slice(at, length));
                await SendAsync(null, "OnRenderCompleted", arguments[0], null);
                _shown.TrySetResult();
            }

            // A script that returns an object gets an imaginary one.
            if (target == "JS.BeginInvokeJS" && arguments is [long and not 0 and var call, ..])
            {
                var result = arguments[3] is 1L ? """{"__jsObjectId":1}""" : "null";
                await SendAsync(null, "EndInvokeJSFromDotNet", call, true, $"[{call},true,{result}]");
            }
        }

        return bytes[(at + length)..];
    }

    private async Task SendAsync(string? call, string target, params object?[] arguments)
    {
        var body = Pack.Write(new object?[] { 1L, new Dictionary<string, string>(), call, target, arguments, Array.Empty<object?>() });
        var (message, length) = (new List<byte>(), body.Length);
        for (; length > 0x7F; length >>= 7) message.Add((byte)(length | 0x80));
        message.Add((byte)length);
        message.AddRange(body);
        await _sending.WaitAsync();
        try
        {
            await _socket.SendAsync(message.ToArray(), WebSocketMessageType.Binary, true, _end.Token);
        }
        finally
        {
            _sending.Release();
        }
    }

    [GeneratedRegex("<!--Blazor:({[^>]*\"descriptor\"[^>]*})-->")]
    private static partial Regex Marker();

    [GeneratedRegex("<base href=\"([^\"]+)\"")]
    private static partial Regex Base();

    /// <summary>The few forms of MessagePack that these messages have (https://github.com/msgpack/msgpack/blob/master/spec.md).</summary>
    private static class Pack
    {
        public static byte[] Write(object? value)
        {
            var bytes = new List<byte>();
            Add(bytes, value);
            return [.. bytes];
        }

        public static object? Read(ReadOnlyMemory<byte> bytes) => Take(ref bytes);

        private static void Add(List<byte> bytes, object? value)
        {
            switch (value)
            {
                case null: bytes.Add(0xC0); break;
                case bool flag: bytes.Add(flag ? (byte)0xC3 : (byte)0xC2); break;
                case long number:
                    bytes.Add(0xD3);
                    AddNumber(bytes, 8, (ulong)number);
                    break;
                case string text:
                    bytes.Add(0xDB);
                    AddNumber(bytes, 4, (ulong)Encoding.UTF8.GetByteCount(text));
                    bytes.AddRange(Encoding.UTF8.GetBytes(text));
                    break;
                case object?[] items:
                    bytes.Add((byte)(0x90 | items.Length));
                    foreach (var item in items) Add(bytes, item);
                    break;
                default: bytes.Add(0x80); break; // An empty map.
            }
        }

        private static void AddNumber(List<byte> bytes, int length, ulong number)
        {
            Span<byte> all = stackalloc byte[8];
            BinaryPrimitives.WriteUInt64BigEndian(all, number);
            bytes.AddRange(all[^length..]);
        }

        private static object? Take(ref ReadOnlyMemory<byte> bytes)
        {
            var kind = bytes.Span[0];
            bytes = bytes[1..];
            return kind switch
            {
                < 0x80 => (long)kind,
                < 0x90 => Map(ref bytes, kind & 0xF),
                < 0xA0 => Array(ref bytes, kind & 0xF),
                < 0xC0 => Text(ref bytes, kind & 0x1F),
                0xC2 => false,
                0xC3 => true,
                0xC4 or 0xC5 or 0xC6 => Bytes(ref bytes, (int)Number(ref bytes, 1 << (kind - 0xC4))).Length,
                0xCC or 0xCD or 0xCE or 0xCF => (long)Number(ref bytes, 1 << (kind - 0xCC)),
                0xD0 => (long)(sbyte)Number(ref bytes, 1),
                0xD1 => (long)(short)Number(ref bytes, 2),
                0xD2 => (long)(int)Number(ref bytes, 4),
                0xD3 => (long)Number(ref bytes, 8),
                0xD9 or 0xDA or 0xDB => Text(ref bytes, (int)Number(ref bytes, 1 << (kind - 0xD9))),
                0xDC => Array(ref bytes, (int)Number(ref bytes, 2)),
                >= 0xE0 => (long)(sbyte)kind,
                _ => null,
            };
        }

        private static ulong Number(ref ReadOnlyMemory<byte> bytes, int length)
        {
            var number = 0UL;
            foreach (var one in Bytes(ref bytes, length).Span) number = (number << 8) | one;
            return number;
        }

        private static ReadOnlyMemory<byte> Bytes(ref ReadOnlyMemory<byte> bytes, int length)
        {
            var taken = bytes[..length];
            bytes = bytes[length..];
            return taken;
        }

        private static string Text(ref ReadOnlyMemory<byte> bytes, int length) => Encoding.UTF8.GetString(Bytes(ref bytes, length).Span);

        private static object?[] Array(ref ReadOnlyMemory<byte> bytes, int length)
        {
            var items = new object?[length];
            for (var i = 0; i < length; i++) items[i] = Take(ref bytes);
            return items;
        }

        private static object? Map(ref ReadOnlyMemory<byte> bytes, int length)
        {
            for (var i = 0; i < 2 * length; i++) Take(ref bytes);
            return null;
        }
    }
}
