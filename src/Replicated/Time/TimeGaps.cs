using System.Buffers;
using System.Buffers.Binary;
using Massif.Reb.Kernel;

namespace Massif.Replicated.Time;

/// <summary>The periods that agreed time has skipped, because all cores were down or their clocks stepped forward (T22).</summary>
/// <remarks>A new core has not seen them, and would otherwise expire history that is old only by a wrong time.</remarks>
public sealed class TimeGaps : IOrderedApplication
{
    /// <summary>The shortest gap in nanoseconds. An idle domain makes a cut in half of it, so that silence is no gap.</summary>
    public const long MinLength = 3_600_000_000_000;

    /// <summary>The number of gaps beyond which old ones are merged. It keeps the state at about 1 KiB.</summary>
    public const int MaxGaps = 64;

    private const int GapBytes = 2 * sizeof(long);

    private volatile (long From, long To)[] _gaps = [];
    private long _lastCut; // 0 before the first one.

    /// <summary>Gets the gaps, oldest first, in nanoseconds since 1970 UTC. A change replaces this object. For any thread.</summary>
    public IReadOnlyList<(long From, long To)> Current => _gaps;

    /// <inheritdoc />
    public string Name => "time-gaps";

    /// <inheritdoc />
    public byte Version => 1;

    /// <inheritdoc />
    public bool LeavesOutEmptyState => true;

    /// <inheritdoc />
    public bool IsStoredWhenEmpty => false;

    /// <inheritdoc />
    public long? Deadline => _lastCut == 0 ? null : _lastCut + (MinLength / 2);

    /// <inheritdoc />
    public void BeginCut(long time)
    {
        if (_lastCut != 0 && time - _lastCut >= MinLength) _gaps = Limit([.. _gaps, (_lastCut, time)]);
        _lastCut = time;
    }

    /// <inheritdoc />
    public void ResetTime(TimeReset reset) =>
        _gaps = [.. _gaps.Where(gap => gap.From < reset.To).Select(gap => (gap.From, Math.Min(gap.To, reset.To)))];

    /// <inheritdoc />
    public void Snapshot(IBufferWriter<byte> destination)
    {
        if (_lastCut == 0) return;
        Write(destination, _lastCut);
        foreach (var (from, to) in _gaps)
        {
            Write(destination, from);
            Write(destination, to);
        }
    }

    /// <inheritdoc />
    public void Restore(ReadOnlySpan<byte> state)
    {
        if (!state.IsEmpty && state.Length % GapBytes != sizeof(long)) throw new FormatException($"{Name} has an incomplete gap.");
        var gaps = new (long From, long To)[state.Length / GapBytes];
        for (var i = 0; i < gaps.Length; i++)
        {
            var gap = state[(sizeof(long) + (i * GapBytes))..];
            gaps[i] = (BinaryPrimitives.ReadInt64LittleEndian(gap), BinaryPrimitives.ReadInt64LittleEndian(gap[sizeof(long)..]));
        }

        _gaps = gaps;
        _lastCut = state.IsEmpty ? 0 : BinaryPrimitives.ReadInt64LittleEndian(state);
    }

    private static void Write(IBufferWriter<byte> destination, long time)
    {
        BinaryPrimitives.WriteInt64LittleEndian(destination.GetSpan(sizeof(long)), time);
        destination.Advance(sizeof(long));
    }

    // The shortest of the older gaps moves up to its successor. The sum stays, and a later gap can only delay expiry for longer.
    private static (long From, long To)[] Limit(List<(long From, long To)> gaps)
    {
        if (gaps.Count <= MaxGaps) return [.. gaps];
        var index = Enumerable.Range(0, MaxGaps / 2).MinBy(i => gaps[i].To - gaps[i].From);
        var length = gaps[index].To - gaps[index].From;
        gaps.RemoveAt(index);
        gaps[index] = (gaps[index].From - length, gaps[index].To);
        return [.. gaps];
    }
}
