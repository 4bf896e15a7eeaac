using Massif.Configuration;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.Mis.Edge.Tests.Parsers;

public sealed class ParserFileTests
{
    private const string Good = """
        parser: door
        version: 2
        dataset: door.badge
        applications: [doord]
        tables:
          verdict:
            open: {event.outcome: success, event.action: door_opened}
            '*': {event.outcome: failure}
        messages:
          - text: '<table verdict> <user.name> at <source.ip>:<source.port> after <labels.tries> tries'
            set: {event.category: authentication}
        examples:
          - line: '<13>Dec  1 10:00:00 gate doord[7]: open alice at 10.0.0.1:99 after 2 tries'
            fields: {event.outcome: success, event.action: door_opened, user.name: alice, source.ip: 10.0.0.1, labels.tries: '2'}
        """;

    public static TheoryData<string> Files { get; } = [.. ParserSet.Standard.Files.Select(file => file.File)];

    [Theory]
    [MemberData(nameof(Files))]
    public void The_examples_of_each_parser_of_the_program_are_right(string file)
    {
        var errors = new ConfigErrors();
        var parser = ParserSet.Standard.Files.Single(one => one.File == file);
        ParserFile.Check(parser, ParserSet.Standard.Translator, errors);
        Assert.Empty(errors.Items);
        Assert.Empty(UnreachedMessages.Of(parser));
        Assert.Empty(parser.Warnings);
    }

    [Theory]
    [InlineData("sets", "set")]
    [InlineData("comment", null)]
    public void An_unknown_key_in_a_message_is_a_warning(string key, string? suggestion)
    {
        var errors = new ConfigErrors();
        var parser = ParserFile.Parse("door.yaml", Good.Replace(" set:", $" {key}:", StringComparison.Ordinal), errors);
        Assert.Empty(errors.Items);
        var warning = Assert.Single(parser!.Warnings);
        Assert.Equal((11, $"messages[0].{key}", suggestion), (warning.Line, warning.Key, warning.Suggestion));
    }

    [Fact]
    public void The_examples_of_shipped_parsers_run_with_the_parsers_of_a_set()
    {
        var cron = ParserSet.Standard.Files.Single(one => one.File == "parsers/cron.yaml");
        Assert.Empty(ShippedExamples.FailuresIn(ParserSet.Of([cron])));
        var greedy = ParserFile.Parse("all.yaml", """
            {parser: all, version: 1, dataset: all, applications: [CRON, cron, crond, CROND], messages: [{text: <event.reason>}],
             examples: [{line: x, fields: {event.reason: y}}]}
            """, new());
        Assert.Equal([cron.File], ShippedExamples.FailuresIn(ParserSet.Of([greedy!, cron])).Select(error => error.File).Distinct());
    }

    [Fact]
    public void A_file_describes_a_parser()
    {
        var errors = new ConfigErrors();
        var parser = ParserFile.Parse("door.yaml", Good, errors);
        Assert.Empty(errors.Items);
        ParserFile.Check(parser!, ParserSet.Of([parser!]).Translator, errors);
        Assert.Empty(errors.Items);
    }

    [Theory]
    [InlineData("198.51.100.200:4432", "source.ip: 198.51.100.200, source.port: 4432, source.domain: ''")]
    [InlineData("[2001:db8::1]:4432", "source.ip: '2001:db8::1', source.port: 4432")]
    [InlineData("2001:db8::1:4432", "source.ip: '2001:db8::1:4432', source.port: ''")]
    [InlineData("web-1.example:4432", "source.ip: '', source.port: 4432, source.domain: web-1.example")]
    [InlineData("198.51.100.200:x", "source.ip: '', source.port: ''")]
    [InlineData("198.51.100.200:99999", "source.ip: '', source.port: ''")]
    public void The_address_in_a_pair_may_have_a_port(string address, string fields)
    {
        var errors = new ConfigErrors();
        var parser = ParserFile.Parse(
            "go.yaml",
            $$"""
            parser: go
            version: 1
            dataset: go
            applications: [shop]
            messages:
              - pairs: json
                fields: {remote_addr: source.ip}
            examples:
              - line: '<13>Dec  1 10:00:00 web shop: {"remote_addr":"{{address}}"}'
                fields: { {{fields}} }
            """,
            errors);
        Assert.Empty(errors.Items);
        ParserFile.Check(parser!, ParserSet.Of([parser!]).Translator, errors);
        Assert.Empty(errors.Items);
    }

    [Fact]
    public void An_example_that_fails_is_reported_with_its_line_and_the_difference()
    {
        var errors = new ConfigErrors();
        var parser = ParserFile.Parse("door.yaml", Good.Replace("user.name: alice", "user.name: bob", StringComparison.Ordinal), errors);
        ParserFile.Check(parser!, ParserSet.Of([parser!]).Translator, errors);
        Assert.Equal("door.yaml:13: examples: user.name is \"alice\", expected \"bob\"", Assert.Single(errors.Items).ToString());
    }

    [Fact]
    public void All_errors_of_a_file_are_reported_together()
    {
        const string Bad = """
            parser: Door
            version: 0
            dataset: door
            colour: green
            messages:
              - text: 'a <user.nam> b'
              - text: 'a <user.name><source.ip>'
              - text: 'a <user.name'
              - pairs: toml
                fields: {a: source.ip}
              - text: '<@timestamp>'
                set: {event.category: doors, event.outcome: good}
            examples:
              - line: x
                fields: {user.nam: x}
            """;
        var errors = new ConfigErrors();
        Assert.Null(ParserFile.Parse("door.yaml", Bad, errors));
        Assert.Equal([1, 2, 4, 6, 7, 8, 9, 11, 12, 12, 15], errors.Items.Select(error => error.Line));
    }
}
