using System.Globalization;
using System.Text;
using Massif.Events.Columns;
using Massif.Events.Shaped;

namespace Massif.Events.Tests;

[Trait(Tier.Name, Tier.FastAndDeep)]
public sealed class ShapedEncodingTests
{
    private static readonly int Rounds = Tier.Cases(10);

    [Fact]
    public void Batches_are_restored_byte_for_byte_alone_and_from_a_segment()
    {
        var (builder, unpacker) = (new SegmentBuilder(), new BatchUnpacker());
        for (var seed = 0; seed < 25 * Rounds; seed++)
        {
            // Equal seeds give equal templates, which the segment merges.
            List<byte[]> batches = [.. new[] { 300, 1, 7, 500, 40 }.Select((events, i) => new RandomBatches(seed + (i / 4)).Next(events))];
            foreach (var (i, batch) in batches.Index())
            {
                var packed = Encode(batch);
                if (packed.Length < batch.Length) Assert.Equal(batch, unpacker.Unpack(packed, batch.Length));
                Assert.False(new BatchFormat(true, true, true).Rejects(packed, batch.Length));
                Assert.True((seed + i) % 3 == 0 ? builder.TryAdd(batch, Open(batch)) : builder.TryAdd(packed, batch.Length));
            }

            var table = Build(builder);
            foreach (var (i, batch) in batches.Index()) Assert.Equal(batch, table.ReadBatch(i));
        }
    }

    [Fact]
    public void Numbers_keep_their_spelling_next_to_any_other()
    {
        var random = new Random(1);
        string[] alphabets = ["0123456789", "0019.", "0125.", "0123456789abcdef", "09afgxAF.", "9", "0"];
        string[] odd =
            ["0.0.0.0", "255.255.255.255", "1.2.3.04", "1.2.3.256", "1.2.3.4.5", "00.5", "0.50", "18446744073709551616", "1..2.03"];
        for (var round = 0; round < 60 * Rounds; round++)
        {
            var batch = ColumnEncodingTests.Lines(Enumerable.Range(0, 500).Select(_ => "a " + (random.Next(5) == 0
                ? odd[random.Next(odd.Length)]
                : random.GetString(alphabets[round % alphabets.Length], random.Next(1, 4 + (round % 36))))));
            Assert.Equal(batch, new BatchUnpacker().Unpack(Encode(batch), batch.Length));
        }
    }

    [Fact]
    public void Every_notation_writes_every_number_as_the_framework_does()
    {
        var (random, text) = (new Random(2), new byte[64]);
        for (var i = 0; i < 20_000; i++)
        {
            var (number, width) = ((ulong)random.NextInt64(long.MinValue, long.MaxValue) >> random.Next(64), random.Next(1, 17));
            if (i % 4 == 0) number = (ulong)Math.Pow(10, random.Next(20)) - (ulong)random.Next(2);
            var digits = number.ToString($"D{width + 1}", CultureInfo.InvariantCulture);
            Check(NotationKind.Integer, number.ToString($"D{width}", CultureInfo.InvariantCulture));
            Check(NotationKind.Hexadecimal, number.ToString("x16", CultureInfo.InvariantCulture)[^width..]);
            Check(NotationKind.Decimal, $"{digits[..^width]}.{digits[^width..]}");
            Check(NotationKind.Address, IpAddress.FromIPv4((uint)number).ToString());

            void Check(NotationKind kind, string expected)
            {
                var notation = new Notation(kind, width);
                Assert.Equal(expected, Encoding.ASCII.GetString(text, 0, notation.Write((long)number, ref text[0])));
                Assert.Equal(expected.Length, notation.LengthOf((long)number));
            }
        }
    }

