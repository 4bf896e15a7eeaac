using Massif.Query;

namespace Massif.Cep.Tests;

public sealed class LuceneSyntaxTests
{
    [Theory]
    [InlineData("user.name:(a OR b)", "(user.name:a or user.name:b)")]
    [InlineData("user.name : (a \"b c\", d*) x", "(user.name:a or user.name:\"b c\" or user.name:d*) x")]
    [InlineData("user.name:(a* -ab)", "(user.name:a* and not user.name:ab)")]
    [InlineData("user.name:(NOT (a Or b))", "(not (user.name:a or user.name:b))")]
    [InlineData("message:(a b)", "(message:a and message:b)")]
    [InlineData("tags:(dmz and lab)", "(tags has dmz and tags has lab)")]
    [InlineData("source.port:[1 TO 5]", "(source.port >= 1 and source.port <= 5)")]
    [InlineData("-source.port:[ 1 to 5}", "not (source.port >= 1 and source.port <= 4)")]
    [InlineData("source.port:{1 TO *}", "source.port >= 2")]
    [InlineData("labels.n:[* TO -5]", "labels.n <= -5")]
    [InlineData("event.code:[4624 TO 4626}", "event.code in (4624, 4625)")]
    [InlineData("source.ip:[10.0.0.1 TO 10.0.0.8}", "source.ip in (10.0.0.1/32, 10.0.0.2/31, 10.0.0.4/30)")]
    [InlineData("source.ip:[0.0.0.0 TO 255.255.255.255]", "source.ip in (0.0.0.0/0)")]
    [InlineData("source.port:>5", "source.port > 5")]
    [InlineData("labels.size:>5", "labels.size > 5")]
    [InlineData("source.port:(+>=10 +<20)", "(source.port >= 10 and source.port < 20)")]
    [InlineData("+a -b !c -\"d e\" !(f) -user.name:g", "a not b not c not \"d e\" not (f) not user.name:g")]
    [InlineData("--force -0500 - \\-x *:80", "'--force' '-0500' '-' '-x' ':80'")]
    [InlineData("404 Not Found", "404 'Not' Found")]
    [InlineData("_exists_:user.name _missing_:labels.a", "exists user.name and not exists labels.a")]
    [InlineData("source.port: *", "exists source.port")]
    [InlineData("*:*", "exists massif.channel")]
    [InlineData("\"source.ip\":\"10.0.0.0/8\"", "source.ip == 10.0.0.0/8")]
    [InlineData("source.ip:::1", "source.ip == ::1")]
    [InlineData(@"url.path:\/a\ b\(\*\)", "url.path == \"/a b(*)\"")]
    [InlineData(@"file.path:C\:\\a\\*", @"file.path:C:\a\*")]
    [InlineData(@"user.name:/ro(o|\d)t/", @"user.name matches ""^(?:ro(o|\\d)t)$""")]
    [InlineData("/fail(ed|ure) for/", "event.original matches \"(?i)fail(ed|ure) for\"")]
    [InlineData("url.path:/admin/", "url.path == /admin/")]
    [InlineData("a^2 \"b c\"^0.5 (d)^4", "a \"b c\" (d)")]
    [InlineData("user.name NOT IN (a, b)", "not user.name in (a, b)")]
    [InlineData("user.name:a -source.ip listed_in any", "user.name == a and not source.ip listed_in any")]
    public void A_form_means_the_same_as_its_plain_spelling(string typed, string plain)
    {
        Assert.True(UserSearch.TryRead(typed, out var actual, out var error, Dialect.Typed), error);
        Assert.True(UserSearch.TryRead(plain, out var expected, out error, Dialect.Typed), error);
        Assert.Equal(expected, actual);
    }

    [Theory]
    [InlineData("source.port:[5 TO 1]", "column 14: the range is empty")]
    [InlineData("source.port:[1 TO x]", "column 19: 'x' is not a number")]
    [InlineData("source.port:[1 TO 5", "column 13: the range is not closed")]
    [InlineData("source.port:(22 OR ssh)", "column 20: 'ssh' is not a number")]
    [InlineData("user.name:[a TO z]", "column 12: 'user.name' is text")]
    [InlineData("user.name:/a(/", "column 11: this is not a regular expression")]
    [InlineData("\"a b\"~5", "column 6: proximity searches are not supported")]
    [InlineData("a AND OR b", "column 7: OR needs a term before it")]
    public void An_unsupported_form_is_an_error_at_its_column(string typed, string expected)
    {
        Assert.False(UserSearch.TryRead(typed, out _, out var error, Dialect.Typed));
        Assert.StartsWith(expected, error, StringComparison.Ordinal);
    }
}
