using Massif.Domain;
using Massif.Reb.Links;
using Massif.Reb.Protocol;

namespace Massif.Reb.Overlay;

/// <summary>The faults that a relay under the control of an attacker can cause in forwarded messages.</summary>
[Flags]
public enum Misbehaviours
{
    /// <summary>Nothing.</summary>
    None = 0,

    /// <summary>Changes a byte.</summary>
    Corrupt = 1,

    /// <summary>Holds frames back.</summary>
    Delay = 2,

    /// <summary>Sends earlier frames again.</summary>
    Replay = 4,

    /// <summary>Forwards nothing.</summary>
    Drop = 8,

    /// <summary>Sends frames to another node than the route says.</summary>
    Misroute = 16,
}

/// <summary>Links under the control of an attacker, for demonstrations and simulations. They wrap the real links.</summary>
/// <remarks>
/// Deterministic: it counts frames instead of using random numbers. Every third frame is changed, every fourth is delayed, and an old
/// frame is sent before every fifth. <c>massif relay --misbehave</c> is refused unless the domain has <c>demo: true</c>.
/// </remarks>
public sealed class MisbehavingLinks(ILinks inner, Misbehaviours kinds, int nodes) : ILinks
{
    /// <summary>How long a frame is delayed, in milliseconds: longer than the first time-out of a source.</summary>
    public const int DelayMilliseconds = 300;

    private const int MaxHeld = 256;
    private readonly Queue<(Instant Due, NodeIndex To, ReadOnlyMemory<byte> Frame)> _held = new();
    private ReadOnlyMemory<byte> _old;
    private long _count;
    private Instant _now;

    /// <summary>Gets or sets whether it misbehaves at present.</summary>
    public bool Active { get; set; }

    /// <summary>Gets when the next delayed frame is due; null if there is none.</summary>
    public Instant? NextDeadline => _held.TryPeek(out var first) ? first.Due : null;

    /// <summary>Sets the time, and sends the delayed frames that are due.</summary>
    public void OnTime(Instant now)
    {
        _now = now;
        while (_held.TryPeek(out var first) && first.Due <= now)
        {
            _held.Dequeue();
            inner.TrySend(first.To, first.Frame);
        }
    }

    /// <inheritdoc />
    public bool IsUp(NodeIndex to) => inner.IsUp(to);

    /// <inheritdoc />
    public int CostOf(NodeIndex to) => inner.CostOf(to);

    /// <inheritdoc />
    public void Close(NodeIndex to, string reason) => inner.Close(to, reason);

    /// <inheritdoc />
    public bool TrySend(NodeIndex to, ReadOnlyMemory<byte> frame)
    {
        if (!Active) return inner.TrySend(to, frame);
        _count++;
        if (kinds.HasFlag(Misbehaviours.Drop)) return true;
        if (kinds.HasFlag(Misbehaviours.Misroute) && _count % 3 == 0) to = new((ushort)((to.Value + 1) % nodes));
        if (kinds.HasFlag(Misbehaviours.Replay) && _count % 5 == 0 && !_old.IsEmpty) inner.TrySend(to, _old);
        if (kinds.HasFlag(Misbehaviours.Replay) && _count % 16 == 1) _old = frame.ToArray();
        if (kinds.HasFlag(Misbehaviours.Corrupt) && _count % 3 == 0) frame = WithOneByteChanged(frame);
        if (!kinds.HasFlag(Misbehaviours.Delay) || _count % 4 != 0 || _held.Count >= MaxHeld) return inner.TrySend(to, frame);
        _held.Enqueue((_now.PlusMilliseconds(DelayMilliseconds), to, frame));
        return true;
    }

    private ReadOnlyMemory<byte> WithOneByteChanged(ReadOnlyMemory<byte> frame)
    {
        // The frame is shared with other links, so the change is made in a copy. The second half is the body.
        var copy = frame.ToArray();
        if (!Envelope.TryOpen(copy, out var envelope)) return frame;
        var at = envelope.BodyOffset + (int)(_count % Math.Max(1, copy.Length - envelope.BodyOffset));
        if (at < copy.Length) copy[at] ^= 0x55;
        return copy;
    }
}
