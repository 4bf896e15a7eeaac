using System.Text;
using System.Text.Json;
using Massif.Events;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.Cli.Tests;

/// <summary>The commands for the parsers of an edge.</summary>
public sealed class GetCommandTests
{
    private const string Request = "1.2.3.4 - - [10/Oct/2025:13:55:36 -0700] \"GET /a?x=1 HTTP/1.1\" 200 2326 \"-\" \"curl/8\"";
    private const string Login = "Failed password for root from 203.0.113.7 port 5 ssh2";

    [Theory]
    [InlineData("nginx.access", Request)]
    [InlineData("sshd", Login)]
    public async Task The_chosen_parser_reads_lines_that_name_no_application(string parser, string message)
    {
        var events = await TestAsync([message, $"<13>Oct 10 13:55:36 web-1 other[7]: {message}"], "--parser", parser);

        Assert.Equal([parser, "generic"], Texts(events, "event.dataset"));
        Assert.False(events[0].TryGetProperty("process.name", out _));
    }

    [Fact]
    public async Task The_own_log_of_a_program_has_its_parsers_and_no_headers()
    {
        var events = await TestAsync([Request, $"<38>Oct 10 13:55:36 web-1 sshd[7]: {Login}"], "--app", "nginx");

        Assert.Equal(["nginx.access", "generic"], Texts(events, "event.dataset"));
        Assert.Equal(["nginx.access", "raw"], Texts(events, "massif.parser.name"));
        Assert.Equal(["nginx", "nginx"], Texts(events, "process.name"));
    }

    [Fact]
    public async Task Every_object_has_tags_and_the_name_of_a_parser()
    {
        const string Header = "<38>1 2025-10-10T10:00:00Z web-1 sshd - - - ";
        var events = await TestAsync([Header + Login, Header + "hello", "", "<13>Oct 10 13:55:36 web-1 shop: hello", "hello"]);

        Assert.Equal(["sshd", "rfc5424", "rfc3164", "raw"], Texts(events, "massif.parser.name"));
        Assert.Equal([true, true, false, false], events.Select(one => one.GetProperty("tags").GetArrayLength() == 0));
    }

    [Fact]
    public void Each_line_is_one_event_also_if_it_begins_like_a_counted_frame_or_is_too_long()
    {
        var lines = Print($"20 <b>first line\r\nsecond line\n\n{new string('x', 1 << 20)}\nlast", "shop", json: true);
        var events = lines.Select(line => JsonSerializer.Deserialize<JsonElement>(line)).ToList();

        Assert.Equal(["20 <b>first line", "second line", new('x', EventDraft.RawBytesMax), "last"], Texts(events, "event.original"));
        Assert.Equal([false, false, true, false], lines.Select(line => line.Contains("\"truncated\"", StringComparison.Ordinal)));
    }

    [Fact]
    public void The_plain_form_has_what_a_parser_has_found_or_says_that_there_is_nothing()
    {
        var lines = Print($"<38>Oct 10 13:55:36 web-1 sshd[7]: {Login}\n<13>Oct 10 13:55:36 web-1 shop[8]: hello\n", "", json: false);

        Assert.Matches("^sshd .* source.ip=203.0.113.7 ", lines[0]);
        Assert.Matches("^generic +nothing recognized: hello$", lines[1]);
    }

    [Fact]
    public async Task The_list_has_the_parsers_in_code_too()
    {
        var table = (await InProcess.RunAsync("get", "parsers")).Output;
        Assert.Matches(@"(?m)^json +\d+ +generic +any +\(code\)", table);
        Assert.Matches(@"(?m)^pam +\d+ +pam +any +\d+", table);
        var lines = (await InProcess.RunAsync("get", "parsers", "--json")).Output.TrimEnd('\n').Split('\n');
        Assert.Equal(
            ParserSet.Standard.Names,
            lines.Select(line => JsonSerializer.Deserialize<JsonElement>(line).GetProperty("parser").GetString()));
    }

    [Fact]
    public async Task An_example_without_fields_is_refused_and_an_entry_without_example_gets_a_warning()
    {
        const string Text = """
            parser: door
            version: 1
            dataset: door
            applications: [doord]
            messages:
              - text: ['open <user.name>', 'opened <user.name>']
              - text: 'open alice'
            examples:
              - line: '<13>Dec  1 10:00:00 gate doord[7]: open alice'
                fields:
            """;
        using var directory = new TemporaryDirectory();
        var file = directory.Write("door.yaml", Text + " {}");
        var refusal = $"{file}:10: examples[0].fields: is empty, so the example checks nothing (allowed: at least one field)\n";
        var refused = await InProcess.RunAsync("check-config", file);
        Assert.Equal(2, refused.Code);
        Assert.StartsWith(refusal, refused.Error, StringComparison.Ordinal);

        directory.Write("door.yaml", Text + " {user.name: alice}");
        var warning = $"{file}:7: messages: warning: no example covers this entry\n";
        Assert.Equal((0, $"{file}: OK\n", warning), await InProcess.RunAsync("check-config", file));
        var listed = await InProcess.RunAsync("get", "parsers", "--parsers", directory.Path);
        Assert.Equal((0, warning), (listed.Code, listed.Error));
    }

    private static string[] Print(string text, string app, bool json)
    {
        using var input = new MemoryStream(Encoding.UTF8.GetBytes(text));
        using var output = new StringWriter();
        LineTest.Run(input, ParserSet.Standard.Translator, new(app), output, json);
        return output.ToString().TrimEnd('\n').Split('\n');
    }

    private static IEnumerable<string> Texts(List<JsonElement> events, string field) =>
        events.Select(one => one.GetProperty(field).GetString()!);

    private static async Task<List<JsonElement>> TestAsync(string[] lines, params string[] options)
    {
        var result = await InProcess.PipeAsync(string.Join('\n', lines) + "\n", ["get", "test", "--json", .. options]);
        Assert.Equal((0, ""), (result.Code, result.Error));
        return [.. result.Output.TrimEnd('\n').Split('\n').Select(line => JsonSerializer.Deserialize<JsonElement>(line))];
    }
}
