using Massif.Events;
using Massif.Query;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Quiet;

/// <summary>Decides whether a small batch that is due stays open, because no rule, sender or other edge waits for it.</summary>
/// <param name="periodMilliseconds">After a first burst, one such batch is closed in this time; 0 holds nothing.</param>
internal sealed class BatchHold(int periodMilliseconds)
{
    /// <summary>An idle stream saves up this many periods, so that occasional events never wait.</summary>
    public const int BurstBatches = 32;

    /// <summary>A batch of this size is worth its fixed cost.</summary>
    public const int EventsMax = BatchPacker.ColumnEventsMin;

    /// <summary>The memory of the current outline, and of the one with which the open batch began.</summary>
    public const int MemoryBytes = 2 * RuleOutline.BytesMax;

    private readonly EncodedEvent _event = new();
    private byte[]? _excludedBy; // The outline that excludes all events of the open batch.
    private int _events;
    private bool _isAwaited;
    private bool _wasBusy; // After a very large batch, the tests of the next one are nearly always in vain.
    private long _watermark;

    /// <summary>Gets or sets what the cores say; null if the feature level allows no holding.</summary>
    public QuietFollower? Cores { get; set; }

    /// <summary>Gets the end of the current period.</summary>
    public Instant? Until { get; private set; }

    /// <summary>Gets whether nothing waits for the open batch.</summary>
    public bool IsUnhurried => IsExcluded && !_isAwaited && _watermark >= Cores!.Watermark;

    private bool IsExcluded => _excludedBy is not null && _excludedBy == Cores?.Outline;

    public void OnEvent(EventDraft draft)
    {
        if (!CountAndNeedsTest()) return;
        _event.Set(draft);
        Test(_event.View);
    }

    public void OnEvent(in EventView view)
    {
        if (CountAndNeedsTest()) Test(view);
    }

    /// <summary>A sender or subscriber waits for the open batch.</summary>
    public void OnAwaited() => _isAwaited = _events > 0;

    /// <summary>Requests the watermarks that the open batch needs if a rule may match it, and if it gets this trusted time.</summary>
    public void Announce(long time, Instant now)
    {
        Cores?.Update(now);
        if (_events > 0 && !IsExcluded) Cores?.RequestWatermark(time);
    }

    /// <summary>Returns whether the batch stays open.</summary>
    public bool Holds(Instant now)
    {
        if (Cores is null || _isAwaited || _events >= EventsMax || !(now < Until)) return false;
        Cores.Update(now);
        Cores.RequestToHold(now);
        return IsUnhurried;
    }

    /// <summary>The batch was closed with this trusted time.</summary>
    public void OnClosed(long time, Instant now)
    {
        Announce(time, now);
        var saved = now.PlusMilliseconds(-(long)BurstBatches * periodMilliseconds);
        Until = (Until > now ? now : Until > saved ? Until.Value : saved).PlusMilliseconds(periodMilliseconds);
        _wasBusy = _events > BatchBuilder.EventsMax / 4;
        (_events, _isAwaited, _watermark) = (0, false, time);
    }

    private bool CountAndNeedsTest()
    {
        if (_events++ == 0) _excludedBy = Cores?.Outline;
        if (_wasBusy || _events > 2 * EventsMax) _excludedBy = null; // A busy edge has no time for the tests.
        return _excludedBy is not null;
    }

    // The cores act on an edge's own events without any rule.
    private void Test(in EventView view)
    {
        if (view.Parser == EventParser.Internal || RuleOutline.MayMatch(_excludedBy, view)) _excludedBy = null;
    }
}
