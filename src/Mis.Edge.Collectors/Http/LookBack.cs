namespace Massif.Mis.Edge.Collectors.Http;

/// <summary>A repeated search of one feed for late records. It is not saved: a restart only makes it begin its pass again.</summary>
/// <param name="depth">How late a record may be for it, in seconds.</param>
internal sealed class LookBack(long depth)
{
    public long Depth => depth;

    /// <summary>Gets or sets the end of its last pass; null for <see cref="FeedPosition.CheckedUntil"/>, as for the deepest.</summary>
    public long? CheckedUntil { get; set; }

    /// <summary>Gets or sets the pass that is under way; null between two.</summary>
    public FeedPass? Pass
    {
        get;
        set
        {
            if (value is null) Guard.Reset();
            field = value;
        }
    }

    public PageLoopGuard Guard { get; } = new();
}
