using System.Text.Json;
using Massif.Ledger;

namespace Massif.Cli.Tests;

/// <summary>The three forms of the bill that <c>massif ledger usage</c> prints.</summary>
public sealed class UsagePrinterTests
{
    private const long Hour = 3_600_000_000_000;
    private const string Id = "0123456789abcdef0123";

    private static readonly ContainerUsage Complete = new(
        [new("shop, web", Id, "edge1", 2, 10.5m, 12m), new(null, null, null, 1, 1m, 2m)], new(null, null, null, 3, 11.5m, 14m), 2 * Hour,
        [("edge1", "key-1")], [], 0, []);

    private static readonly ContainerUsage Incomplete = Complete with
    {
        Silences = [new("edge1", "docker", 0, Hour)],
        Repeated = 4,
        Problems = [new("gap", 1, "a record is missing")],
    };

    private readonly Printout _printout = new();
    private readonly List<string> _said = [];

    [Fact]
    public void The_text_names_its_checkpoint_and_ends_with_the_total()
    {
        Printer(Complete).PrintText();
        Assert.Equal(["origin|example/ledger", "size|42"], _printout.Rows[..2]);
        Assert.Contains("channels|all", _printout.Rows);
        Assert.Contains("key|edge1 key-1", _printout.Rows);
        Assert.Matches("period +start to 1970-01-01T02:00:00", _printout.Output);
        Assert.Equal(
            ["shop, web|0123456789ab|edge1|2|10.500|12.000", "(none)|1|1.000|2.000", "(total)|3|11.500|14.000"], _printout.Rows[^3..]);
    }

    [Fact]
    public void The_text_says_what_the_bill_leaves_out()
    {
        Printer(Incomplete, Hour, "dmz", "web").PrintText();
        Assert.Contains("channels|dmz, web", _printout.Rows);
        Assert.Matches("period +1970-01-01T01:00:00.* to 1970-01-01T02:00:00", _printout.Output);
        Assert.Matches("^not observed: edge1, input docker, 1970-01-01T00:00:00.* to 1970-01-01T01:00:00", _printout.Rows[^3]);
        Assert.Equal(["repeated records, counted once: 4", "INCOMPLETE: a record is missing"], _printout.Rows[^2..]);
    }

    [Theory]
    [InlineData(true, "true", 0)]
    [InlineData(false, "false", 3)]
    public void Csv_has_full_IDs_no_total_and_no_notes_but_each_row_says_if_it_is_complete(bool isComplete, string cell, int notes)
    {
        Printer(isComplete ? Complete : Incomplete).PrintCsv(_said.Add);
        Assert.Equal((3, notes), (_printout.Rows.Length, _said.Count));
        Assert.StartsWith($"\"shop, web\",{Id},edge1,2,10.500,12.000,{cell},", _printout.Rows[1], StringComparison.Ordinal);
        Assert.StartsWith($",,,1,1.000,2.000,{cell},", _printout.Rows[2], StringComparison.Ordinal);
        Assert.Equal(_printout.Rows[0].Split(',').Length, _printout.Rows[2].Split(',').Length);
    }

    [Fact]
    public void Json_has_the_total_and_the_gaps_in_one_object()
    {
        Printer(Incomplete, Hour, "dmz").PrintJson();
        var bill = JsonElement.Parse(_printout.Output);
        Assert.False(bill.GetProperty("complete").GetBoolean());
        Assert.Equal(11.5m, bill.GetProperty("total").GetProperty("least_seconds").GetDecimal());
        Assert.Equal("gap", bill.GetProperty("problems")[0].GetProperty("kind").GetString());
        Assert.Equal("docker", bill.GetProperty("not_observed")[0].GetProperty("input").GetString());
    }

    private UsagePrinter Printer(ContainerUsage usage, long? from = null, params string[] channels) =>
        new(_printout.Parse, usage, new("example/ledger", 42, default), UsageGroup.Service, from, channels);
}
