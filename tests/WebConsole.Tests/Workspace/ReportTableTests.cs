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
    }
}
