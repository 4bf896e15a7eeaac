using System.Text;
using Massif.Archive.Copies;

namespace Massif.Archive.Tests;

/// <summary>An archive with a cold tier, small segments and small objects. Each gets the same batches, one every 30 seconds.</summary>
internal sealed class ColdCore : IDisposable
{
    public static readonly byte[] Key = [.. Enumerable.Repeat((byte)1, 32)], OtherKey = [.. Enumerable.Repeat((byte)2, 32)];

    private ulong _position;

    public ColdCore(IColdStore store, bool keepsApart = true)
    {
        Archive = new(3, 1_200, keepsApart ? [new KeptChannel("payments", 90, null)] : []);
        Archive.Time.Wall = DateTimeOffset.UnixEpoch.AddTicks(TestArchive.Received / 100);
        Archive.ReopenWith(options =>
            options with { HasSegments = true, PackedFileBytes = 3_000, Cold = new(store, () => [Key]) { ObjectBytes = 2_000 } });
    }

    public TestArchive Archive { get; }

    public EventArchive Open => Archive.Open;

    public ColdTier Tier => Open.Cold!;

    public DateTimeOffset Now => Archive.Time.Wall;

    public List<ColdObject> Objects => [.. Tier.List("", long.MaxValue), .. Tier.List("payments", long.MaxValue)];

    public void Configure(Func<ColdOptions, ColdOptions?> change) =>
        Archive.ReopenWith(options => options with { Cold = change(options.Cold!) });

    public void Add(int batches)
    {
        for (var i = 0; i < batches; i++)
        {
            var hosts = ++_position / 10 % 2 == 0 ? 3 : 2; // The channel of host2 pauses.
            Archive.Time.Pass(TimeSpan.FromSeconds(30));
            Archive.Ordered = (Now - DateTimeOffset.UnixEpoch).Ticks * 100;
            Archive.Add(Samples.Batch(Archive.Ordered, Enumerable.Range(0, 12).Select(line =>
                Encoding.UTF8.GetBytes(FormattableString.Invariant($"<13>1 - host{line % hosts} app - - - secret {_position} {line}")))));
        }

        Open.Commit(_position + 1);
    }

    public ColdStatus Settle(long limitBytes = long.MaxValue)
    {
        Open.Tidy(Now, limitBytes);
        for (var steps = 0; Tier.Step(Now, default); steps++) Assert.True(steps < 500);
        return Tier.Status;
    }

    public ColdStatus Offload()
    {
        Tier.Offload(Open.Range.Last);
        return Settle();
    }

    public List<string> Events() => Archive.Events(Archive.All());

    public void AssertComplete()
    {
        Assert.Equal(Archive.Expected(), Events());
        Assert.Equal(Archive.Expected().Count, Open.Range.Events);
    }

    /// <summary>Replaces what is damaged and fills the gaps. Returns the number of copied events.</summary>
    public long HealFrom(ColdCore peer)
    {
        var events = Open.Repair.BeginDamaged(Now).Sum(Store);
        for (var steps = 0; Open.Repair.FindGaps() is [var gap, ..]; steps++)
        {
            Assert.True(steps < 500);
            if (Open.Repair.BeginGap(gap.Channels, Now) is { } patch) events += Store(patch);
        }

        return events;

        long Store(ArchivePatch patch)
        {
            while (patch.Wanted is { } span) patch.Prepend(peer.Open.View.Copy(span)!);
            Assert.True(Open.Repair.Store(patch));
            return patch.Events;
        }
    }

    public async Task AdoptFromAsync(ColdCore peer)
    {
        Open.SkipTo(peer.Open.Next);
        foreach (var channel in peer.Objects.GroupBy(entry => entry.Channel)) await Tier.AdoptAsync([.. channel], Now, default);
    }

    public void Dispose() => Archive.Dispose();
}
