using System.Globalization;
using System.Text.RegularExpressions;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Collectors.Http;

/// <summary>Decides which period a feed requests next, and moves its position. Times are the service's, in seconds since 1970.</summary>
/// <remarks>
/// The pass for new records repeats few known ones. Late records are left to the look-backs, which run only when it has caught up. Each
/// is due after a twelfth of its depth, so the later a record is, the longer it waits. A quiet feed needs none: its pass does it all.
/// </remarks>
internal sealed partial class FeedPlanner(FeedOptions feed, FeedPosition position, TimeSpan history, TimeSpan every)
{
    private const int DepthsPerInterval = 12;
    private const int RepeatedMax = 100; // The smallest page of the services.
    private const int RetentionMarginSeconds = 600; // A request at the very limit would be rejected before its last page.

    private readonly long _lookBack = (long)feed.LookBack.TotalSeconds;
    private readonly LookBack[] _lookBacks = LookBacksOf(feed, every);
    private long _acceptedFrom; // The earliest start of a period, if the service has named one.
    private long? _completedAt; // When the last pass for new records ended.
    private int _turn;

    /// <summary>Gets the time before which no record can appear any more that was not read.</summary>
    private long Settled => position.CheckedUntil - _lookBack;

    /// <summary>Returns the next pass for new records. Nothing changes, because the service may show that the time was wrong.</summary>
    public FeedPass Plan(long now)
    {
        if (position.Start is null) return PassOf(now - (long)history.TotalSeconds, now, isFull: true, now);
        var read = Math.Min(position.ReadUntil, now);
        if (feed.HasCursor) return PassOf(read - _lookBack, now, isFull: true, now);
        var settled = Earliest(Math.Min(position.CheckedUntil, now) - _lookBack, now);

        // After an outage, the look-back is the smaller part, and a pass of its own would read the whole backlog again.
        var hasPaused = now - (_completedAt ?? read) >= read - settled;
        var since = hasPaused ? settled : Math.Max(settled, Math.Min(read, OverlapFrom(read, now) ?? settled));
        return PassOf(since, now, isFull: since == settled, now);
    }

    /// <summary>Begins a pass for new records whose first page has come.</summary>
    public void Begin(FeedPass pass, long now)
    {
        if (position.Start is null) (position.Start, position.ReadUntil, position.CheckedUntil) = (pass.Since, pass.Since, pass.Since);
        position.Pass = pass with { Until = Math.Min(pass.Until, now), Began = Math.Min(pass.Began, now) };
    }

    /// <summary>Ends a pass for new records after its last page.</summary>
    public void Complete(FeedPass pass, long now)
    {
        (position.Pass, position.ReadUntil, _completedAt) = (null, pass.Until, now);
        foreach (var one in _lookBacks.Where(one => one.CheckedUntil > now)) one.CheckedUntil = now; // The clock was set back.
        MarkChecked(pass, now);
    }

    /// <summary>Returns the look-back whose turn it is to read a page, with a pass; null if none is due.</summary>
    public LookBack? NextLookBack(long now)
    {
        var due = Array.FindAll(_lookBacks, one => one.Pass is not null || IsDue(one));
        if (due.Length == 0) return null;

        // Only the deepest lets IDs be forgotten, so the others wait while it is far behind.
        var lag = now - position.CheckedUntil;
        var next = due[lag > _lookBack ? 0 : _turn = (_turn + 1) % due.Length];
        var (since, isFull) = (StartOf(next, now), next.Depth == _lookBack);

        // To catch up, it leaves out the period that it must read again anyway.
        var until = isFull && lag > _lookBack / 2 && since < now - _lookBack ? Math.Min(since + _lookBack, now - _lookBack) : now;
        next.Pass ??= PassOf(since, until, isFull, now);
        return next;
    }

    /// <summary>Notes for each look-back what a complete pass has read of its period.</summary>
    public void MarkChecked(FeedPass pass, long now)
    {
        foreach (var one in _lookBacks.Skip(1).Where(one => pass.Since <= StartOf(one, now) && pass.Until >= CheckedUntil(one)))
            (one.CheckedUntil, one.Pass) = (pass.Until, null);
        if (!pass.LooksBackFully) return;
        position.CheckedUntil = Math.Min(Math.Max(pass.Began, pass.Until), pass.Until + _lookBack);
        position.Items.ForgetBefore(Settled);
        position.ContentRecords.ForgetBefore(pass.Until - (long)FeedOptions.WindowMax.TotalSeconds);
        foreach (var one in _lookBacks.Where(one => one.Depth == _lookBack || one.Pass?.Since < Settled)) one.Pass = null;
    }

    /// <summary>Moves the position behind a cursor after a page.</summary>
    /// <param name="newest">The time of its newest record; null if it had none.</param>
    /// <param name="isAtEnd">Whether there are no more records.</param>
    /// <param name="now">The time.</param>
    public void Follow(long? newest, bool isAtEnd, long now)
    {
        position.ReadUntil = Math.Max(position.ReadUntil, Math.Min(newest ?? 0, now));
        position.CheckedUntil = isAtEnd ? now : Math.Max(position.CheckedUntil, position.ReadUntil);
        position.Items.ForgetBefore(position.ReadUntil - _lookBack);
    }

