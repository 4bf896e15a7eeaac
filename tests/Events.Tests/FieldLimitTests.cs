using System.Text.Json;

namespace Massif.Events.Tests;

/// <summary>Fields may share bytes of the raw line, but not so many that a short event becomes very long JSON.</summary>
public sealed class FieldLimitTests
{
    private const int Rounds = 3_000;

    // What a client takes as one line (src/Client/Feeds/SseReader.cs).
    private const int JsonBytesMax = 4 * 1024 * 1024;

    [Fact]
    public void An_event_whose_fields_all_point_at_the_same_bytes_is_refused()
    {
        Assert.False(BatchReader.TryOpen(Samples.SharedBytes(60_000, 60_000), out _, out var reason));
        Assert.Equal("the fields share too many bytes", reason);
    }

    [Theory]
    [InlineData(100)]
    [InlineData(60_000)]
    [InlineData(EventDraft.RawBytesMax)]
    public void The_longest_json_of_an_event_fits_a_line_of_a_client(int rawLength)
    {
        var most = EventFormat.FieldBytesMax(rawLength) / Samples.TextFields.Length;
        Assert.False(BatchReader.TryOpen(Samples.SharedBytes(rawLength, most + 1), out _, out _));
        Assert.True(BatchReader.TryOpen(Samples.SharedBytes(rawLength, most), out var batch, out _));
        using var json = new MemoryStream();
        using (var writer = new Utf8JsonWriter(json)) EventJson.Write(writer, batch[0], new("edge1", ulong.MaxValue, ulong.MaxValue, 0));
        Assert.InRange(json.Length, 6L * rawLength, JsonBytesMax);
    }

    [Fact]
    public void An_event_longer_than_any_draft_is_refused()
    {
        var draft = new EventDraft();
        Samples.FillPlain(draft, "x");
        var builder = new BatchBuilder();
        Assert.True(builder.TryAdd(draft));
        byte[] bytes = [.. builder.Build(), .. new byte[3 << 16]];
        BitConverter.TryWriteBytes(bytes.AsSpan(EventFormat.BatchLengthAt), bytes.Length);
        bytes[EventFormat.BatchHead + EventFormat.RawLengthHighAt] = 3;
        Assert.False(BatchReader.TryOpen(bytes, out _, out var reason));
        Assert.Equal("an event is too long", reason);
    }

    [Fact]
    public void A_field_that_would_share_too_many_bytes_is_copied()
    {
        var draft = new EventDraft();
        draft.Reset(new byte[10_000]);
        foreach (var field in Samples.TextFields[..2]) draft.SetText(field, draft.Raw);
        Assert.InRange(draft.EncodedLength, 10_000, 11_000);
        draft.SetText(Samples.TextFields[2], draft.Raw);
        Assert.InRange(draft.EncodedLength, 20_000, 21_000);
        Assert.Equal((10_000, EventFlags.None), (draft.Text(Samples.TextFields[2]).Length, draft.Flags));
    }

    [Fact]
    public void Long_texts_are_cut_and_leave_room_for_short_ones_and_for_addresses()
    {
        var draft = new EventDraft();
        draft.Reset("x"u8);
        for (var i = 0; i < 10; i++) draft.SetText(EventField.ProcessCommandLine, new byte[40_000]);
        draft.SetText(EventField.UserName, "alice"u8);
        Assert.Equal("alice"u8, draft.Text(EventField.UserName));
        Assert.True(CutText.IsCut(draft.Text(EventField.ProcessCommandLine), draft.Flags));
        for (var i = 0; i < 1_000; i++) draft.SetText(EventField.Host, "a"u8);
        draft.SetAddress(EventField.SourceAddress, Samples.Address("2001:db8::1"));
        Assert.True(draft.Has(EventField.SourceAddress));
    }

    [Fact]
    public void A_whole_message_is_not_replaced_by_a_cut_one()
    {
        var draft = new EventDraft();
        draft.Reset(new byte[50_000]);
        draft.SetText(EventField.Message, draft.Raw);
        draft.SetText(EventField.Message, new byte[40_000]);
        Assert.Equal((50_000, EventFlags.FieldOverLimit), (draft.Text(EventField.Message).Length, draft.Flags));
    }

    [Fact]
    public void Whatever_a_draft_is_told_its_event_is_valid()
    {
        var random = new Random(20261217);
        var draft = new EventDraft();
        var flagged = 0;
        for (var round = 0; round < Rounds; round++)
        {
            draft.Reset(new byte[Length(random, EventDraft.RawBytesMax + 100)]);
            for (var steps = random.Next(60); steps > 0; steps--) Change(draft, random);
            if ((draft.Flags & EventFlags.FieldOverLimit) != 0) flagged++;
            var builder = new BatchBuilder();
            Assert.True(builder.TryAdd(draft));
            Assert.True(BatchReader.TryOpen(builder.Build(), out _, out var reason), $"round {round}: {reason}");
        }

        Assert.InRange(flagged, Rounds / 10, Rounds - (Rounds / 10)); // Both ways were taken.
    }

    private static void Change(EventDraft draft, Random random)
    {
        var field = Samples.TextFields[random.Next(Samples.TextFields.Length)];
        switch (random.Next(8))
        {
            case 0:
                draft.SetText(field, new byte[Length(random, EventDraft.ExtraBytesMax + 100)]);
                break;
            case 1:
                draft.AddAttribute("name"u8, new byte[Length(random, EventDraft.AttributeBytesMax + 100)]);
                break;
            case 2:
                draft.SetAddress(EventField.SourceAddress, IpAddress.FromIPv4((uint)random.Next()));
                draft.SetSpan(random.Next(), random.Next());
                break;
            case 3:
                draft.SetText(field, []);
                break;
            default:
                var from = random.Next(draft.Raw.Length + 1) / random.Next(1, 10);
                draft.SetText(field, draft.Raw.Slice(from, random.Next(draft.Raw.Length - from + 1)));
                break;
        }
    }

    // Short ones as often as long ones.
    private static int Length(Random random, int most) => random.Next((most >> random.Next(17)) + 1);
}