    [Fact]
    public void Integers_survive_every_coding()
    {
        var (random, arena, codings) = (new Random(3), new Arena(), new HashSet<IntegerCoding>());
        for (var round = 0; round < 1_500 * Rounds; round++)
        {
            var (shift, last) = (random.Next(64), random.NextInt64());
            long Any() => random.NextInt64(long.MinValue, long.MaxValue) >> shift;
            long[] few = [Any(), Any(), long.MinValue, long.MaxValue];
            long[] values = [.. Enumerable.Range(0, random.Next(1, 2 << random.Next(11))).Select(_ => (round % 7) switch
            {
                0 => Any(),
                1 => last += Any() >>> 40,
                2 => random.Next(20) == 0 ? last = Any() : last,
                3 => few[random.Next(few.Length)],
                4 => last + (random.Next(5_000) * 1_000_000L),
                5 => random.Next(99) == 0 ? Any() & long.MaxValue : random.Next(60_000),
                _ => last += random.Next(4) == 0 ? 1_000 * few[random.Next(2)] : 0,
            })];
            var (bytes, read) = (new PaddedBuffer(), new long[values.Length]);
            new IntegerWriter(arena, allowsPlanes: true).Write(bytes, values);
            var reader = new ByteReader(bytes.Contents);
            new Integers(arena, allowsPlanes: true).Read(ref reader, read);
            Assert.True(values.AsSpan().SequenceEqual(read) && reader.Left == 0);
            if (!codings.Add((IntegerCoding)bytes.Span[0]) || bytes.Span[0] != (byte)IntegerCoding.Planes) continue;
            reader = new(bytes.Contents);
            Assert.Throws<FormatException>(() => new Integers(arena, allowsPlanes: false).Read(ref reader, read));
        }

        Assert.Equal(Enum.GetValues<IntegerCoding>(), codings.Order());
    }

    [Fact]
    public void A_label_that_the_line_has_too_is_stored_once()
    {
        var (random, draft, bare, labeled) = (new Random(4), new EventDraft(), new BatchBuilder(), new BatchBuilder());
        for (var i = 0; i < 1_000; i++)
        {
            var (size, path, address) = (random.Next(), $"/a/{random.Next()}", IpAddress.FromIPv4((uint)random.Next()));
            draft.Reset(Encoding.UTF8.GetBytes($"size={size} path={path} from {address}"));
            Assert.True(bare.TryAdd(draft));
            draft.AddAttribute("size"u8, size);
            draft.AddAttribute("path"u8, Encoding.UTF8.GetBytes(path));
            draft.SetAddress(EventField.SourceAddress, address);
            Assert.True(labeled.TryAdd(draft));
        }

        Assert.All([bare, labeled], builder => Assert.InRange(Encode(builder.Build()).Length, 11_000, 12_200)); // Three times 31 bits.
    }

    [Fact]
    public void Names_in_json_are_no_tokens_wherever_they_stand_unless_they_may_vary()
    {
        var batch = Json(Enumerable.Range(0, 200).Select(i =>
            $$"""{"pad":"{{new string('x', i + 1)}}","app.kubernetes.io/name":{"b":{{i}}},"id{{i}}":"\"bob\":"}"""));
        var (packed, table) = (new BatchPacker().Pack(batch, allowsColumns: true, allowsShapes: true).ToArray(), new ColumnTable());
        Assert.True(table.TryLoad(packed, batch.Length));
        Assert.Equal(4, Assert.Single(table.Shapes).Template.Tokens);
        Assert.Equal(batch, table.ReadBatch(0));
        Assert.Equal(Encode(batch), new BatchPacker { IsForSegments = true }.Pack(batch, allowsColumns: true, allowsShapes: true));
    }

    [Fact]
    public void Any_line_that_is_flagged_as_json_is_restored()
    {
        var random = new Random(6);
        for (var round = 0; round < 20 * Rounds; round++)
        {
            var (batch, encoder) = (Json(Enumerable.Range(0, 50).Select(_ => random.GetString("\"\":aaaaa1\\", random.Next(200)))),
                new ShapedEncoder { FixesNames = true });
            Assert.True(encoder.TryAdd(batch, Open(batch)));
            var table = new ColumnTable();
            Assert.True(table.TryLoad(encoder.Pack(), batch.Length));
            Assert.Equal(batch, table.ReadBatch(0));
        }
    }

