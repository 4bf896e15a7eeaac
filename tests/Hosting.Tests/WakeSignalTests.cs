namespace Massif.Hosting.Tests;

/// <summary>The moments in which a thread that is about to sleep could miss work.</summary>
public sealed class WakeSignalTests
{
    private readonly WakeSignal _signal = new();

    [Fact]
    public Task Work_that_came_before_the_last_look_keeps_the_reader_awake()
    {
        _signal.Wake(); // No thread sleeps yet.
        return AssertReaderContinuesAsync(() => true, Timeout.Infinite);
    }

    [Fact]
    public Task Work_that_comes_after_the_last_look_wakes_the_reader() => AssertReaderContinuesAsync(
        () =>
        {
            _signal.Wake();
            return false;
        },
        Timeout.Infinite);

    [Fact]
    public Task The_reader_wakes_by_itself_when_its_time_is_over() => AssertReaderContinuesAsync(() => false, milliseconds: 1);

    /// <summary>The reader has a thread of its own, so that the test fails if it sleeps for ever.</summary>
    private async Task AssertReaderContinuesAsync(Func<bool> hasWork, int milliseconds)
    {
        var looks = 0;
        bool Look()
        {
            looks++;
            return hasWork();
        }

        var reader = Task.Run(() => _signal.SleepUnless(Look, milliseconds));
        await Wait.ForAsync(reader);
        Assert.Equal(1, looks);
    }
}
