using System.Globalization;
using System.Text;
using System.Text.Json.Nodes;
using Massif.Archive.Blocks;
using Massif.Archive.Search;
using Massif.Events;
using Massif.Query.Results;

namespace Massif.Archive.Tests;

/// <summary>Counts and sorted events equal those computed from the events' JSON, however the blocks are cut and placed.</summary>
public sealed class AggregationTests(AggregationTests.Layouts layouts) : IClassFixture<AggregationTests.Layouts>
{
    private const long Second = 1_000_000_000;
    private const string Status = "http.response.status_code";
    private const string FailedLogins = "event.action == login and event.outcome == failure and not tags has same_attempt";

    private static readonly uint[] Statuses = [200, 400, 500, 399, 404, 499];
    private static readonly DateTimeOffset Later = DateTimeOffset.UnixEpoch.AddTicks(TestArchive.Received / 100).AddDays(4);

    [Theory]
    [InlineData(null, "host.name")]
    [InlineData(null, "process.name")]
    [InlineData(null, "labels.size")]
    [InlineData(null, "destination.port")]
    [InlineData(FailedLogins, "source.ip")]
    [InlineData(FailedLogins, "user.name")]
    [InlineData("massif.count > 1", "host.name")]
    [InlineData("massif.count > 2", "host.name")]
    [InlineData("tags has same_attempt", "event.outcome")]
    [InlineData("massif.channel == payments and exists source.ip", "user.name")]
    [InlineData("not source.port > 500", "event.action")]
    [InlineData("host.name == host1", "source.port")]
    [InlineData(null, "http.request.method")]
    [InlineData(null, "user_agent.original")]
    [InlineData("event.action == http_request", "url.path")]
    [InlineData($"{Status} >= 400 and {Status} < 500", Status)]
    [InlineData($"{Status} >= 400", "url.path")]
    [InlineData($"not {Status} in (200, 404)", "process.name")]
    [InlineData($"{Status} != 200", "event.outcome")]
    [InlineData($"{Status} == 404 or event.outcome == success", Status)]
    [InlineData($"{Status} > 499 or host.name == host1", Status)]
    [Trait(Tier.Name, Tier.FastAndDeep)]
    public void Counts_values_and_splits_match_the_events_while_the_range_slides(string? where, string field)
    {
        var events = layouts.All[0].Expected(where).ConvertAll(json => JsonNode.Parse(json)!);
        (int, int, int)[] ranges = [(60, 240, 120), (30, 260, 120), (0, 999, 120), (80, 260, 120), (0, 999, 10)];
        foreach (var (since, until, step) in ranges.Take(Tier.Cases(ranges.Length, fast: 2)))
        {
            var matches = events.FindAll(one => SecondOf(one["event.created"]) >= since && SecondOf(one["event.created"]) < until);
            var top = matches.Select(one => ValueOf(one, field)).OfType<string>().CountBy(value => value)
                .OrderByDescending(one => one.Value).ThenBy(one => one.Key, StringComparer.Ordinal).Take(4).ToList();
            Assert.NotEmpty(top);
            var question = layouts.All[0].All(where, limit: 4) with
            {
                Since = TestArchive.Received + (since * Second),
                Until = TestArchive.Received + (until * Second),
                Step = step * Second,
            };
            Assert.Equal(matches.Count, (int)Ask(question with { Result = SearchResult.Count })["count"]!);
            Assert.Equal(top, ValuesOf(Ask(question with { Result = SearchResult.Values, Field = SearchField.Find(field)! })));
            var times = Ask(question with { Result = SearchResult.Times, SplitBy = SearchField.Find(field) })["times"]!.AsArray();
            var intervals = matches.GroupBy(one => SecondOf(one["event.created"]) / step * step).ToList();
            Assert.Equal(
                intervals.Select(one => (one.Key, one.Count())), times.Select(one => (SecondOf(one!["time"]), (int)one["count"]!)));
            foreach (var (interval, time) in intervals.Zip(times))
            {
                var counts = top.Select(value => KeyValuePair.Create(value.Key, interval.Count(one => ValueOf(one, field) == value.Key)));
                Assert.Equal(counts.Where(one => one.Value > 0), ValuesOf(time!));
            }
        }
    }

