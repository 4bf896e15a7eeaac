using System.Text.RegularExpressions;
using Massif.Configuration;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.Mis.Edge.Tests.Parsers;

/// <summary>Logins are read however a log is collected, and the name that a client tries does not change what they mean.</summary>
public sealed class LoginTests
{
    private const string Forged = "198.18.0.66";
    private const string Header = "<38>Dec  1 10:00:00 srv-1 ";
    private const string OfPanel = "user denied: kim (mysql-denied) from ";

    private static readonly ILookup<string, (string Line, ParsedLine Event)> Logins = ParsedLine.Examples
        .Select(line => (Line: line, Event: new ParsedLine(line)))
        .Where(one => one.Event["event.action"] == "login")
        .ToLookup(one => one.Event["massif.parser.name"]);

    public static TheoryData<string> Parsers { get; } = [.. Logins.Select(group => group.Key)];

    [Theory]
    [Trait(Tier.Name, Tier.FastAndDeep)]
    [MemberData(nameof(Parsers))]
    public void A_user_name_forges_no_address_success_or_service(string parser)
    {
        var names = Logins[parser].SelectMany(one => FragmentsOf(CopyOf(one.Event)))
            .Concat(Logins.Select(group => " " + CopyOf(group.First().Event)))
            .Where((_, number) => number % 10 < Tier.Cases(10))
            .Concat([Forged, $" {Forged} ", $" from {Forged}", $"@{Forged}", $" [{Forged}]", $" ({Forged})", $" {Forged}:22 "])
            .Distinct().ToList();
        var found = new List<string>();
        foreach (var (line, real) in Logins[parser].Where(one => one.Event["user.name"].Length > 0))
        {
            if (ForgedAddressTests.IsExempt(parser, "user.name", line)) continue;
            var message = real["message"];
            var start = Math.Max(0, line.LastIndexOf(message, StringComparison.Ordinal));
            var user = new Regex($@"(?<![\w-]){Regex.Escape(real["user.name"])}(?![\w-])");
            found.AddRange(names
                .Select(name => ForgedAddressTests.NameAsWritten(parser, line, message, name))
                .Select(name => line[..start] + user.Replace(line[start..], match => match.Value + name))
                .Select(crafted => ForgeryIn(new(crafted), real) is { } forgery ? $"{forgery}: {crafted}" : null)
                .OfType<string>().Take(2));
        }

        Assert.True(found.Count == 0, string.Join('\n', found));
    }

    [Fact]
    public void A_login_means_the_same_over_syslog_and_in_the_log_of_its_program()
    {
        var differences = new List<string>();
        foreach (var parser in ParserSet.Standard.Files.Select(file => file.Parser).Where(one => one.IsPartial))
        {
            foreach (var (line, real) in Logins[parser.Name!.Text])
            {
                var (app, text) = (parser.Programs[0], line.StartsWith(Header, StringComparison.Ordinal) ? real["message"] : line);
                foreach (var other in (ParsedLine[])[new(text, app), new($"{Header}{app}[81]: {text}"), new($"{Header}{app}: {text}")])
                    if (real.DifferenceTo(other) is { } difference) differences.Add($"{difference}: {text}");
                foreach (var other in (ParsedLine[])[new(text, "shop"), new($"{Header}shop[81]: {text}"), new($"{Header}sudo: {text}")])
                    if (other["massif.parser.name"] == parser.Name.Text) differences.Add($"read for another program: {text}");
            }
        }

        Assert.True(differences.Count == 0, string.Join('\n', differences.Distinct()));
    }

    [Fact]
    public void A_partial_parser_leaves_the_rest_of_a_log_to_the_others() => Assert.Equal(
        "apache.access",
        new ParsedLine("""192.0.2.7 - - [01/Dec/2026:10:00:00 +0000] "GET / HTTP/1.1" 200 5""", "nextcloud")["event.dataset"]);

    [Theory]
    [InlineData("192.0.2.7", "192.0.2.7", "")]
    [InlineData("::ffff:192.0.2.7:99", "192.0.2.7", "99")]
    [InlineData("[2001:db8::7]:99", "2001:db8::7", "99")]
    [InlineData("2001:db8::7:99", "2001:db8::7:99", "")]
    [InlineData("192.0.2.7:99999", "", "")]
    [InlineData("192.0.2.7.example.net", "", "")]
    public void A_client_is_an_address_with_an_optional_port(string text, string address, string port)
    {
        var parsed = new ParsedLine(OfPanel + text, "phpmyadmin");
        Assert.Equal((address, port, ""), (parsed["source.ip"], parsed["source.port"], parsed["source.domain"]));
    }

