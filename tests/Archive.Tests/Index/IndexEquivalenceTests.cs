using System.Text;
using Massif.Archive.Blocks;
using Massif.Archive.Search;
using Massif.Events;
using Massif.Events.Terms;
using Massif.Query;
using Massif.Query.Stages;

namespace Massif.Archive.Tests;

/// <summary>The index against the same events without it.</summary>
[Trait(Tier.Name, Tier.FastAndDeep)]
public sealed class IndexEquivalenceTests(IndexEquivalenceTests.Archives archives) : IClassFixture<IndexEquivalenceTests.Archives>
{
    private static readonly int Conditions = Tier.Cases(30_000, fast: 2_000);

    private static readonly string[] Fields =
    [
        .. FieldNames.All.Where(field => ((SearchField)field).IsSingleValued).Select(FieldNames.NameOf), "client.ip", "source.address",
        .. Enumerable.Repeat<string[]>(["labels.text", "labels.list", "labels.count", "labels.peer", "message"], 6).SelectMany(all => all),
    ];

    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public void No_block_with_a_matching_event_is_excluded()
    {
        var (random, narrowed) = (new Random(1), 0);
        for (var round = 0; round < Conditions; round++)
        {
            var (where, filter) = Condition(random);
            var kept = archives.Indexed.Open.View.BlocksFor(archives.Indexed.All() with { Where = filter }, default);
            var matching = archives.PositionsMatching(filter);
            var hidden = matching.Where(position => !kept.Any(block => block.Head.First <= position && block.Head.Last >= position));
            Assert.True(!hidden.Any(), $"{where} misses the positions {string.Join(' ', hidden)}");
            if (matching.Count > 0 && kept.Length < archives.Batches.Count / 4) narrowed++;
        }

        Assert.InRange(narrowed, Conditions / 8, Conditions); // The others match nothing, much, or have no terms.
    }

    [Fact]
    public void Every_kind_of_response_has_the_same_bytes()
    {
        var random = new Random(2);
        for (var round = 0; round < Conditions / 250; round++)
        {
            var question = archives.Plain.All(limit: 3) with
            {
                Where = Condition(random).Filter,
                First = (ulong)random.Next(1, 4),
                Last = (ulong)(archives.Batches.Count - random.Next(3)),
            };
            SearchQuestion[] kinds =
            [
                question with { NewestFirst = round % 2 == 0 },
                question with { SortBy = EventField.Host },
                question with { Result = SearchResult.Count },
                question with { Result = SearchResult.Values, Field = EventField.App },
                question with { Result = SearchResult.Times, Step = 1_000_000_000, SplitBy = EventField.Host },
                question with { Result = SearchResult.Table, Stages = StagePlan.Parse("stats count(), dc(source.ip) by host.name", new()) },
            ];
            var fields = question with { Result = SearchResult.Fields, Sample = 5 };
            foreach (var one in kinds.Concat(kinds.Select(kind => kind.Slice(2, 30, []))).Append(fields))
                Assert.Equal(archives.Plain.Ask(one), archives.Indexed.Ask(one));
        }
    }

    [Fact]
    public void Columns_have_the_terms_of_their_events()
    {
        var (random, packer, expected) = (new Random(3), new SegmentPacker(), new TermCollector());
        for (var position = 1UL; position <= 3; position++)
        {
            var lines = Enumerable.Range(0, 600).Select(_ => Encoding.UTF8.GetBytes(archives.Line(random)));
            var bytes = Samples.Batch(TestArchive.Received, lines, draft => Archives.Vary(draft, random));
            packer.Add(new(position, TestArchive.Received, "edge1", 7, position, new(bytes, bytes.Length)));
            Assert.True(BatchReader.TryOpen(bytes, out var batch, out _));
            foreach (var view in batch) expected.Add(view);
        }

        var segment = new BufferFile(packer.Build(1, 3, TestArchive.Received)).Blocks[0];
        Assert.Equal(expected.Finish().ToArray(), new BlockTerms().Read(segment, default).ToArray());
    }

