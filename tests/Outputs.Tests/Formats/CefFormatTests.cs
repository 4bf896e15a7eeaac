using System.Text.RegularExpressions;
using Massif.Outputs.Formats;

namespace Massif.Outputs.Tests.Formats;

public sealed partial class CefFormatTests
{
    private readonly CefFormat _format = new();

    [Fact]
    public void A_login_has_the_keys_of_the_dictionary()
    {
        var (header, pairs) = Read(Samples.Format(_format, Samples.FailedLogin)[0]);
        Assert.Equal(["CEF:0", "Massif", "Massif", "login_failure", "login_failure", "2"], header.Where((_, at) => at != 3));
        Assert.Equal(("203.0.113.7", "51022", "root"), (pairs["src"], pairs["spt"], pairs["duser"]));
        Assert.Equal(("massifId", "edge1/7/1/0"), (pairs["cs1Label"], pairs["cs1"]));
        Assert.Equal(("1795176001000", "1795176001000"), (pairs["rt"], pairs["end"]));
        Assert.Equal(("massifArrival", "1795177800000"), (pairs["deviceCustomDate1Label"], pairs["deviceCustomDate1"]));
    }

    [Fact]
    public void A_value_cannot_add_keys_and_comes_back_unchanged()
    {
        const string Message = "x src=192.0.2.1 a|b C:\\new\\=1\r\nnext\ttab";
        var (_, pairs) = Read(Samples.Format(_format, $"<13>Nov 20 12:00:01 h app: {Message}")[0]);
        Assert.False(pairs.ContainsKey("src"));
        Assert.Equal(Message, pairs["msg"]);
    }

    [Fact]
    public void A_pipe_in_the_title_of_a_rule_does_not_end_its_field()
    {
        var (header, pairs) = Read(Samples.Text(to => _format.Write(to, Samples.Alarm())));
        Assert.Equal(["ssh-bruteforce", "Many failed logins | from one address", "7"], header[4..]);
        Assert.Equal(("203.0.113.7", "5"), (pairs["src"], pairs["cnt"]));
    }

    [Fact]
    public void An_address_of_IPv6_has_the_keys_that_version_0_has_for_it()
    {
        var line = Samples.FailedLogin.Replace("203.0.113.7", "2001:db8::7", StringComparison.Ordinal);
        var (_, pairs) = Read(Samples.Format(_format, line)[0]);
        Assert.Equal(("2001:db8::7", "Source IPv6 Address"), (pairs["c6a2"], pairs["c6a2Label"]));
        Assert.False(pairs.ContainsKey("src"));
    }

    // As a receiver reads it: fields end at a pipe without a backslash, and a value ends before the next key.
    private static (string[] Header, Dictionary<string, string> Pairs) Read(string record)
    {
        var parts = Pipe().Split(record, 8);
        var pairs = Pair().Matches(parts[7]).ToDictionary(match => match.Groups[1].Value, match => Unescape(match.Groups[2].Value));
        return ([.. parts[..7].Select(Unescape)], pairs);
    }

    private static string Unescape(string text) => Escape().Replace(text, match => match.Value switch
    {
        @"\n" => "\n",
        @"\r" => "\r",
        var other => other[1..],
    });

    [GeneratedRegex(@"(?<!\\)\|")]
    private static partial Regex Pipe();

    [GeneratedRegex(@"(?:^| )([A-Za-z0-9]+)=((?:\\.|[^\\=])*)(?= [A-Za-z0-9]+=|$)")]
    private static partial Regex Pair();

    [GeneratedRegex(@"\\.")]
    private static partial Regex Escape();
}
