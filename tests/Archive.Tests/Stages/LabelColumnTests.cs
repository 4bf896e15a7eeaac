using System.Text;
using Massif.Archive.Search;
using Massif.Events;
using Massif.Query.Stages;
using static System.FormattableString;

namespace Massif.Archive.Tests;

/// <summary>The shortcuts that read labels straight from their columns, against the same events one by one.</summary>
public sealed class LabelColumnTests(LabelColumnTests.Archives archives) : IClassFixture<LabelColumnTests.Archives>
{
    private static readonly string[] Labels = ["took", "mixed", "huge", "binary", "peer", "few", "word"];

    private static readonly string[] Values =
    [
        "0", "-0", "0.0", "-0.0", "7", "-7", "007", "7.0", "7.50", "7.5", "-7.50", "0.05", "7e0", "1e000003", "1000", "999.5", "9995",
        "true", "TRUE", "x7", "7ms", "10.0.0.7", "::ffff:10.0.0.7", "[7,1000]", "[\"\\u0061b\"]", "ab", "", "größe",
    ];

    public static TheoryData<string> EachLabel => [.. Labels];

    [Theory]
    [MemberData(nameof(EachLabel))]
    public void Filters_find_the_same_events(string label)
    {
        string[] tests =
        [
            .. Values.Where(value => value is not ("" or ['[', ..])).Select(value => $"== {value}"), "== \"007\"", "in (7, 10.0.0.7, true)",
            "== 10.0.0.0/29", "== 1e30", "contains ab", "contains 7", "starts_with \"7.\"", "ends_with \"0\"", "like \"*A*\"",
            "matches \"^ab\"",
        ];
        var found = 0;
        foreach (var where in tests.SelectMany(test => new[] { $"labels.{label} {test}", $"not labels.{label} {test} or labels.few == 1" }))
        {
            var question = archives.Rows.All(where) with { Result = SearchResult.Count };
            if (archives.AssertSame(where, question) != """{"count":0}""" && where is ['l', ..]) found++;
        }

        Assert.InRange(found, 2, tests.Length);
    }

    [Theory]
    [MemberData(nameof(EachLabel))]
    [Trait(Tier.Name, Tier.Deep)]
    public void Aggregates_and_groups_have_the_same_parts(string label)
    {
        string[] queries =
        [
            $"stats sum({label}), avg({label}), stdev({label}), count({label}), min({label}), max({label})",
            $"stats min({label}), max({label}), p50({label}), p99({label}) by few",
            $"stats p90({label}), sum(source.port), max(source.port)",
            $"stats count(), sum(took) by {label}",
            $"stats count(), sum({label}) by {label}, source.ip, user.name, source.port",
            $"top 5 {label} by source.port",
            $"where {label} > 7 | where few != 1 | stats count(), avg({label}) by word",
            $"stats count() by {label}, source.port | where source.port > 1",
            $"eval few = 9 | where {label} > 7 | stats count() by few as nine, {label}",
            $"timechart span=1s count(), max({label}) by word",
        ];
        foreach (var stages in queries)
        {
            var plan = StagePlan.Parse(stages, new(TestArchive.Received) { IsExact = true });
            var question = archives.Rows.All() with { Result = SearchResult.Table, Stages = plan };
            Assert.Contains("\"rows\":[", archives.AssertSame(stages, question), StringComparison.Ordinal);
            archives.AssertSame(stages, question.Slice(question.First, question.Last, []));
        }
    }

    [Fact]
    public void Parts_list_groups_in_the_order_of_their_bytes()
    {
        var random = new Random(1);
        var keys = Enumerable.Range(0, 3_000).Select(_ => new string('k', 20 * random.Next(4)) + random.GetString("ab\0", 12)).ToList();
        var run = new StageRun(StagePlan.Parse("stats count() by key", new()), 10, null, _ => { });
        var part = StageRig.Batches(keys.Select(key => $"key={key}")).Index().Aggregate(run, StageRig.Feed).ToPart(isCanonical: true);

        var places = keys.Distinct().OrderBy(key => key.Length).ThenBy(key => key, StringComparer.Ordinal)
            .Select(key => part.AsSpan().IndexOf([.. BitConverter.GetBytes(key.Length), .. Encoding.UTF8.GetBytes(key)])).ToList();
        Assert.Equal(places.Order().Where(place => place > 0), places);
    }

