using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Text;
using Massif.Get.Parsers;
using Massif.Get.Records;
using Massif.Mis.Edge.Settings;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Edge.Inputs.Http;

/// <summary>Answers the requests of a listener. A request is accepted when all its messages are durable in the spool.</summary>
internal sealed class RequestHandler(SenderTokens tokens, int messageBytesMax, BodyMemory bodies, InputContext context)
{
    private static readonly TimeSpan RoomTimeout = TimeSpan.FromSeconds(Refusal.RetryAfterSeconds);

    private static readonly TimeSpan HealthTimeout = TimeSpan.FromSeconds(1);

    private readonly ConcurrentDictionary<string, long> _refused = new(Refusal.Reasons.ToDictionary(reason => reason, _ => 0L));
    private readonly RefusedSenders _unauthorised = new("senders without a valid token");
    private readonly RefusedSenders _malformed = new("malformed requests");
    private TaskCompletionSource _failure = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Lock _gate = new();
    private Task _room = Task.CompletedTask;
    private long _acknowledged;

    /// <summary>Gets the only protocol of the listener; null if the path selects one.</summary>
    public IHttpProtocol? Only { get; init; }

    /// <summary>Gets a task that fails when the host no longer takes messages.</summary>
    public Task Failure => _failure.Task;

    public IReadOnlyList<RefusedSenders> Refused => [_unauthorised, _malformed];

    public IEnumerable<InputCounter> Counters =>
    [
        new("massif_listener_acknowledged_messages_total", Interlocked.Read(ref _acknowledged)),
        .. Refusal.Reasons.Select(reason => new InputCounter("massif_listener_requests_refused_total", _refused[reason], reason)),
    ];

    /// <summary>Begins again after a failure.</summary>
    public void Reset() => _failure = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Answers one request.</summary>
    public async Task AnswerAsync(HttpContext http)
    {
        var path = http.Request.Path.Value ?? "/";
        if (HecProtocol.IsHealth(path) || path == "/ready") // The second is Loki's.
        {
            var room = RoomAsync();
            await room.WaitAsync(HealthTimeout, context.Time).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await HecProtocol.WriteHealthAsync(http, room.IsCompleted);
            return;
        }

        var protocol = Only is null ? Protocols.Of(http.Request, path) : Only.Paths.Contains(path) ? Only : null;
        if (protocol is HecProtocol && HttpMethods.IsOptions(http.Request.Method))
        {
            // Docker asks this without a token, and starts no container unless the answer is 200.
            http.Response.Headers.Allow = "POST,OPTIONS";
            return;
        }

        try
        {
            if (protocol is null) throw new RefusedRequestException(Refusal.UnknownPath);
            if (protocol.Check(http.Request) is { } unsupported) throw new RefusedRequestException(unsupported);
            if (tokens.Check(http.Request.Headers.Authorization) is { } refusal) throw new RefusedRequestException(refusal);
            using var memory = bodies.Begin(SenderOf(http).Address); // An answer can quote the body.
            var count = protocol.HasEvents ? await TakeAsync(http, protocol, memory) : 0;
            if (protocol.Rejected.Count() is > 0 and var rejected)
            {
                _refused.AddOrUpdate(Refusal.BadItem, rejected, (_, before) => before + rejected);
                _malformed.Add(SenderOf(http).Address, protocol.Rejected.First());
            }

            await protocol.AcceptAsync(http, count);
        }
        catch (RefusedRequestException refused)
        {
            await RefuseAsync(http, protocol, refused.Refusal, null);
        }
        catch (MalformedRecordException error)
        {
            await RefuseAsync(http, protocol, Refusal.Malformed(error.Message), error.Number);
        }
        catch (InvalidOperationException) when (!Failure.IsFaulted)
        {
            await RefuseAsync(http, protocol, Refusal.Malformed("The body contains an unpaired surrogate escape"), null);
        }
        catch (Exception end) when (end is OperationCanceledException or IOException || Failure.IsFaulted)
        {
            http.Abort(); // The sender is gone, or the edge has stopped. The sender repeats what was not acknowledged.
        }
    }

    private static IPEndPoint SenderOf(HttpContext http) =>
        new(AllowedSenders.Unmapped(http.Connection.RemoteIpAddress ?? IPAddress.None), http.Connection.RemotePort);

