using Massif.Archive;
using Massif.Contracts;
using Massif.Domain;
using Massif.Query.Intel;
using Massif.Query.Tables;

namespace Massif.Client.Tests;

/// <summary>Fields, lookups and SQL in slices, on four replicas. An archive has 40 positions with 5 events each.</summary>
public sealed class SlicedResultTests : IAsyncLifetime, IDisposable
{
    private const string Assets = "assets: [{name: Db, worth: 5, addresses: [192.0.2.3]}]\n";

    private readonly string _directory = Scratch.CreateDirectory("massif-sliced-results-").FullName;
    private readonly List<IDisposable> _owned = [];
    private TestReplicas _replicas = null!;
    private FakeOrder _order = null!;
    private VotingClient _whole = null!;
    private int _workers;

    public async Task InitializeAsync()
    {
        _replicas = await TestReplicas.StartAsync(archive: Archive(size: 5), isNewest: true);
        _order = new(_replicas.Domain.With(new DomainOperator("operator", OperatorRole.Admin, null!)));
        foreach (var replica in _replicas.Replicas) replica.Order = _order;
        _owned.Add(_whole = new(_replicas.Options));

        var table = LookupTable.Create("owners", ["ip", "team"], [["192.0.2.1", "dev"], ["192.0.2.2", "ops"]]);
        Decide(DecisionKind.Tables, TableEdit.Plan(new(0, [], []), table.Name, table.Revision, table.Content)[0].ToText());
        Decide(DecisionKind.Assets, new RulesDecision(Assets, RulesDecision.HashOf("")).ToString());
        AddList("bad");
    }

    public async Task DisposeAsync() => await _replicas.DisposeAsync();

    public void Dispose()
    {
        _owned.ForEach(one => one.Dispose());
        Directory.Delete(_directory, recursive: true);
    }

    [Theory]
    [InlineData(null)]
    [InlineData(123)]
    public async Task Fields_show_progress_and_equal_the_unsliced_ones(int? sample) =>
        await CompareAsync(new() { Kind = SearchKind.Fields, Sample = sample }, "192.0.2.1");

    [Theory]
    [InlineData("lookup owners source.ip | stats count() by team", "dev")]
    [InlineData("stats count() by source.ip | lookup owners source.ip", "dev")]
    [InlineData("lookup owners source.ip as a | top a.team source.ip | lookup owners source.ip as b | fields b.team", "ops")]
    [InlineData("lookup assets source.ip | where asset.worth == 5", "Db")]
    [InlineData("stats count() by source.ip | lookup assets source.ip", "Db")]
    [InlineData("lookup bad source.ip | stats count() by indicator.value", "192.0.2.4")]
    [InlineData("stats count() by source.ip | lookup any source.ip", "bad")]
    [InlineData("dedup source.ip | where source.ip listed_in bad", "192.0.2.4")]
    [InlineData("where source.ip listed_in owners | stats count() by source.ip", "192.0.2.2")]
    [InlineData("stats count() by source.ip | where source.ip listed_in owners", "192.0.2.2")]
    [InlineData("inputlookup owners | join ip [search * | stats count by source.ip | rename source.ip as ip]", "ops")]
    [InlineData("search source.ip IN [inputlookup owners | fields ip] | stats count by source.ip", "192.0.2.2")]
    [InlineData("head 3 | append [search source.ip:192.0.2.5 | stats count by source.ip] | table source.ip count", "192.0.2.5")]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Lookups_show_progress_and_equal_the_unsliced_ones(string stages, string expected) =>
        await CompareAsync(new() { Kind = SearchKind.Table, Stages = stages }, expected);

    [Fact]
    public async Task A_lookup_completes_although_the_lists_change_between_its_slices()
    {
        var request = new SearchRequest { Kind = SearchKind.Table, Stages = "lookup bad source.ip | stats count(indicator.value) as n" };
        var change = new Lazy<string>(() => AddList("other"));
        var answer = await Sliced(sliceEvents: 10).SearchAsync(request with { OnProgress = _ => Assert.NotNull(change.Value) }, default);
        Assert.True(change.IsValueCreated);
        Assert.Equal("""{"n":30}""", Assert.Single(answer.Read()!.Rows!).GetRawText());
    }

