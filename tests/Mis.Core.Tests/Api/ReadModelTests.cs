using Massif.Mis.Core.Api;

namespace Massif.Mis.Core.Tests;

public sealed class ReadModelTests
{
    [Fact]
    public async Task A_batch_that_the_level_rejects_counts_as_absent_so_that_lookups_read_the_archive()
    {
        var replica = new FakeReplica("core1");
        replica.Reject(1);
        ICoreReadModel model = replica;
        Assert.NotNull(await model.FindBatchAsync("edge1", 7, 1, default));
        Assert.Null(await model.FindReadableBatchAsync(new("edge1", 7, 1, 0), default));
    }
}
