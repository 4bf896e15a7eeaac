using Massif.Storage.Marks;

namespace Massif.Storage.Tests;

public sealed class MarkTableTests
{
    [Fact]
    public void A_mark_covers_the_numbers_up_to_its_own_and_never_goes_back()
    {
        var table = new MarkTable();

        Assert.True(table.Advance(Mark("files", "a", 10)));
        Assert.False(table.Advance(Mark("files", "a", 10)));
        Assert.False(table.Advance(Mark("files", "a", 3)));

        Assert.True(table.Covers(Mark("files", "a", 10)));
        Assert.False(table.Covers(Mark("files", "a", 11)));
        Assert.False(table.Covers(Mark("files", "b", 1)));
        Assert.False(table.Covers(Mark("other", "a", 1)));
        Assert.False(table.Covers(default));
    }

    [Fact]
    public void A_group_with_many_origins_pushes_out_only_its_own_least_recently_advanced()
    {
        var table = new MarkTable(capacity: 5);
        table.Advance([Mark("files", "a", 1), Mark("files", "b", 1), Mark("okta", "kept", 1)]);

        for (var i = 0; i < 100; i++) table.Advance([Mark("okta", $"{i}", 1), Mark("okta", "kept", i + 2)]);

        SourceMark[] expected =
            [Mark("files", "a", 1), Mark("files", "b", 1), Mark("okta", "98", 1), Mark("okta", "99", 1), Mark("okta", "kept", 101)];
        Assert.Equal(expected, table.ToArray());
        Assert.Equal(98, table.Evicted);
    }

    [Fact]
    public void A_table_that_is_rebuilt_from_its_encoding_evicts_the_same_origins()
    {
        var random = new Random(1);
        var (table, rebuilt) = (new MarkTable(capacity: 8), new MarkTable(capacity: 8));
        for (var i = 1; i <= 2_000; i++)
        {
            var mark = Mark($"{random.Next(12)}", $"{random.Next(4)}", i);
            table.Advance(mark);
            rebuilt.Advance(mark);
            Assert.Equal(table.ToArray(), rebuilt.ToArray());
            Assert.True(MarkList.TryDecode(MarkList.Encode(rebuilt.ToArray()), out var stored));
            rebuilt.Clear();
            rebuilt.Advance(stored);
        }

        Assert.Equal(8, table.Count);
    }

    [Fact]
    public void A_list_that_is_cut_within_a_mark_is_refused()
    {
        SourceMark[] marks = [Mark("files", "a", long.MaxValue), Mark("files", "b", 1)];
        var bytes = MarkList.Encode(marks);

        Assert.Equal(MarkList.MarkBytesMax + 13, bytes.Length);
        Assert.True(MarkList.TryDecode(bytes, out var read));
        Assert.Equal(marks, read);
        var readable = Enumerable.Range(1, bytes.Length - 1).Where(length => MarkList.TryDecode(bytes.AsSpan(0, length), out _));
        Assert.Equal([MarkList.MarkBytesMax], readable);
        Assert.False(MarkList.TryDecode(bytes.AsSpan(MarkList.MarkBytesMax), out _));
    }

    private static SourceMark Mark(string group, string name, long number) => new(SourceMark.OriginOf(group, name), number);
}
