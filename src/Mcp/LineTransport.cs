using System.Buffers;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using ModelContextProtocol;
using ModelContextProtocol.Protocol;
using ModelContextProtocol.Server;

namespace Massif.Mcp;

/// <summary>The protocol over standard input and output: one JSON-RPC message in each line.</summary>
/// <remarks>
/// The SDK's own transport drops the responses that are due when the input ends, and limits neither lines nor waiting requests.
/// </remarks>
internal sealed class LineTransport : TransportBase
{
    // Several times the longest arguments, even if all their characters are escaped.
    private const int LineBytesMax = 1024 * 1024;

    // Further requests wait in the pipe.
    private const int PendingMax = 64;

    private readonly SemaphoreSlim _room = new(PendingMax);
    private readonly List<RequestId> _pending = [];
    private readonly Lock _gate = new();
    private readonly TextWriter _output;

    private LineTransport(TextWriter output)
        : base("standard input", loggerFactory: null)
    {
        _output = output;
        SetConnected();
    }

    /// <summary>Serves a client until its input has ended and its requests are answered.</summary>
    public static async Task ServeAsync(IToolHost host, Stream input, TextWriter output, CancellationToken cancel)
    {
        var options = new McpServerOptions();
        ToolServer.Configure(options, host);
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        await using var transport = new LineTransport(output);
        await using var server = McpServer.Create(transport, options);
        var running = server.RunAsync(end.Token);
        try
        {
            await transport.ReadAsync(input, cancel);
            await transport.AwaitResponsesAsync(cancel);
        }
        finally
        {
            await end.CancelAsync();
            await running.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    public override Task SendMessageAsync(JsonRpcMessage message, CancellationToken cancellationToken = default)
    {
        WriteLine(JsonSerializer.Serialize(message, McpJsonUtilities.DefaultOptions));
        if (message is JsonRpcMessageWithId response and not JsonRpcRequest) Settle(response.Id);
        return Task.CompletedTask;
    }

    public override ValueTask DisposeAsync()
    {
        SetDisconnected();
        _room.Dispose();
        return ValueTask.CompletedTask;
    }

    private async Task ReadAsync(Stream input, CancellationToken cancel)
    {
        var (buffer, line) = (new byte[16 * 1024], new ArrayBufferWriter<byte>());

        // A read of standard input ignores its token.
        while (await input.ReadAsync(buffer, cancel).AsTask().WaitAsync(cancel) is > 0 and var count)
        {
            var rest = buffer.AsMemory(0, count);
            while (rest.Span.IndexOf((byte)'\n') is >= 0 and var end)
            {
                Collect(rest.Span[..end]);
                await TakeAsync(line.WrittenMemory, cancel);
                line.ResetWrittenCount();
                rest = rest[(end + 1)..];
            }

            Collect(rest.Span);
        }

        await TakeAsync(line.WrittenMemory, cancel);

        void Collect(ReadOnlySpan<byte> part)
        {
            if (line.WrittenCount <= LineBytesMax) line.Write(part);
        }
    }

    private async Task TakeAsync(ReadOnlyMemory<byte> line, CancellationToken cancel)
    {
        if (Parse(line.Span) is not { } message) return;
        switch (message)
        {
            case JsonRpcRequest { Method: not RequestMethods.SubscriptionsListen } request: // A subscription lasts until the end.
                await _room.WaitAsync(cancel);
                lock (_gate) _pending.Add(request.Id);
                break;
            case JsonRpcNotification { Method: NotificationMethods.CancelledNotification, Params: JsonObject cancelled }
                when cancelled["requestId"] is JsonValue id:
                if (id.TryGetValue(out long number)) Settle(new(number));
                else if (id.TryGetValue(out string? text)) Settle(new(text));
                break;
        }

        await WriteMessageAsync(message, cancel);
    }

    /// <summary>Returns the message of a line; null for a blank one, or after sending an error.</summary>
    private JsonRpcMessage? Parse(ReadOnlySpan<byte> line)
    {
        if (line.Length > LineBytesMax) return Reject(null, McpErrorCode.InvalidRequest, "The line is longer than 1 MiB.");
        if (line.StartsWith(Encoding.UTF8.Preamble)) line = line[Encoding.UTF8.Preamble.Length..];
        if (line.Trim(" \t\r"u8).IsEmpty) return null;
        JsonNode? id = null;
        var code = McpErrorCode.ParseError;
        try
        {
            var json = JsonNode.Parse(line, documentOptions: new() { AllowDuplicateProperties = false });
            code = McpErrorCode.InvalidRequest;
            if (json is not JsonObject members) return Reject(null, code, "A line must have one JSON object. Batches are not supported.");
            id = (members["id"] as JsonValue)?.DeepClone();
            return JsonSerializer.Deserialize<JsonRpcMessage>(line, McpJsonUtilities.DefaultOptions);
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException or FormatException)
        {
            return Reject(id, code, $"The line is not a JSON-RPC message: {error.Message}");
        }
    }

    private JsonRpcMessage? Reject(JsonNode? id, McpErrorCode code, string reason)
    {
        var error = new JsonObject { ["code"] = (int)code, ["message"] = reason };
        WriteLine(new JsonObject { ["jsonrpc"] = "2.0", ["id"] = id, ["error"] = error }.ToJsonString());
        return null;
    }

    private async Task AwaitResponsesAsync(CancellationToken cancel)
    {
        // Each call ends within its timeout, so this limit matters only for a request that the SDK never answers.
        var limit = ToolServer.Timeout * 2;
        for (var place = 0; place < PendingMax; place++)
            if (!await _room.WaitAsync(limit, cancel)) return;
    }

    private void Settle(RequestId id)
    {
        lock (_gate)
        {
            if (_pending.Remove(id)) _room.Release();
        }
    }

    private void WriteLine(string json)
    {
        lock (_gate)
        {
            _output.Write(json + "\n");
            _output.Flush();
        }
    }
}
