using System.Text;
using Massif.Events;
using Massif.Query.Stages;
using Massif.Query.Tables;
using static Massif.Archive.Tests.StageRig;

namespace Massif.Archive.Tests;

public sealed class LookupKeyTests
{
    private const string Windows = "windows.security", Linux = "sshd";

    [Theory]
    [InlineData(Linux, "labels.ip", "192.0.2.7", "192.0.2.0/28", "192.0.0.0/8", "0.0.0.0/0", "192.0.2.8/29")]
    [InlineData(Linux, "labels.ip", "2001:db8::7", "2001:DB8:0:0:0:0:0:7", "2001:db8::/32")]
    [InlineData(Linux, "labels.ip", "::ffff:192.0.2.7", "192.0.2.7")]
    [InlineData(Linux, "labels.n", "08", "8", "80")]
    [InlineData(Linux, "labels.n", "2.50", "2.5")]
    [InlineData(Linux, "labels.n", "2.50", "2.50", "2.5")]
    [InlineData(Linux, "labels.on", "true", "TRUE")]
    [InlineData(Windows, "user.name", "KIM", "kim", "lee")]
    [InlineData(Windows, "user.name", "Kim", "Kim", "KIM")]
    [InlineData(Windows, "user.name", @"CORP\JÓZEF", "józef")]
    [InlineData(Windows, "user.name", "kim@CORP.EXAMPLE", "Kim")]
    [InlineData(Windows, "host.name", "DC-1.example.org", "dc-1")]
    [InlineData(Windows, "labels.status", "0xc000006d", "0xC000006D")]
    public void A_value_finds_the_best_key_that_a_filter_matches(string dataset, string field, string value, params string[] keys)
    {
        var events = Event(dataset, field, value);
        Assert.True(Filters(events, field, keys[0]));
        Assert.Equal("{'row':0}", RowsOf(Look($"lookup t {field} | table row", events, keys)));
        Assert.Equal("{'row':0}", RowsOf(Look($"stats count by {field} | top {field} | lookup t {field} | table row", events, keys)));
    }

    [Theory]
    [InlineData(Linux, "user.name", "KIM", "kim", "only in letter case")]
    [InlineData(Linux, "host.name", "web-1", "web-1.example.org", "only by a domain")]
    [InlineData(Windows, "user.name", "kim", @"CORP\\kim", "only by a domain")]
    [InlineData(Linux, "host.name", "192.0.2.7", "192.0.2.0/24", "as numbers or addresses")]
    [InlineData(Linux, "labels.n", "7", "007", "as numbers or addresses")]
    [InlineData(Linux, "labels.version", "1.10", "1.1", "")]
    [InlineData(Linux, "labels.ip", "192.0.3.7", "192.0.2.0/24", "")]
    public void A_near_match_is_noted(string dataset, string field, string value, string key, string note)
    {
        var events = Event(dataset, field, value);
        Assert.False(Filters(events, field, key));
        foreach (var before in new[] { "", $"stats count by {field} | " })
        {
            var result = Look($"{before}lookup t {field} | table row", events, key);
            Assert.Equal("{}", RowsOf(result));
            Assert.Matches(note == "" ? "^$" : $"{note}.*: 1.$", NotesOf(result));
            Assert.DoesNotContain("omitted", result, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void Level_4_compares_bytes()
    {
        var context = Context("192.0.2.0/24") with { IsExact = false };
        Assert.Equal("{}", RowsOf(Run("lookup t ip | table row", Batches(["ip=192.0.2.7"]), context: context)));
    }

    [Theory]
    [InlineData("lookup t user AS labels.who | table row", "{'row':0}", "")]
    [InlineData("stats count by who | lookup t user as who | table row", "{'row':0}", "")]
    [InlineData("lookup t user as who | table row", "{'row':0}", "who is the field")]
    [InlineData("lookup t user as who | table who.row", "{'who.row':1}", "")]
    [InlineData("stats count by user | lookup t user as o", "{'user':'bob','count':1,'o.row':1}", "o is a prefix")]
    [InlineData("lookup t who as user | table user.row", "{'user.row':0}", "")]
    public void The_use_of_the_columns_tells_a_field_from_a_prefix(string stages, string rows, string note)
    {
        var result = Look(stages, Batches(["who=ann;user=bob"]), "ann", "bob");
        Assert.Equal(rows, RowsOf(result));
        Assert.Matches(note == "" ? "^$" : note, NotesOf(result));
        Assert.True(StagePlan.TryParse(stages, new() { IsExact = true }, out _, out var error), error);
    }

    [Theory]
    [InlineData("lookup t account AS user.name", "the key of t is 'user', not 'account'")]
    [InlineData("lookup assets ip AS source.ip", "write lookup assets source.ip")]
    public void Only_the_key_can_be_named(string stages, string expected)
    {
        Assert.False(StagePlan.TryParse(stages, Context("ann"), out _, out var error));
        Assert.Contains(expected, error, StringComparison.Ordinal);
    }

    private static StageContext Context(params string[] keys) =>
        new() { IsExact = true, Tables = [LookupTable.Create("t", ["user", "row"], keys.Select((key, row) => new[] { key, $"{row}" }))] };

    private static string Look(string stages, List<byte[]> events, params string[] keys) => Run(stages, events, context: Context(keys));

    private static bool Filters(List<byte[]> events, string field, string key)
    {
        var literal = key.Any(one => one is '\\' or > '~') ? $"\"{key}\"" : key;
        Assert.True(Query.EventFilter.TryParseSearch($"{field} == {literal}", out var filter, out var error), error);
        return BatchReader.TryOpenStart(events[0], out var batch) && filter.Holds(batch[0]);
    }

    private static List<byte[]> Event(string dataset, string field, string value) =>
    [
        Samples.Batch(TestArchive.Received, ["m"u8.ToArray()], draft =>
        {
            draft.Dataset = EventWord.Of(dataset);
            if (FieldNames.TryParse(field, out var known)) draft.SetText(known, Encoding.UTF8.GetBytes(value));
            else draft.AddAttribute(Encoding.UTF8.GetBytes(field["labels.".Length..]), Encoding.UTF8.GetBytes(value));
        }),
    ];
}