    private async Task<int> TakeAsync(HttpContext http, IHttpProtocol protocol, BodyMemory.Share memory)
    {
        // Before the body is read, so that senders that wait need no memory.
        await WaitForRoomAsync(http.RequestAborted);
        var sender = SenderOf(http);
        var body = await protocol.UnwrapAsync(http.Request, await RequestBody.ReadAsync(http.Request, memory, context.Time), memory);
        if (body.Span.StartsWith("\uFEFF"u8)) body = body[3..]; // A byte order mark; no Protocol Buffers message starts like this.
        var subject = http.Connection.ClientCertificate?.Subject;
        var known = subject is null ? null : new MessageFacts { MayHaveHeader = true, PeerSubject = Encoding.UTF8.GetBytes(subject) };
        var (count, bytes) = (0, 0L);
        int? cut = null;
        try
        {
            foreach (var record in protocol.Read(http.Request, body))
            {
                bytes += record.Bytes;
                if (bytes > SentRecord.RequestBytesMax)
                    throw new MalformedRecordException("The fields are too large for this number of messages", count);
                if (record.MayBeSeveral && record.Message.Length > messageBytesMax) cut ??= count;
                var (message, sent) = record.CutTo(messageBytesMax);
                var facts = known is null ? sent : sent is null ? known : sent with { PeerSubject = known.PeerSubject };
                await PassAsync(message, sender, facts);
                count++;
            }
        }
        catch (Exception error) when (error is MalformedRecordException or InvalidOperationException && !Failure.IsFaulted)
        {
            await KeepAsync(count); // The answer says that the messages before the mistake were kept.
            throw;
        }

        await KeepAsync(count);
        // Only now, so that one such line does not cost the lines after it.
        if (cut is not { } number) return count;
        throw new MalformedRecordException(
            $"Message {number} cannot be split into records and was truncated to {messageBytesMax} bytes; all messages were stored",
            number);
    }

    /// <summary>Waits until the messages of a request are durable.</summary>
    private async Task KeepAsync(int count)
    {
        if (count > 0) await context.Sink.MessagesDurable(context.Number);
        Interlocked.Add(ref _acknowledged, count);
    }

    private async ValueTask PassAsync(ReadOnlyMemory<byte> message, IPEndPoint sender, MessageFacts? facts)
    {
        try
        {
            await context.Sink.Message(context.Number, message, sender, facts);
        }
        catch (Exception failure)
        {
            _failure.TrySetException(failure); // Ends the input, and not only this request.
            throw;
        }
    }

    private async Task WaitForRoomAsync(CancellationToken cancel)
    {
        try
        {
            await RoomAsync().WaitAsync(RoomTimeout, context.Time, cancel);
        }
        catch (TimeoutException)
        {
            throw new RefusedRequestException(Refusal.EdgeFull);
        }
    }

    /// <summary>Completes when the edge takes data. All requests share it, so that those that give up leave nothing behind.</summary>
    private Task RoomAsync()
    {
        lock (_gate) return _room.IsCompleted ? _room = LookAsync() : _room;

        async Task LookAsync()
        {
            var connection = ConnectionNumber.Of(context.Number, 0);
            await context.Sink.Enter(connection);
            context.Sink.Leave(connection);
        }
    }

    private async Task RefuseAsync(HttpContext http, IHttpProtocol? protocol, Refusal refusal, int? number)
    {
        _refused.AddOrUpdate(refusal.Reason, 1, static (_, count) => count + 1);
        var sender = SenderOf(http).Address;
        if (refusal.Status is StatusCodes.Status401Unauthorized or StatusCodes.Status403Forbidden) _unauthorised.Add(sender);
        else if (refusal.Status < StatusCodes.Status500InternalServerError) _malformed.Add(sender, refusal.Text);
        if (refusal == Refusal.Slow && protocol is ElasticsearchProtocol or LokiProtocol) // Their clients drop a batch after 408.
            refusal = refusal with { Status = StatusCodes.Status503ServiceUnavailable };
        http.Response.StatusCode = refusal.Status;
        if (refusal.Status == StatusCodes.Status503ServiceUnavailable)
            http.Response.Headers.RetryAfter = Refusal.RetryAfterSeconds.ToString(CultureInfo.InvariantCulture);
        await (protocol ?? new LineProtocol()).RefuseAsync(http, refusal, number);
    }
}
