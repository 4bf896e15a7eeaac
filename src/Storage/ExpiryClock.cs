using System.Buffers.Binary;

namespace Massif.Storage;

/// <summary>The time by which a store expires data. Clock steps and downtime only delay it. Deterministic, not thread-safe.</summary>
/// <remarks>
/// It sums monotonic time over all runs, and remembers the offsets of the wall clock and of new timestamps from that sum. To judge an age,
/// it uses the lowest offset that it has seen within that age. So data expires only if the wall clock and the running time both find it old
/// enough, and the lag ends once the node has run for that age. All times are in nanoseconds.
/// </remarks>
public sealed class ExpiryClock
{
    private const long Millisecond = 1_000_000, Minute = 60_000 * Millisecond, SaveInterval = 5 * Minute;
    private const long Unknown = long.MinValue;
    private const int MaxOffsets = 64, HeadBytes = 28, EntryBytes = 16;

    private readonly List<(long Offset, long Until)> _offsets = []; // Both ascend.
    private long _elapsed, _wallOffset = Unknown, _newestStamp = Unknown;
    private long? _monotonic;
    private (long Elapsed, long Offset) _saved = (0, long.MaxValue);

    /// <summary>Continues from the result of <see cref="Save"/>. With anything else, it starts without a history.</summary>
    public ExpiryClock(ReadOnlySpan<byte> saved = default)
    {
        if (saved.Length < HeadBytes + EntryBytes || (saved.Length - HeadBytes) % EntryBytes != 0) return;
        if (BinaryPrimitives.ReadUInt32LittleEndian(saved) != Crc32C.Of(saved[4..])) return;
        (_elapsed, _wallOffset, _newestStamp) = (Int64At(saved, 4), Int64At(saved, 12), Int64At(saved, 20));
        for (var at = HeadBytes; at < saved.Length; at += EntryBytes) _offsets.Add((Int64At(saved, at), Int64At(saved, at + 8)));
        _saved = (_elapsed, OffsetWithin(SaveInterval));
    }

    /// <summary>Gets whether it has seen no time yet, in this run or an earlier one.</summary>
    public bool IsNew => _offsets.Count == 0;

    /// <summary>Gets whether it should be saved: some minutes have passed, or the time has gone back.</summary>
    public bool NeedsSave =>
        !IsNew && (_elapsed - _saved.Elapsed >= SaveInterval || OffsetWithin(_elapsed - _saved.Elapsed) < _saved.Offset - Minute);

    /// <summary>Reads the clocks of the node.</summary>
    public void Advance(long wall, long monotonic)
    {
        Advance(monotonic);
        Add(_wallOffset = wall - _elapsed);
    }

    /// <summary>Notes the newest timestamp in the store, which another clock has made. One that is no newer is ignored.</summary>
    public void Note(long stamp, long monotonic)
    {
        if (stamp <= _newestStamp) return;
        Advance(monotonic);
        Add((_newestStamp = stamp) - _elapsed);
    }

    /// <summary>Returns the time to compare with if data is kept for an age. It is never after the wall clock's last reading.</summary>
    public long TimeFor(long age) => IsNew ? 0 : _elapsed + OffsetWithin(age);

    /// <summary>Returns how much of the time before its first reading must not count toward an age.</summary>
    /// <param name="age">How long the data is kept.</param>
    /// <param name="gaps">The steps and the downtime that other nodes have seen, oldest first.</param>
    public long InheritedLag(long age, IReadOnlyList<(long From, long To)> gaps)
    {
        var (reached, uncounted, lag) = (TimeFor(age) - _elapsed, age - _elapsed, 0L);
        for (var i = gaps.Count - 1; i >= 0; i--)
        {
            if (gaps[i].From >= reached) continue; // It has seen this one itself.
            var end = Math.Min(gaps[i].To, reached);
            uncounted -= reached - end;
            if (uncounted <= 0) break;
            lag += end - gaps[i].From;
            reached = gaps[i].From;
        }

        return lag;
    }

    /// <summary>Returns whether a timestamp or enough running time supports <see cref="TimeFor"/>, not just the wall clock.</summary>
    public bool IsSupportedFor(long age) => _newestStamp != Unknown || _elapsed >= age;

    /// <summary>Passes its state to a function that stores it. If that throws, <see cref="NeedsSave"/> does not change.</summary>
    public void Save(Action<byte[]> write)
    {
        long[] numbers = [_elapsed, _wallOffset, _newestStamp, .. _offsets.SelectMany(one => new[] { one.Offset, one.Until })];
        var bytes = new byte[4 + (8 * numbers.Length)];
        for (var i = 0; i < numbers.Length; i++) BinaryPrimitives.WriteInt64LittleEndian(bytes.AsSpan(4 + (8 * i)), numbers[i]);
        BinaryPrimitives.WriteUInt32LittleEndian(bytes, Crc32C.Of(bytes.AsSpan(4)));
        write(bytes);
        _saved = (_elapsed, OffsetWithin(SaveInterval));
    }

    private static long Int64At(ReadOnlySpan<byte> bytes, int at) => BinaryPrimitives.ReadInt64LittleEndian(bytes[at..]);

    private void Advance(long monotonic)
    {
        (_elapsed, _monotonic) = (_elapsed + Math.Max(0, monotonic - (_monotonic ?? monotonic)), monotonic);
        if (_wallOffset != Unknown) Add(_wallOffset); // If the wall clock has stepped since the last reading, that may have been just now.
    }

    private long OffsetWithin(long age)
    {
        var index = _offsets.Count - 1;
        while (index > 0 && _elapsed - _offsets[index - 1].Until <= age) index--;
        return _offsets[index].Offset;
    }

    private void Add(long offset)
    {
        while (_offsets.Count > 0 && _offsets[^1].Offset >= offset) _offsets.RemoveAt(_offsets.Count - 1);
        if (_offsets.Count > 0 && offset - _offsets[^1].Offset < Millisecond) _offsets[^1] = (_offsets[^1].Offset, _elapsed);
        else _offsets.Add((offset, _elapsed));
        if (_offsets.Count <= MaxOffsets) return;

        // The closest neighbors become one, with the lower offset. The newest stay, or a merged offset would be renewed forever.
        var index = Enumerable.Range(0, MaxOffsets / 2).MinBy(i => _offsets[i + 1].Offset - _offsets[i].Offset);
        _offsets[index] = (_offsets[index].Offset, _offsets[index + 1].Until);
        _offsets.RemoveAt(index + 1);
    }
}
