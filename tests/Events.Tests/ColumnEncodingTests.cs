using System.Text;
using Massif.Events.Columns;

namespace Massif.Events.Tests;

public sealed class ColumnEncodingTests
{
    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, 12)];

    internal static byte[] Encode(params IEnumerable<byte[]> batches)
    {
        var encoder = new ColumnEncoder(1);
        foreach (var batch in batches) Assert.True(TryAdd(encoder, batch));
        return encoder.Encode().ToArray();
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Batches_are_restored_byte_for_byte_by_a_reused_encoder_and_reader(int seed)
    {
        var (random, encoder, reader) = (new RandomBatches(seed), new ColumnEncoder(1 + (seed % 5)), new ColumnReader());
        for (var round = 0; round < 6; round++)
        {
            var batches = Enumerable.Range(0, 1 + round).Select(i => random.Next(i % 2 == 0 ? 300 : i)).ToList();
            Assert.All(batches, batch => Assert.True(TryAdd(encoder, batch)));
            var encoded = encoder.Encode().Span;
            Assert.True(reader.TryOpen(encoded, batches.Sum(batch => batch.Length)) && reader.TryLoad(encoded));
            Assert.Equal(batches.Count, reader.Batches);
            for (var i = 0; i < batches.Count; i++) Assert.True(reader.ReadBatch(i).SequenceEqual(batches[i]), $"round {round}, batch {i}");
        }
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Single_events_and_templates_agree_with_the_batch(int seed)
    {
        var (bytes, reader) = Load(seed);
        Assert.True(BatchReader.TryOpen(bytes, out var batch, out _));
        var number = 0;
        foreach (var expected in batch)
        {
            var shape = reader.ShapeOf(number);
            Assert.True(reader.TryRead(shape, reader.Rows[number++], out var view));
            Assert.True(view.Raw.SequenceEqual(expected.Raw) && view.FieldBytes.SequenceEqual(expected.FieldBytes));
            Assert.Equal((expected.TimeObserved, expected.Time), (view.TimeObserved, view.Time));
            if (!view.Has(EventField.Message) || !reader.Shapes.TryGetTemplate(shape, EventField.Message, out var template)) continue;
            var pattern = System.Text.RegularExpressions.Regex.Escape(Encoding.Latin1.GetString(template))
                .Replace("\u00FF", @"[\w.\u0080-\u00FF]+", StringComparison.Ordinal);
            Assert.Matches($@"\A{pattern}\z", Encoding.Latin1.GetString(view.Text(EventField.Message)));
        }
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    public void The_finder_returns_every_event_that_contains_a_text(int seed)
    {
        var (bytes, reader) = Load(seed);
        var (random, finder) = (new Random(seed), new ColumnFinder(reader, () => { }));
        Assert.True(BatchReader.TryOpen(bytes, out var batch, out _));
        for (var round = 0; round < 100; round++)
        {
            var source = batch[random.Next(batch.Count)];
            var area = round % 4 == 0 ? source.Values : source.Raw;
            var start = random.Next(area.Length + 1);
            var text = area[start..Math.Min(area.Length, start + random.Next(1, 25))].ToArray();
            var ignoresCase = round % 2 == 1;
            var rows = finder.WithText(ignoresCase ? Lower(text) : text, ignoresCase);
            var number = 0;
            foreach (var view in batch)
            {
                var contains = ignoresCase
                    ? Lower(view.Raw).AsSpan().IndexOf(Lower(text)) >= 0
                    : view.Raw.IndexOf(text) >= 0 || view.Values.IndexOf(text) >= 0;
                Assert.True(!contains || rows is null || rows[reader.Rows[number]], $"round {round}, event {number}");
                number++;
            }
        }

        static byte[] Lower(ReadOnlySpan<byte> text) => [.. text.ToArray().Select(one => one is >= 65 and <= 90 ? (byte)(one + 32) : one)];
    }

    [Fact]
    public void The_finder_excludes_events_without_the_text()
    {
        var batch = Lines(Enumerable.Range(1_000, 500).Select(i => $"login of user{i} from {i % 7}"));
        var reader = new ColumnReader();
        Assert.True(reader.TryLoadBatch(Encode(batch), batch.Length));
        var rows = new ColumnFinder(reader, () => { }).WithText("of USER1234 from"u8, ignoresCase: true)!;
        Assert.Equal([234], Enumerable.Range(0, 500).Where(number => rows[reader.Rows[number]]));
        Assert.Equal(1, reader.Shapes.Count);
    }

    [Fact]
    public void A_batch_that_cannot_be_restored_is_rejected_and_leaves_nothing_behind()
    {
        var (encoder, plain) = (new ColumnEncoder(1), Lines(["one", "two"]));
        Assert.False(TryAdd(encoder, Samples.Batch())); // It has an event of 70,000 bytes.
        Assert.False(TryAdd(encoder, new BatchBuilder().Build()));
        Assert.False(TryAdd(encoder, WithTwoHeaders(first: 1, second: 0, areEqual: false)));
        Assert.False(TryAdd(encoder, WithTwoHeaders(first: 0, second: 0, areEqual: false)));
        Assert.False(TryAdd(encoder, WithTwoHeaders(first: 0, second: 1, areEqual: true)));
        Assert.True(TryAdd(encoder, plain));
        Assert.Equal(Encode(plain), encoder.Encode().ToArray());
        Assert.True(TryAdd(encoder, WithTwoHeaders(first: 0, second: 1, areEqual: false)));
    }

    [Theory]
    [InlineData(BatchPacker.ColumnEventsMin, true, true)]
    [InlineData(BatchPacker.ColumnEventsMin - 1, true, false)]
    [InlineData(BatchBuilder.EventsMax, false, false)]
    public void Only_large_batches_at_level_2_are_columnar(int events, bool allowsColumns, bool isColumnar)
    {
        var batch = Lines(Enumerable.Range(0, events).Select(i => $"line {i}"));
        var packed = new PackedBatch(new BatchPacker().Pack(batch, allowsColumns).ToArray(), batch.Length);
        Assert.Equal(isColumnar, PackedBatch.IsColumnar(packed.Bytes.Span, batch.Length));
        Assert.Equal(events, packed.Count);
        Assert.Equal(batch, packed.Unpack().Bytes.ToArray());
        Assert.Equal(new BatchPacker().Pack(batch, allowsColumns: false).ToArray(), packed.WithoutColumns().Bytes.ToArray());
        Assert.Equal(isColumnar, new BatchFormat(AllowsColumns: false).Readable(packed.Bytes, batch.Length).IsEmpty);
        Assert.False(new BatchFormat(AllowsColumns: true).Readable(packed.Bytes, batch.Length).IsEmpty);
        Assert.Equal(!isColumnar, PackedBlock.TryUnpack(packed.Bytes.Span, new byte[batch.Length])); // As release 0.1.0 reads it.
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_batch_cannot_lie_about_its_internal_events(bool isInternal)
    {
        var batch = Lines(Enumerable.Repeat("line", 200), isInternal ? EventParser.Internal : EventParser.Rfc3164);
        var (encoded, unpacker) = (Encode(batch), new BatchUnpacker());
        Assert.Equal(isInternal, unpacker.HasInternalEvents(encoded, batch.Length));
        encoded[ColumnFormat.HasInternalAt] ^= 1;
        Assert.True(unpacker.Unpack(encoded, batch.Length).IsEmpty);
    }

    internal static byte[] Lines(IEnumerable<string> lines, EventParser parser = EventParser.Rfc3164)
    {
        var (draft, builder) = (new EventDraft(), new BatchBuilder());
        foreach (var line in lines)
        {
            Samples.FillPlain(draft, line);
            draft.Parser = parser;
            Assert.True(builder.TryAdd(draft));
        }

        return builder.Build();
    }

    private static bool TryAdd(ColumnEncoder encoder, byte[] bytes)
    {
        Assert.True(BatchReader.TryOpen(bytes, out var batch, out var reason), reason);
        return encoder.TryAdd(bytes, batch);
    }

    private static (byte[] Batch, ColumnReader Reader) Load(int seed)
    {
        var (batch, reader) = (new RandomBatches(seed).Next(400), new ColumnReader());
        Assert.True(reader.TryLoadBatch(Encode(batch), batch.Length));
        return (batch, reader);
    }

    private static byte[] WithTwoHeaders(byte first, byte second, bool areEqual)
    {
        var (draft, builder) = (new EventDraft(), new BatchBuilder());
        foreach (var severity in (int[])[1, 2])
        {
            Samples.FillPlain(draft, "line");
            draft.Severity = severity;
            builder.TryAdd(draft);
        }

        var (batch, at) = (builder.Build(), new BatchLayout(2, 2).HeaderNumbersAt);
        (batch[at], batch[at + 2]) = (first, second);
        if (areEqual) batch[EventFormat.BatchHead + EventFormat.PriAt]++;
        return batch;
    }
}
