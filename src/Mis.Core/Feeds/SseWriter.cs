using System.Buffers;
using System.Diagnostics;
using System.Text;
using System.Text.Json;
using Massif.Contracts;
using Massif.Events;
using Massif.Mis.Core.Api;
using Microsoft.AspNetCore.Http;

namespace Massif.Mis.Core;

/// <summary>Writes server-sent events (WHATWG HTML section 9.2). JSON has no line ends in it, so one data line is enough.</summary>
internal sealed class SseWriter(HttpResponse response, TimeSpan timeout) : IFeedSink, IDisposable
{
    private readonly ArrayBufferWriter<byte> _waiting = new();
    private readonly Utf8JsonWriter _json = new(Stream.Null, ApiAnswers.Readable);

    /// <summary>Gets when something was sent last, as a timestamp of <see cref="Stopwatch"/>.</summary>
    public long LastWritten { get; private set; }

    /// <inheritdoc />
    public void Dispose() => _json.Dispose();

    /// <summary>Sends the header and what is written, so that the client knows that it is connected.</summary>
    public Task BeginAsync()
    {
        response.ContentType = "text/event-stream";
        response.Headers.CacheControl = "no-store";
        return FlushAsync();
    }

    /// <inheritdoc />
    public Utf8JsonWriter Begin(string kind, FeedPlace next)
    {
        Encoding.UTF8.GetBytes($"id: {next}\nevent: {kind}\ndata: ", _waiting);
        _json.Reset(_waiting);
        return _json;
    }

    /// <inheritdoc />
    public void End()
    {
        _json.Flush();
        _waiting.Write("\n\n"u8);
    }

    /// <summary>Writes that something is not here any more.</summary>
    public void WriteGap(FeedGap gap, FeedPlace next)
    {
        JsonSerializer.Serialize(Begin("gap", next), gap, ApiJson.Options);
        End();
    }

    /// <summary>Writes how far the replica is: an id without data, which no listener gets but every client remembers.</summary>
    public void WritePlace(FeedPlace place) => Encoding.UTF8.GetBytes($"id: {place}\n\n", _waiting);

    /// <summary>Writes a comment, which tells a waiting client that the replica is alive.</summary>
    public void WriteHeartbeat() => _waiting.Write(": alive\n\n"u8);

    /// <summary>Sends the written data. Waits for a slow client only for a limited time, because live streams are limited.</summary>
    /// <exception cref="ClientTooSlowException">The client does not read.</exception>
    public async Task FlushAsync()
    {
        if (_waiting.WrittenCount == 0) return;
        await SlowClient.WriteAsync(response, _waiting.WrittenMemory, timeout);
        _waiting.ResetWrittenCount();
        LastWritten = Stopwatch.GetTimestamp();
    }
}
