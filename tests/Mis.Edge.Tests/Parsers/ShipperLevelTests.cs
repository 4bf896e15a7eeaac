using System.Text;
using Massif.Get.Records;
using Massif.Query;

namespace Massif.Mis.Edge.Tests.Parsers;

/// <summary>A word finds the level that a shipper has sent beside a message, and no level that the edge has assumed.</summary>
public sealed class ShipperLevelTests
{
    [Theory]
    [InlineData("""{"message":"paid","level":"WARN"}""", "warn", true)]
    [InlineData("""{"message":"paid","level":"notice"}""", "notice", true)]
    [InlineData("""{"message":"paid","host":"web-1"}""", "notice", false)]
    [InlineData("""{"message":"paid","level":"info"}""", "format", false)]
    [InlineData("""{"message":"Nov 20 12:00:01 web-1 shop[7]: paid","level":"error"}""", "error", true)]
    [InlineData("""{"message":"level=debug msg=paid","level":"error"}""", "error", true)]
    public void The_level_is_a_value(string json, string word, bool isFound)
    {
        var record = SentLines.Read(Encoding.UTF8.GetBytes(json)).Single();
        Assert.True(EventFilter.TryParseSearch(word, out var filter, out var error), error);
        Assert.Equal(isFound, filter.Holds(new ParsedLine(Encoding.UTF8.GetString(record.Message.Span), known: record.Facts).View));
    }
}
