using System.Text;
using Massif.Archive.Blocks;
using Massif.Archive.Search;
using Massif.Events;
using Massif.Query;
using Massif.Query.Stages;

namespace Massif.Archive.Tests;

/// <summary>Segments against the same events in rows.</summary>
[Trait(Tier.Name, Tier.FastAndDeep)]
public sealed class SegmentTests(SegmentTests.Archives archives) : IClassFixture<SegmentTests.Archives>
{
    private static readonly int Conditions = Tier.Cases(12_000, fast: 360);

    private static readonly string[] Fields =
    [
        .. FieldNames.All.Where(field => ((SearchField)field).IsSingleValued).Select(FieldNames.NameOf),
        "labels.size", "labels.took", "labels.route", "labels.id", "labels.peer", "labels.odd", "client.ip", "source.address",
    ];

    [Fact]
    public void Random_conditions_on_columns_find_what_they_find_in_events()
    {
        var (random, found) = (new Random(1), 0);
        for (var round = 0; round < Conditions; round++)
        {
            var where = (round % 6) switch
            {
                0 => $"{Leaf(random)} or not ({Leaf(random)} or {Leaf(random)})",
                1 => $"not {Leaf(random)} and {Leaf(random)}",
                _ => Leaf(random),
            };
            var question = archives.Segments.All(where) with { Result = SearchResult.Count };
            var expected = archives.Count(question.Where!);
            Assert.Equal($$"""{{where}} {"count":{{expected}}}""", $"{where} {archives.Segments.Ask(question)}");
            if (expected > 0) found++;
        }

        Assert.InRange(found, Conditions * 2 / 3, Conditions * 119 / 120);
    }

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void Every_field_is_counted_split_and_grouped_as_in_rows()
    {
        var random = new Random(2);
        foreach (var name in Fields)
        {
            var question = archives.Rows.All(random.Next(2) == 0 ? null : $"not {Leaf(random)}", limit: 20) with
            {
                First = (ulong)random.Next(1, 3),
                Last = (ulong)(archives.Batches.Count - random.Next(3)),
                Channels = new Dictionary<string, ulong> { ["payments"] = (ulong)random.Next(1, 5) },
                Since = TestArchive.Received + (random.Next(-300, 300) * 1_000_000L),
            };
            var stages = $"stats count(), sum(size), stdev(took), p90(took), min(odd), latest(route) by {name}";
            if (random.Next(3) > 0) stages = $"top {name}";
            foreach (var one in new[]
            {
                question with { Result = SearchResult.Values, Field = SearchField.Find(name)! },
                question with { Result = SearchResult.Times, SplitBy = SearchField.Find(name), Step = 1_000_000_000 },
                question with { Result = SearchResult.Table, Stages = StagePlan.Parse(stages, new()) },
                question with { Result = SearchResult.Table, Stages = StagePlan.Parse($"table {name}, event.id", new()) },
                question with { NewestFirst = random.Next(2) == 0 },
            })
            {
                var expected = archives.Rows.Ask(one);
                Assert.Equal(expected, archives.Segments.Ask(one));
                Assert.Equal(expected, archives.Fresh.Ask(one));
            }
        }
    }

    [Theory]
    [InlineData("source.ip")]
    [InlineData("labels.id")]
    [InlineData("labels.peer")]
    public void Values_that_hardly_repeat_are_counted_as_in_rows(string name)
    {
        var question = archives.Rows.All() with { Result = SearchResult.Values, Field = SearchField.Find(name)! };
        Assert.Equal(archives.Rows.Ask(question), archives.Segments.Ask(question));
    }

    [Fact]
    public void Every_batch_is_restored_for_its_proof()
    {
        Assert.True(Assert.Single(archives.Segments.Open.Blocks).IsSegment);
        foreach (var (index, batch) in archives.Batches.Index())
            Assert.Equal(batch, Assert.Single(archives.Segments.Open.View.Read((ulong)index + 1)).Batch.Unpack().Bytes.Span);
    }

    [Theory]
    [InlineData("source.ip == 198.51.100.7", 3)]
    [InlineData("event.original contains 198.51.100.7", 3)]
    [InlineData("source.port > 70000", 1)]
    [InlineData("source.port == 4711", 30)]
    public void A_search_reads_only_the_parts_that_it_needs(string where, int percentMax)
    {
        var file = new CountedFile(archives.Logins);
        new BlockScan(file.Blocks, archives.Rows.All(where) with { Last = 100 })
            .Read(file.Blocks[0], (in _, in _, _) => true, CancellationToken.None, needs: new(FieldSet.None));
        Assert.InRange(file.BytesRead, 100, file.Length * percentMax / 100);
    }

