using static Massif.Archive.Tests.IndexRig;

namespace Massif.Archive.Tests;

/// <summary>A core whose blocks are all on two members.</summary>
public sealed class MemberIndexTests : IDisposable
{
    private const int Blocks = 8;

    private readonly FakeMembers _members = new();
    private readonly TestArchive _archive = Create();

    public MemberIndexTests()
    {
        _archive.Reopen(_members);
        _archive.AddNumbered(0, Blocks);
        Exchange(until: () => _archive.Open.Backlog == 0);
        Assert.All(_members.States.Keys, member => Assert.NotEmpty(_members.FilesOf(member)));
    }

    public void Dispose()
    {
        _archive.Dispose();
        _members.Dispose();
    }

    [Fact]
    public void A_member_that_is_down_delays_only_the_index_of_its_own_blocks()
    {
        _members.Set("m1", isAvailable: false);
        Assert.Equal(_members.FilesOf("m1").Length, _archive.BuildIndex().UnindexedEvents);
        Assert.ThrowsAny<IOException>(() => _archive.Events(_archive.All("nowhere")));

        _members.Set("m1");
        AssertFindsAll();
        _archive.Time.Pass(TimeSpan.FromMinutes(10));
        Assert.Equal((Blocks, 0), (_archive.BuildIndex().Events, _archive.BlocksFor("nowhere")));
        AssertFindsAll();
    }

    [Fact]
    public void A_member_that_is_down_fails_exactly_the_searches_for_its_words()
    {
        _archive.BuildIndex();
        _members.Set("m1", isAvailable: false);
        var failures = Enumerable.Range(0, Blocks)
            .Select(number => Record.Exception(() => _archive.AssertFindsOnce(Word(number))))
            .OfType<Exception>().ToList();
        Assert.Equal(_members.FilesOf("m1").Length, failures.Count);
        Assert.All(failures, failure => Assert.IsAssignableFrom<IOException>(failure));
    }

    [Fact]
    public void Blocks_keep_their_index_when_they_move_to_another_member()
    {
        _archive.BuildIndex();
        var files = _archive.IndexFiles();
        _members.Set("m1", isLeaving: true);
        Exchange(until: () => _members.FilesOf("m2").Length == Blocks && _archive.Open.Backlog == 0);
        _archive.Time.Pass(TimeSpan.FromMinutes(10));
        Assert.Equal((Blocks, 0), (_archive.BuildIndex().Events, _archive.BlocksFor("nowhere")));
        Assert.Equal(files, _archive.IndexFiles());
        AssertFindsAll();
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void All_is_indexed_again_after_a_member_is_removed(bool restarts)
    {
        _archive.BuildIndex();
        _members.Set("m1", isLeaving: true);
        Exchange(until: () => _members.FilesOf("m2").Length == Blocks && _archive.Open.Backlog == 0);
        _members.States.Remove("m1");
        if (restarts) _archive.Reopen(_members);
        Assert.Equal(0, CountIndexedWithoutWork());
        Assert.Equal(Blocks, _archive.BuildIndex().Events);
        AssertFindsAll();
    }

    [Fact]
    public void A_repaired_block_is_indexed_again()
    {
        using var peer = Create();
        peer.AddNumbered(0, Blocks);
        _archive.BuildIndex();
        var block = _archive.Open.Blocks[0];
        block.File.MarkDamaged(block.Offset);
        var patch = _archive.Open.Repair.BeginDamaged(_archive.Now()).First();
        while (patch.Wanted is { } span) patch.Prepend(peer.Open.View.Copy(span)!);
        Assert.True(_archive.Open.Repair.Store(patch));
        Assert.Equal(Blocks - 1, CountIndexedWithoutWork());
        Assert.Equal(Blocks, _archive.BuildIndex().Events);
        AssertFindsAll();
    }

    private long CountIndexedWithoutWork()
    {
        _archive.Open.Indexer.Step(long.MaxValue, defersWork: true, default);
        return _archive.Open.Indexer.Status.Events;
    }

    private void AssertFindsAll() => Assert.All(Enumerable.Range(0, Blocks), number => _archive.AssertFindsOnce(Word(number)));

    private void Exchange(Func<bool> until)
    {
        for (var rounds = 0; !until(); rounds++)
        {
            Assert.True(rounds < 100);
            _archive.Open.Exchange(_archive.Now());
            while (_members.InFlight > 0) _members.Deliver();
        }
    }
}
