namespace Massif.Mis.Core.Evidence;

/// <summary>Why a batch that was not found in the archive may still turn up.</summary>
internal enum ArchiveDelay
{
    None,

    /// <summary>A read failed.</summary>
    Error,

    /// <summary>The archive is being opened or back-filled, or the ledger is being checked.</summary>
    CatchingUp,
}

/// <summary>Limits how long each draft waits for the archive before the core builds it without some events (E2).</summary>
internal sealed class ArchiveWaits
{
    private static readonly TimeSpan ErrorTimeout = TimeSpan.FromSeconds(30), CatchUpTimeout = TimeSpan.FromHours(1);

    private readonly Dictionary<(string Id, ArchiveDelay Delay), TimeSpan> _since = [];

    public bool MustWait(string id, ArchiveDelay delay, TimeSpan now) => delay != ArchiveDelay.None
        && (_since.TryAdd((id, delay), now) || now - _since[(id, delay)] < (delay == ArchiveDelay.Error ? ErrorTimeout : CatchUpTimeout));

    public void Retain(Func<string, bool> isDraft)
    {
        foreach (var key in _since.Keys.Where(key => !isDraft(key.Id))) _since.Remove(key);
    }
}