    /// <summary>Cores share a cold object only if they build the same bytes, so an update of zstd must not change them.</summary>
    [Fact]
    public void The_bytes_of_a_segment_never_change()
    {
        var (packer, draft, builder, random) = (new SegmentPacker(), new EventDraft(), new BatchBuilder(), new Random(1));
        while (builder.Count < 2_000)
        {
            var word = string.Concat(Enumerable.Range(0, 9).Select(_ => "xyz"[random.Next(3)]));
            draft.Reset(Encoding.UTF8.GetBytes($"{word} 10.0.0.{random.Next(256)} {random.Next() >> random.Next(31)}"));
            builder.TryAdd(draft);
        }

        packer.Add(new(1, 2, "edge1", 3, 4, new(builder.Build(), builder.Bytes)));
        Assert.Equal(1_105_242_715u, BlockHead.Read(packer.Build(1, 1, 2))!.Check);
    }

    [Fact]
    public void Damage_in_any_part_is_an_error_and_marks_the_block()
    {
        var at = 0;
        foreach (var length in new CountedFile(archives.Logins).Blocks[0].PartLengths().Where(length => length != 2_048).SkipLast(1))
        {
            byte[] damaged = [.. archives.Logins];
            damaged[(at += length) - 1] ^= 1;
            var file = new CountedFile(damaged);
            var scan = new BlockScan(file.Blocks, new(1, 100));
            Assert.Throws<IOException>(() => scan.Read(file.Blocks[0], (in _, in _, _) => true, CancellationToken.None));
            Assert.True(file.IsDamaged);
        }
    }