    [Fact]
    public async Task Sql_is_merged_by_the_cores_despite_a_liar()
    {
        _replicas.OwnArchives[2] = Archive(size: 6);
        const string Sql = "SELECT source_ip, count(*) AS n FROM events GROUP BY ALL ORDER BY n, source_ip DESC LIMIT 2";
        var answer = await Sliced(sliceEvents: 150).SearchAsync(new() { Kind = SearchKind.Rows, Sql = Sql }, default);
        Assert.Equal("""{"rows":[{"source_ip":"192.0.2.6","n":25},{"source_ip":"192.0.2.0","n":25}],"more":false}""", $"{answer.Json}");
        Assert.InRange(_workers, 6, int.MaxValue); // Two for each of two slices, and two for the merge.
    }

    [Fact]
    public async Task Sql_that_fails_in_a_slice_reports_its_own_error()
    {
        var request = new SearchRequest { Kind = SearchKind.Rows, Sql = "SELECT nothing FROM events" };
        var answer = await Sliced(sliceEvents: 150).SearchAsync(request, default);
        Assert.Contains("LINE 1: SELECT nothing FROM events", answer.Error, StringComparison.Ordinal);
        Assert.True(answer.IsInvalid);
    }

    /// <summary>Each of the 7 groups has a key of 480 KiB, so the rows of two slices are too many to keep.</summary>
    [Fact]
    [Trait(Tier.Name, Tier.Deep)]
    public async Task Large_partial_rows_are_combined_on_the_way()
    {
        var key = "message" + string.Concat(Enumerable.Repeat("::BLOB::BIT::VARCHAR", 5));
        var sql = $"SELECT sum(n) AS n, count(*) AS groups FROM (SELECT count(*) AS n FROM events GROUP BY source_ip, {key})";
        var answer = await Sliced(sliceEvents: 60).SearchAsync(new() { Kind = SearchKind.Rows, Sql = sql }, default);
        Assert.Equal("""{"rows":[{"n":200,"groups":7}],"more":false}""", $"{answer.Json}");
        Assert.InRange(_workers, 14, int.MaxValue); // Four slices, two combinations and the merge.
    }

    // There are more slices than can be open at once, so progress is certain to be reported.
    private async Task CompareAsync(SearchRequest request, string expected)
    {
        var whole = await _whole.SearchAsync(request, default);
        Assert.Contains(expected, $"{whole.Json}{whole.Error}", StringComparison.Ordinal);
        Assert.Null(whole.Error);
        _replicas.OwnArchives[2] = Archive(size: 6);
        var reports = new List<SearchProgress>();
        var sliced = await Sliced(sliceEvents: 10).SearchAsync(request with { OnProgress = reports.Add }, default);
        Assert.Equal($"{whole.Json}", $"{sliced.Json}{sliced.Error}");
        Assert.NotEmpty(reports);
        Assert.All(reports, report => Assert.InRange(report.Done, 1, report.Slices)); // 0 means that it started again in one piece.
    }

    private VotingClient Sliced(int sliceEvents)
    {
        var options = _replicas.Options with { SlicedFromEvents = 1, MergedFromEvents = 1, SlicedSqlFromEvents = 1 };
        var client = new VotingClient(options with { MaxSliceEvents = sliceEvents });
        _owned.Add(client);
        return client;
    }

    private string AddList(string name)
    {
        var edit = IntelClient.Plan(name, null, [new(IndicatorKey.Parse("192.0.2.4"), Indicator.Never)], null).Single();
        Decide(DecisionKind.Intel, edit.ToString());
        return name;
    }

    private void Decide(string kind, string text) =>
        Assert.Null(_order.Force(new(kind, 1, "operator", DateTimeOffset.UtcNow, text, default)));

    private EventArchive Archive(int size)
    {
        var archive = new EventArchive(new(Path.Combine(_directory, $"a{_owned.Count}"), Days: 1)
        {
            IsColumnar = true,
            UnitEvents = 100,
            OnSqlPeakMemory = _ => Interlocked.Increment(ref _workers),
        });
        _owned.Add(archive);
        for (var i = 1; i <= 40; i++)
        {
            var batch = FakeReplica.Logins(10 * i, size, $"192.0.2.{i % 7}");
            archive.Add(new((ulong)i, 0, "edge1", 7, (ulong)i, new(batch, batch.Length)));
            archive.Commit((ulong)i + 1);
        }

        for (var step = 0; step < 4; step++) archive.Exchange(DateTimeOffset.UnixEpoch);
        return archive;
    }
}
