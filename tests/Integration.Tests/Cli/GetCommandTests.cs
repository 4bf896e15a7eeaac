using System.Text.Json;
using Massif.Mis.Edge.Parsers;

namespace Massif.Integration.Tests.Cli;

/// <summary>The commands for the parsers of an edge.</summary>
public sealed class GetCommandTests
{
    [Fact]
    public async Task The_list_has_the_parsers_in_code_too()
    {
        Assert.Matches(@"(?m)^pam +1 +pam +any +\(code\)", (await CommandLineTests.Run("get", "parsers")).Output);
        var lines = (await CommandLineTests.Run("get", "parsers", "--json")).Output.TrimEnd('\n').Split('\n');
        Assert.Equal(
            ParserSet.Standard.Names,
            lines.Select(line => JsonSerializer.Deserialize<JsonElement>(line).GetProperty("parser").GetString()));
    }
}
