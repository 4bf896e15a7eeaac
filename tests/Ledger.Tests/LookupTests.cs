namespace Massif.Ledger.Tests;

public sealed class LookupTests : IDisposable
{
    private readonly TestLedger _ledger = TestLedger.Of(530);
    private readonly TestCopy _copy = new();

    public void Dispose() => _copy.Dispose();

    [Theory]
    [InlineData("alarm-1", new long[] { 530, 1 })]
    [InlineData("alarm-256", new long[] { 256 })]
    [InlineData("alarm-528", new long[] { 528 })]
    [InlineData("alarm-", new long[0])]
    [InlineData("edge1/7/9/0", new long[] { 9 })]
    [InlineData("edge1/7/249/5", new long[] { 249 })]
    [InlineData("edge1/7/309/2", new long[] { 531, 309 })]
    [InlineData("edge1/7/529/0", new long[] { 529 })]
    [InlineData("edge1/7/10/0", new long[0])]
    [InlineData("edge1/8/9/0", new long[0])]
    public async Task Alarms_and_batches_are_found_newest_first(string id, long[] indexes)
    {
        _ledger.AddAlarm("alarm-1");
        _ledger.Add(LeafKind.Event, """{"event.id":"edge1/7/309/1"}"""u8.ToArray(), "events");
        await _copy.FillAsync(_ledger);
        Assert.Equal(indexes, Find(id));
        Assert.Equal(indexes, Find(id)); // From the stored summaries.
        Assert.Equal(indexes.Where(index => index < 300), new SubjectIndex(_copy.Files).Find(id, 300, default));
    }

    [Fact]
    public async Task A_summary_that_is_changed_or_misplaced_is_made_again()
    {
        await _copy.FillAsync(_ledger);
        Assert.Equal([0], Find("alarm-0"));
        _copy.Flip("subjects/000", 34);
        Assert.Equal([0], Find("alarm-0"));
        _copy.Swap("subjects/000", "subjects/001");
        Assert.Equal([0], Find("alarm-0"));
    }

    [Fact]
    public async Task A_body_is_found_after_its_repair()
    {
        await _copy.FillAsync(_ledger);
        _copy.Files.Delete("bodies/000");
        Assert.Empty(Find("alarm-0"));
        await _copy.FillAsync(_ledger);
        Assert.Equal([0], Find("alarm-0"));
    }

    [Theory]
    [InlineData(1, 9)]
    [InlineData(25, 249)]
    [InlineData(26, 259)]
    [InlineData(53, 529)]
    public async Task The_seal_of_a_position_is_found(ulong position, long index)
    {
        var (seal, batches) = await Reader().ReadSealsAsync(position, default).FirstAsync();
        Assert.Equal((index, position, position, 1), (seal.Index, seal.First, seal.Last, seal.Count));
        Assert.Equal((position, (ulong)index), (Assert.Single(batches!).Position, batches![0].Batch.Seq));
    }

    [Fact]
    public async Task A_position_beyond_the_last_seal_is_not_found()
    {
        Assert.Equal(530, await Reader().FindFirstAsync(leaf => leaf.Position >= 54, default));
        Assert.Empty(await Reader().ReadSealsAsync(54, default).ToListAsync());
    }

    private LedgerReader Reader() => new(_ledger.Tree, new([_ledger]));

    private List<long> Find(string id) => [.. new SubjectIndex(_copy.Files).Find(id, _ledger.Leaves.Count, default)];
}