    private static string Quote(string text) => $"\"{text.Replace("\\", "\\\\").Replace("\"", "\\\"")}\"";

    private static T Pick<T>(Random random, params T[] values) => values[random.Next(values.Length)];

    private (string Text, EventFilter Filter) Condition(Random random)
    {
        while (true)
        {
            var text = random.Next(10) switch
            {
                0 => $"({Leaf(random)}) or ({Leaf(random)})",
                1 => $"({Leaf(random)}) and not ({Leaf(random)})",
                2 => $"not (({Leaf(random)}) or not ({Leaf(random)}))",
                3 => $"({Leaf(random)}) or not ({Leaf(random)})",
                _ => Leaf(random),
            };
            if (EventFilter.TryParseSearch(text, out var filter, out _)) return (text, filter);
        }
    }

    private string Leaf(Random random)
    {
        while (true)
            if ((random.Next(4) == 0 ? OfHiddenValue(random) : OfStoredValue(random)) is { Length: < 300 } leaf) return leaf;
    }

    /// <summary>Returns a test for a value that an event has in another spelling, with escapes, or amid other text.</summary>
    private string OfHiddenValue(Random random)
    {
        var value = archives.Hidden[random.Next(archives.Hidden.Count)];
        return Pick(
            random, value, value, Quote(value), $"{value}/32", $"{value}/24", $"{value}/128", $"source.ip:{value}", $"related.ip:{value}",
            $"labels.peer == {value}", $"labels.list == {Quote(value)}", $"labels.count == {value}",
            $"labels.list like {Quote($"{value}*")}");
    }

    private string? OfStoredValue(Random random)
    {
        var name = random.Next(4) == 0 ? "event.original" : Pick(random, Fields);
        var field = SearchField.Find(name)!;
        Assert.True(BatchReader.TryOpen(archives.Batches[random.Next(archives.Batches.Count)], out var batch, out _));
        if (!field.TryRead(batch[random.Next(batch.Count)], new byte[SearchField.BufferBytes], out var bytes)) return null;
        var value = field.IsAddress && IpAddress.TryRead(bytes, out var address) ? address.ToString() : Encoding.UTF8.GetString(bytes);
        if (value.Length < 5) return null;
        var start = random.Next(value.Length - 4);
        var part = value.Substring(start, Math.Min(random.Next(4, 24), value.Length - start));
        var expression = System.Text.RegularExpressions.Regex.Escape(part);
        return Pick(
            random,
            value, part, Quote(value), Quote(part), Quote(part.ToUpperInvariant()), $"{part[..2]}*{part[3..]}", $"{part[..^2]}?{part[^1]}",
            $"{name}:{value}", $"{name} == {Quote(value)}", $"{name} in ({Quote(value)}, {Quote(part)})", $"{name} == {value}/{start}",
            $"{name} starts_with {Quote(value[..(start + 4)])}", $"{name} ends_with {Quote(value[start..])}",
            $"{name} contains {Quote(part)}", $"{name} like {Quote($"*{part.ToUpperInvariant()}*")}", $"_all contains {Quote(part)}",
            $"{name} matches {Quote($"(?i){expression}")}", $"_all matches {Quote($"{expression}?")}",
            $"_all matches {Quote($"nowhere|{expression}")}");
    }

    public sealed class Archives : IDisposable
    {
        private readonly string[] _real =
            [.. Directory.GetFiles(Path.Combine(AppContext.BaseDirectory, "samples")).Order().SelectMany(File.ReadLines)];

        // The history begins with the blocks of earlier releases, and ends with one that is not packed.
        public Archives()
        {
            var random = new Random(4);
            foreach (var (level, blocks) in new[] { (1, 2), (2, 3), (3, 35) })
            {
                Indexed.ReopenAt(level);
                Plain.ReopenAt(level);
                for (var block = 0; block < blocks; block++) AddBlock(random, isLong: block == 7);
                Array.ForEach([Indexed, Plain], archive => archive.Open.Tidy(archive.Now(), long.MaxValue));
            }

            AddBlock(random, isLong: false);
            Assert.Equal((0, null), (Indexed.BuildIndex().UnindexedEvents, Indexed.BuildIndex().Error));
        }

        internal TestArchive Indexed { get; } = IndexRig.Create(level: 1);

        internal TestArchive Plain { get; } = IndexRig.Create(level: 1);

        internal List<byte[]> Batches { get; } = [];

        internal List<string> Hidden { get; } = [];

        public void Dispose() => Array.ForEach([Indexed, Plain], archive => archive.Dispose());

        /// <summary>Adds fields that cut through words of the line, and fields that are not in it.</summary>
        internal static void Vary(EventDraft draft, Random random)
        {
            if (random.Next(3) == 0 && draft.Raw.Length > 30) draft.SetText(EventField.Reason, draft.Raw[^random.Next(3, 25)..^2]);
            if (random.Next(3) == 0) draft.SetText(EventField.RuleName, Encoding.UTF8.GetBytes(Word(random)));
        }

        internal List<ulong> PositionsMatching(EventFilter filter) => [.. Batches.Index().Where(one =>
        {
            _ = BatchReader.TryOpen(one.Item, out var batch, out _);
            foreach (var view in batch)
                if (filter.Holds(view)) return true;
            return false;
        }).Select(one => (ulong)one.Index + 1)];

        internal string Line(Random random) => random.Next(6) switch
        {
            0 => _real[random.Next(_real.Length)],
            1 => $"<38>Nov 20 12:29:07 {Word(random)} sshd[7]: Failed password for {Word(random)} from {Address(random)} port 22 ssh2",
            2 or 3 => $"<13>1 - h app - - - {Word(random)}{Glue(random)}{Address(random)}{Pick(random, "", ".443", ":80", ".", "x")} "
                + $"{Glue(random)}{Hide(Word(random))}{Pick(random, " ", "-", ":", ".", "/")}{Word(random)}",
            _ => $$"""<14>Nov 20 12:30:00 h api: {"msg":"ok","text":"{{Word(random)}}\n{{Word(random)}}","peer":"{{Address(random)}}","""
                + $"\"count\":{Number(random)},\"list\":{List(random)}}}",
        };

        private static string Word(Random random) => random.Next(6) switch
        {
            0 => random.GetString("0123456789abcdef", random.Next(6, 34)),
            1 => random.GetString("0123456789", random.Next(6, 20)),
            2 => random.GetString("0123456789ABCDEFx", random.Next(6, 20)),
            3 => random.GetString("abcxyzKkSsÄäßЖж日\u212A", random.Next(4, 20)),
            _ => random.GetString("abcdefghijklmnopqrstuvwxyzABCXYZ019._", random.Next(4, 16)),
        };

        private static string Glue(Random random) =>
            Pick(random, " ", ":", ".", "peer", "source:", "1", "\\n", "\\f", "\\x22", "\\u0022", "\\\\u00e4", "#012", "\\012", "&#34;");

        private void AddBlock(Random random, bool isLong)
        {
            // The batch of so long a line has no columns.
            var lines = Enumerable.Range(0, 6).Select(line => Line(random) + (isLong && line == 0 ? new string(' ', 66_000) : ""));
            Batches.Add(Samples.Batch(TestArchive.Received, lines.Select(Encoding.UTF8.GetBytes), draft => Vary(draft, random)));
            foreach (var archive in new[] { Indexed, Plain })
            {
                archive.Add(Batches[^1]);
                archive.Open.Commit(archive.Open.Next + 1);
            }
        }

        private string Hide(string value)
        {
            Hidden.Add(value);
            return value;
        }

        private string Address(Random random)
        {
            var ipv4 = $"{random.Next(256) >> random.Next(8)}.{random.Next(256)}.{random.Next(256)}.{random.Next(256) >> random.Next(8)}";
            if (random.Next(2) == 0) return Pick(random, "", "", "::ffff:") + Hide(ipv4);
            var (first, second, last) = (random.Next(1, 65_536) >> random.Next(12), random.Next(65_536), random.Next(65_536));
            Hide($"{first:x}:{second:x}::{last:x}");
            return Pick(random, $"{first:x}:{second:x}::{last:x}", $"{first:X4}:{second:X4}:0:0:0:0:0:{last:X4}");
        }

        private string Number(Random random)
        {
            var digits = Hide($"{random.NextInt64(10_000_000, 1L << 40)}");
            return Pick(random, digits, digits, $"{digits[0]}.{digits[1..]}e{digits.Length - 1}", $"\"00{digits}\"", $"-{digits}");
        }

        private string List(Random random)
        {
            var item = Hide(random.GetString("abcdefghijklmnopqrstuvwxyz", 7));
            return random.Next(8) == 0 ? $"[\"{item[..3]}\\u00{(int)item[3]:x2}{item[4..]}\"]" : $"[\"{item}\",7]";
        }
    }
}
