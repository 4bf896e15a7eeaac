using Massif.Query;
using Massif.Query.Highlights;

namespace Massif.Cep.Tests;

/// <summary>What a search highlights. Brackets stand for the marks.</summary>
public sealed class HighlighterTests
{
    private const string Line = "Failed password for root from 10.0.0.22 port 22, chroot";

    private static readonly (string Field, string Value)[] Login =
    [
        ("message", Line), ("user.name", "root"), ("source.ip", "10.0.0.22"), ("source.port", "22"), ("host.name", "web-1"),
        ("massif.channel", "web"),
    ];

    [Theory]
    [InlineData("failed", "[Failed] password for root from 10.0.0.22 port 22, chroot")]
    [InlineData("root", "Failed password for [root] from 10.0.0.22 port 22, ch[root]")]
    [InlineData("\"password for\" \"for root\"", "Failed [password for root] from 10.0.0.22 port 22, chroot")]
    [InlineData("pass*fr?m", "Failed [pass]word for root [from] 10.0.0.22 port 22, chroot")]
    [InlineData("user.name:root", "Failed password for [root] from 10.0.0.22 port 22, chroot")]
    [InlineData("user=root", "Failed password for [root] from 10.0.0.22 port 22, chroot")]
    [InlineData("source.port:22", "Failed password for root from 10.0.0.22 port [22], chroot")]
    [InlineData("10.0.0.0/8", "Failed password for root from [10.0.0.22] port 22, chroot")]
    [InlineData("client.ip:10.0.0.0/8", "Failed password for root from [10.0.0.22] port 22, chroot")]
    [InlineData("not (not port or chroot)", "Failed password for root from 10.0.0.22 [port] 22, chroot")]
    [InlineData("message contains Failed or message contains PORT", "[Failed] password for root from 10.0.0.22 port 22, chroot")]
    [InlineData("-failed or user.name != root or not source.port in (22, 23)", Line)]
    [InlineData("user.name:password or pass*absent or 10.0.0.2 or source.port > 21", Line)]
    public void The_line_shows_what_the_query_asks_for(string query, string expected) =>
        Assert.Equal(expected, Show(query, "message", Line));

    [Theory]
    [InlineData("host.name:web-*", "host.name", "web-1", "[web-]1")]
    [InlineData("host.name:web", "host.name", "web-1", "web-1")]
    [InlineData("host.name:*eb", "host.name", "web-1", "web-1")]
    [InlineData("host.name:web-1", "user.name", "web-1", "web-1")]
    [InlineData("web", "host.name", "web-1", "[web]-1")]
    [InlineData("web", "massif.channel", "web", "web")]
    [InlineData("2001:db8::1", "message", "from 2001:0DB8:0:0:0:0:0:1 and 2001:db8::12", "from [2001:0DB8:0:0:0:0:0:1] and 2001:db8::12")]
    [InlineData("\"a\\*\"", "message", "ab a*", "ab [a*]")]
    [InlineData("ärger", "message", "ÄRGER", "[ÄRGER]")]
    [InlineData("a?", "message", "a\U0001F600b", "[a\U0001F600]b")]
    public void A_value_is_marked_by_the_terms_that_read_its_field(string query, string field, string value, string expected) =>
        Assert.Equal(expected, Show(query, field, value));

    [Fact]
    public void The_marks_and_the_work_are_limited_and_the_text_stays_whole()
    {
        var many = string.Concat(Enumerable.Repeat("ab ", 10_000));
        var pieces = Split("ab", "message", many);
        Assert.Equal(50, pieces.Count(piece => piece.IsMatch));
        Assert.Equal(many, string.Concat(pieces.Select(piece => piece.Text)));

        var costly = new string('a', 1_000) + "b";
        Assert.Contains(Split(costly, "message", costly), piece => piece.IsMatch);
        Assert.DoesNotContain(Split(costly, "message", new string('a', 60_000) + "b"), piece => piece.IsMatch);
    }

    private static IReadOnlyList<TextPiece> Split(string query, string field, string value)
    {
        Assert.True(UserSearch.TryRead(query, out var condition, out var error), error);
        return Highlighter.Of(condition).In(Login).Split(field, value);
    }

    private static string Show(string query, string field, string value) =>
        string.Concat(Split(query, field, value).Select(piece => piece.IsMatch ? $"[{piece.Text}]" : piece.Text));
}