    [Theory]
    [InlineData("event.dataset == sshd and user.name == root")]
    [InlineData("labels.code == 503 or exists labels.error")]
    public void Label_names_that_hold_IDs_cost_the_search_of_another_source_little_memory(string where)
    {
        const int Orders = 4_000;
        using var archive = new TestArchive();
        archive.With(
            [.. Enumerable.Range(0, Orders / 2).Select(Order)],
            [.. Enumerable.Range(0, 200).Select(i => i % 2 == 0 ? Login("root", i) : """<14>1 - web1 api - - - {"code":503}""")],
            [.. Enumerable.Range(Orders / 2, Orders / 2).Select(Order)]);
        archive.Open.Tidy(DateTimeOffset.UnixEpoch.AddTicks(TestArchive.Received / 100).AddDays(5), long.MaxValue);
        var plan = StagePlan.Parse("stats count() as n", new());
        var question = archive.All(where) with { Result = SearchResult.Table, Stages = plan };
        Assert.Equal("{'n':100}", StageRig.RowsOf(archive.Ask(question)));

        var before = GC.GetAllocatedBytesForCurrentThread();
        archive.Ask(question);
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, Orders, 1_000 * Orders);

        static string Order(int i) => Invariant($$"""<14>1 - web1 shop - - - {"message":"order {{i}}","order_{{i}}":"v{{i}}"}""");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Events_with_equal_times_are_paged_alike(bool isNewestFirst)
    {
        var question = archives.Rows.All(limit: 7) with { Clock = EventClock.Event, NewestFirst = isNewestFirst };
        Assert.Contains("\"next\"", archives.AssertSame("page", question), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(200)]
    [InlineData(300)]
    [InlineData(1_000)]
    public void A_sample_that_begins_within_a_block_has_the_same_fields(int size)
    {
        var question = archives.Rows.All("labels.few != 9", limit: 5) with { Result = SearchResult.Fields, Sample = size };
        Assert.Contains(Invariant($"\"count\":{size},"), archives.AssertSame("fields", question), StringComparison.Ordinal);
    }

    [Fact]
    public void Each_search_of_the_warm_up_finds_events() =>
        Assert.All(SearchWarmUp.Run(), response => Assert.Matches(@"198\.18\.|""count(\(\))?"":[1-9]", response));

    private static string Login(string user, int i) =>
        Invariant($"<38>Nov 20 12:29:0{i % 3} web1 sshd[7]: Failed password for {user} from 10.0.0.{i % 9} port {i % 7} ssh2");

    /// <summary>The same events in rows, in shaped batches and in a segment.</summary>
    public sealed class Archives : IDisposable
    {
        private readonly TestArchive _fresh = new(), _segments = new();

        public Archives()
        {
            var random = new Random(1);
            foreach (var size in new[] { 2_000, 1_500, 300 })
            {
                // Shortcuts depend on all values of a column, so each batch has another choice.
                var mixed = size == 300 ? Values : size == 2_000 ? Values[..17] : Values[17..23];
                var lines = Enumerable.Range(0, size).Select(i => Login(i % 5 == 0 ? "Jörg" : Invariant($"{i % 4}"), i));
                var batch = Samples.Batch(TestArchive.Received, lines.Select(Encoding.UTF8.GetBytes), one => AddLabels(one, mixed, random));
                foreach (var archive in All)
                {
                    archive.Add(batch);
                    archive.Open.Commit(archive.Open.Next + 1);
                }
            }

            _segments.Open.Tidy(DateTimeOffset.UnixEpoch.AddTicks(TestArchive.Received / 100).AddDays(5), long.MaxValue);
        }

        internal TestArchive Rows { get; } = new(level: 1);

        private TestArchive[] All => [Rows, _fresh, _segments];

        public void Dispose() => Array.ForEach(All, archive => archive.Dispose());

        internal string AssertSame(string title, SearchQuestion question)
        {
            var expected = Rows.Ask(question);
            foreach (var archive in All[1..]) Assert.Equal($"{title}: {expected}", $"{title}: {archive.Ask(question)}");
            return expected;
        }

        private static void AddLabels(EventDraft draft, string[] mixed, Random random)
        {
            Add("took", Invariant($"{random.Next(-2_000, 2_000_000) / 100m}"));
            Add("mixed", mixed[random.Next(mixed.Length)]);
            Add("huge", Invariant($"{random.NextInt64(-9_999_999_999_999_999, 9_999_999_999_999_999) >> random.Next(56)}"));
            var binary = random.NextInt64(long.MinValue, long.MaxValue) >> random.Next(64);
            draft.AddAttribute("binary"u8, random.Next(9) == 0 ? long.MinValue : binary);
            Add("peer", Invariant($"10.0.{random.Next(3)}.{random.Next(20)}"));
            Add("few", Invariant($"{random.Next(3) * random.Next(8) % 8}"));
            if (random.Next(9) > 0) Add("word", random.GetString("aAb7", 3));

            void Add(string name, string value) => draft.AddAttribute(Encoding.UTF8.GetBytes(name), Encoding.UTF8.GetBytes(value));
        }
    }
}