    /// <summary>Returns the period that the service has deleted before it was read; null if there is none.</summary>
    public string? DescribeExpired(long now)
    {
        var read = feed.HasCursor ? Math.Max(position.ReadUntil, position.CheckedUntil) : position.ReadUntil;
        if (position.Start is null || read >= OldestKept(now) ||
            (read == position.Start && read >= OldestKept(now) - RetentionMarginSeconds))
            return null;
        var days = Math.Round(TimeSpan.FromSeconds(now - OldestKept(now)).TotalDays);
        return $"records from {Text(read)} to {Text(OldestKept(now))} may be lost: the service keeps them for {days} days";
    }

    /// <summary>Returns whether an error names a later start than that of a pass, and plans from there if so.</summary>
    /// <remarks>Microsoft Graph does that, because its retention depends on the license.</remarks>
    public bool TryAdoptStart(FeedPass pass, CollectorException failure, long now)
    {
        var text = MinimumTime().Match(failure.Message).Groups["time"].Value;
        if (!DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var minimum)) return false;
        var start = minimum.ToUnixTimeSeconds();
        if (start <= pass.Since || start >= now) return false;
        _acceptedFrom = start;
        return true;
    }

    /// <summary>Returns that the feed cannot look back as far as it should; null if it can.</summary>
    public string? DescribeShortened() => feed.HasCursor || position.Items.CompleteSince <= Math.Max(0, Settled)
        ? null
        : $"records from before {Text(position.Items.CompleteSince)} that appear late may be lost: the look-back holds more records than "
            + "the collector can remember, or than its quota allows; shorten look_back, or give each log its own collector";

    public static string Text(long time) => DateTimeOffset.FromUnixTimeSeconds(time).ToString("u", CultureInfo.InvariantCulture);

    [GeneratedRegex(@"Minimum allowed time for \w+ is (?<time>[0-9/]+(?: [0-9:]+(?: [AP]M)?)?)")]
    private static partial Regex MinimumTime();

    /// <summary>Returns the deepest first. If one is due at every poll, a shallower one adds nothing.</summary>
    private static LookBack[] LookBacksOf(FeedOptions feed, TimeSpan every)
    {
        var whole = feed.HasCursor ? 0 : (long)feed.LookBack.TotalSeconds;
        long[] nearer = [whole / DepthsPerInterval, whole / DepthsPerInterval / DepthsPerInterval];
        return whole == 0 ? [] : [new(whole), .. nearer.Where(depth => depth > every.TotalSeconds).Select(depth => new LookBack(depth))];
    }

    /// <summary>Returns from when on records cost little to read again; null if all do.</summary>
    /// <remarks>It counts from the newest record, because all records of a service may be minutes late.</remarks>
    private long? OverlapFrom(long read, long now)
    {
        var (newest, interval) = (position.Items.NewestTimes(RepeatedMax), _lookBack / DepthsPerInterval);
        if (newest.Length == 0) return null;
        var near = Math.Min(newest[0], read) - interval;
        if (newest.Length == RepeatedMax) return Math.Max(near, newest[^1] + 1);
        return now - position.CheckedUntil >= interval || now < position.CheckedUntil ? null : near;
    }

    private long CheckedUntil(LookBack one) => one.CheckedUntil ?? position.CheckedUntil;

    // By the last pass for new records and not by the time, so that it is due at most once in a round.
    private bool IsDue(LookBack one) => position.ReadUntil - CheckedUntil(one) >= Math.Max(1, one.Depth / DepthsPerInterval);

    private long StartOf(LookBack one, long now) => Earliest(Math.Max(Math.Min(CheckedUntil(one), now) - one.Depth, Settled), now);

    /// <summary>Moves the start of a period behind the records that are not wanted, deleted, or read and forgotten.</summary>
    private long Earliest(long since, long now)
    {
        if (!feed.HasCursor) since = Math.Max(since, Math.Min(position.Items.CompleteSince, position.ReadUntil));
        return Math.Min(Math.Max(since, Math.Max(position.Start ?? since, OldestKept(now))), now - 1);
    }

    private FeedPass PassOf(long since, long until, bool isFull, long now)
    {
        since = Earliest(since, now);
        var hasEnd = feed.Request.Contains(FeedOptions.Until, StringComparison.Ordinal);
        until = hasEnd ? Math.Min(until, since + (long)FeedOptions.WindowMax.TotalSeconds) : now;
        return new(FeedPage.FirstLink(feed, since, until), since, until, isFull, now);
    }

    private long OldestKept(long now) => Math.Max(_acceptedFrom, now - (long)feed.Retention.TotalSeconds + RetentionMarginSeconds);
}