    [Theory]
    [InlineData("source.port", 25)]
    [InlineData("source.ip", 25)]
    [InlineData("labels.size", 25)]
    [InlineData("host.name", 25)]
    [InlineData("source.port", 10_000)]
    public void Sorting_returns_the_first_of_all_matches_with_missing_values_last(string field, int limit)
    {
        var events = layouts.All[0].Expected().ConvertAll(json => JsonNode.Parse(json)!);
        var ascending = events.OrderBy(one => ValueOf(one, field)?.PadLeft(20), StringComparer.Ordinal).ToList();
        foreach (var descends in new[] { false, true })
        {
            var answer = Ask(layouts.All[0].All(limit: limit) with { SortBy = SearchField.Find(field), NewestFirst = descends });
            var expected = (descends ? Enumerable.Reverse(ascending) : ascending).OrderBy(one => ValueOf(one, field) is null).Take(limit);
            Assert.Equal(expected.Select(one => one.ToJsonString()), answer["events"]!.AsArray().Select(one => one!.ToJsonString()));
            Assert.Equal(limit < events.Count, (bool)answer["more"]!);
        }
    }

    [Fact]
    public void The_core_reads_the_blocks_of_members_for_a_question_that_is_not_self_contained()
    {
        var question = layouts.All[0].All("source.port > 500") with { Result = SearchResult.Count };
        var (expected, scans) = (Ask(question).ToJsonString(), layouts.Members.Scans);
        Assert.Equal(expected, Ask(question with { IsSelfContained = false }).ToJsonString());
        Assert.InRange(layouts.Members.Scans, 1, scans);
    }

