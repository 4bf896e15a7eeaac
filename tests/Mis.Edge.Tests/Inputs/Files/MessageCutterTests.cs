using System.Text;
using Massif.Mis.Edge.Inputs.Files;
using Massif.Mis.Edge.Processing.LogFiles;

namespace Massif.Mis.Edge.Tests.Inputs.Files;

public sealed class MessageCutterTests
{
    private const int BytesMax = 8;

    [Theory]
    [InlineData(null, "one\ntwo\nthr", "one|two")]
    [InlineData(null, "12345678\n123456789\nnext\n", "12345678|123456789|next")]
    [InlineData(null, "much too long\nnext\n", "much too |next")]
    [InlineData("[0-9]", "1 a\nb\n2 c\n", "1 a\nb")]
    [InlineData("[0-9]", "1 a much too long\nb\n2 c\n3\n", "1 a much |2 c")]
    [InlineData("[0-9]", "1 a\n\n\n2 c\n3 d\n", "1 a|2 c")]
    [InlineData("ä", "ä\nb\näh\nä\n", "ä\nb|äh")]
    public void Messages_are_the_same_however_the_bytes_arrive(string? starts, string text, string messages)
    {
        var bytes = Encoding.UTF8.GetBytes(text);
        var cutter = new MessageCutter(BytesMax, starts is null ? null : LineRule.Of(starts));
        Assert.Equal(messages.Split('|'), Cut(cutter, bytes, [bytes.Length]));
        Assert.Equal(messages.Split('|'), Cut(cutter, bytes, Enumerable.Range(1, bytes.Length)));
    }

    [Theory]
    [InlineData("\n")]
    [InlineData("\r\n")]
    public void Blank_lines_without_end_do_not_hold_up_the_next_message(string blank)
    {
        var bytes = Encoding.UTF8.GetBytes("1 a" + string.Concat(Enumerable.Repeat(blank, FileReader.BufferBytes)) + "2 b\n3 c\n");
        var cutter = new MessageCutter(BytesMax, LineRule.Of("[0-9]"));
        Assert.True(cutter.TryTake(bytes.AsSpan(0, FileReader.BufferBytes), 0, skips: false, FileEnd.Open, out _));
        var messages = Cut(cutter, bytes, [FileReader.BufferBytes, bytes.Length]);
        Assert.Equal(["1 a", "2 b"], messages.Select(message => message.TrimEnd()));
        Assert.Equal(messages, Cut(cutter, bytes, [bytes.Length]));
    }

    [Theory]
    [InlineData(FileEnd.Open, "1 a")]
    [InlineData(FileEnd.Quiet, "1 a|2 c\nd")]
    [InlineData(FileEnd.Final, "1 a|2 c\nd")]
    public void The_last_message_with_several_lines_ends_when_nothing_follows(object end, string messages) =>
        Assert.Equal(messages.Split('|'), Cut(new(BytesMax, LineRule.Of("[0-9]")), "1 a\n2 c\nd\n"u8.ToArray(), [10], (FileEnd)end));

    [Theory]
    [InlineData("app.log", "app.log", true)]
    [InlineData("app.log", "app.log.1", true)]
    [InlineData("app.log", "app.log-20261223", true)]
    [InlineData("app.log", "app-20261223.log", true)]
    [InlineData("messages", "messages.1", true)]
    [InlineData("app.log", "app-error.log", false)]
    [InlineData("app.log", "app2.log", false)]
    [InlineData("app.log", "apps.log", false)]
    [InlineData("app.log", "other.log", false)]
    public void Names_of_older_versions_are_recognised(string file, string name, bool isVersion) =>
        Assert.Equal(isVersion, RotatedName.IsOf("/var/log/" + file, "/var/log/" + name));

    /// <summary>Reads as the input does: each time from the last position, when the file has one of these lengths.</summary>
    private static List<string> Cut(MessageCutter cutter, byte[] bytes, IEnumerable<int> lengths, FileEnd end = FileEnd.Open)
    {
        var messages = new List<string>();
        var (at, skips) = (0, false);
        foreach (var length in lengths)
        {
            while (cutter.TryTake(bytes.AsSpan(0, length), at, skips, end, out var part))
            {
                if (part.Length > 0) messages.Add(Encoding.UTF8.GetString(bytes, at, part.Length));
                (at, skips) = (part.End, part.Skips);
            }
        }

        return messages;
    }
}
