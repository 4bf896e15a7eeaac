using System.Text;
using Massif.Mis.Edge.Inputs.Journal;

namespace Massif.Mis.Edge.Tests.Inputs.Journal;

public sealed class JournalExportTests
{
    private const string Entries =
        "__CURSOR=a\nMESSAGE=one\nMESSAGE=again\n\n\nMESSAGE\n\u0005\0\0\0\0\0\0\0t\n\nwo\nPRIORITY=6\n\nMESSAGE\n\0\0\0\0\0\0\0\0\n\nMESSAGE=much too long\n_PID=7\n\n";

    [Theory]
    [InlineData(1)]
    [InlineData(7)]
    [InlineData(1000)]
    public void Entries_are_the_same_however_the_bytes_arrive(int count)
    {
        var export = new JournalExport(messageBytesMax: 8);
        var read = new List<string>();
        foreach (var chunk in Encoding.ASCII.GetBytes(Entries).Chunk(count))
        {
            ReadOnlySpan<byte> rest = chunk;
            while (export.TryRead(ref rest, out var entry))
                read.Add(string.Join(' ', entry!.Select(field => $"{field.Key}={Encoding.ASCII.GetString(field.Value)}")));
            Assert.True(rest.IsEmpty);
        }

        Assert.Equal(["__CURSOR=a MESSAGE=one", "MESSAGE=t\n\nwo PRIORITY=6", "MESSAGE=", "MESSAGE=much too  _PID=7"], read);
    }

    [Theory]
    [InlineData("s=a;i=1;b=c", "s=a;i=2;b=c", 0)]
    [InlineData("s=a;i=9;b=c", "s=a;i=10;b=c", 6)]
    [InlineData("s=a;i=9;b=c", "s=b;i=10;b=c", null)]
    [InlineData("s=a;i=9;b=c", "", null)]
    public void The_entries_between_two_cursors_are_counted(string first, string second, int? count) =>
        Assert.Equal((long?)count, JournalPosition.Between(first, second));

    [Theory]
    [InlineData("s=a;i=1;b=c;m=1;t=2;x=3", "s=a;i=1;b=c;m=1;t=2;x=3", true)]
    [InlineData("s=a;i=1;b=c;m=1;t=2;x=3", "s=b;i=7;b=c;m=1;t=2;x=3", true)]
    [InlineData("s=a;i=1;b=c;m=1;t=2;x=3", "s=a;i=2;b=c;m=1;t=2;x=4", false)]
    [InlineData("s=a;i=1;b=c;m=1;t=2;x=3", "", false)]
    public void An_entry_is_recognised_after_the_journal_was_moved(string first, string second, bool isSame) =>
        Assert.Equal(isSame, JournalPosition.IsSame(first, second));
}
