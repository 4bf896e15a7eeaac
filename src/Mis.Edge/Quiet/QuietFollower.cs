using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Mis.Edge.Quiet;

/// <summary>Requests watermarks through the cores of one epoch, and follows the requests that they pass on.</summary>
/// <param name="quorums">The quorums of the cores.</param>
/// <param name="isAlone">Whether no other edge or machine has a watermark.</param>
/// <param name="send">Sends a request to all cores.</param>
internal sealed class QuietFollower(Quorums quorums, bool isAlone, Action<QuietRequest> send)
{
    private readonly long[] _watermarks = new long[quorums.Replicas];
    private Digest _known; // A core of release 0.4.0 repeats its large notice until the edge names this.
    private long _requested;

    /// <summary>Returns the watermark that f + 1 cores have requested. Faulty cores can neither raise it nor hide it.</summary>
    public long ConfirmedWatermark() => _watermarks.OrderDescending().ElementAt(quorums.Faults);

    public void OnNotice(ReplicaId from, QuietNotice notice)
    {
        _watermarks[from.Index] = notice.Watermark;
        if (notice.Digest != default) _known = notice.Digest;
    }

    /// <summary>Asks the other edges for promises until their watermarks reach a time.</summary>
    public void RequestWatermark(long time)
    {
        var rounded = QuietRequest.RoundUp(time);
        if (isAlone) return;
        if (rounded <= _requested && rounded >= _requested - QuietRequest.StepNanoseconds) return;
        _requested = rounded; // It goes far back only if the clock does.
        send(new(WantsToHold: false, _known, rounded));
    }
}
