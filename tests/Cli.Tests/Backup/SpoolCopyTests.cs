using Massif.Admin;
using Massif.Storage;

namespace Massif.Cli.Tests;

/// <summary>Copies a spool while files begin, grow and are deleted.</summary>
[Trait(Tier.Name, Tier.Deep)]
public sealed class SpoolCopyTests : IDisposable
{
    private const string Log = "spool_bulk_0000000000000001";
    private const int FileBytes = 64 * 1024;
    private const int Copies = 20;
    private readonly TemporaryDirectory _directory = new();

    public void Dispose() => _directory.Dispose();

    [Fact]
    public async Task Every_copy_of_a_changing_spool_can_be_opened_without_damage()
    {
        using var stop = new CancellationTokenSource();
        var began = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var edge = Task.Run(() => WriteAsync(began, stop.Token));
        await began.Task.WaitAsync(Wait.Hang);
        for (var i = 0; i < Copies; i++)
        {
            var copied = _directory[$"copy-{i}"];
            Directory.CreateDirectory(copied);
            using (var copy = SpoolCopy.Take(_directory["spool"]))
            {
                foreach (var (path, _) in copy.Files) File.WriteAllBytes(Path.Combine(copied, Path.GetFileName(path)), copy.Read(path));
            }

            using var disk = FileDisk.Open(copied, new() { Durability = Durability.Process }, _ => { });
            var log = RecordLog.Open(disk, Log, FileBytes);
            long? last = null;
            log.Scan((_, _, body) =>
            {
                var number = BitConverter.ToInt64(body);
                if (last is not null) Assert.Equal(last + 1, number);
                last = number;
            });
            Assert.Empty(log.Damage);
            Assert.NotNull(last);
        }

        await stop.CancelAsync();
        await edge;
    }

    /// <summary>Writes as an edge does: the newest files only, so that the oldest is deleted for each new one.</summary>
    private async Task WriteAsync(TaskCompletionSource began, CancellationToken stop)
    {
        using var disk = FileDisk.Open(_directory["spool"], new() { Durability = Durability.Process }, _ => began.TrySetResult());
        var log = RecordLog.Open(disk, Log, FileBytes);
        var body = new byte[1000];
        for (var number = 0L; !stop.IsCancellationRequested; number++)
        {
            BitConverter.TryWriteBytes(body, number);
            if (log.NeedsRoll) log.Roll(_ => { });
            log.Append(1, body);
            log.DropBefore(log.NewestFile - 2);
            if (number % 10 == 0) disk.Sync(number + 1);
            if (number % 100 == 0)
                await RealTime.PassAsync(TimeSpan.FromMilliseconds(1), because: "the disk has no bound", CancellationToken.None);
        }
    }
}
