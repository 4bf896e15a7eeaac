using Massif.Cep;
using Massif.Domain;
using Massif.Events;
using Massif.Mis.Core.Feeds;
using Massif.Reb.Protocol;
using Massif.Replicated;
using Massif.Storage.Tests;

namespace Massif.Mis.Core.Tests;

/// <summary>At level 1, cores of release 0.1.0 cannot read a columnar batch. Newer cores must not differ from them.</summary>
public sealed class ColumnarLevelTests
{
    [Theory]
    [InlineData(FeatureLevels.Level1, 0)]
    [InlineData(FeatureLevels.Level2, 200)]
    public void A_columnar_batch_has_events_only_from_level_2(int level, int events)
    {
        using var test = new TestDomain();
        var feed = new Feed(new MemoryDisk(), 64 * 1024 * 1024);
        var state = new ReplicatedState(test.At(level), RuleSet.Of(FakeReplica.Rule), feed, new());
        var batch = FakeReplica.Logins(1, 200);
        var payload = new BatchPacker().Pack(batch, allowsColumns: true).ToArray();
        var instance = new InstanceId(1, new(4, StreamClass.Bulk), 7, 1);
        foreach (var application in state.Applications) application.BeginCut(1_000_000_000_000);
        foreach (var application in state.Applications)
            application.Apply(new(instance, 0, payload.Length, batch.Length, Digest.Of(payload), 0, 0, Guid.Empty), payload);
        foreach (var application in state.Applications) application.EndCut();
        Assert.Equal((events, events, events > 0), (state.Correlation.EventsApplied, feed.Events, state.Correlation.Store.Last > 0));
    }
}
