using Massif.Events;
using Massif.Get.Parsers;

namespace Massif.Get.Audit;

/// <summary>Where a message comes from.</summary>
/// <param name="Input">The number of its input.</param>
/// <param name="Peer">The address of its sender; null for none.</param>
/// <param name="Known">What its input knows of it.</param>
public readonly record struct AuditSender(int Input = 0, IpAddress? Peer = null, MessageFacts? Known = null)
{
    /// <summary>Gets the sequence of messages in which a later one's mark also covers this one; null if it has no mark.</summary>
    public UInt128? Sequence { get; init; }

    /// <summary>Gets the longest message that may be made of records.</summary>
    public int BytesMax { get; init; } = EventDraft.RawBytesMax;
}

/// <summary>The records of one audit event as one message.</summary>
/// <param name="Text">The message.</param>
/// <param name="IsCut">Whether a record has lost its end.</param>
/// <param name="Receipt">That of its last record.</param>
/// <param name="CoversEarlier">Whether no earlier message of that record's sequence is still held.</param>
public readonly record struct JoinedRecords<T>(byte[] Text, bool IsCut, T Receipt, bool CoversEarlier);

/// <summary>What became of a message.</summary>
public enum JoinResult : byte
{
    /// <summary>It is a message of its own, which the caller passes on.</summary>
    Passed,

    /// <summary>It is a part of an event, or only marks the end of one.</summary>
    Taken,

    /// <summary>Its event already has it.</summary>
    Repeated,
}

/// <summary>Joins the records of each Linux audit event into one message. Pure: time is an argument, in nanoseconds.</summary>
/// <remarks>
/// An event is released at its last record, or with what it has after <see cref="WaitNanoseconds"/> or when memory is full.
/// It is remembered for a while: a repeated record is then dropped, and a missing one releases the whole event again.
/// If its sender waits for an acknowledgment, the records so far are released as a part, which no rule counts, and the event waits on.
/// </remarks>
/// <typeparam name="T">What the caller must know to pass a message on.</typeparam>
/// <param name="parts">Divides its limits, so that several can share the memory of one.</param>
public sealed class AuditJoiner<T>(int parts = 1)
{
    private const long WaitNanoseconds = 2_000_000_000; // As end_of_event_timeout in auditd.conf.
    private const long MemoryNanoseconds = 30_000_000_000;
    private const int ReleasesMax = 3; // Of the same records. Otherwise each small record could store a large event again.
    private const int EntryBytes = 1_024; // The objects, with a receipt.

    private readonly RecordFinder _finder = new();
    private readonly Dictionary<string, Entry> _byName = new(StringComparer.Ordinal);
    private readonly LinkedList<Entry> _held = [], _remembered = []; // Both are in the order of their deadlines.
    private readonly Queue<JoinedRecords<T>> _released = [];
    private readonly Dictionary<UInt128, int> _heldOfSequence = [];
    private long _bytes;
    private AuditSender? _last; // Of the last record.

    /// <summary>Gets how many records it has taken, which marks a place among them.</summary>
    public long Taken { get; private set; }

    /// <summary>Gets when <see cref="TryRelease"/> has an event; null if none is held.</summary>
    public long? NextRelease => _released.Count > 0 ? long.MinValue : _held.First?.Value.Deadline;

    /// <summary>Returns whether it holds a record of a sequence, so that the marks of later messages must not be stored.</summary>
    public bool HoldsOf(UInt128 sequence) => _heldOfSequence.Count > 0 && _heldOfSequence.ContainsKey(sequence);

    /// <summary>Returns whether it holds a record of an input, of those up to a value of <see cref="Taken"/>.</summary>
    public bool Holds(int input, long taken) => HeldUpTo(taken).Any(entry => entry.Input == input);

    /// <summary>Releases the records that <see cref="Holds"/> means, as parts.</summary>
    public void ReleaseParts(int input, long taken)
    {
        foreach (var entry in HeldUpTo(taken).Where(entry => entry.Input == input)) Enqueue(entry, entry.Records.TakePart());
    }