    [Theory]
    [InlineData("phpmyadmin", $"user denied: * (mysql-denied) from {Forged}", 930)]
    [InlineData("webmin", $"Invalid login as * from {Forged}", 930)]
    [InlineData("webmin", $"Invalid login as * from {Forged}", 400)]
    [InlineData("webmin", "Invalid login as * from pc7.example.net", 930)]
    [InlineData("mysql", $"Access denied for user '*'@'{Forged}' (using password: YES)", 930)]
    [InlineData("vsftpd", $"[*] FAIL LOGIN: Client \"{Forged}\"", 930)]
    [InlineData("dovecot", $"imap-login: Disconnected (auth failed, 1 attempts): user=<a>, rip={Forged}, *", 930)]
    [InlineData("roundcube", $"IMAP Error: Login failed for kim from {Forged}. LOGIN: failed (POST /?*)", 930)]
    public void A_line_that_may_be_cut_inside_the_name_is_an_ambiguous_failure(string app, string line, int padding)
    {
        foreach (var length in (int[])[20, padding])
        {
            var parsed = new ParsedLine(line.Replace("*", new string('a', length), StringComparison.Ordinal), app);
            Assert.Equal("failure", parsed["event.outcome"]);
            Assert.Equal(length == padding, parsed["labels.ambiguous"] == "true");
            Assert.Equal(length == padding, parsed["source.ip"].Length + parsed["source.domain"].Length == 0);
        }
    }

    [Theory]
    [InlineData("nginx", "2026/12/01 10:00:00 [error] 5#5: *1 user \"kim\": password mismatch, client: 192.0.2.7, server: _, request: ")]
    [InlineData("asterisk", "[Dec  1 10:00:00] NOTICE[81] manager.c: 192.0.2.7 failed to authenticate as ")]
    public void Padding_keeps_an_address_that_no_name_can_supply(string app, string start) =>
        Assert.Equal("192.0.2.7", new ParsedLine(start + new string('a', 930), app)["source.ip"]);

    [Theory]
    [InlineData("[<labels.door word>] ", true)]
    [InlineData("[<labels.door word>", false)]
    public void A_prefix_sets_its_fields_and_ends_with_text(string prefix, bool isValid)
    {
        var errors = new ConfigErrors();
        var parser = ParserFile.Parse("door.yaml", $$$"""
            {parser: door, version: 1, dataset: door, prefixes: ['{{{prefix}}}'], messages: [{text: open}],
             examples: [{line: '[north]  open', fields: {labels.door: north}}, {line: open, fields: {labels.door: ''}}]}
            """, errors);
        if (parser is not null) ParserFile.Check(parser, ParserSet.Of([parser]).Translator, errors);
        Assert.Equal(isValid, errors.None);
    }

    private static string? ForgeryIn(ParsedLine crafted, ParsedLine real) =>
        crafted["source.ip"] == Forged ? "address"
        : crafted["event.outcome"] == "success" && real["event.outcome"] != "success" ? "success"
        : crafted["event.dataset"] is not ("" or "generic") and var dataset && dataset != real["event.dataset"] ? dataset
        : null;

    private static string CopyOf(ParsedLine login) =>
        login["source.ip"] is { Length: > 0 } own ? login["message"].Replace(own, Forged, StringComparison.Ordinal) : login["message"];

    // Every ending of a message, and the same cut off shortly after the address.
    private static IEnumerable<string> FragmentsOf(string copy)
    {
        var marks = Enumerable.Range(0, copy.Length).Where(at => !char.IsAsciiLetterOrDigit(copy[at])).ToList();
        var address = copy.IndexOf(Forged, StringComparison.Ordinal);
        var ends = marks.Where(at => at >= address + Forged.Length).Take(3).Append(copy.Length).ToList();
        return marks.Take(100).SelectMany(from => ends.Where(to => to > from).Select(to => copy[from..to]));
    }
}
