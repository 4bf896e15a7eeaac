using Massif.Admin;
using Massif.Archive;
using Massif.Backup;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Cli.Tests;

/// <summary>What a restore lacks is written off (G10, G11). The backup ends at position 10; times are minutes later.</summary>
public sealed class MissingPeriodsTests : ScriptedCores
{
    private const string Reason = "neither in the backup of 2020-01-01T00:00:00Z nor in the cold store";

    private static readonly DateTimeOffset BackupTime = new(2020, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private WriteOff[] _known = [];

    [Fact]
    public async Task Holes_before_and_between_the_newer_objects_are_written_off_with_their_periods()
    {
        var decision = await DecisionOfAsync(WriteOffHolesAsync(Stored(21, 30, 5, 6), Stored(32, 40, 8, 9)));
        Assert.Equal([new("", 11, 20, BackupTime, At(5)), new HistoryLoss("", 31, 31, At(6), At(8))], decision.Losses);
        Assert.Equal(Reason, decision.Reason);
    }

    [Fact]
    public async Task Objects_that_follow_the_backup_without_a_hole_need_no_write_off()
    {
        await WriteOffHolesAsync(Stored(11, 30, 0, 6), Stored(31, 40, 8, 9));
        Assert.Empty(Said);
    }

    [Theory]
    [InlineData(20, 1)]
    [InlineData(19, 2)]
    public async Task A_repeated_restore_skips_only_holes_that_are_wholly_written_off(ulong writtenOffTo, int left)
    {
        _known = [new(new("", 11, writtenOffTo, BackupTime, At(5)), Reason, "operator", At(60), 1)];
        var decision = await DecisionOfAsync(WriteOffHolesAsync(Stored(21, 30, 5, 6), Stored(32, 40, 8, 9)));
        Assert.Equal(left, decision.Losses.Count);
    }

    [Fact]
    public async Task Without_newer_objects_the_outage_lasts_from_the_backup_to_the_restore()
    {
        var began = DateTimeOffset.UtcNow.AddSeconds(-1);
        var outage = Assert.Single((await DecisionOfAsync(WriteOffOutageAsync())).Losses);
        Assert.Equal(new(HistoryLoss.AllChannels, 0, 0, BackupTime, outage.Until), outage);
        Assert.True(outage.Until >= began);
    }

    [Theory]
    [InlineData(7, 7)] // The last event waited at its edge, and so may later ones have.
    [InlineData(50, 9)] // The clock of its edge was ahead.
    public async Task The_outage_begins_when_the_last_event_arrived_or_was_ordered_whichever_is_earlier(int arrived, int since)
    {
        var last = Stored(31, 40, 6, arrived) with { Ordered = NanosecondsAt(9) };
        var decision = await DecisionOfAsync(WriteOffOutageAsync(last, Stored(11, 30, 0, 5)));
        Assert.Equal(At(since), Assert.Single(decision.Losses).Since);
    }

    [Fact]
    public async Task An_outage_is_written_off_once_for_each_backup()
    {
        _known = [new(new(HistoryLoss.AllChannels, 0, 0, BackupTime, At(60)), Reason, "operator", At(60), 1)];
        await WriteOffOutageAsync();
        Assert.StartsWith("Recorded as missing", Assert.Single(Said), StringComparison.Ordinal);
        _known = [_known[0] with { Reason = "another outage" }];
        Assert.Single((await DecisionOfAsync(WriteOffOutageAsync())).Losses);
    }

    private static DateTimeOffset At(int minute) => BackupTime.AddMinutes(minute);

    private static long NanosecondsAt(int minute) => At(minute).ToUnixTimeSeconds() * 1_000_000_000;

    private static ColdObject Stored(ulong first, ulong last, int since, int until) => new(
        $"object-{first}", "", first, last, NanosecondsAt(until), NanosecondsAt(since), NanosecondsAt(until), Events: 1, 1, 1, 1, "");

    private static async Task<WriteOffRequest> DecisionOfAsync(Task dryRun) =>
        WriteOffRequest.Parse((await Assert.ThrowsAsync<DryRunException>(() => dryRun)).Decision!.Text, new())!;

    private Task WriteOffHolesAsync(params ColdObject[] newer) => PeriodsOf(newer).WriteOffHolesAsync(Open().Cores, default);

    private Task WriteOffOutageAsync(params ColdObject[] newer) => PeriodsOf(newer).WriteOffOutageAsync(default);

    private MissingPeriods PeriodsOf(ColdObject[] newer)
    {
        Serve(LossApi.WriteOffs.Path, _ => new WriteOffsResponse(_known, 1));
        Serve(ColdApi.Objects.Path, _ => new ColdListResponse([], new Dictionary<string, DateTimeOffset>()));
        var attestation = new StateAttestation(BackupTime, "", "", new Dictionary<string, string>());
        var manifest = new Manifest(Format: 1, Domain.FeatureLevel, Domain.Name, "", attestation, new(1, 10, "", 0, ""), [], []);
        return new(Open(isDryRun: true), manifest, RestorePlan.Of(10, newer));
    }
}
