using System.Buffers;
using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core.Api;

/// <summary>
/// Limits the answers of the API: how many are created at the same time, and how many bytes wait to be read by clients.
/// </summary>
/// <remarks>
/// Small answers do not count as waiting bytes. So a client that requests large answers and does not read them cannot block status
/// requests. At most <see cref="CoreApiLimits.AnswersAtOnce"/> answers are being created, and <see
/// cref="CoreApiLimits.AnswersWaitingBytesMax"/> bytes wait, apart from those in the dedicated shares of the cores.
/// </remarks>
[SuppressMessage("Design", "CA1001:Types that own disposable fields should be disposable", Justification = "It has no wait handle.")]
internal sealed class ResponseLimiter(CoreApiLimits limits, Action<string> refused)
{
    /// <summary>An answer of at most this length in bytes is small.</summary>
    public const int SmallBytes = 64 * 1024;

    private readonly SemaphoreSlim _making = new(limits.AnswersAtOnce);
    private readonly UseCount _waitingBytes = new(limits.AnswersWaitingBytesMax);

    /// <summary>Answers with JSON.</summary>
    /// <param name="context">The request.</param>
    /// <param name="write">Writes the answer. It should stop when <see cref="IsFull"/> returns true.</param>
    /// <param name="cancel">Ends the wait for a free place.</param>
    public Task AnswerAsync(HttpContext context, Func<Utf8JsonWriter, ValueTask> write, CancellationToken cancel) => AnswerBytesAsync(
        context,
        "application/json; charset=utf-8",
        async body =>
        {
            await using var json = new Utf8JsonWriter(body, ApiAnswers.Readable);
            await write(json);
        },
        cancel);

    /// <summary>Builds and sends a response of any media type, within the same limits.</summary>
    public async Task AnswerBytesAsync(
        HttpContext context, string mediaType, Func<IBufferWriter<byte>, ValueTask> write, CancellationToken cancel)
    {
        // First among those of its own client: however many one asks for, they keep only one another waiting.
        var client = ApiClients.Of(context).Share;
        var own = $"timed out: {client.Name} is at its limit of {limits.AnswersPerClientAtOnce} concurrent requests";
        if (!await IsTurnAsync(context, client.Making, "client_answers", own, cancel)) return;
        var body = new ArrayBufferWriter<byte>();
        try
        {
            var all = $"timed out: the core is at its limit of {limits.AnswersAtOnce} concurrent requests";
            if (!client.IsCore && !await IsTurnAsync(context, _making, "answers_at_once", all, cancel)) return;
            try
            {
                await write(body);
            }
            finally
            {
                if (!client.IsCore) _making.Release();
            }
        }
        finally
        {
            client.Making.Release();
        }

        await SendAsync(context, client, mediaType, body.WrittenMemory);
    }

    /// <inheritdoc cref="AnswerAsync(HttpContext, Func{Utf8JsonWriter, ValueTask}, CancellationToken)"/>
    public Task AnswerAsync(HttpContext context, Action<Utf8JsonWriter> write, CancellationToken cancel) =>
        AnswerAsync(
            context,
            json =>
            {
                write(json);
                return ValueTask.CompletedTask;
            },
            cancel);

    /// <summary>Returns whether an answer has reached its largest size. Items that do not fit are listed instead.</summary>
    public bool IsFull(Utf8JsonWriter json) => json.BytesCommitted + json.BytesPending >= limits.AnswerBytesMax;

    private async Task<bool> IsTurnAsync(
        HttpContext context, SemaphoreSlim turns, string reason, string message, CancellationToken cancel)
    {
        try
        {
            await turns.WaitAsync(cancel);
            return true;
        }
        catch (OperationCanceledException) when (!context.RequestAborted.IsCancellationRequested)
        {
            await RefuseAsync(context, reason, message);
            return false;
        }
    }

    private async Task SendAsync(HttpContext context, ApiClient client, string mediaType, ReadOnlyMemory<byte> body)
    {
        var counted = body.Length > SmallBytes ? body.Length : 0;
        if (!client.WaitingBytes.TryTake(counted))
        {
            await RefuseAsync(context, "client_answers_waiting", $"too many unread responses for {client.Name}");
            return;
        }

        try
        {
            var shared = client.IsCore ? 0 : counted;
            if (_waitingBytes.TryTake(shared)) await WriteAsync(context, mediaType, body, shared);
            else await RefuseAsync(context, "answers_waiting", "too many unread responses");
        }
        finally
        {
            client.WaitingBytes.Release(counted);
        }
    }

    private async Task WriteAsync(HttpContext context, string mediaType, ReadOnlyMemory<byte> body, int counted)
    {
        try
        {
            if (!context.Response.HasStarted) (context.Response.ContentType, context.Response.ContentLength) = (mediaType, body.Length);
            await SlowClient.WriteAsync(context.Response, body, limits.ReadTimeout);
        }
        finally
        {
            _waitingBytes.Release(counted);
        }
    }

    private Task RefuseAsync(HttpContext context, string reason, string message)
    {
        refused(reason);
        return ApiAnswers.ErrorAsync(context, StatusCodes.Status503ServiceUnavailable, message);
    }
}
