using System.Text;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.Mis.Edge.Tests.Parsers;

/// <summary>Which parsers read the log of a program that an input names.</summary>
public sealed class OwnLogTests
{
    private const string OfRouter = "login failure for user root from 198.51.100.9 via ssh";
    private const string OfPam = "pam_unix(x:auth): authentication failure; logname= uid=0 euid=0 tty= ruser= rhost=198.51.100.9  user=a";
    private const string OfCef = "CEF:0|a|b|1|1|n|5|src=198.51.100.9";
    private const string OfAccess = """198.51.100.9 - - [01/Dec/2026:10:00:00 +0000] "GET / HTTP/1.1" 200 5""";
    private const string OfNginx = "2026/12/01 10:00:00 [error] 1#1: *1 access forbidden by rule, client: 198.51.100.9, server: x";
    private const int Daemon = 3;
    private const int AuthPrivate = 10;

    [Theory]
    [InlineData("nginx", null, OfRouter, null)]
    [InlineData("nginx", null, OfPam, null)]
    [InlineData("nginx", null, OfCef, null)]
    [InlineData("nginx", Daemon, OfPam, null)]
    [InlineData("nginx", AuthPrivate, OfPam, "pam")]
    [InlineData("nginx", null, OfNginx, "nginx.error")]
    [InlineData("nginx", null, OfAccess, "nginx.access")]
    [InlineData("nginx", null, """{"level":"info","msg":"a"}""", "json")]
    [InlineData("openresty", null, OfAccess, "apache.access")]
    [InlineData("shop", null, OfRouter, null)]
    [InlineData("shop", null, OfCef, "cef")]
    [InlineData("shop", null, OfAccess, "apache.access")]
    [InlineData("su", null, OfPam, "pam")]
    [InlineData("mikrotik", null, OfRouter, "mikrotik")]
    public void The_program_selects_the_parsers(string app, int? facility, string line, string? parser) =>
        Assert.Equal(parser, Read(line, new() { App = Encoding.UTF8.GetBytes(app), Facility = facility }).ParserName?.Text);

    [Theory]
    [InlineData("sshd[7]: ", null)]
    [InlineData("shop[7]: ", "mikrotik")] // A relay can put any name before the line of a device.
    [InlineData("login: ", "mikrotik")] // A prefix that the owner of the device chose.
    public void A_process_with_parsers_of_its_own_is_no_device(string tag, string? parser) =>
        Assert.Equal(parser, Read("<38>Dec  1 10:00:00 gw-1 " + tag + OfRouter, null).ParserName?.Text);

    [Theory]
    [InlineData("message repeated 9 times: [ " + OfRouter + "]")]
    [InlineData("message repeated 9 times: [ " + OfNginx + "]")]
    [InlineData("last message repeated 9 times")]
    public void A_line_cannot_say_how_often_it_counts(string line)
    {
        var read = Read(line, new() { App = "nginx"u8.ToArray() });
        Assert.Equal((1u, false), (read.Count, read.Has(EventField.SourceAddress)));
    }

    [Fact]
    public void No_example_of_another_program_is_understood_in_the_log_of_nginx()
    {
        var others = ParserSet.Standard.Files.Where(file => file.Dataset.Text is not ("nginx.error" or "nginx.access" or "apache.access"));
        foreach (var (_, example) in others.SelectMany(file => file.Examples))
        {
            var message = EventText.Decode(Read(example.Line, null).Text(EventField.Message));
            var read = Read(message, new() { App = "nginx"u8.ToArray() });
            if (read.Dataset == Datasets.Generic && read.Action?.Text == "http_request") continue; // As nginx's own JSON.
            Assert.False(read.Has(EventField.SourceAddress) || read.Has(EventField.UserName), message);
        }
    }

    [Theory]
    [InlineData("""{"event":{"category":"authentication","action":"login"},"source.ip":"192.0.2.1"}""")]
    [InlineData("event.category=authentication event.action=login source.ip=192.0.2.1")]
    public void A_structured_line_in_the_log_of_nginx_is_no_login(string line)
    {
        Assert.Equal("login", Read(line, new() { App = "shop"u8.ToArray() }).Action?.Text);
        var read = Read(line, new() { App = "nginx"u8.ToArray() });
        Assert.Equal((EventCategory.None, null), (read.Category, read.Action));
    }

    [Fact]
    public void A_line_that_nginx_may_have_cut_has_no_address_behind_a_path()
    {
        var line = "2026/12/01 10:00:00 [error] 1#1: *1 open() \"/x\" failed (2: No such file), client: 198.51.100.9, server: ";
        var read = Read(line.PadRight(2_047, 'a'), null);
        Assert.Equal(("nginx.error", false), (read.ParserName?.Text, read.Has(EventField.SourceAddress)));
    }

    private static EventDraft Read(string line, MessageFacts? known)
    {
        var draft = new EventDraft();
        ParserSet.Standard.Translator.Translate(Encoding.UTF8.GetBytes(line), new ReceiveContext { Known = known }, draft);
        return draft;
    }
}
