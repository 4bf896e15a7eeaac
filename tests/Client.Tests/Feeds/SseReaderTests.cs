using System.Text;

namespace Massif.Client.Tests;

public sealed class SseReaderTests
{
    private const int LineBytesMax = 10_000;

    [Fact]
    public async Task A_message_with_a_line_that_is_too_long_comes_without_data_and_the_next_ones_come_whole()
    {
        var tooLong = new string('x', 5 * LineBytesMax);
        var messages = await ReadAsync(
            $"id: 1\nevent: event\ndata: a\n\nid: 2\nevent: event\ndata: {tooLong}\n\n: alive\n\nid: 3\nevent: event\ndata: c\n\n");
        Assert.Equal([new("1", "event", "a"), new("2", "event", null), new("3", "event", "c")], messages);
    }

    [Fact]
    public async Task A_line_without_an_end_is_told_when_it_is_too_long()
    {
        Assert.Equal([new("1", "", null)], await ReadAsync("id: 1\ndata: " + new string('x', 5 * LineBytesMax)));
        Assert.Equal([new("", "", null)], await ReadAsync("id: " + new string('x', 5 * LineBytesMax)));
    }

    [Fact]
    public async Task An_id_without_data_is_a_message_and_a_comment_is_none() =>
        Assert.Equal([new("5.0", "", ""), new("6.0", "", "")], await ReadAsync("id: 5.0\n\n: alive\n\nid: 6.0\n\n"));

    private static async Task<List<SseMessage>> ReadAsync(string text)
    {
        using var body = new MemoryStream(Encoding.UTF8.GetBytes(text));
        var messages = new List<SseMessage>();
        await foreach (var message in SseReader.ReadAsync(body, LineBytesMax, Wait.Hang, default)) messages.Add(message);
        return messages;
    }
}