    [Fact]
    public void A_stem_matches_the_same_texts_with_and_without_padding()
    {
        var (random, stem, text) = (new Random(7), new PaddedBuffer(), new PaddedBuffer());
        for (var round = 0; round < 50_000; round++)
        {
            var (prefix, alphabet) = (new string('u', random.Next(4) * 15), round % 2 == 0 ? "00123456789/:" : "0123456789abcdefgA`");
            (stem.Length, text.Length) = (0, 0);
            Stem.Split(Next(), stem);
            text.Append(Next());
            var matches = Stem.TryMatch(stem.Span, text.Span, out var expected);
            Assert.Equal(matches, Stem.TryMatchPadded(stem.Span, text.Span, out var number));
            Assert.True(!matches || number == expected);

            byte[] Next() => Encoding.ASCII.GetBytes(prefix + random.GetString(alphabet, random.Next(10)));
        }
    }

    /// <summary>Cores neither validate such a batch after restoring it, nor restore it for their archives.</summary>
    [Fact]
    public void Whatever_a_faulty_edge_gets_accepted_is_a_valid_batch_and_the_same_in_a_segment()
    {
        var (table, builder, accepted, tried) = (new ColumnTable(), new SegmentBuilder(), 0, 0);
        for (var seed = 0; seed < 8 * Rounds; seed++)
        {
            var batch = seed % 2 == 0 ? Rich(new(seed), 1 + (seed * 3 % 20)) : new RandomBatches(seed).Next(30);
            var encoded = HostileColumnTests.Uncompressed(Encode(batch));
            foreach (var damaged in HostileColumnTests.Damage(encoded, 500))
            {
                tried++;
                // A faulty edge would claim the length that fits.
                var length = table.Measure(damaged, BatchBuilder.BytesMax);
                if (length is not { } claimed || !table.TryLoad(damaged, claimed)) continue;
                var restored = table.ReadBatch(0).ToArray();
                Assert.Equal((claimed, table.Events), (restored.Length, Open(restored).Count));
                Assert.False(table.TryLoad(damaged, claimed + 1));
                Assert.True(builder.TryAdd(encoded, batch.Length) && builder.TryAdd(damaged, claimed));
                var segment = Build(builder);
                Assert.True(segment.ReadBatch(0).SequenceEqual(batch) && segment.ReadBatch(1).SequenceEqual(restored));
                accepted++;
            }
        }

        Assert.InRange(accepted, tried / 50, tried * 3 / 4);
    }

