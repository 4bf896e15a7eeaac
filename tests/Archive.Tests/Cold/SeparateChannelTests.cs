using Massif.Archive.Copies;

namespace Massif.Archive.Tests;

/// <summary>A lost object of the shared files takes nothing from a channel that has files of its own.</summary>
public sealed class SeparateChannelTests : IDisposable
{
    private const ulong Position = 25; // Its batch has events of both.

    private static readonly ArchiveSpan Payments = new(new("payments", []), Position, Position);

    private readonly MemoryStore _store = new();
    private readonly ColdCore _core;
    private readonly ColdObject _lost;

    public SeparateChannelTests()
    {
        _core = new(_store);
        _core.Add(45);
        _core.Offload();
        _lost = _core.Objects.Single(entry => entry.Channel == "" && entry.First <= Position && entry.Last >= Position);
        Assert.True(_store.Objects.TryRemove(_lost.Name, out _));
    }

    public void Dispose()
    {
        _core.Dispose();
        _store.Dispose();
    }

    [Fact]
    public void The_channel_is_copied_without_the_lost_object()
    {
        Assert.Null(Record.Exception(() => _core.Open.View.Copy(Payments)));
        Assert.Single(_core.Open.View.Copy(Payments)!.Batches);
        Assert.Throws<IOException>(() => _core.Open.View.Copy(Payments with { Channels = ChannelSelection.All }));
    }

    [Fact]
    public async Task A_core_with_a_hole_in_place_of_the_object_passes_the_channel_on()
    {
        using var added = new ColdCore(_store);
        added.Open.SkipTo(_core.Open.Next);
        added.Open.SetWriteOffs([new("", _lost.First, _lost.Last)]);
        foreach (var channel in _core.Objects.Except([_lost]).GroupBy(entry => entry.Channel))
            await added.Tier.AdoptAsync([.. channel], added.Now, default);
        added.HealFrom(_core);

        Assert.Single(added.Open.View.Copy(Payments)?.Batches ?? []);
    }
}
