using System.Buffers;
using System.Text;
using System.Text.Json;

namespace Massif.Events.Tests;

/// <summary>The words that a pipeline adds to <c>tags</c>.</summary>
public sealed class TagTests
{
    private static readonly EventId Id = new("edge1", 1, 1, 0);

    private readonly EventDraft _draft = new();
    private readonly EventJsonWriter _writer = new();

    [Fact]
    public void Events_with_one_header_have_their_own_words_behind_the_flags()
    {
        Assert.Equal(["dmz", "pci"], TagsOf(Tagged(EventFlags.None, "dmz", "pci", "dmz")));
        Assert.Equal(["lab", "vpn"], TagsOf(Tagged(EventFlags.None, "lab", "vpn")));
        Assert.Equal(["no_pri", "dmz"], TagsOf(Tagged(EventFlags.NoPri, "dmz")));
        Assert.Equal(["no_pri"], TagsOf(Tagged(EventFlags.NoPri)));
    }

    [Fact]
    public void A_copy_a_replacement_and_JSON_keep_the_words_and_the_other_fields()
    {
        Samples.FillFull(_draft);
        _draft.Channel = EventChannel.Encode("payments");
        var without = Json(_draft);
        _draft.AddTag(EventWord.Of("dmz"));
        var with = Json(_draft);
        Assert.Equal(without, with.Replace(",\"dmz\"]", "]", StringComparison.Ordinal));

        var (copy, encoded) = (new EventDraft(), new EncodedEvent());
        EventJsonReader.Read(JsonSerializer.Deserialize<JsonElement>(with), copy);
        Assert.Equal(TagsOf(_draft), TagsOf(copy));
        encoded.Set(_draft);
        encoded.CopyTo(copy);
        Assert.Equal(with, Json(copy));
        var replacements = new Replacements();
        replacements.Add("dmz"u8, "x"u8);
        copy.Replace(replacements);
        Assert.Equal(TagsOf(_draft), TagsOf(copy));
    }

    [Fact]
    public void A_full_event_has_room_for_the_most_and_longest_words()
    {
        _draft.Reset(new byte[EventDraft.RawBytesMax]);
        for (var i = 0; i < 2_000; i++) _draft.AddAttribute(Encoding.UTF8.GetBytes($"a{i}"), "0123456789"u8);
        for (var i = 0; i < 100; i++) _draft.SetText(EventField.UserName, new byte[10_000]);
        string[] words = [.. Enumerable.Range(0, EventTags.WordsMax).Select(i => $"{i}".PadRight(EventWord.LengthMax, 'x'))];
        Assert.All(words, word => Assert.True(_draft.AddTag(EventWord.Of(word))));
        Assert.False(_draft.AddTag(EventWord.Of("more")));
        Assert.Equal(["field_over_limit", .. words], TagsOf(_draft));
    }

    [Theory]
    [InlineData("dm\",pci")]
    [InlineData("dm,,pci")]
    [InlineData("dmzpci,")]
    public void A_batch_with_other_words_is_refused(string stored)
    {
        var batch = BatchOf(Tagged(EventFlags.None, "dmz", "pci"));
        Encoding.UTF8.GetBytes(stored).CopyTo(batch, batch.AsSpan().IndexOf("dmz,pci"u8));
        Assert.False(BatchReader.TryOpen(batch, out _, out var reason));
        Assert.Contains("malformed tags", reason, StringComparison.Ordinal);
    }

    private static byte[] BatchOf(EventDraft draft)
    {
        var builder = new BatchBuilder();
        Assert.True(builder.TryAdd(draft));
        return builder.Build();
    }

    private EventDraft Tagged(EventFlags flags, params string[] words)
    {
        _draft.Reset("line"u8);
        _draft.Flags = flags;
        foreach (var word in words) _draft.AddTag(EventWord.Of(word));
        return _draft;
    }

    private string[] TagsOf(EventDraft draft) =>
        JsonSerializer.Deserialize<JsonElement>(Json(draft)).GetProperty("tags").Deserialize<string[]>()!;

    private string Json(EventDraft draft)
    {
        Assert.True(BatchReader.TryOpen(BatchOf(draft), out var batch, out var reason), reason);
        var (plain, fast) = (new ArrayBufferWriter<byte>(), new ArrayBufferWriter<byte>());
        using (var writer = new Utf8JsonWriter(plain)) EventJson.Write(writer, batch[0], Id);
        _writer.Write(fast, batch[0], Id);
        Assert.Equal(plain.WrittenSpan, fast.WrittenSpan);
        return Encoding.UTF8.GetString(plain.WrittenSpan);
    }
}
