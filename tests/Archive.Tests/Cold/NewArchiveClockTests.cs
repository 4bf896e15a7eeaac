namespace Massif.Archive.Tests;

/// <summary>A new archive gets its history before its first own event shows that the clock of its core is a year ahead.</summary>
public sealed class NewArchiveClockTests : IDisposable
{
    private readonly MemoryStore _store = new();
    private readonly ColdCore _peer;
    private readonly ColdCore _added;

    public NewArchiveClockTests()
    {
        _peer = new(_store);
        _peer.Add(45);
        _peer.Offload();
        _added = new(_store);
        _added.Archive.Time.Wall = _peer.Now.AddDays(365);
    }

    public void Dispose()
    {
        _added.Dispose();
        _peer.Dispose();
        _store.Dispose();
    }

    [Fact]
    public async Task Adopted_objects_expire_only_when_it_has_run_for_their_retention()
    {
        await _added.AdoptFromAsync(_peer);
        _added.Settle();
        Assert.Equal(_peer.Objects.Count, _added.Objects.Count);

        _added.Archive.Time.Pass(TimeSpan.FromDays(91));
        _added.Settle();
        Assert.Empty(_added.Objects);
    }

    [Fact]
    public void Copied_events_stay()
    {
        _added.Open.SkipTo(_peer.Open.Next);
        var copied = _added.HealFrom(_peer);

        _added.Open.Tidy(_added.Now, long.MaxValue);

        Assert.Equal((_peer.Open.Range.Events, copied), (copied, _added.Open.Range.Events));
    }
}
