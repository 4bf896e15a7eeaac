using System.Buffers;
using System.Buffers.Binary;
using System.Threading.Channels;
using Massif.Events;
using Massif.Hosting;

namespace Massif.Mis.Edge.Inputs.Gateways;

/// <summary>Reads the bundles of an authenticated gateway, and acknowledges the durable ones (<see cref="PublishWire"/>).</summary>
/// <param name="stream">The connection.</param>
/// <param name="input">The number of the input.</param>
/// <param name="sink">Receives the bundles.</param>
/// <param name="isCurrent">Returns whether the gateway still belongs to the domain.</param>
internal sealed class GatewayConnection(Stream stream, int input, IBundleSink sink, Func<bool> isCurrent)
{
    private const int UnacknowledgedMax = 4096;
    private static readonly TimeSpan CloseTimeout = TimeSpan.FromSeconds(2);

    private readonly Channel<Task> _pending = Channel.CreateBounded<Task>(UnacknowledgedMax);

    /// <summary>Runs until the connection ends. What was read by then is still acknowledged, which avoids duplicates.</summary>
    /// <exception cref="InvalidDataException">A bundle is invalid. None of its messages was passed on.</exception>
    public async Task RunAsync(CancellationToken cancel)
    {
        using var stopReading = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        using var stopWriting = new CancellationTokenSource();
        var (writing, reading) = (AcknowledgeAsync(stopWriting.Token), ReadAsync(stopReading.Token));
        await Task.WhenAny(writing, reading);
        await stopReading.CancelAsync();
        await reading.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _pending.Writer.Complete();
        stopWriting.CancelAfter(CloseTimeout);
        await writing.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!reading.IsCanceled) await reading;
    }

    private static bool IsValid(ReadOnlySpan<byte> bundle)
    {
        while (!bundle.IsEmpty)
            if (!PublishedMessage.TryRead(ref bundle, out _)) return false;
        return true;
    }

    private async Task ReadAsync(CancellationToken cancel)
    {
        var header = new byte[PublishWire.HeaderBytes];
        while (await _pending.Writer.WaitToWriteAsync(cancel))
        {
            await stream.ReadExactlyAsync(header, cancel);
            var (length, isResent) = PublishWire.ReadHeader(header);
            if (length > PublishedMessage.BundleBytesMax) throw new InvalidDataException("an oversized bundle");
            var bundle = new ArraySegment<byte>(ArrayPool<byte>.Shared.Rent(length), 0, length);
            await stream.ReadExactlyAsync(bundle, cancel);
            if (!IsValid(bundle)) throw new InvalidDataException("a malformed bundle");
            if (!isCurrent()) return;
            _pending.Writer.TryWrite(await sink.PublishAsync(input, bundle, isResent, cancel));
        }
    }

    private async Task AcknowledgeAsync(CancellationToken cancel)
    {
        var (bytes, count) = (new byte[sizeof(long)], 0L);
        for (var next = TakeDurableAsync(); isCurrent();)
        {
            BinaryPrimitives.WriteInt64LittleEndian(bytes, count);
            await stream.WriteAsync(bytes, cancel);
            await ((Task)next).WaitAsync(PublishWire.Heartbeat, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (!next.IsCompleted) continue;
            if (await next is not (> 0 and var more)) return;
            (count, next) = (count + more, TakeDurableAsync());
        }
    }

    /// <summary>Waits until further bundles are durable, and returns their number; 0 at the end.</summary>
    private async Task<int> TakeDurableAsync()
    {
        if (!await _pending.Reader.WaitToReadAsync() || !_pending.Reader.TryRead(out var oldest)) return 0;
        await oldest;
        var count = 1;
        while (_pending.Reader.TryPeek(out var next) && next.IsCompletedSuccessfully && _pending.Reader.TryRead(out _)) count++;
        return count;
    }
}
