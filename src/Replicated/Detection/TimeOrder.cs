using System.Buffers;
using System.Buffers.Binary;
using Massif.Domain;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Replicated.Detection;

/// <summary>Puts the batches of all edges in the order of time: each waits until nothing earlier is to be expected (T10).</summary>
/// <remarks>
/// The time of a batch is its edge's clock when it was closed, capped by the agreed time of its cut, and never before that of the previous
/// batch of its incarnation. A batch is released when the watermarks of the edges reach it, or at the latest when the frontier does, which
/// is agreed time minus the delay. One that arrives behind the frontier is late and goes first. Pure: a function of the calls. The state
/// has the same format at all feature levels.
/// </remarks>
internal sealed class TimeOrder(DomainDescription domain)
{
    /// <summary>How long a batch waits at most for those of other edges, in nanoseconds: 150 ms.</summary>
    public const long DelayNanoseconds = 150_000_000;

    /// <summary>Most bytes that wait; beyond them batches are released early: 32 MiB.</summary>
    public const long BytesMax = 32 * 1024 * 1024;

    private const int HeadBytes = 8 + 8 + 4 + 4;
    private const int TimeBytes = 2 + 1 + 8 + 8;

    private readonly IReleasePolicy _policy =
        domain.Has(Feature.Watermarks) ? new WatermarkPolicy(domain) : new Level1ReleasePolicy(DelayNanoseconds);

    private readonly long _maxBytes = domain.Tenant.Scale(BytesMax);
    private readonly SortedSet<Held> _held = new(Held.Order);
    private readonly Dictionary<ushort, long> _bytesOfEdges = [];

    // Of the last batch of each incarnation and the last promise of each edge, for as long as the policy needs it.
    private readonly SortedDictionary<StreamIncarnation, long> _times = new(IncarnationComparer.Instance);
    private long _frontier = long.MinValue; // Everything up to this time was handed on.
    private long _bytes;

    /// <summary>Gets the agreed time of the cut under way, or of the last one, in nanoseconds since 1970 UTC.</summary>
    public long Agreed { get; private set; }

    /// <summary>Gets how many batches wait.</summary>
    public int Count => _held.Count;

    /// <summary>Gets how many batches came too late for their place since the process started.</summary>
    public long Late { get; private set; }

    /// <summary>Gets when the next batch is due, in agreed time, nanoseconds since 1970 UTC; null when none waits.</summary>
    public long? Deadline => _held.Count > 0 ? _held.Min.Time + DelayNanoseconds : null;

    /// <summary>Begins a cut.</summary>
    /// <param name="agreed">Its agreed time, nanoseconds since 1970 UTC.</param>
    public void BeginCut(long agreed) => Agreed = agreed;

    /// <summary>Clamps all times to that of the cut, which has reset agreed time (T18).</summary>
    public void ResetTime()
    {
        _frontier = Math.Min(_frontier, Agreed - DelayNanoseconds);
        foreach (var (incarnation, time) in _times.ToList()) _times[incarnation] = Math.Min(time, Agreed);
        foreach (var later in _held.Where(held => held.Time > Agreed).ToList())
        {
            _held.Remove(later);
            _held.Add(later with { Time = Agreed });
        }
    }

    /// <summary>Takes the next batch of the one order.</summary>
    /// <param name="header">Its header.</param>
    /// <param name="payload">Its packed events.</param>
    /// <param name="handOn">Takes the batches that are released because more than <see cref="BytesMax"/> wait.</param>
    public void Add(in BatchHeader header, ReadOnlyMemory<byte> payload, Action<BatchHeader, ReadOnlyMemory<byte>> handOn)
    {
        var incarnation = header.Instance.Incarnation;
        var time = Math.Max(
            Math.Min(header.WallNanoseconds, Agreed + _policy.LeadNanoseconds), _times.GetValueOrDefault(incarnation, long.MinValue));
        if (time <= _frontier) Late++;
        _times[incarnation] = time;
        Hold(new(time, header, payload));
        while (_bytes > _maxBytes) Release(NextToEvict(), handOn);
    }

    /// <summary>Accepts a promise that the cut has confirmed. Like a batch, it is never later than the cut.</summary>
    public void Add(IdlePromise promise)
    {
        if (domain.Has(Feature.IdlePromises)) _times[WatermarkPolicy.KeyOf(promise)] = Math.Min(promise.Time, Agreed);
    }

    /// <summary>Raises a watermark, for a promise or for another tenant's batch from an edge that serves both.</summary>
    public void Advance(StreamIncarnation key, long time) =>
        _times[key] = Math.Max(Math.Min(time, Agreed), _times.GetValueOrDefault(key, long.MinValue));

    /// <summary>Returns whether a cut with these promises would release a batch.</summary>
    public bool WouldRelease(IEnumerable<IdlePromise> promises)
    {
        if (_held.Count == 0) return false;
        var times = new Dictionary<StreamIncarnation, long>(_times);
        foreach (var promise in promises) times[WatermarkPolicy.KeyOf(promise)] = promise.Time;
        return _held.Min.Time <= _policy.WatermarkFor(_held.Min.Stream, times);
    }

