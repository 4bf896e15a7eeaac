using Massif.Mis.Edge.Inputs;

namespace Massif.Mis.Edge;

/// <summary>Counts the datagrams that wait for the host. One input gets four fifths, so a flood on one port spares the others.</summary>
internal sealed class DatagramMemory
{
    /// <summary>Most bytes of one input: 16 MiB, about a hundred thousand datagrams of usual size.</summary>
    public const long InputBytesMax = 16 * 1024 * 1024;

    /// <summary>Most bytes of all inputs.</summary>
    public const long BytesMax = InputBytesMax / 4 * 5;

    /// <summary>Most batches of all inputs, which is the capacity of their inbox.</summary>
    public const int BatchesMax = InputBatchesMax / 4 * 5;

    private const int InputBatchesMax = 16 * 1024;
    private const int ExtraBytes = 32; // The place of a datagram in its batch.

    private readonly Lock _gate = new();
    private readonly Dictionary<int, (long Bytes, int Batches)> _inputs = [];
    private long _bytes;

    /// <summary>Reserves one batch for as many of the first datagrams as fit, and returns their number.</summary>
    public int Reserve(int input, ReadOnlySpan<Datagram> datagrams)
    {
        lock (_gate)
        {
            var own = _inputs.GetValueOrDefault(input);
            if (own.Batches == InputBatchesMax) return 0;
            var free = Math.Min(InputBytesMax - own.Bytes, BytesMax - _bytes);
            var bytes = 0L;
            var count = 0;
            while (count < datagrams.Length && bytes + SizeOf(datagrams[count]) <= free) bytes += SizeOf(datagrams[count++]);
            if (count > 0) Change(input, bytes, batches: 1);
            return count;
        }
    }

    /// <summary>Frees a batch.</summary>
    public void Release(int input, Datagram[] batch)
    {
        var bytes = batch.Sum(SizeOf);
        lock (_gate) Change(input, -bytes, batches: -1);
    }

    private static long SizeOf(Datagram datagram) => datagram.Bytes.Length + ExtraBytes;

    private void Change(int input, long bytes, int batches)
    {
        var own = _inputs.GetValueOrDefault(input);
        _inputs[input] = (own.Bytes + bytes, own.Batches + batches);
        _bytes += bytes;
    }
}