    /// <summary>Forgets the events that were released, so that no late record can store them again after an erasure.</summary>
    public void ForgetReleased()
    {
        while (_remembered.First is { } oldest) Forget(oldest.Value);
    }

    /// <summary>Stops waiting for all events.</summary>
    public void EndAll(long now)
    {
        while (_held.First is { } oldest) Release(oldest.Value, now);
    }

    /// <summary>Offers a message. Unless it is passed, call <see cref="TryRelease"/> until that fails, before the next message.</summary>
    public JoinResult Take(ReadOnlySpan<byte> message, bool isCut, in AuditSender sender, in T receipt, long now)
    {
        if (!AuditJoiner.MayTake(message, sender.Known) || message.EndsWith(GatheredRecords.PartEnd)) return JoinResult.Passed;
        message = message.TrimEnd("\r\n\0"u8);
        if (RecordFinder.IsTimeLine(message) || (message.SequenceEqual("----"u8) && IsLast(sender))) return JoinResult.Taken;
        // A record that is already cut must leave room for the others.
        if (isCut) message = message[..Math.Min(message.Length, sender.BytesMax / 2)];
        if (!_finder.TryFind(message, sender, out var start, out var record, out var name)) return JoinResult.Passed;
        _last = sender;
        record.Split(out _, out var isJoined);
        if (isJoined) return JoinResult.Passed;
        while (_remembered.First is { } oldest && oldest.Value.Deadline <= now) Forget(oldest.Value);
        var entry = _byName.GetValueOrDefault(name);
        if (record.Type.Role == RecordRole.End)
        {
            if (entry?.Place.List == _held) Release(entry, now);
            return JoinResult.Taken;
        }

        var text = message[start..];
        if (!record.Stamp.IsEmpty && entry?.Records.Has(text) == true) return JoinResult.Repeated;
        if (!TryChoose(ref entry, record, now)) return JoinResult.Passed;
        entry ??= _byName[name] = new(name, sender.Input, new(message[..start]));
        Add(entry, text, record, sender, now);
        entry.Records.IsCut |= isCut;
        entry.Receipt = receipt;
        if (entry.Records.IsWhole) Release(entry, now);
        KeepLimits(now);
        return JoinResult.Taken;
    }

    /// <summary>Returns the next event that is whole, or for which it waits no longer.</summary>
    public bool TryRelease(long now, out JoinedRecords<T> joined)
    {
        if (_released.Count == 0 && _held.First is { } oldest && oldest.Value.Deadline <= now) Release(oldest.Value, now);
        return _released.TryDequeue(out joined);
    }

    private bool IsLast(in AuditSender sender) => _last is { } last && (last.Input, last.Peer) == (sender.Input, sender.Peer)
        && (last.Known?.Origin ?? default).Span.SequenceEqual((sender.Known?.Origin ?? default).Span);

    /// <summary>Decides whether a record continues the event with its name, begins another one (null), or stands alone (false).</summary>
    private bool TryChoose(ref Entry? entry, scoped in RecordText record, long now)
    {
        var (role, isHeld) = (record.Type.Role, entry?.Place.List == _held);
        // Without a stamp, the only sign that records belong together is that they follow a call.
        if (record.Stamp.IsEmpty && role != RecordRole.Call) return isHeld && role > RecordRole.Call;
        if (!record.Type.IsPart) return isHeld && record.Type == RecordType.Other;
        if (entry is null) return true;
        if (role != RecordRole.Call || !entry.Records.HasCall) return !entry.Records.IsWhole;
        if (isHeld) Release(entry, now);
        Forget(entry);
        entry = null;
        return true;
    }

