using Massif.WebConsole.Reports;

namespace Massif.WebConsole.Tests;

public sealed class ReportTableTests
{
    [Fact]
    public void Formulas_stay_text_and_numbers_stay_numbers()
    {
        var table = new ReportTable(["=a", "b"], maxRows: 1);
        table.Add([[new("-1+1"), new("-1", IsNumber: true)]]);
        Assert.Equal(("'=a,b\n'-1+1,-1\n", false), (table.ToCsv(), table.IsTruncated));
    }

    [Theory]
    [InlineData(1, 100)]
    [InlineData(1 << 20, 4)]
    public void Rows_and_bytes_are_bounded_and_the_cut_is_reported(int length, int kept)
    {
        var table = new ReportTable(["message"], maxRows: 100);
        table.Add(Enumerable.Repeat<ReportCell[]>([new(new string('x', length))], 101));
        Assert.Contains($"truncated after row {kept}.", Assert.Single(table.Notes), StringComparison.Ordinal);
        Assert.DoesNotContain("stats", Assert.Single(table.Notes), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("failed earliest=-5m | stats count()", true)]
    [InlineData("@timestamp < 2026-12-01T00:00:00Z", true)]
    [InlineData("failed | stats count()", false)]
    public void A_query_cannot_narrow_the_period_in_the_heading(string query, bool isRefused)
    {
        var filter = query.Split('|')[0];
        string?[] errors = [SearchReport.ErrorIn(query), DashboardReport.ErrorIn(filter)];
        Assert.All(errors, error => Assert.Equal(isRefused, error?.Contains("its own period", StringComparison.Ordinal) == true));
    }
}
