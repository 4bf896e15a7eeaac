using System.Text.Json;
using Massif.Contracts;

namespace Massif.Client.Tests;

public sealed class RetentionWarningTests
{
    private static readonly DateTimeOffset Now = new(2026, 12, 18, 12, 0, 0, TimeSpan.Zero);

    private static readonly RetentionReport TooSmall = new()
    {
        Archive = new()
        {
            Forecasts = [new() { LimitBytes = 10L << 30, NeededBytes = 60L << 30, Days = 30, ExpectedSpanSeconds = 432_000 }],
        },
    };

    [Fact]
    public void A_liar_and_an_old_core_hide_no_warning_of_another_core()
    {
        var absurd = new RetentionForecast { Channel = "x", NeededBytes = long.MaxValue, ExpectedSpanSeconds = long.MinValue };
        var lie = new RetentionReport
        {
            DiskShortfallBytes = long.MaxValue,
            Archive = new() { LastEviction = DateTimeOffset.MaxValue, Forecasts = [.. Enumerable.Repeat(absurd, 65)] },
        };
        var warnings = WarningsOf(lie, null, TooSmall, new());
        var warning = Assert.Single(warnings, warning => warning.Cores is not ["core1"]);
        Assert.Equal(
            "core3: at the current rate, the size limit of the archive (10 GiB) holds only 5.0 days of the configured 30 days",
            warning.ToString());
        Assert.Contains("at least 60,", warning.Remedy, StringComparison.Ordinal);
    }

    [Fact]
    public void A_low_disk_is_a_warning_and_held_files_are_one_only_under_a_limit()
    {
        var unlimited = new RetentionReport { LowDisk = "few inodes", Archive = new() { HeldBytes = 1 } };
        Assert.StartsWith("few inodes; ", Assert.Single(WarningsOf(unlimited)).Detail, StringComparison.Ordinal);
        Assert.Single(WarningsOf(new RetentionReport { Archive = new() { HeldBytes = 1, LimitBytes = 1 } }));
    }

    [Fact]
    public void Equal_warnings_are_one() => Assert.Equal(["core1", "core3"], Assert.Single(WarningsOf(TooSmall, new(), TooSmall)).Cores);

    [Theory]
    [InlineData(23, 1)]
    [InlineData(25, 0)]
    public void An_eviction_is_a_warning_for_a_day(int hoursAgo, int warnings) =>
        Assert.Equal(warnings, WarningsOf(new RetentionReport { Archive = new() { LastEviction = Now.AddHours(-hoursAgo) } }).Count);

    [Theory]
    [InlineData("{}", true)]
    [InlineData("""{"retention": {"archive": {}}}""", true)]
    [InlineData("""{"retention": {"archive": {"forecasts": null}}}""", false)]
    [InlineData("""{"retention": {"archive": {"forecasts": [null]}}}""", false)]
    public void A_report_may_lack_the_retention_but_not_have_holes(string json, bool isValid)
    {
        using var document = JsonDocument.Parse(json);
        Assert.Equal(isValid, ClientJsonContext.TryRead(document) is not null);
    }

    private static IReadOnlyList<RetentionWarning> WarningsOf(params RetentionReport?[] reports) => RetentionWarning.Of(reports.Select(
        (report, i) => new ReplicaStatus($"core{i + 1}", ReplicaState.Agrees, null, new() { Time = Now, Retention = report })));
}