    private string Leaf(Random random)
    {
        while (true)
        {
            var name = random.Next(12) == 0 ? "event.original" : Fields[random.Next(Fields.Length)];
            var field = SearchField.Find(name)!;
            if (!BatchReader.TryOpen(archives.Batches[random.Next(archives.Batches.Count)], out var batch, out _)
                || !field.TryRead(batch[random.Next(batch.Count)], new byte[SearchField.BufferBytes], out var bytes)
                || ((int)field.Id > 63 && field.Id != EventField.Original && random.Next(8) > 0)) continue;
            var value = field.IsAddress && IpAddress.TryRead(bytes, out var address) ? address.ToString() : Encoding.UTF8.GetString(bytes);
            var start = random.Next(value.Length);
            var part = value.Substring(start, Math.Min(random.Next(1, 20), value.Length - start));
            var leaf = random.Next(12) switch
            {
                0 => $"{name} == {value}",
                1 => $"{name} in ({Quote(value)}, {Quote(part)})",
                2 => $"{name} {random.GetItems(["<", "<=", ">", ">="], 1)[0]} {value}",
                3 => $"{name} == {value}/{random.Next(33)}",
                4 => $"{name} starts_with {Quote(value[..start])}",
                5 => $"{name} like {Quote($"*{part.ToUpperInvariant()}*")}",
                6 => $"{name} like {Quote($"*{part}{random.GetString("?*1", 2)}")}",
                7 => $"event.original contains {Quote(value[Math.Min(start, 1)..])}",
                8 => random.GetItems([$"exists {name}", $"{name} same_as message", "massif.time.late_ms > 900", "tags has replayed"], 1)[0],
                9 => $"{name} == {Quote(value)}",
                _ => $"{name} contains {Quote(part)}",
            };
            if (leaf.Length < 300 && EventFilter.TryParseSearch($"not ({leaf}) and exists message", out _, out _)) return $"({leaf})";
        }

        static string Quote(string text) => $"\"{text.Replace("\\", "\\\\").Replace("\"", "\\\"")}\"";
    }

    public sealed class Archives : IDisposable
    {
        private const long Ordered = TestArchive.Received + 3_000_000_000;

        public Archives()
        {
            var (random, events) = (new Random(3), 0);
            string[] real = [.. Directory.GetFiles(Path.Combine(AppContext.BaseDirectory, "samples")).Order().SelectMany(File.ReadLines)];
            foreach (var size in new[] { 600, 3, 150, 600, 2, 40, 600 })
            {
                var lines = Enumerable.Range(0, size).Select(_ => size == 2 ? new string('w', 70_000) : random.Next(8) switch
                {
                    0 => real[random.Next(real.Length)],
                    < 4 => Login(random),
                    _ => Json(random),
                });
                Batches.Add(Samples.Batch(TestArchive.Received, lines.Select(Encoding.UTF8.GetBytes), draft =>
                {
                    (draft.TimeObserved, draft.ErrorMicros) = (draft.TimeObserved + (events++ * 1_000_000L), (uint)(events / 500));
                    if (events % 50 == 0) draft.Flags |= EventFlags.Replayed;
                    if (events % 3 == 0 && draft.Raw.Length > 30) draft.SetText(EventField.Reason, draft.Raw[^(5 + (events % 2 * 2))..]);
                }));
            }

            Batches.Insert(2, [1, 2, 3]); // From a faulty edge.
            foreach (var archive in new[] { Rows, Fresh, Segments })
            {
                (archive.Ordered, archive.DeadlineMilliseconds) = (Ordered, 1_500);
                Batches.ForEach(archive.Add);
                archive.Open.Commit((ulong)Batches.Count + 1);
            }

            Segments.Open.Tidy(DateTimeOffset.UnixEpoch.AddTicks(Ordered / 100).AddDays(5), long.MaxValue);
            var packer = new SegmentPacker();
            for (var position = 1UL; position <= 20; position++)
            {
                var batch = Samples.Batch(Ordered, Enumerable.Range(0, 1_000).Select(_ => Encoding.UTF8.GetBytes(Login(random))));
                packer.Add(new(position, Ordered, "edge1", 7, position, new(batch, batch.Length)));
            }

            Logins = packer.Build(1, 20, Ordered);
        }

        internal List<byte[]> Batches { get; } = [];

        internal byte[] Logins { get; }

        internal TestArchive Rows { get; } = new(level: 2);

        internal TestArchive Fresh { get; } = new();

        internal TestArchive Segments { get; } = new();

        public void Dispose() => Array.ForEach([Rows, Fresh, Segments], archive => archive.Dispose());

        internal int Count(EventFilter filter) => Batches.Sum(bytes =>
        {
            var count = 0;
            _ = BatchReader.TryOpenStart(bytes, out var batch);
            foreach (var view in batch) count += filter.Holds(view with { Cutoff = Lateness.CutoffOf(Ordered, 1_500) }) ? 1 : 0;
            return count;
        });

        private static string Address(Random random) => IpAddress.FromIPv4((uint)random.NextInt64()).ToString();

        private static string Login(Random random) =>
            $"<38>Nov 20 12:29:{random.Next(60):D2} host{random.Next(12)} sshd[{random.Next(9_999)}]: "
            + $"{(random.Next(2) == 0 ? "Failed" : "Accepted")} password for {(random.Next(4) == 0 ? "Root" : $"user{random.Next(200)}")} "
            + $"from {(random.Next(500) == 0 ? "2001:db8::7" : Address(random))} port {random.Next(65_536)} ssh2";

        private static string Json(Random random) =>
            $$"""<14>Nov 20 12:30:00 web api: {"level":"info","msg":"Step {{random.Next(3)}} done","size":{{random.Next(-5, 500)}},"""
            + $"\"took\":{random.Next(40)}.{random.Next(120)},\"route\":\"/v{random.Next(3)}/{random.GetString("ab/1", 2)}\","
            + $"\"id\":\"{random.NextInt64():x16}\",\"peer\":\"{Address(random)}\",\"odd\":"
            + random.GetItems(["\"\"", "\"007\"", "\"7\"", "7", "7e0", "[7,\"x\"]", "\"x\"", "true", "\"a\\nb\""], 1)[0] + "}";
    }

    private sealed class CountedFile : ArchiveFile
    {
        private readonly byte[] _bytes;

        public CountedFile(byte[] bytes)
            : base("") => ReadHeads((_bytes = bytes).Length);

        public long BytesRead { get; private set; }

        public override string Path => "memory";

        public override void Read(long offset, Span<byte> bytes)
        {
            _bytes.AsSpan((int)offset, bytes.Length).CopyTo(bytes);
            BytesRead += bytes.Length;
        }
    }
}