    [Fact]
    public void Summaries_and_cached_results_need_no_events_and_a_damaged_summary_is_an_error()
    {
        using var archive = new TestArchive(level: 2); // Only its blocks have summaries.
        Layouts.Fill(archive, packEvery: 12);
        var summarized = archive.All(FailedLogins) with { Result = SearchResult.Values, Field = EventField.UserName };
        var cached = summarized with { Field = EventField.SourcePort };
        var (expected, block) = (archive.Ask(cached), archive.Open.Blocks.Single());
        Damage(block.Head.TotalLength - 8);
        Assert.Equal(layouts.All[0].Ask(summarized), archive.Ask(summarized));
        Assert.Equal(expected, archive.Ask(cached with { Since = TestArchive.Received - Second }));
        Assert.ThrowsAny<IOException>(() => archive.Ask(cached with { IsSelfContained = false }));
        Damage(BlockHead.Length + block.Head.IndexLength + BlockSummary.HeadBytes + 20);
        Assert.ThrowsAny<IOException>(() => archive.Ask(summarized));

        void Damage(long offset)
        {
            using var file = File.OpenHandle(block.File.Path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
            RandomAccess.Write(file, "damage"u8, block.Offset + offset);
        }
    }

    [Fact]
    public void A_summary_counts_a_value_that_repeats_only_after_many_distinct_ones()
    {
        using var archive = new TestArchive(level: 2);
        var lines = Enumerable.Range(0, 3_000)
            .Select(i => $"<38>Nov 20 12:00:01 host1 sshd[7]: Failed password for u{Math.Min(i, 2_900)} from 192.0.2.1 port 22 ssh2");
        archive.With([.. lines.Chunk(1_000)]);
        archive.Open.Tidy(Later, long.MaxValue);
        Assert.NotNull(archive.Open.Blocks.Single().ReadSummary());
        Assert.Equal(
            """{"values":[{"value":"u2900","count":100}],"different":2901}""",
            archive.Ask(archive.All(limit: 1) with { Result = SearchResult.Values, Field = EventField.UserName }));
    }

    [Theory]
    [InlineData(3, 3, 1, true)] // No dictionaries.
    [InlineData(3_000, 20, 30, true)]
    [InlineData(3_000, 1_100, 1, false)]
    [InlineData(3_000, 1_100, 30, false)]
    [InlineData(3_000, 200, 200, false)] // Too many bytes.
    public void Web_requests_are_counted_from_the_summary_except_by_diverse_agents(int events, int agents, int width, bool hasAgents)
    {
        using TestArchive archive = new(level: 2), scanned = new(level: 1);
        var number = 0;
        var batches = Enumerable.Repeat("<38>Nov 20 12:00:01 host1 web: request"u8.ToArray(), events).Chunk(500).Select(lines =>
            Samples.Batch(TestArchive.Received, lines, draft => SetRequest(draft, number++, $"{number % agents}".PadLeft(width)))).ToList();
        foreach (var one in new[] { archive, scanned })
        {
            foreach (var batch in batches)
            {
                one.Add(batch);
                one.Open.Commit(one.Open.Next + 1);
            }

            one.Open.Tidy(Later, long.MaxValue);
        }

        var requests = archive.All("event.action == http_request") with { Result = SearchResult.Values, IsSelfContained = false };
        var byAgent = requests with { Field = EventField.UserAgent };
        Assert.Equal(scanned.Ask(byAgent), archive.Ask(byAgent));
        var block = archive.Open.Blocks.Single();
        using (var file = File.OpenHandle(block.File.Path, FileMode.Open, FileAccess.Write, FileShare.ReadWrite))
            RandomAccess.Write(file, "damage"u8, block.Offset + block.Head.TotalLength - 8);
        SearchQuestion[] questions =
        [
            requests with { Field = EventField.HttpMethod },
            archive.All($"event.action == http_request and {Status} >= 400 and {Status} < 500") with { Result = SearchResult.Count },
            archive.All($"event.action == http_request and {Status} >= 500") with { Result = SearchResult.Count },
            archive.All($"{Status} == 418") with { Result = SearchResult.Times, Step = 60 * Second },
        ];
        Assert.All(questions, question => Assert.Equal(scanned.Ask(question), archive.Ask(question)));
        if (hasAgents) Assert.Equal(scanned.Ask(byAgent), archive.Ask(byAgent));
        else Assert.ThrowsAny<IOException>(() => archive.Ask(byAgent));
    }

    [Fact]
    public void The_cache_evicts_the_least_recently_used_result()
    {
        var (result, block) = (new byte[100], layouts.All[0].Open.Blocks[0]);
        var cache = new BlockCache(2 * BlockCache.SizeOf(result));
        cache.Add(block, "a", result);
        cache.Add(block, "b", result);
        Assert.NotNull(cache.Find(block, "a"));
        cache.Add(block, "c", result);
        Assert.Equal((result, null, result), (cache.Find(block, "a"), cache.Find(block, "b"), cache.Find(block, "c")));
    }

    [Fact]
    public void Frequent_values_among_very_many_have_exact_counts_in_any_order_of_events()
    {
        int[] values = [.. Enumerable.Range(0, 200_000).Select(i => i % 4_000 == 0 ? 7 : i)];
        var text = Count(values.Chunk(30_000), mayEstimate: true);
        Assert.Equal(text, Count(Enumerable.Reverse(values).Chunk(7_001), mayEstimate: true));
        var answer = JsonNode.Parse(text)!;
        Assert.Equal(new("7", 51), ValuesOf(answer)[0]);
        Assert.InRange((int)answer["uncounted_max"]!, 1, 10);
        Assert.InRange((int)answer["different"]!, 180_000, 220_000);
        Assert.EndsWith("\"different\":199950}", Count(values.Chunk(30_000), mayEstimate: false), StringComparison.Ordinal);
        Assert.Throws<SearchException>(() => Count(Enumerable.Range(0, TopValues.ValuesMax + 1).Chunk(30_000), mayEstimate: false));

        // Some slices have a sketch, and some have few enough values.
        var merged = New(mayEstimate: true);
        for (var pass = Array.Empty<byte>(); pass is not null; pass = merged.NextPass())
        {
            foreach (var slice in new[] { values[..10_000], values[10_000..90_000], values[90_000..180_000], values[180_000..] })
            {
                Assert.Equal(PartOf(slice.Chunk(9_000), pass), PartOf(Enumerable.Reverse(slice).Chunk(20_000), pass));
                merged.Merge(PartOf([slice], pass));
            }
        }

        Assert.Equal(text, SliceRig.TextOf(merged));

        static Aggregation New(bool mayEstimate) => new(new(100, mayEstimate), hasIntervals: false);

        static byte[] PartOf(IEnumerable<int[]> blocks, byte[] pass)
        {
            var sums = New(mayEstimate: true);
            if (pass.Length > 0) sums.BeginPass(pass);
            Add(blocks, sums);
            return sums.ToPart();
        }

        static string Count(IEnumerable<int[]> blocks, bool mayEstimate)
        {
            var sums = New(mayEstimate);
            do Add(blocks, sums);
            while (sums.NextPass() is not null);
            return SliceRig.TextOf(sums);
        }

        static void Add(IEnumerable<int[]> blocks, Aggregation sums)
        {
            foreach (var block in blocks)
            {
                foreach (var value in block) sums.AddValue(Encoding.UTF8.GetBytes(value.ToString(CultureInfo.InvariantCulture)), 1);
                sums.EndBlock();
            }
        }
    }

    [Fact]
    public void Cuts_divide_any_number_of_extents_evenly()
    {
        var extents = Enumerable.Range(1, 100_000).Reverse().Select(i => ((ulong)i, (ulong)i, i > 50_000 ? 1L : 3L));
        var (events, cuts) = SliceCuts.Of(extents, 4);
        Assert.Equal(200_000, events);
        Assert.All(cuts.Zip([100_000, 50_000, 33_333, 16_667, 0]), cut => Assert.InRange((long)cut.First - cut.Second, -50, 50));
    }

    private static void SetRequest(EventDraft draft, int number, string agent)
    {
        draft.Action = EventWord.Of("http_request");
        draft.SetText(EventField.HttpMethod, number % 5 == 0 ? "POST"u8 : "GET"u8);
        draft.SetText(EventField.UrlPath, Encoding.UTF8.GetBytes($"/{number % 9}"));
        if (number % 11 < 10) draft.SetNumber(EventField.HttpStatus, Statuses[number % Statuses.Length]);
        if (number % 7 < 6) draft.SetText(EventField.UserAgent, Encoding.UTF8.GetBytes(agent));
    }

    private static string? ValueOf(JsonNode one, string field) => one[field]?.ToString();

    private static long SecondOf(JsonNode? time) => ((DateTimeOffset)time!).ToUnixTimeSeconds() - (TestArchive.Received / Second);

    private static List<KeyValuePair<string, int>> ValuesOf(JsonNode answer) =>
        [.. answer["values"]!.AsArray().Select(one => KeyValuePair.Create((string)one!["value"]!, (int)one["count"]!))];

    private JsonNode Ask(SearchQuestion question)
    {
        var answer = Assert.Single(layouts.All.Select(archive => archive.Ask(question)).Distinct());
        Assert.Equal(answer, SliceRig.Ask(question, new(answer.Length), layouts.All));
        return JsonNode.Parse(answer)!;
    }

    /// <summary>The same events in new blocks, in one compacted block, in several by channel, at levels 1 and 2, and on members.</summary>
    public sealed class Layouts : IDisposable
    {
        public Layouts()
        {
            All[4].Reopen(Members);
            foreach (var (archive, packEvery) in All.Zip([99, 12, 5, 4, 99, 12])) Fill(archive, packEvery);
            All[3].ReopenAt(2);
            while (All[4].Open.Range.MemberBytes == 0)
            {
                All[4].Open.Exchange(Later);
                while (Members.InFlight > 0) Members.Deliver();
            }
        }

        internal FakeMembers Members { get; } = new();

        internal TestArchive[] All { get; } =
            [new(), new(), new(channels: new KeptChannel("payments", 30, null)), new(level: 1), new(), new(level: 2)];

        public void Dispose()
        {
            foreach (var archive in All) archive.Dispose();
            Members.Dispose();
        }

        internal static void Fill(TestArchive archive, int packEvery)
        {
            var random = new Random(1);
            for (var batch = 0; batch < 12; batch++)
            {
                var lines = Enumerable.Range(0, 60).Select(_ => Encoding.Latin1.GetBytes(Line(random)));
                archive.Add(Samples.Batch(TestArchive.Received + (25 * batch * Second), lines, draft =>
                {
                    draft.Count = (uint)random.Next(1, batch < 5 ? 2 : 4);
                    if (random.Next(3) == 0) draft.AddAttribute("size"u8, random.Next(30));
                    if (random.Next(3) == 0) draft.SetNumber(EventField.DestinationPort, (uint)random.Next(995, 1_005));
                    if (draft.Text(EventField.App).SequenceEqual("web"u8)) SetRequest(draft, random.Next(999), $"curl/{random.Next(9)}");
                }));
                archive.Open.Commit(archive.Open.Next + 1);
                if ((batch + 1) % packEvery == 0) archive.Open.Tidy(Later, long.MaxValue);
            }
        }

        private static string Line(Random random)
        {
            var user = random.Next(3) == 0 ? $"bad{(char)random.Next(0xFD, 0x100)}" : $"user{random.Next(20)}"; // Invalid UTF-8.
            var from = $"{user} from 192.0.2.{random.Next(1, 255)} port {random.Next(1, 1_200)}";
            return $"<38>Nov 20 12:00:01 host{random.Next(6)} " + random.Next(8) switch
            {
                0 => $"sshd[7]: Accepted password for {from} ssh2",
                1 => "sshd[7]: pam_unix(sshd:auth): authentication failure; logname= uid=0 euid=0 tty=ssh ruser= "
                    + $"rhost=192.0.2.1  user={user}",
                2 => $"shop{random.Next(2)}: paid",
                3 => $"sshd[7]: Failed password for a_user_with_a_long_name from 2001:db8::1:{random.Next(2)} port 22 ssh2",
                4 or 5 => "web: request",
                _ => $"sshd[7]: Failed password for {from} ssh2",
            };
        }
    }
}
