using Massif.Admin;
using Massif.Client;
using Massif.Contracts;

namespace Massif.Cli.Tests;

/// <summary>What clients make of the cores' reports on the last backup.</summary>
public sealed class LastBackupTests
{
    private static readonly DateTimeOffset Now = new(2030, 1, 10, 0, 0, 0, TimeSpan.Zero);

    [Fact]
    public void One_core_can_neither_invent_nor_hide_a_backup()
    {
        Assert.Null(Vote(0, null, null, null));
        Assert.Equal(new(Now.AddHours(-50), 50 * 3_600), Vote(0, 50, 50, 50));
        Assert.Equal(new(Now.AddHours(-1), 3_600), Vote(null, 50, 1, 1));
    }

    [Fact]
    public void The_check_warns_of_an_old_backup_and_of_none_unless_the_domain_is_new()
    {
        Assert.Equal(Outcome.Ok, Assert.Single(BackupCheck.Check(Vote(25, 25), historySeconds: 0)).Outcome);
        Assert.Equal(Outcome.Warning, Assert.Single(BackupCheck.Check(Vote(27, 27), historySeconds: 0)).Outcome);
        Assert.Equal(Outcome.Warning, Assert.Single(BackupCheck.Check(null, historySeconds: 27 * 3_600)).Outcome);
        Assert.Empty(BackupCheck.Check(null, historySeconds: 3_600));
    }

    private static LastBackup? Vote(params int?[] hoursAgo) => LastBackup.Of(
        hoursAgo.Select(hours => new ReplicaReport { Time = Now, LastBackup = hours is { } known ? Now.AddHours(-known) : null }),
        new(Faults: 1));
}