    /// <summary>Ends a cut: hands on in the order of time what need not wait any more.</summary>
    public void EndCut(Action<BatchHeader, ReadOnlyMemory<byte>> handOn)
    {
        _frontier = Math.Max(_frontier, Agreed - DelayNanoseconds);
        var forgotten = _frontier - _policy.MemoryNanoseconds;
        foreach (var (incarnation, _) in _times.Where(last => last.Value <= forgotten).ToList()) _times.Remove(incarnation);
        var watermarks = new Dictionary<StreamId, long>();
        while (_held.Count > 0 && (_held.Min.Time <= _frontier || _held.Min.Time <= WatermarkFor(_held.Min.Stream)))
            Release(_held.Min, handOn);

        long WatermarkFor(StreamId stream) =>
            watermarks.TryGetValue(stream, out var known) ? known : watermarks[stream] = _policy.WatermarkFor(stream, _times);
    }

    /// <summary>Writes the state.</summary>
    public void Snapshot(IBufferWriter<byte> destination)
    {
        var head = destination.GetSpan(HeadBytes + (TimeBytes * _times.Count));
        BinaryPrimitives.WriteInt64LittleEndian(head, _frontier);
        BinaryPrimitives.WriteInt64LittleEndian(head[8..], Agreed);
        BinaryPrimitives.WriteInt32LittleEndian(head[16..], _held.Count);
        BinaryPrimitives.WriteInt32LittleEndian(head[20..], _times.Count);
        var rest = head[HeadBytes..];
        foreach (var (incarnation, time) in _times)
        {
            BinaryPrimitives.WriteUInt16LittleEndian(rest, incarnation.Stream.Source);
            rest[2] = (byte)incarnation.Stream.Class;
            BinaryPrimitives.WriteUInt64LittleEndian(rest[3..], incarnation.Number);
            BinaryPrimitives.WriteInt64LittleEndian(rest[11..], time);
            rest = rest[TimeBytes..];
        }

        destination.Advance(HeadBytes + (TimeBytes * _times.Count));
        foreach (var held in _held) Write(destination, held);
    }

    /// <summary>Takes what <see cref="Snapshot"/> wrote.</summary>
    /// <exception cref="FormatException">The bytes are something else.</exception>
    public void Restore(ReadOnlySpan<byte> state)
    {
        _held.Clear();
        _times.Clear();
        _bytesOfEdges.Clear();
        _bytes = 0;
        (_frontier, Agreed) = (BinaryPrimitives.ReadInt64LittleEndian(state), BinaryPrimitives.ReadInt64LittleEndian(state[8..]));
        var (held, times) = (BinaryPrimitives.ReadInt32LittleEndian(state[16..]), BinaryPrimitives.ReadInt32LittleEndian(state[20..]));
        state = state[HeadBytes..];
        for (; times > 0; times--, state = state[TimeBytes..])
        {
            var stream = new StreamId(BinaryPrimitives.ReadUInt16LittleEndian(state), (StreamClass)state[2]);
            var incarnation = new StreamIncarnation(stream, BinaryPrimitives.ReadUInt64LittleEndian(state[3..]));
            _times.Add(incarnation, BinaryPrimitives.ReadInt64LittleEndian(state[11..]));
        }

        for (; held > 0; held--) Hold(Read(ref state));
    }

    /// <summary>A batch that this cut releases anyway goes first.</summary>
    private Held NextToEvict() => _held.Min.Time > Agreed - DelayNanoseconds && _policy.EdgeToEvict(_bytesOfEdges) is { } edge
        ? _held.First(held => held.Stream.Source == edge)
        : _held.Min;

    private void Hold(in Held batch)
    {
        _held.Add(batch);
        AddBytes(batch.Stream.Source, batch.Payload.Length);
    }

    private void Release(Held batch, Action<BatchHeader, ReadOnlyMemory<byte>> handOn)
    {
        _held.Remove(batch);
        AddBytes(batch.Stream.Source, -batch.Payload.Length);
        handOn(batch.Header, batch.Payload);
    }

    private void AddBytes(ushort edge, int bytes)
    {
        _bytes += bytes;
        _bytesOfEdges[edge] = _bytesOfEdges.GetValueOrDefault(edge) + bytes;
    }

    private static void Write(IBufferWriter<byte> destination, in Held held)
    {
        var head = destination.GetSpan(sizeof(long) + BatchHeader.Length);
        BinaryPrimitives.WriteInt64LittleEndian(head, held.Time);
        held.Header.Write(head[sizeof(long)..]);
        destination.Advance(sizeof(long) + BatchHeader.Length);
        destination.Write(held.Payload.Span);
    }

    private static Held Read(ref ReadOnlySpan<byte> state)
    {
        var time = BinaryPrimitives.ReadInt64LittleEndian(state);
        if (!BatchHeader.TryRead(state.Slice(sizeof(long), BatchHeader.Length), out var header))
            throw new FormatException("A batch that waits has no header.");
        state = state[(sizeof(long) + BatchHeader.Length)..];
        var payload = state[..header.PayloadLength].ToArray();
        state = state[payload.Length..];
        return new(time, header, payload);
    }

    private readonly record struct Held(long Time, BatchHeader Header, ReadOnlyMemory<byte> Payload)
    {
        public static readonly IComparer<Held> Order = Comparer<Held>.Create(static (x, y) =>
        {
            var byTime = x.Time.CompareTo(y.Time);
            if (byTime != 0) return byTime;
            var byStream = IncarnationComparer.Instance.Compare(x.Header.Instance.Incarnation, y.Header.Instance.Incarnation);
            return byStream != 0 ? byStream : x.Header.Instance.Seq.CompareTo(y.Header.Instance.Seq);
        });

        public StreamId Stream => Header.Instance.Stream;
    }
}