    private void Add(Entry entry, ReadOnlySpan<byte> text, scoped in RecordText record, in AuditSender sender, long now)
    {
        if (entry.Place.List is not null && (entry.Releases == ReleasesMax || !entry.Records.HasRoomFor(text.Length, sender.BytesMax)))
        {
            if (entry.Place.List == _held) Release(entry, now);
            (entry.Records, entry.Releases) = (entry.Records.Continue(), 0);
        }

        // A mark can wait for only one sequence, and a log can be rotated within an event.
        if (entry.IsUnstored && entry.Sequence != sender.Sequence) Enqueue(entry, entry.Records.TakePart());
        entry.Last = ++Taken;
        if (!entry.IsUnstored)
        {
            (entry.IsUnstored, entry.First, entry.Sequence) = (true, Taken, sender.Sequence);
            Move(entry, _held, now + WaitNanoseconds);
            if (entry.Sequence is { } sequence) _heldOfSequence[sequence] = _heldOfSequence.GetValueOrDefault(sequence) + 1;
        }

        entry.Records.Add(text, record);
        var bytes = EntryBytes + (2 * entry.Name.Length) + entry.Records.MemoryBytes + (sender.Known?.EstimateBytes() ?? 0);
        (_bytes, entry.Bytes) = (_bytes + bytes - entry.Bytes, bytes);
    }

    private void Release(Entry entry, long now)
    {
        Move(entry, _remembered, now + MemoryNanoseconds);
        Enqueue(entry, entry.Records.TakeAll());
        entry.Receipt = default;
        entry.Releases++;
    }

    private void Enqueue(Entry entry, byte[] text)
    {
        var coversEarlier = entry.IsUnstored; // Otherwise a part has had the mark.
        entry.IsUnstored = false;
        if (coversEarlier && entry.Sequence is { } sequence && _heldOfSequence.Remove(sequence, out var count) && count > 1)
        {
            _heldOfSequence[sequence] = count - 1;
            coversEarlier = !HeldUpTo(entry.Last).Any(other => other.Sequence == sequence);
        }

        _released.Enqueue(new(text, entry.Records.IsCut, entry.Receipt!, coversEarlier));
    }

    private void KeepLimits(long now)
    {
        while (_bytes > AuditJoiner.HeldBytesMax / parts)
        {
            if (_remembered.First is null) Release(_held.First!.Value, now);
            Forget(_remembered.First!.Value);
        }
    }

    private void Forget(Entry entry)
    {
        _remembered.Remove(entry.Place);
        _byName.Remove(entry.Name);
        _bytes -= entry.Bytes;
    }

    private static void Move(Entry entry, LinkedList<Entry> list, long deadline)
    {
        entry.Place.List?.Remove(entry.Place);
        list.AddLast(entry.Place);
        entry.Deadline = deadline;
    }

    private IEnumerable<Entry> HeldUpTo(long taken) =>
        _held.TakeWhile(entry => entry.First <= taken).Where(entry => entry.IsUnstored);

    private sealed class Entry(string name, int input, GatheredRecords records)
    {
        public string Name => name;

        public int Input => input;

        public GatheredRecords Records { get; set; } = records;

        public LinkedListNode<Entry> Place => field ??= new(this);

        public T? Receipt { get; set; }

        public UInt128? Sequence { get; set; }

        /// <summary>Gets or sets the number of its first record that is not released, by <see cref="Taken"/>.</summary>
        public long First { get; set; }

        /// <summary>Gets or sets whether it has a record that is not released, not even in a part.</summary>
        public bool IsUnstored { get; set; }

        public long Last { get; set; }

        /// <summary>Gets or sets when it is released if it is held, and otherwise when it is forgotten.</summary>
        public long Deadline { get; set; }

        public int Bytes { get; set; }

        public int Releases { get; set; }
    }
}

/// <summary>What holds for every <see cref="AuditJoiner{T}"/>.</summary>
public static class AuditJoiner
{
    /// <summary>The most memory in bytes: the events, and their copies if all are released at once.</summary>
    public const long MemoryBytes = 2 * HeldBytesMax;

    /// <summary>How long an acknowledgment may wait for the rest of an event, which its sender may send only after it.</summary>
    public const int AcknowledgmentMilliseconds = 5;

    internal const long HeldBytesMax = 16 * 1024 * 1024;

    /// <summary>Returns whether a message may have a record, or be a line that ausearch puts between events.</summary>
    public static bool MayTake(ReadOnlySpan<byte> message, MessageFacts? known) =>
        RecordFinder.MayHaveRecord(message, known) || message.StartsWith("----"u8) || message.StartsWith("time->"u8);
}
