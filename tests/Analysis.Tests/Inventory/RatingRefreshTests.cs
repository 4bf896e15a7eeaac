using Massif.Analysis.Exposure;
using Massif.Analysis.Inventory;
using Massif.Analysis.Tests.Exposure;

namespace Massif.Analysis.Tests.Inventory;

public sealed class RatingRefreshTests
{
    private const string Found = "CVE-2020-0001";
    private static readonly long First = RatingList.NumberOf(Found)!.Value;

    private readonly Dictionary<long, int> _published = Enumerable.Range(0, 2_000).ToDictionary(index => First + index, _ => 5_000);
    private ScanTable _table = ScanTable.Empty;

    private IReadOnlyDictionary<long, int> Stored => _table.ReadRatings(RatingList.Epss)!.Values;

    [Fact]
    public void A_thousand_daily_refreshes_stay_accurate_and_small()
    {
        Apply(plan => plan.Add(new TestNetwork().Scan(1, "internet", TestNetwork.Flaw(Found)).Scans[0]));
        var (whole, total, random) = (Refresh(0), 0, new Random(1));
        for (var day = 1; day <= 1_000; day++)
        {
            for (var moved = 0; moved < 100; moved++) _published[First + random.Next(2_000)] += random.Next(-20, 41);
            _published[First + 1 + random.Next(1_999)] = random.Next(1_000, 90_000);
            _published[First]++;
            total += Refresh(day);
            var stored = Stored;
            Assert.Equal(_published[First], stored[First]);
            Assert.DoesNotContain(_published, score => Math.Abs(stored[score.Key] - score.Value) > 0.1 * score.Value);
            Assert.InRange(_table.Bytes, 0, 3 * whole);
        }

        Assert.InRange(total, 0, 1_000 * whole / 4);
        Assert.InRange(_table.Records.Count, 0, 300);
        Assert.Equal(0, Refresh(1_000));
    }

    [Fact]
    public void A_score_that_returns_to_an_earlier_value_is_read_as_that()
    {
        foreach (var (day, value) in Enumerable.Range(0, 5).Select(day => (day, day % 2 == 0 ? 90_000 : 200)))
        {
            _published[First] = value;
            Refresh(day);
            Assert.Equal(value, Stored[First]);
        }
    }

    [Fact]
    public void New_models_replace_the_scores_instead_of_piling_up()
    {
        var whole = Refresh(0);
        for (var day = 1; day < 9; day++)
        {
            foreach (var cve in _published.Keys.ToList()) _published[cve] = _published[cve] * 9 / 8;
            Refresh(day);
            Assert.Equal(_published, Stored);
            Assert.InRange(_table.Bytes, 0, (2 * whole) + 100);
        }
    }

    [Fact]
    public void A_file_that_lacks_some_scores_or_is_older_removes_nothing()
    {
        Refresh(5);
        _published.Remove(First);
        Refresh(6);
        Assert.Equal(5_000, Stored[First]);
        _published[First] = 90_000;
        Assert.Equal(0, Refresh(4));
    }

    [Fact]
    public void Old_lists_get_a_warning()
    {
        Refresh(0);
        var dates = _table.RatingDates;
        Assert.Equal("KEV catalog: not imported. EPSS scores: 1970-01-01.", dates.Describe());
        Assert.Empty(dates.Warnings(Day(7)));
        var model = new NetworkModel([], Massif.Query.Assets.None, new([], [], [])) { Ratings = dates with { Kev = Day(0) } };
        Assert.Contains("EPSS scores of 1970-01-01", Assert.Single(model.Warnings(Day(30)), text => text.Contains("older")));
        Assert.Contains("KEV catalog of 1970-01-01", model.Warnings(Day(31)).ElementAt(1));
    }

    [Fact]
    public void A_fix_names_what_is_exploited_and_its_highest_probability()
    {
        var (listed, likely) = (TestNetwork.Flaw("a", 0.2) with { Fix = "Upgrade" }, TestNetwork.Flaw("b", 0.943) with { Fix = "Upgrade" });
        listed = listed with { Vulnerability = listed.Vulnerability with { IsKnownExploited = true } };
        var fix = Assert.Single(new TestNetwork().Scan(1, "internet", listed, likely).Analyze().Fixes());
        Assert.Equal("Known to be exploited: a. Probability of exploitation within 30 days: 94.3%.", ExposureText.Reasons(fix));
        Assert.Equal("Not rated by KEV or EPSS.", ExposureText.Reasons(fix with { KnownExploited = [], Epss = null }));
    }

    private static DateTimeOffset Day(int day) => DateTimeOffset.UnixEpoch.AddDays(day);

    private int Refresh(int day) => Apply(plan => plan.AddChanges(new(RatingList.Epss, Day(day), _published)));

    /// <summary>Returns the bytes of the decisions.</summary>
    private int Apply(Func<ScanPlan, ScanOutcome> change)
    {
        var plan = new ScanPlan(_table);
        change(plan);
        var edits = plan.ToEdits();
        foreach (var edit in edits) _table = _table.With(ScanRecord.ReadAll(edit.Records), edit.More)!;
        return edits.Sum(edit => edit.Records.Length);
    }
}
