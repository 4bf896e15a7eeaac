using Massif.Query;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Mis.Edge.Quiet;

/// <summary>What the cores of one epoch have told an edge about holding events. A faulty core can only prevent holding.</summary>
/// <param name="quorums">The quorums of the cores.</param>
/// <param name="isAlone">Whether no other edge or machine has a watermark.</param>
/// <param name="send">Sends a request to all cores.</param>
internal sealed class QuietFollower(Quorums quorums, bool isAlone, Action<QuietRequest> send)
{
    private const int RequestMilliseconds = 1_000;

    private readonly (Digest Digest, long Watermark, Instant? Expires)[] _notices = new (Digest, long, Instant?)[quorums.Replicas];
    private (Digest Digest, byte[]? Bytes) _known;
    private Instant? _nextRequest;
    private long _requested;
    private bool _hasNotices;

    /// <summary>Gets the outline of the rules; null unless f + 1 cores have recently named it, and none has named another.</summary>
    public byte[]? Outline { get; private set; }

    /// <summary>Gets the watermark that an alarm may be waiting for.</summary>
    public long Watermark { get; private set; }

    /// <summary>Gets whether idle edges make promises, so that a request for watermarks is useful even if no edge holds.</summary>
    public bool HasPromises { get; init; }

    /// <summary>Returns the watermark that f + 1 cores have requested. Faulty cores can neither raise it nor hide it.</summary>
    public long ConfirmedWatermark() => _notices.Select(notice => notice.Watermark).OrderDescending().ElementAt(quorums.Faults);

    public void OnNotice(ReplicaId from, QuietNotice notice, Instant now)
    {
        _notices[from.Index] = (notice.Digest, notice.Watermark, now.PlusMilliseconds(QuietNotice.LifetimeMilliseconds));
        if (notice.Outline.Length is > 0 and <= RuleOutline.BytesMax && notice.Digest != _known.Digest)
            _known = (notice.Digest, notice.Outline.ToArray());
        Update(now);
    }

    /// <summary>Leaves out the notices that have expired.</summary>
    public void Update(Instant now)
    {
        var (all, equal) = (0, 0);
        Watermark = 0;
        foreach (var notice in _notices)
        {
            if (!(now < notice.Expires)) continue;
            all++;
            if (notice.Digest == _known.Digest) equal++;
            Watermark = Math.Max(Watermark, notice.Watermark);
        }

        _hasNotices = all > 0;
        Outline = equal >= quorums.OneCorrect && equal == all ? _known.Bytes : null;
    }

    /// <summary>Asks for fresh notices, at most once a second.</summary>
    public void RequestToHold(Instant now)
    {
        if (now < _nextRequest) return;
        _nextRequest = now.PlusMilliseconds(RequestMilliseconds);
        send(new(WantsToHold: true, _known.Digest, Watermark: 0));
    }

    /// <summary>Asks the other edges for batches or promises until their watermarks reach a time.</summary>
    public void RequestWatermark(long time)
    {
        var rounded = QuietRequest.RoundUp(time);
        if (isAlone || !(_hasNotices || HasPromises)) return;
        if (rounded <= _requested && rounded >= _requested - QuietRequest.StepNanoseconds) return;
        _requested = rounded; // It goes far back only if the clock does.
        send(new(WantsToHold: false, _known.Digest, rounded));
    }
}
