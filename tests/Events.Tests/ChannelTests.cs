using System.Buffers;
using System.Text;
using System.Text.Json;

namespace Massif.Events.Tests;

public sealed class ChannelTests
{
    private static readonly ReadOnlyMemory<byte> Payments = EventChannel.Encode("payments");

    [Fact]
    public void An_event_of_the_default_channel_names_it_and_stores_nothing_for_it()
    {
        var draft = new EventDraft();
        Samples.FillFull(draft);
        var length = draft.EncodedLength;
        draft.Channel = EventChannel.Encode(EventChannel.DefaultName);
        Assert.Equal(length, draft.EncodedLength);
        Assert.Equal("events", ChannelOf(draft));
        draft.Channel = Payments;
        Assert.Equal("payments", ChannelOf(draft));
        Assert.Equal(length + 4 + "payments".Length, draft.EncodedLength);
    }

    [Fact]
    public void The_other_fields_stay_as_they_are()
    {
        var (without, with) = (new EventDraft(), new EventDraft());
        Samples.FillFull(without);
        Samples.FillFull(with);
        with.Channel = Payments;
        Assert.Equal(Json(without), Json(with).Replace("\"payments\"", "\"events\"", StringComparison.Ordinal));
    }

    [Fact]
    public void A_copy_and_a_replacement_keep_the_channel()
    {
        var (draft, copy, encoded) = (new EventDraft(), new EventDraft(), new EncodedEvent());
        Samples.FillFull(draft);
        draft.Channel = Payments;
        encoded.Set(draft);
        encoded.CopyTo(copy);
        Assert.Equal(Json(draft), Json(copy));
        var replacements = new Replacements();
        replacements.Add("payments"u8, "x"u8);
        copy.Replace(replacements);
        Assert.Equal("payments", ChannelOf(copy));
        copy.Reset("next"u8);
        Assert.Equal("events", ChannelOf(copy));
    }

    /// <summary>Otherwise the sender of a line could choose who sees it.</summary>
    [Fact]
    public void An_event_that_is_too_long_for_some_of_its_fields_keeps_its_channel()
    {
        var draft = new EventDraft();
        Samples.FillPlain(draft, "x");
        draft.Channel = Payments;
        for (var i = 0; i < 100; i++) draft.AddAttribute("name"u8, new byte[1_000]);
        foreach (var field in Samples.TextFields) draft.SetText(field, new byte[5_000]);
        Assert.True(draft.Flags.HasFlag(EventFlags.FieldOverLimit));
        Assert.Equal("payments", ChannelOf(draft));
    }

    [Fact]
    public void Fields_that_share_all_the_bytes_they_may_leave_room_for_it()
    {
        var draft = new EventDraft();
        draft.Reset(new byte[100]);
        draft.Channel = Payments;
        foreach (var field in Samples.TextFields) draft.SetText(field, draft.Raw[..13]);
        Assert.Equal("payments", ChannelOf(draft));
    }

    [Theory]
    [InlineData("events##", "the default channel is not stored")]
    [InlineData("Payments", "upper case")]
    [InlineData("pay ment", "a space")]
    public void Only_one_form_of_a_name_is_valid(string stored, string reason)
    {
        var draft = new EventDraft();
        Samples.FillPlain(draft, "x");
        draft.Channel = Payments;
        var batch = Build(draft);
        var at = batch.AsSpan().IndexOf("payments"u8);
        Encoding.ASCII.GetBytes(stored, batch.AsSpan(at));
        Assert.False(BatchReader.TryOpen(batch, out _, out var error), reason);
        Assert.Equal("not a channel", error);
        Assert.Throws<ArgumentException>(() => EventChannel.Encode(stored));
    }

    private static string ChannelOf(EventDraft draft)
    {
        using var json = JsonDocument.Parse(Json(draft));
        return json.RootElement.GetProperty("massif.channel").GetString()!;
    }

    private static string Json(EventDraft draft)
    {
        Assert.True(BatchReader.TryOpen(Build(draft), out var batch, out var reason), reason);
        var bytes = new ArrayBufferWriter<byte>();
        new EventJsonWriter().Write(bytes, batch[0], new("edge1", 1, 1, 0));
        return Encoding.UTF8.GetString(bytes.WrittenSpan);
    }

    private static byte[] Build(EventDraft draft)
    {
        var builder = new BatchBuilder();
        Assert.True(builder.TryAdd(draft));
        return builder.Build();
    }
}
