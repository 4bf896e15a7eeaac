using System.Net;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Inputs.Http;

/// <summary>The memory for the bodies of all requests of a listener. One address gets three quarters of it at most.</summary>
/// <remarks>
/// An address that stays within an equal part gets its memory even when all is in use. Unfinished requests of the address with the most
/// are evicted for it. Their memory counts as free at once, because they only wait, and that wait is canceled.
/// </remarks>
/// <param name="requestMebibytesMax">The maximum size of one decompressed request, in MiB.</param>
internal sealed class BodyMemory(int requestMebibytesMax = HttpOptions.RequestMebibytesDefault)
{
    private const int Mebibyte = 1024 * 1024;

    private readonly Lock _gate = new();
    private readonly Dictionary<IPAddress, int> _used = [];
    private readonly Dictionary<Share, Action> _unfinished = []; // With what stops each.
    private int _all;

    /// <summary>Gets the maximum size of one decompressed request, in bytes.</summary>
    public int RequestBytesMax => requestMebibytesMax * Mebibyte;

    /// <summary>Gets the memory of all requests in bytes. The largest one briefly needs twice its size, plus a decompressor.</summary>
    public int BytesMax => Math.Max(64, 3 * requestMebibytesMax) * Mebibyte;

    /// <summary>Gets how many bytes are in use.</summary>
    public int Used
    {
        get
        {
            lock (_gate) return _all;
        }
    }

    private int AddressBytesMax => BytesMax / 4 * 3;

    /// <summary>Begins a request.</summary>
    /// <param name="sender">Its address.</param>
    /// <param name="mayEvict">Whether unfinished requests of others yield to it.</param>
    public Share Begin(IPAddress sender, bool mayEvict = true) => new(this, sender, mayEvict);

    /// <summary>Evicts the largest unfinished request of the address with the most; null unless that exceeds an equal part.</summary>
    private Action? EvictOne(int equalPart)
    {
        var largest = _unfinished.Keys
            .Where(share => share.Bytes > 0 && _used[share.Sender] > equalPart)
            .MaxBy(share => (_used[share.Sender], share.Bytes));
        if (largest is null) return null;
        _unfinished.Remove(largest, out var stop);
        Change(largest, -largest.Bytes);
        largest.IsEvicted = true;
        return stop;
    }

    private void Take(Share share, int bytes, bool mayEvict)
    {
        List<Action>? stops = null;
        bool fits;
        lock (_gate)
        {
            if (share.IsEvicted) throw new RefusedRequestException(Refusal.TooMany);
            if (share.Bytes + bytes > AddressBytesMax) throw new RefusedRequestException(Refusal.NeverFits(AddressBytesMax));
            var used = _used.GetValueOrDefault(share.Sender) + bytes;
            var equalPart = BytesMax / (_used.Count + (_used.ContainsKey(share.Sender) ? 0 : 1));
            while (_all + bytes > BytesMax && mayEvict && used <= equalPart && EvictOne(equalPart) is { } stop) (stops ??= []).Add(stop);
            fits = used <= AddressBytesMax && _all + bytes <= BytesMax;
            if (fits) Change(share, bytes);
        }

        stops?.ForEach(stop => stop()); // Outside the lock, because a request can end within this call.
        if (!fits) throw new RefusedRequestException(Refusal.TooMany);
    }

    private void Change(Share share, int bytes)
    {
        if (share.IsEvicted) return;
        share.Bytes += bytes;
        _all += bytes;
        var used = _used.GetValueOrDefault(share.Sender) + bytes;
        if (used == 0) _used.Remove(share.Sender);
        else _used[share.Sender] = used;
    }

    /// <summary>The memory of one request.</summary>
    public sealed class Share(BodyMemory memory, IPAddress sender, bool mayEvict) : IDisposable
    {
        /// <inheritdoc cref="BodyMemory.RequestBytesMax" />
        public int RequestBytesMax => memory.RequestBytesMax;

        public IPAddress Sender => sender;

        public int Bytes { get; set; }

        public bool IsEvicted { get; set; }

        /// <summary>Takes memory.</summary>
        /// <exception cref="RefusedRequestException">There is not enough.</exception>
        public void Take(int bytes) => memory.Take(this, bytes, mayEvict);

        /// <summary>Gives memory back.</summary>
        public void Give(int bytes)
        {
            lock (memory._gate) memory.Change(this, -bytes);
        }

        /// <summary>Lets others take the memory while the request is arriving.</summary>
        /// <param name="stop">Ends the request. Another thread calls it, possibly after the request has ended.</param>
        public void AllowEviction(Action stop)
        {
            lock (memory._gate) memory._unfinished[this] = stop;
        }

        /// <summary>Keeps the memory from now on. Returns false if it is too late.</summary>
        public bool TryKeep()
        {
            lock (memory._gate)
            {
                memory._unfinished.Remove(this);
                return !IsEvicted;
            }
        }

        /// <inheritdoc />
        public void Dispose()
        {
            if (TryKeep()) Give(Bytes);
        }
    }
}