    [Fact]
    public void Columns_with_their_longest_values_in_different_batches_are_restored_in_little_memory()
    {
        var builder = new SegmentBuilder();
        var batches = Enumerable.Range(0, 100).Select(wide => ColumnEncodingTests.Lines(Enumerable.Range(0, 4).Select(row =>
            string.Join(' ', Enumerable.Range(0, 100).Select(i => new string('w', i == wide && row == 0 ? 60_000 : 1)))))).ToList();
        batches.ForEach(batch => Assert.True(builder.TryAdd(Encode(batch), batch.Length)));
        var table = Build(builder);
        Assert.Single(table.Shapes).Read(0, null); // Loads the columns.
        var before = GC.GetAllocatedBytesForCurrentThread();
        foreach (var (i, batch) in batches.Index()) Assert.True(table.ReadBatch(i).SequenceEqual(batch));
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 2_000_000);
    }

    [Fact]
    public void Two_shapes_with_one_template_keep_their_rows()
    {
        var batch = ColumnEncodingTests.Lines(Enumerable.Range(0, 60).Select(i => $"a{i}{(i % 2 == 0 ? "+-+" : "+=+")}b"));
        var (encoded, builder) = (HostileColumnTests.Uncompressed(Encode(batch)), new SegmentBuilder());
        encoded[encoded.AsSpan().IndexOf("+=+"u8) + 1] = (byte)'-';
        Assert.True(builder.TryAdd(encoded, batch.Length));
        Assert.Equal(ColumnEncodingTests.Lines(Enumerable.Range(0, 60).Select(i => $"a{i}+-+b")), Build(builder).ReadBatch(0));
    }

    [Fact]
    public void Below_level_3_a_typed_batch_is_as_unreadable_as_for_the_releases()
    {
        var batch = new RandomBatches(1).Next(200);
        var packed = new BatchPacker().Pack(batch, allowsColumns: true, allowsShapes: true).ToArray();
        Assert.True(PackedBatch.IsShaped(packed, batch.Length));
        Assert.False(PackedBlock.TryUnpackStart(packed, new byte[1])); // Releases take it for LZ4.
        Assert.True(new BatchFormat(AllowsColumns: true).Readable(packed, batch.Length).IsEmpty);
        Assert.False(new BatchFormat(AllowsColumns: true, AllowsShapes: true).Readable(packed, batch.Length).IsEmpty);
    }

    [Fact]
    public void The_head_says_the_same_about_lateness_as_without_types()
    {
        var batch = Rich(new(5), 200);
        var starts = ColumnFormat.EarliestAt..ColumnFormat.HeadBytes;
        Assert.Equal(ColumnEncodingTests.Encode(batch)[starts], Encode(batch)[starts]);
    }

    private static byte[] Rich(Random random, int events)
    {
        var (draft, builder) = (new EventDraft(), new BatchBuilder());
        for (var i = 0; i < events; i++)
        {
            var (port, name) = (random.Next(65_536), random.GetString("ab/1", random.Next(4)));
            draft.Reset(Encoding.UTF8.GetBytes($"port {port} name=\"{name}\" {new string('x', 300)}"));
            (draft.TimeObserved, draft.ErrorMicros) = (Samples.Observed + random.Next(), (uint)random.Next(3));
            draft.Channel = EventChannel.Encode("payments");
            draft.SetText(EventField.Message, draft.Raw);
            draft.SetText(EventField.Reason, draft.Raw[5..]);
            draft.SetText(EventField.Host, draft.Raw[..4]);
            draft.SetNumber(EventField.SourcePort, (uint)port);
            draft.SetAddress(EventField.SourceAddress, new((UInt128)random.Next() << 70));
            draft.SetAddress(EventField.PeerAddress, IpAddress.FromIPv4((uint)random.Next()));
            draft.AddAttribute("name"u8, Encoding.UTF8.GetBytes(name));
            draft.AddAttribute("less"u8, -port);
            Assert.True(builder.TryAdd(draft));
        }

        return builder.Build();
    }

    private static byte[] Json(IEnumerable<string> lines)
    {
        var (draft, builder) = (new EventDraft(), new BatchBuilder());
        foreach (var line in lines)
        {
            draft.Reset(Encoding.UTF8.GetBytes(line));
            draft.Flags = EventFlags.Json;
            draft.SetText(EventField.Message, draft.Raw);
            Assert.True(builder.TryAdd(draft));
        }

        return builder.Build();
    }

    private static BatchReader Open(byte[] batch)
    {
        Assert.True(BatchReader.TryOpen(batch, out var reader, out var error), error);
        return reader;
    }

    private static byte[] Encode(byte[] batch)
    {
        var encoder = new ShapedEncoder();
        Assert.True(encoder.TryAdd(batch, Open(batch)));
        return encoder.Pack().ToArray();
    }

    private static ColumnTable Build(SegmentBuilder builder)
    {
        var ((directory, parts), table) = (builder.Build(), new ColumnTable());
        table.Open(directory, part => new([.. parts[part].Bytes.Span, .. new byte[ColumnTable.Padding]], 0, parts[part].Bytes.Length));
        return table;
    }
}
