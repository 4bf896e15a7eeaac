using Massif.Backup;
using Massif.Reb.Marks;
using Massif.Reb.Protocol;
using Massif.Storage.Marks;

namespace Massif.Cli.Tests.Backup;

public sealed class SavedMarksTests
{
    private static readonly StreamId Stream = new(6, StreamClass.Bulk);

    [Fact]
    public void One_core_can_neither_raise_a_mark_nor_add_one()
    {
        MarkSnapshot liar = new([(Stream, [new(1, 900), new(2, 900)]), (Stream, [new(1, 900), new(2, 900)])]);
        MarkSnapshot[] snapshots = [liar, new([(Stream, [new(1, 20)])]), new([(Stream, [new(1, 10)])])];

        var (stream, marks) = Assert.Single(SavedMarks.Agree(snapshots, new(1)).Streams);

        Assert.Equal(Stream, stream);
        Assert.Equal([new SourceMark(1, 20)], marks);
    }
}
