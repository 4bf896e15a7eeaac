using System.Text;
using Massif.Admin;
using Massif.Query.Tables;

namespace Massif.Cli.Tests;

public sealed class TableImportTests
{
    private const string Expected = "user|Cost Center|limit / ann|R&D, Malmö|10 / bob||2.5";

    [Fact]
    public void Tabs_separate_a_header_that_has_more_commas() =>
        Assert.Equal(["a", "x"], new TableImport("t", "host\tOwner (name, team, site)\na\tx\n"u8.ToArray(), "host", null).Table.Find("a")!);

    [Theory]
    [InlineData("utf-8", "Cost Center,user,limit\n\"R&D, Malmö\",ann,10\n,bob,2.5")]
    [InlineData("utf-8", "\uFEFFuser,Cost Center,limit,,\r\nbob,,2.5,,\r\nann,\"R&D, Malmö\",10,,\r\n,,,,\r\n,,,,\r\n")]
    [InlineData("utf-8", "\uFEFFuser;Cost Center;limit\r\nann;R&D, Malmö;10\r\nbob;;2,5\r\n")]
    [InlineData("utf-8", "sep=|\r\nuser|Cost Center|limit\r\nann|R&D, Malmö|10\r\nbob||2.5\r\n")]
    [InlineData("utf-8", "Owners of accounts,,\r\r user ,\"Cost\nCenter\",limit\r\"ann\", \"R&D, Malmö\" ,10\rbob,,2.5\r")]
    [InlineData("utf-8", "Owners; of 24\" monitors, all\n\n\"Cost\nCenter\";user;limit\nR&D, Malmö;ann;10\n;bob;2.5\n")]
    [InlineData("utf-16", "\uFEFFuser\tCost Center\tlimit\r\nann\t\"R&D, Malmö\"\t10\r\nbob\t\t2.5\r\n")]
    [InlineData("latin1", "user;Cost Center;limit\r\nann;R&D, Malmö;10\r\nbob;;2.5\r\n")]
    public void A_spreadsheet_can_save_the_table_in_any_way(string encoding, string text)
    {
        var named = encoding == "latin1" ? Encoding.Latin1 : null;
        var table = new TableImport("t", Encoding.GetEncoding(encoding).GetBytes(text), "USER", named).Table;
        string[][] rows = [[.. table.Columns], table.Find("ann")!, table.Find("bob")!];
        Assert.Equal((2, Expected), (table.Count, string.Join(" / ", rows.Select(row => string.Join('|', row)))));
    }

    [Theory]
    [InlineData("sep=;\nk;v\na;1\nb;\"2\n3\"\n\na;4\nb;5\na;6", "duplicate key 'a' on lines 3, 7, 9\nduplicate key 'b' on lines 4, 8")]
    [InlineData("k,v\n2001:db8::7,1\n2001:DB8:0::7/128,2", "duplicate key '2001:db8::7' on lines 2, 3")]
    [InlineData("k,v\na,1\n,2", "line 3: the key 'k' is empty")]
    [InlineData("k,v\na,1,2", "line 2: it has more columns than the header")]
    [InlineData("k,v\na,\"1\nb,2\n", "line 2: a quote is not closed")]
    [InlineData("name;v\na;1", "it has no column 'k'; its columns are 'name', 'v'")]
    [InlineData("k;a, b, c\nx;1", "name it in a first line such as sep=;")]
    [InlineData("k,v,v\na,1,2", "two columns are named 'v'")]
    [InlineData("k,v\r\n,\r\n", "it has no rows")]
    [InlineData("\r\n", "it is empty")]
    [InlineData("PK\u0003\u0004", "a workbook")]
    public void An_error_names_its_cause(string text, string error) =>
        Assert.Contains(error, Assert.Throws<FormatException>(() => Read(text)).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("k,v\na,\"1,234\"", "'1,234' are text")]
    [InlineData("k;v\na;1,234", "was read as a decimal point")]
    [InlineData("k;v\na;1.234", "separates no thousands")]
    [InlineData("k,v,w\na,1,2\nb,1", "fewer columns")]
    [InlineData(",k,v\n0,a,1", "Column 1 has no name")]
    [InlineData("k,v\nkim,1\nKIM,2", "both 'kim' and 'KIM'")]
    [InlineData("k,v\nsvc-*,1", "no wildcards")]
    [InlineData("k,v\n192.0.2.1-192.0.2.9,1", "match no address")]
    [InlineData("k,v\n192.0.2.0/33,1", "match no address")]
    [InlineData("k\na", "lookup adds nothing")]
    public void A_guess_is_noted(string text, string note) =>
        Assert.Contains(note, Assert.Single(Read(text).Notes), StringComparison.Ordinal);

    [Fact]
    public void Every_row_of_a_large_table_is_found()
    {
        var numbers = Enumerable.Range(0, 50_000).ToList();
        var table = Read($"k,v\n{string.Concat(numbers.Select(n => $"é{n},{n}\n"))}").Table;
        Assert.Equal(numbers.Select(n => $"{n}"), numbers.Select(n => table.Find($"é{n}")?[1]));
        Assert.Null(table.Find("é"));
    }

    [Theory]
    [InlineData("owners", "k,v\na,1", 0, "rows: 1; key: k; other columns: v")]
    [InlineData("assets", "k,v\na,1", 2, "lookup already knows 'assets'")]
    [InlineData("owners", "k,v\na,1\na,1", 2, "duplicate key 'a' on lines 2, 3")]
    public async Task A_dry_run_checks_the_file_without_a_domain(string name, string text, int code, string said)
    {
        using var directory = new TemporaryDirectory();
        var result = await InProcess.RunAsync("table", "set", name, directory.Write("t.csv", text), "--key", "k", "--dry-run");
        Assert.Equal(code, result.Code);
        Assert.Contains(said, result.Output + result.Error, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("two\nlines")]
    [InlineData("a \"b\", c\td")]
    [InlineData("+46 40 123;@ann")]
    public void A_shown_row_loads_again_as_it_was(string cell) =>
        Assert.Equal(cell, Read($"k,v\n{TableCommand.CsvOf(["a", cell], isExact: true)}\n").Table.Find("a")?[1]);

    [Theory]
    [InlineData("# Former staff\r\nbob\r\n\r\n ivy \r\nbob\r\n", "key bob ivy")]
    [InlineData("bob:\nivy:\n", "key bob ivy")]
    [InlineData("bob:left, 2026\n\"a:b\":\"c:d\"\n10.1.:\n", "key=value 10.1.0.0/16= a:b=c:d bob=left, 2026")]
    [InlineData("C:\\a.exe\n2001:db8::\n\"Doe, J\"\n", "key 2001:db8:: C:\\a.exe Doe, J")]
    [InlineData("bob:x\nivy\n", "only one of the lines 1 and 2 has the form key:value; quote a key that contains a colon")]
    [InlineData("user,why\nbob,left\n", "line 1 has several columns; name the key of a CSV file with --key, or quote the whole key")]
    public void A_file_without_a_key_column_is_a_list(string text, string expected)
    {
        LookupTable? table = null;
        var error = Record.Exception(() => table = new TableImport("t", Encoding.UTF8.GetBytes(text), key: null).Table);
        var rows = table is null ? [] : Enumerable.Range(0, table.Count).Select(table.RowAt).Prepend([.. table.Columns]);
        Assert.Equal(expected, error?.Message ?? string.Join(' ', rows.Select(row => string.Join('=', row))));
    }

    private static TableImport Read(string text) => new("t", Encoding.UTF8.GetBytes(text), "k");
}
