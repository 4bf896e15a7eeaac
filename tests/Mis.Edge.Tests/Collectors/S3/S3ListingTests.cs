using System.Globalization;
using Massif.Mis.Edge.Collectors;
using Massif.Mis.Edge.Collectors.S3;

namespace Massif.Mis.Edge.Tests.Collectors.S3;

/// <summary>The S3 collector without a queue.</summary>
public sealed class S3ListingTests : S3Rig
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1), Hour = TimeSpan.FromHours(1), Day = TimeSpan.FromDays(1);

    private DateTimeOffset Now => Time.GetUtcNow();

    [Fact]
    public async Task Objects_are_read_once_in_whatever_order_their_keys_and_times_arrive()
    {
        Bucket.Put(Key("5", Now, "m"), "first");
        Bucket.Put(Key("5", Now - (2 * Day), "m"), "before the history", Now - (2 * Day));
        await CollectAsync();
        Bucket.Put(Key("5", Now, "a"), "lower key");
        Bucket.Put(Key("1", Now, "a"), "new account");
        Bucket.Put(Key("5", Now, "z"), "earlier time", Now - Hour);
        await CollectAfterAsync(Minute);
        Restart();
        await CollectAfterAsync(Minute);
        Assert.Equal(["earlier time", "first", "lower key", "new account"], Stored.Order());
        Assert.Empty(Gaps);
    }

    [Fact]
    public async Task A_search_costs_the_same_on_day_1000_and_a_sweep_finds_what_comes_weeks_late()
    {
        foreach (var account in (string[])["1", "2", "3"]) PutDays(account, days: 1000, perDay: 2);
        PutDays("2", days: 1000, perDay: 1, "CloudTrail-Digest");
        await CollectAsync();
        Assert.InRange(Bucket.Listings, 1, 10);
        await CollectAfterAsync(Minute);
        Bucket.Listings = 0;
        Bucket.Put(Key("3", Now, "a"), "new");
        Bucket.Put(Key("1", Now - (30 * Day), "late"), "late");
        await CollectAfterAsync(Minute);
        Assert.InRange(Bucket.Listings, 1, 5);
        Assert.Equal(["new"], Stored);
        await CollectAfterAsync(Hour);
        Assert.Equal(["new", "late"], Stored);
    }

    [Fact]
    public async Task The_days_of_an_outage_are_searched_before_the_collector_has_caught_up()
    {
        PutDays("1", days: 400, perDay: 1);
        await CollectAsync();
        Time.Advance(10 * Day);
        Bucket.Errors[Key("1", Now - (9 * Day), "a")] = (503, "SlowDown");
        Bucket.Put(Key("1", Now - (9 * Day), "a"), "during the outage", Now - (9 * Day));
        Bucket.Put(Key("1", Now, "a"), "after it");
        await FailsAsync(CollectorFailure.Throttled, "SlowDown");
        Assert.Empty(Stored);
        Bucket.Errors.Clear();
        await CollectAsync();
        Assert.Equal(["during the outage", "after it"], Stored);
    }

    [Fact]
    public async Task The_position_stays_small_and_still_admits_a_replica_with_an_old_time()
    {
        for (var day = 0; day < 20; day++)
        {
            Bucket.Put(Key("1", Now, "a"), $"{day}");
            Bucket.Put("rewritten", "same");
            await CollectAfterAsync(Day);
        }

        Assert.InRange(Position!.Length, 1, 200);
        Bucket.Put(Key("1", Now - (3 * Day), "b"), "replica", Now - (3 * Day));
        Restart();
        await CollectAsync();
        Assert.Equal(22, Stored.Count());
        Assert.Equal("replica", Stored.Last());
    }

    [Fact]
    public async Task A_clock_that_runs_ahead_of_the_store_skips_nothing()
    {
        var stores = Now;
        Bucket.Put("a", "a", stores);
        await CollectAsync();
        await CollectAfterAsync(400 * Day);
        await CollectAfterAsync(Day);
        Bucket.Put("b", "b", stores + Minute);
        await CollectAfterAsync(Minute);
        Assert.Equal(["a", "b"], Stored);
    }

    [Fact]
    public async Task A_denied_object_delays_no_other_and_is_read_when_it_is_allowed_weeks_later()
    {
        Bucket.Put("a", "denied");
        Bucket.Errors["a"] = (403, "AccessDenied");
        for (var week = 0; week < 4; week++)
        {
            Bucket.Put($"b{week}", $"{week}");
            await FailsAsync(CollectorFailure.Authorization, "s3:GetObject on s3://logs/a");
            Time.Advance(7 * Day);
        }

        Assert.Equal(["0", "1", "2", "3"], Stored);
        Bucket.Errors.Clear();
        Restart();
        await CollectAsync();
        Assert.Equal(["0", "1", "2", "3", "denied"], Stored);
    }

    [Fact]
    public async Task A_denied_object_does_not_make_the_position_grow_and_is_reported_after_a_month()
    {
        await DenyAsync();
        for (var day = 1; day <= 30; day++)
        {
            Time.Advance(Day);
            Bucket.Put($"b{day}", $"{day}");
            await FailsAsync(CollectorFailure.Authorization, "s3://logs/a");
            if (day == 20) Restart();
        }

        Assert.InRange(Position!.Length, 1, 200);
        Assert.Empty(Gaps);
        Assert.Null(await Record.ExceptionAsync(() => CollectAfterAsync(Day)));
        Restart();
        await CollectAsync();
        Assert.Contains("s3://logs/a could not be read for 30 days", Assert.Single(Gaps), StringComparison.Ordinal);
        Assert.Equal(30, Stored.Count());
    }

    [Fact]
    public async Task A_denied_object_that_vanishes_during_a_restart_is_reported()
    {
        await DenyAsync();
        Restart();
        Bucket.Listing = "<R><IsTruncated>false</IsTruncated></R>";
        await CollectAfterAsync(61 * Day);
        await CollectAfterAsync(Day);
        Assert.Contains("no longer listed: 1", Assert.Single(Gaps), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_date_in_the_prefix_delays_nothing()
    {
        Options = Options with { Prefix = "2024-03-01/" };
        FillPage("2024-03-01/app");
        Bucket.Put("2024-03-01/web/a", "new");
        await CollectAsync();
        Assert.Equal(["new"], Stored);
    }

    [Fact]
    public async Task A_date_in_an_outer_folder_delays_nothing()
    {
        FillPage("2024-03-01/AWSLogs/2024/03/01");
        Bucket.Put("2024-03-01/AWSLogs/2026/12/01/a", "new");
        await CollectAsync();
        Assert.Equal(["new"], Stored);
    }

    [Fact]
    public async Task A_date_that_is_no_day_of_writing_hides_nothing_even_after_an_outage()
    {
        FillPage("2024-03-01/a");
        await CollectAsync();
        Restart();
        Bucket.Put("2024-03-01/b", "hidden");
        Time.Advance(10 * Day);
        Bucket.Put("z", "plain");
        await CollectAsync();
        await CollectAfterAsync(6 * Hour);
        Assert.Equal(["plain", "hidden"], Stored);
    }

    [Fact]
    public async Task A_crowded_position_shrinks_without_waiting_for_a_listing_of_all_keys()
    {
        var position = new ListingPosition("logs/", Now - (9 * Day));
        for (var i = 0; i < ListingPosition.ObjectsMax / 2; i++) position.Add(new(new($"{i}", ""), Now - (8 * Day)));
        Position = position.Encode();
        Bucket.Put("a", "a");
        await CollectAsync();
        Assert.InRange(Position.Length, 1, 200);
        Assert.Contains("too busy to list", Assert.Single(Gaps), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_failed_object_is_tried_again_in_the_next_round()
    {
        Bucket.Put("a", "a");
        Bucket.Errors["a"] = (500, "InternalError");
        await FailsAsync(CollectorFailure.Response, "unread objects: 1");
        Bucket.Errors.Clear();
        await CollectAsync();
        Assert.Equal(["a"], Stored);
    }

    [Fact]
    public async Task A_crash_or_an_old_position_neither_loses_nor_repeats_a_record()
    {
        UsesMarks = true;
        Bucket.Put("a", "1\n1\n");
        await CrashAtSyncAsync();
        var old = Position;
        await CollectAfterAsync(3 * Day);
        Bucket.Put("b", "1\n1\n");
        Bucket.Put("a", "2\n");
        await CollectAsync();
        Restart();
        Position = old;
        await CollectAsync();
        Assert.Equal(["1", "1", "2", "1", "1"], Stored);
    }

    [Fact]
    public async Task A_damaged_position_is_reported_and_the_history_is_read_again()
    {
        Bucket.Put("a", "a");
        await CollectAsync();
        Restart();
        Position![^40] ^= 1;
        await CollectAsync();
        Assert.Equal(["a", "a"], Stored);
        Assert.Contains("damaged", Assert.Single(Gaps), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("<html><body>Sign in</body></html>", "not a listing")]
    [InlineData("<R><IsTruncated>true</IsTruncated><NextContinuationToken>a</NextContinuationToken></R>", "same page")]
    public async Task A_reply_that_is_no_progress_is_an_error(string listing, string cause)
    {
        Bucket.Listing = listing;
        await FailsAsync(CollectorFailure.Response, cause);
    }

    [Theory]
    [InlineData("AWSLogs/1/vpcflowlogs/r/2024/02/29/a", "AWSLogs/1/vpcflowlogs/r/2026/11/30/~")]
    [InlineData("a/year=2026/month=11/day=30/hour=01/a", "a/year=2026/month=11/day=30/~")]
    [InlineData("access/2025-01-02-03-04-05-AB", "access/2026-11-30~")]
    [InlineData("a/2026/12/01/a", null)]
    [InlineData("a/2025/13/01/a", null)]
    [InlineData("cluster-2020-01-01/a", null)]
    public void Only_earlier_days_are_jumped_over(string key, string? target) =>
        Assert.Equal(target, KeyDates.SkipTo(key, new(2026, 12, 1)));

    private static string Key(string account, DateTimeOffset day, string name, string service = "CloudTrail") =>
        string.Create(CultureInfo.InvariantCulture, $"AWSLogs/{account}/{service}/eu-west-1/{day:yyyy/MM/dd}/{name}");

    private async Task DenyAsync()
    {
        Bucket.Put("a", "denied");
        Bucket.Errors["a"] = (403, "AccessDenied");
        await FailsAsync(CollectorFailure.Authorization, "s3://logs/a");
    }

    private void FillPage(string folder)
    {
        for (var i = 0; i < 301; i++) Bucket.Put($"{folder}/{i}", "old", Now - (9 * Day));
    }

    private void PutDays(string account, int days, int perDay, string service = "CloudTrail")
    {
        for (var i = 0; i < days * perDay; i++)
        {
            var day = Now - ((2 + (i / perDay)) * Day);
            Bucket.Put(Key(account, day, $"{i}", service), "old", day);
        }
    }
}
