using Massif.Get.Records;
using Massif.Mis.Edge.Inputs.Http;
using Massif.Mis.Edge.Inputs.Sockets;

namespace Massif.Mis.Edge.Inputs.Beats;

/// <summary>Reads the JSON events of all sessions of a listener within a memory limit, and passes them to the sink.</summary>
internal sealed class BeatsEvents(InputContext context, int messageBytesMax)
{
    /// <summary>The size up to which a session reads an event without waiting for others, in bytes.</summary>
    public const int SmallBytesMax = 32 * 1024;

    private const int ParsedBytesMax = 1024 * 1024; // A larger object is stored as truncated text, as over HTTP.
    private const int Copies = 3; // The event, its message, and its text for the parsers.
    private const int RequestMebibytes = Copies * ParsedBytesMax / (1024 * 1024);

    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(60); // To fill each buffer, and to send what is skipped.

    private readonly WaitingMemory _large = new(RequestMebibytes, context.Time);

    /// <summary>Gets the memory for larger events in bytes. In the spare area, one event briefly has two buffers.</summary>
    public static long MemoryBytes => new BodyMemory(RequestMebibytes).BytesMax + (2L * Copies * ParsedBytesMax);

    /// <summary>Completes when all events that were passed on are durable.</summary>
    public Task DurableAsync() => context.Sink.MessagesDurable(context.Number);

    /// <summary>Reads one event and passes it on. Waits while the sink is full.</summary>
    /// <exception cref="EndOfStreamException">The stream ends within the event.</exception>
    /// <exception cref="TimeoutException">A large event arrived too slowly.</exception>
    public async ValueTask PassAsync(Stream stream, int length, SessionSender sender, SessionLink link)
    {
        var cancel = link.Closed;
        if (length <= SmallBytesMax)
        {
            var json = new byte[length];
            await stream.ReadExactlyAsync(json, cancel);
            await PassObjectAsync(json, sender);
            return;
        }

        using var memory = _large.Begin(sender.Peer.Address, link.Close);
        var start = await ReadGrowingAsync(stream, length <= ParsedBytesMax ? length : messageBytesMax + 1, memory, cancel);
        if (start.Length == length)
        {
            memory.Finish();
            await PassObjectAsync(start, sender);
            return;
        }

        await ReadInTimeAsync(token => SkipAsync(stream, length - start.Length, token), cancel);
        memory.Finish();
        await sender.PassAsync(new(start, new() { MayHaveHeader = true, LeftOutBytes = length - start.Length }), context);
    }

    private static async ValueTask SkipAsync(Stream stream, int count, CancellationToken cancel)
    {
        var skipped = new byte[Math.Min(count, SmallBytesMax)];
        for (var left = count; left > 0; left -= skipped.Length)
            await stream.ReadExactlyAsync(skipped.AsMemory(0, Math.Min(left, skipped.Length)), cancel);
    }

    /// <summary>Starts in the session's own memory, and doubles the buffer only when the sender has filled it.</summary>
    private async Task<byte[]> ReadGrowingAsync(Stream stream, int length, WaitingMemory.Request memory, CancellationToken cancel)
    {
        var bytes = new byte[Math.Min(length, SmallBytesMax)];
        var filled = 0;
        while (true)
        {
            await ReadInTimeAsync(token => stream.ReadExactlyAsync(bytes.AsMemory(filled), token), cancel);
            filled = bytes.Length;
            if (filled == length) return bytes;
            var capacity = Math.Min(2 * filled, length);
            await memory.GrowAsync(Copies * capacity, cancel);
            Array.Resize(ref bytes, capacity);
        }
    }

    private async Task ReadInTimeAsync(Func<CancellationToken, ValueTask> read, CancellationToken cancel)
    {
        using var timeout = new CancellationTokenSource(ReadTimeout, context.Time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancel);
        try
        {
            await read(either.Token);
        }
        catch (OperationCanceledException late) when (!cancel.IsCancellationRequested)
        {
            throw new TimeoutException("A large event arrived too slowly.", late);
        }
    }

    private async ValueTask PassObjectAsync(byte[] json, SessionSender sender)
    {
        foreach (var record in SentLines.Read(json)) await sender.PassAsync(record.CutTo(messageBytesMax), context);
    }
}
