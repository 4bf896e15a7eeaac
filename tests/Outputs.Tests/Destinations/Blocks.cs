using System.Globalization;
using System.Text;
using Massif.Events;

namespace Massif.Outputs.Tests.Destinations;

/// <summary>Blocks of records for the tests of queues.</summary>
internal static class Blocks
{
    /// <summary>Returns a block of an edge. The text of each record is its id.</summary>
    public static IReadOnlyList<OutputRecord> Of(string edge, ulong seq, int count) =>
        [.. Enumerable.Range(0, count).Select(i => Record(new RecordId(new EventId(edge, 7, seq, i))))];

    public static OutputRecord Record(RecordId id) => new(id, Samples.Received, Encoding.UTF8.GetBytes(id.ToString()));

    public static OutputRecord Record(RecordId id, int bytes) => new(id, Samples.Received, new byte[bytes]);

    /// <summary>Returns the ids of the blocks with seq 1 to <paramref name="blocks"/>.</summary>
    public static IEnumerable<string> Ids(string edge, int blocks, int count) =>
        from seq in Enumerable.Range(1, blocks)
        from i in Enumerable.Range(0, count)
        select string.Create(CultureInfo.InvariantCulture, $"{edge}/7/{seq}/{i}");

    /// <summary>Writes blocks one after the other, each until it is taken, while the other side is stopped and started.</summary>
    /// <returns>How many blocks were taken.</returns>
    public static async Task<int> WriteThroughStopAsync(
        IDestination destination, string edge, int count, Func<Task> stop, Func<Task> start, Func<OutputRecord, OutputRecord>? form = null,
        bool betweenBlocks = false)
    {
        form ??= static record => record;
        var (taken, failures, isEnd, isOpen, isStopped) = (0, 0, false, true, false);
        var lastFailure = "none";
        var writing = Task.Run(async () =>
        {
            while (!Volatile.Read(ref isEnd))
            {
                try
                {
                    if (!isOpen) await destination.OpenAsync(default, default);
                    isOpen = true;
                    Assert.Empty((await destination.WriteAsync([.. Of(edge, (ulong)taken + 1, count).Select(form)], default)).Refused);
                    if (Interlocked.Increment(ref taken) == 4 && betweenBlocks) await StopAsync();
                }
                catch (DestinationException failure)
                {
                    lastFailure = failure.Message;
                    if (Volatile.Read(ref isStopped)) Interlocked.Increment(ref failures); // Earlier ones are from a busy machine.
                    isOpen = false;
                    await RealTime.PassAsync(TimeSpan.FromMilliseconds(10), because: "the gateway pauses before it opens it again");
                }
            }
        });
        await Until(() => Volatile.Read(ref taken) > 3);
        if (!betweenBlocks) await StopAsync();
        await Until(() => Volatile.Read(ref failures) > 0);
        await start();
        var before = Volatile.Read(ref taken);
        await Until(() => Volatile.Read(ref taken) > before + 3);
        Volatile.Write(ref isEnd, true);
        await writing;
        return taken;

        Task Until(Func<bool> holds) =>
            Wait.UntilAsync(() => Task.FromResult(writing.IsFaulted || holds()), () => $"the last failure: {lastFailure}");

        async Task StopAsync()
        {
            await stop();
            Volatile.Write(ref isStopped, true);
        }
    }
}
