using System.Runtime.InteropServices;

namespace Massif.Storage.Tests;

public sealed class EntryCallsTests
{
    [Fact]
    public void Only_an_interrupted_call_is_repeated()
    {
        var errors = new Queue<int>([EntryCalls.Interrupted, EntryCalls.Interrupted, EntryCalls.NoEntry]);
        var result = EntryCalls.Retry(() =>
        {
            Marshal.SetLastPInvokeError(errors.Dequeue());
            return -1;
        });
        Assert.Equal((-1, EntryCalls.NoEntry), (result, EntryCalls.LastError));
    }

    [Fact]
    public async Task A_write_shows_although_the_modification_time_is_set_back()
    {
        var path = Path.GetTempFileName();
        try
        {
            var modified = File.GetLastWriteTimeUtc(path);
            var before = Describe();
            await Wait.UntilAsync(() =>
            {
                File.WriteAllBytes(path, []);
                File.SetLastWriteTimeUtc(path, modified);
                return Describe().Changed > before.Changed;
            });
            Assert.Equal(before.Modified, Describe().Modified);
        }
        finally
        {
            File.Delete(path);
        }

        EntryInfo Describe() => EntryCalls.Describe(EntryCalls.WorkingDirectory, path, path)!;
    }
}
