using Massif.Contracts;

namespace Massif.Cli.Tests;

/// <summary>What <c>massif status</c> prints about archives, retention and members.</summary>
public sealed class StatusTableTests : OperatorCommands
{
    private const long MiB = 1 << 20;

    [Fact]
    public async Task The_tables_have_a_row_for_each_core_that_reports_their_subject()
    {
        var oldest = new DateTimeOffset(2026, 3, 1, 9, 30, 0, TimeSpan.FromHours(1));
        var kept = new ArchiveRetention { Oldest = oldest, SpanSeconds = 3 * 86_400, Days = 30, Bytes = 5 * MiB, LimitBytes = 100 * MiB };
        var archive = new ArchiveReport { LagEvents = 12, LagSeconds = 3, LagBytes = MiB / 2, LagLimitBytes = 64 * MiB };
        Replicas[0].Lie = status => status with
        {
            Archive = archive with { Cold = new(Objects: 4, Bytes: 8 * MiB, Events: 900, PendingBytes: MiB, Damaged: 1) },
            Retention = new() { Archive = kept, JournalSpanSeconds = 600 },
        };
        Replicas[1].Lie = status => status with { Archive = archive with { LagEvents = null, LagSeconds = null }, Retention = new() };

        var output = (await RunAsync("status")).Output;
        Assert.Equal(["core1|12|3|0.5 MiB|64.0 MiB|0", "core2|-|-|0.5 MiB|64.0 MiB|0"], Table(output, "ARCHIVE"));
        Assert.Equal(
            ["core1|2026-03-01 08:30Z|3.0 days|30|5.0 MiB|100.0 MiB|-|10 min", "core2|-|-|-|-|-|-|-"], Table(output, "RETENTION"));
        Assert.Equal(["core1|900|4|8.0 MiB|1.0 MiB|1"], Table(output, "COLD TIER"));
    }

    [Fact]
    public async Task The_latest_gaps_and_the_damage_of_an_archive_are_explained()
    {
        var archive = new ArchiveReport
        {
            Gaps = [new(1, 2, 5), new(11, 12, 6), new(21, 22), new(31, 32, 8)],
            Backfilling = true,
            Damaged = 2,
            WithheldEvents = 7,
            RestoreError = "the backup cannot be read",
            Tenants = [new("acme", Gaps: 1), new("beta"), new("gamma", Damaged: 1)],
        };
        Replicas[0].Lie = status => status with { Archive = archive, ArchiveTrouble = "no room" };
        Replicas[1].Lie = status => status with { Archive = new() { Backfilling = true, Damaged = 0, Tenants = [new("beta")] } };

        var lines = (await RunAsync("status")).Output.Split('\n');
        string[] expected =
        [
            "core1: new events cannot be searched there: no room",
            "core1: its archive lacks 6 events at positions 11 to 12",
            "core1: its archive lacks the events at positions 21 to 22",
            "core1: its archive lacks 8 events at positions 31 to 32",
            "core1: it is copying events from other cores",
            "core1: damaged or lost parts of its archive that are not replaced yet: 2",
            "core1: the tenants whose events it may lack include acme, gamma",
            "core1: events that a restore hides from searches without an erasure: 7",
            "core1: the backup cannot be read",
        ];
        Assert.Equal(expected, About("core1"));
        Assert.Empty(About("core2"));

        IEnumerable<string> About(string core) => lines
            .Where(line => line.StartsWith($"{core}: ", StringComparison.Ordinal) && !line.Contains("detected", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_member_is_listed_with_its_core_and_its_trouble()
    {
        MemberReport[] members =
        [
            new("m1", "m1.example:7000", Load: 40, Batches: 9) { Mode = "store", StoredBytes = 2 * MiB },
            new("m2", "m2.example:7000", Trouble: "refused"),
            new("m3", "m3.example:7000") { StoreTrouble = "no room" },
        ];
        Replicas[2].Lie = status => status with { Members = members };
        Assert.Equal(
            [
                "m1|core3|m1.example:7000|up|store|40 %|9|2.0 MiB",
                "m2|core3|m2.example:7000|away|-|0 %|0|-|refused",
                "m3|core3|m3.example:7000|up|-|0 %|0|-|no room",
            ],
            Table((await RunAsync("status")).Output, "MEMBER"));
    }

    private static string[] Table(string output, string title) =>
        Printout.RowsOf(output.Split("\n\n").Single(part => part.StartsWith(title, StringComparison.Ordinal)))[1..];
}
