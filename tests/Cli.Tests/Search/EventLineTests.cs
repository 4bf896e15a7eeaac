using Massif.Query.Highlights;

namespace Massif.Cli.Tests;

/// <summary>An event as a line for a terminal.</summary>
public sealed class EventLineTests
{
    [Fact]
    public void Only_matches_are_colored_and_the_codes_of_a_source_stay_text()
    {
        const string Event = """{"event.id":"edge1/1","host.name":"web-1","user.name":"root","message":"\u001b[2J for root"}""";
        Assert.Equal("- edge1 web-1 -: \\u001b[2J for root", EventLine.Of(Event));
        Assert.Equal(
            "- edge1 web-1 -: \e[1;31m\\u001b[2J\e[0m for \e[1;31mroot\e[0m",
            EventLine.Of(Event, highlighter: Highlighter.Of("user.name == root and message like \"*?[2j*\"")));
    }
}
