namespace Massif.Ledger.Tests;

/// <summary>A clock that starts at the time of the test ledgers, and moves only when it is told to.</summary>
internal sealed class TestClock : TimeProvider
{
    private TimeSpan _elapsed;

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override long GetTimestamp() => _elapsed.Ticks;

    public override DateTimeOffset GetUtcNow() => LedgerDomain.Now + _elapsed;

    public void Advance(TimeSpan time) => _elapsed += time;
}
