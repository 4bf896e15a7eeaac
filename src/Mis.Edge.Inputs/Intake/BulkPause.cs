using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Inputs;

/// <summary>Decides when a heavily loaded edge pauses its bulk work, so that urgent events find every node on their path idle.</summary>
/// <remarks>A pause spends time that the edge has saved while it ran. Urgent events can therefore take at most half of its time.</remarks>
internal sealed class BulkPause
{
    /// <summary>The longest pause, in milliseconds.</summary>
    public const int MaxMilliseconds = 250;

    private const long MaxSaved = MaxMilliseconds * 1_000_000L, MinSaved = MaxSaved / 10;

    private long _saved = MaxSaved;
    private Instant? _updated;
    private ulong? _abandoned; // A batch that outlasted its pause waits for something other than a processor.

    /// <summary>Gets when the current pause ends at the latest; null if there is none.</summary>
    public Instant? Until { get; private set; }

    /// <summary>Begins, continues or ends a pause.</summary>
    /// <param name="urgentBatch">The oldest urgent batch that the cores have not ordered; null if there is none.</param>
    /// <param name="isUnderLoad">Whether large bulk batches are in flight.</param>
    /// <param name="now">The time.</param>
    public void Update(ulong? urgentBatch, bool isUnderLoad, Instant now)
    {
        var elapsed = now.Nanoseconds - (_updated ?? now).Nanoseconds;
        _saved = Math.Clamp(Until is null ? _saved + elapsed : _saved - elapsed, 0, MaxSaved);
        _updated = now;
        if (Until <= now) _abandoned = urgentBatch;
        var pauses = urgentBatch is not null && urgentBatch != _abandoned && (Until is not null || (isUnderLoad && _saved >= MinSaved));
        Until = pauses ? new Instant(now.Nanoseconds + _saved) : null;
    }
}
