using Microsoft.Extensions.Time.Testing;

namespace Massif.Mis.Core.Tests.Backups;

public sealed class LastBackupFileTests : IDisposable
{
    private static readonly DateTimeOffset Now = new(2030, 1, 10, 0, 0, 0, TimeSpan.Zero);

    private readonly DirectoryInfo _directory = Directory.CreateTempSubdirectory("massif-test-");

    public void Dispose() => _directory.Delete(recursive: true);

    [Fact]
    public void The_newest_backup_outlasts_a_restart()
    {
        var file = OpenAt(Now);
        Assert.Null(file.Time);
        file.Record(TimeSpan.FromMinutes(1));
        file.Record(TimeSpan.FromHours(5));
        Assert.Equal(Now.AddMinutes(-1), OpenAt(Now).Time);
    }

    [Fact]
    public void A_time_from_a_clock_that_was_ahead_is_ignored_and_replaced()
    {
        OpenAt(Now.AddYears(1)).Record(TimeSpan.Zero);
        var file = OpenAt(Now);
        Assert.Null(file.Time);
        file.Record(TimeSpan.Zero);
        Assert.Equal(Now, file.Time);
    }

    private LastBackupFile OpenAt(DateTimeOffset time) => new(_directory.FullName, new FakeTimeProvider(time));
}
