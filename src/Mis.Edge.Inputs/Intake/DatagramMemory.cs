using System.Net;

namespace Massif.Mis.Edge.Inputs;

/// <summary>Counts the datagrams that wait for the host. One input gets four fifths, so a flood on one port spares the others.</summary>
/// <remarks>
/// While little room is left, an address may add only a multiple of what remains free, per round in which the host works off a part of the
/// queue. A flood therefore never takes the last room, and loses only its own datagrams. Otherwise, addresses are not looked at.
/// </remarks>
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
    private const long BatchBytes = InputBytesMax / InputBatchesMax; // A batch counts at least so much, since their number is limited too.
    private const long ScarceBytes = InputBytesMax / 4;
    private const long RoundBytes = ScarceBytes / 2;
    private const int ShareOfFree = 3; // The burst of a single sender still gets 15 of the 16 MiB.
    private const int AddressesMax = 1024; // Later ones are not counted: a flood is among the first senders of each round.

    private readonly Lock _gate = new();
    private readonly Dictionary<int, InputQueue> _inputs = [];
    private long _bytes;

    /// <summary>Reserves one batch for as many of the first datagrams as fit, and returns their number.</summary>
    public int Reserve(int input, ReadOnlySpan<Datagram> datagrams)
    {
        lock (_gate)
        {
            var own = QueueOf(input);
            if (own.Batches == InputBatchesMax) return 0;
            var free = Math.Min(InputBytesMax - own.Bytes, BytesMax - _bytes);
            var room = Math.Min(free, (InputBatchesMax - own.Batches) * BatchBytes);
            var bytes = 0L;
            var count = 0;
            foreach (ref readonly var datagram in datagrams)
            {
                var size = SizeOf(datagram);
                if (bytes + size > free) break;
                var cost = count == 0 ? Math.Max(size, BatchBytes) : size;
                if (room < ScarceBytes && !own.TryCharge(datagram.Peer.Address, cost, ShareOfFree * (room - bytes))) break;
                bytes += size;
                count++;
            }

            if (count > 0) Change(own, bytes, batches: 1);
            return count;
        }
    }

    /// <summary>Frees a batch.</summary>
    public void Release(int input, Datagram[] batch)
    {
        var bytes = batch.Sum(SizeOf);
        lock (_gate)
        {
            var own = QueueOf(input);
            Change(own, -bytes, batches: -1);
            own.AdvanceRound(Math.Max(bytes, BatchBytes));
        }
    }

    private static long SizeOf(Datagram datagram) => datagram.Bytes.Length + ExtraBytes;

    private InputQueue QueueOf(int input) => _inputs.TryGetValue(input, out var queue) ? queue : _inputs[input] = new();

    private void Change(InputQueue own, long bytes, int batches)
    {
        own.Bytes += bytes;
        own.Batches += batches;
        _bytes += bytes;
    }

    private sealed class InputQueue
    {
        private readonly Dictionary<IPAddress, long> _added = []; // In this round.
        private long _released;

        public long Bytes { get; set; }

        public int Batches { get; set; }

        public bool TryCharge(IPAddress sender, long cost, long limit)
        {
            var isKnown = _added.TryGetValue(sender, out var added);
            if (added + cost > limit) return false;
            if (isKnown || _added.Count < AddressesMax) _added[sender] = added + cost;
            return true;
        }

        public void AdvanceRound(long released)
        {
            _released += released;
            if (_released < Math.Min(RoundBytes, Bytes)) return;
            _released = 0;
            _added.Clear();
        }
    }
}
