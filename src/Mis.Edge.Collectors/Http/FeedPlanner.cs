using System.Globalization;
using System.Text.RegularExpressions;
using Massif.Mis.Edge.Settings;

namespace Massif.Mis.Edge.Collectors.Http;

/// <summary>Decides which period a feed requests next, and moves its position. Times are the service's, in seconds since 1970.</summary>
/// <remarks>
/// Reading the whole look-back in every round would exhaust quotas. So most passes look back a twelfth of it, and whenever that much
/// time has passed, one pass looks back fully from the end of the last that did.
/// </remarks>
internal sealed partial class FeedPlanner(FeedOptions feed, FeedPosition position, TimeSpan history)
{
    private const int ShortLookBackDivisor = 12;
    private const int RetentionMarginSeconds = 600; // A request at the very limit would be rejected before its last page.

    private readonly long _lookBack = (long)feed.LookBack.TotalSeconds;
    private long _acceptedFrom; // The earliest start of a period, if the service has named one.

    /// <summary>Returns the next pass. Nothing changes, because the service may show that the time was wrong.</summary>
    public FeedPass Plan(long now)
    {
        var start = position.Start ?? now - (long)history.TotalSeconds;
        var (read, checkedUntil) = position.Start is null ? (start, start) : (position.ReadUntil, position.CheckedUntil);
        var isFull = feed.HasCursor || now - checkedUntil >= _lookBack / ShortLookBackDivisor || now < checkedUntil;
        var since = isFull
            ? Math.Min(feed.HasCursor ? read : checkedUntil, now) - _lookBack
            : Math.Min(read, now) - (_lookBack / ShortLookBackDivisor);
        if (!feed.HasCursor) since = Math.Max(since, Math.Min(position.Items.CompleteSince, read));
        since = Math.Min(Math.Max(since, Math.Max(start, OldestKept(now))), now - 1);
        var hasEnd = feed.Request.Contains(FeedOptions.Until, StringComparison.Ordinal);
        var until = hasEnd ? Math.Min(now, since + (long)FeedOptions.WindowMax.TotalSeconds) : now;
        return new(FeedPage.FirstLink(feed, since, until), since, until, isFull);
    }

    /// <summary>Begins a pass whose first page has come.</summary>
    public void Begin(FeedPass pass, long now)
    {
        if (position.Start is null) (position.Start, position.ReadUntil, position.CheckedUntil) = (pass.Since, pass.Since, pass.Since);
        position.Pass = pass with { Until = Math.Min(pass.Until, now) };
    }

    /// <summary>Ends a pass after its last page.</summary>
    public void Complete(FeedPass pass)
    {
        (position.Pass, position.ReadUntil) = (null, pass.Until);
        if (!pass.LooksBackFully) return;
        position.CheckedUntil = pass.Until;
        position.Items.ForgetBefore(pass.Until - _lookBack);
        position.ContentRecords.ForgetBefore(pass.Until - (long)FeedOptions.WindowMax.TotalSeconds);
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
        var read = Math.Max(position.ReadUntil, position.CheckedUntil);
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

    /// <summary>Returns that a pass cannot look back as far as it should; null if it can.</summary>
    public string? DescribeShortened(FeedPass pass) =>
        feed.HasCursor || !pass.LooksBackFully || position.Items.CompleteSince <= Math.Max(0, position.CheckedUntil - _lookBack)
            ? null
            : $"records from before {Text(pass.Since)} that appear late may be lost: the look-back holds more records than the collector "
                + "can remember; shorten look_back, or give each log its own collector";

    public static string Text(long time) => DateTimeOffset.FromUnixTimeSeconds(time).ToString("u", CultureInfo.InvariantCulture);

    [GeneratedRegex(@"Minimum allowed time for \w+ is (?<time>[0-9/]+(?: [0-9:]+(?: [AP]M)?)?)")]
    private static partial Regex MinimumTime();

    private long OldestKept(long now) => Math.Max(_acceptedFrom, now - (long)feed.Retention.TotalSeconds + RetentionMarginSeconds);
}
