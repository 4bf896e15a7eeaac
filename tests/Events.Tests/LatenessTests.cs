using System.Buffers;
using System.Text;
using System.Text.Json;

namespace Massif.Events.Tests;

public sealed class LatenessTests
{
    private const long Ms = 1_000_000;
    private const long Ordered = 1_795_177_800_000 * Ms;
    private const long Cutoff = Ordered - (2_000 * Ms);

    [Theory]
    [InlineData(Ordered + Ms, null, null)]
    [InlineData(Cutoff, null, null)]
    [InlineData(Cutoff - 1, null, 1L)]
    [InlineData(Cutoff - Ms, null, 1L)]
    [InlineData(Cutoff - (30 * Ms), 30_000u, null)]
    [InlineData(Cutoff - (75 * Ms), 30_000u, 45L)]
    [InlineData(long.MaxValue, uint.MaxValue, null)]
    [InlineData(long.MinValue, null, 11_018_549_834_855L)]
    public void An_event_is_late_by_what_exceeds_deadline_and_clock_error(long received, uint? errorMicros, long? expected)
    {
        var batch = Batch(1, (draft, _) => (draft.TimeObserved, draft.ErrorMicros) = (received, errorMicros));
        Assert.Equal([expected], Marks(batch, Lateness.CutoffOf(Ordered, 2_000)));
        Assert.Equal([null], Marks(batch, Lateness.CutoffOf(Ordered, 0)));
    }

    [Fact]
    public void An_aggregated_event_is_never_late_but_a_finding_of_a_probe_can_be()
    {
        var batch = Batch(2, (draft, i) =>
        {
            draft.TimeObserved = Cutoff - Ms;
            draft.SetSpan(Cutoff - Ms, Cutoff);
            if (i == 1) draft.Dataset = EventWord.Of(ProbeFinding.Dataset);
        });
        Assert.Equal([null, 1], Marks(batch, Cutoff));
    }

    [Fact]
    public void Both_JSON_writers_mark_only_the_late_events_among_those_with_one_header()
    {
        Assert.True(BatchReader.TryOpen(Batch(4, (draft, i) => draft.TimeObserved = Cutoff - (i % 2 * i * Ms)), out var batch, out _));
        var (writer, marks) = (new EventJsonWriter(), new List<long?>());
        foreach (var stored in batch)
        {
            var view = stored with { Cutoff = Cutoff };
            var (fast, plain, id) = (new ArrayBufferWriter<byte>(), new ArrayBufferWriter<byte>(), new EventId("edge1", 1, 1, 0));
            writer.Write(fast, view, id);
            using (var json = new Utf8JsonWriter(plain)) EventJson.Write(json, view, id);
            Assert.Equal(Encoding.UTF8.GetString(plain.WrittenSpan), Encoding.UTF8.GetString(fast.WrittenSpan));
            var written = JsonSerializer.Deserialize<JsonElement>(fast.WrittenSpan);
            marks.Add(written.TryGetProperty("massif.time.late_ms", out var late) ? late.GetInt64() : null);
        }

        Assert.Equal([null, 1, null, 3], marks);
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, false)]
    [InlineData(true, true)]
    public void The_count_of_a_packed_batch_equals_its_marks(bool isColumnar, bool hasAggregate)
    {
        var batch = Batch(200, (draft, i) =>
        {
            (draft.TimeObserved, draft.ErrorMicros) = (Cutoff + (i * 7 % 200 * Ms), (uint)(i % 3 * 5_000));
            if (hasAggregate && i == 9) draft.SetSpan(1, 2);
        });
        var packed = new BatchPacker().Pack(batch, isColumnar).ToArray();
        Assert.Equal(isColumnar, PackedBatch.IsColumnar(packed, batch.Length));
        var unpacker = new BatchUnpacker();
        for (var cutoff = Cutoff - Ms; cutoff < Cutoff + (215 * Ms); cutoff += Ms)
            Assert.Equal(Marks(batch, cutoff).Count(mark => mark is not null), unpacker.CountLate(packed, batch.Length, cutoff));
    }

    [Fact]
    public void A_columnar_batch_that_is_all_late_or_all_in_time_is_counted_from_its_head()
    {
        var batch = Batch(200, (draft, i) => draft.TimeObserved = Cutoff + i);
        var head = new BatchPacker().Pack(batch, allowsColumns: true)[..Columns.ColumnFormat.HeadBytes];
        Assert.Equal(0, new BatchUnpacker().CountLate(head, batch.Length, Cutoff));
        Assert.Equal(200, new BatchUnpacker().CountLate(head, batch.Length, Cutoff + 200));
    }

    private static byte[] Batch(int count, Action<EventDraft, int> fill)
    {
        var (draft, builder) = (new EventDraft(), new BatchBuilder());
        for (var i = 0; i < count; i++)
        {
            draft.Reset("a line"u8);
            fill(draft, i);
            Assert.True(builder.TryAdd(draft));
        }

        return builder.Build();
    }

    private static List<long?> Marks(byte[] bytes, long cutoff)
    {
        Assert.True(BatchReader.TryOpen(bytes, out var batch, out _));
        var marks = new List<long?>();
        foreach (var view in batch) marks.Add((view with { Cutoff = cutoff }).TryGetNumber(EventField.Late, out var late) ? late : null);
        return marks;
    }
}
