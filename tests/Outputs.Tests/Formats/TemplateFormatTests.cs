using System.Buffers;
using System.Text;
using System.Text.Json;
using System.Xml.Linq;
using Massif.Configuration;
using Massif.Events;
using Massif.Outputs.Formats;
using Massif.Outputs.Formats.Templates;

namespace Massif.Outputs.Tests.Formats;

public sealed class TemplateFormatTests
{
    private const string Hostile = "a\"b\\c,d|e=f <g>&'h'\r\nnext\ttab \u001b[2J \u0085 \u2028 {{event.id}};=1 \u00e9";
    private const string ToFile = "kind: file, path: /var/log/massif/x";

    private const string CefStart = "CEF:0|Massif|Massif|{{observer.version}}|";
    private const string CefPairs =
        "|{{log.syslog.severity.code|cef_severity}}|cs1={{event.id}} cs1Label=massifId rt={{@timestamp|epoch_ms}}";

    private const string CefClass =
        "{{if event.action}}{{event.action|cef_header}}{{else}}event{{end}}{{if event.outcome}}_{{event.outcome}}{{end}}";

    private const string CefEvent = CefStart + CefClass + "|" + CefClass + CefPairs + """
         deviceCustomDate1={{event.created|epoch_ms}} deviceCustomDate1Label=massifArrival
        {{if massif.count != 1}} cnt={{massif.count}}{{end}}
        {{if massif.time.raw}} end={{@timestamp|epoch_ms}}{{end}}
        {{if event.category}} cat={{event.category}}{{end}}
        {{if event.outcome}} outcome={{event.outcome}}{{end}}
        {{if host.name}} dvchost={{host.name}}{{end}}
        {{if process.name}} deviceProcessName={{process.name}}{{end}}
        {{if network.protocol}} app={{network.protocol}}{{end}}
        {{if source.ip|ipv4}} src={{source.ip}}{{end}}
        {{if source.ip|ipv6}} c6a2={{source.ip}} c6a2Label=Source IPv6 Address{{end}}
        {{if source.port}} spt={{source.port}}{{end}}
        {{if user.name}} duser={{user.name}}{{end}}
        {{if massif.pipeline_tags}} cs2={{massif.pipeline_tags}} cs2Label=tags{{end}}
        {{if message}} msg={{message}}{{end}}
        """;

    public static TheoryData<string> Escapings => [.. TemplateEscaping.All.Select(escaping => escaping.Name)];

    [Fact]
    public void A_template_reproduces_cef_for_events()
    {
        string[] lines =
        [
            Samples.FailedLogin,
            Samples.FailedLogin.Replace("203.0.113.7", "2001:db8::7", StringComparison.Ordinal),
            "<38>Nov 20 12:00:01 h sshd[4]: Failed password for a|b\\c=d from 203.0.113.7 port 1 ssh2",
            $"<13>Nov 20 12:00:01 h app: {Hostile}",
            "no header",
        ];
        Assert.Equal(Samples.Format(new CefFormat(), lines).ToArray(), Samples.Format(Create(CefEvent, "cef"), lines).ToArray());
    }

    [Fact]
    public void Templates_reproduce_cef_for_the_other_records()
    {
        const string Alarm = " cnt={{massif.alarm.count}} start={{event.start|epoch_ms}} end={{event.end|epoch_ms}} cat=alarm";
        AssertCef("{{rule.id}}|{{rule.name|cef_header}}", Alarm + " src={{source.ip}}", (format, to) => format.Write(to, Samples.Alarm()));
        AssertCef(
            "change|{{massif.change.kind}} changed", " cat=configuration suser={{user.name}}",
            (format, to) => format.Write(to, Samples.Change));
        AssertCef("fault|a node is faulty", "", (format, to) => format.Write(to, Samples.Fault));
        AssertCef("gap|entries are missing", "", (format, to) => format.Write(to, Samples.Gap));

        static void AssertCef(string header, string pairs, Action<IOutputFormat, IBufferWriter<byte>> write) => Assert.Equal(
            Samples.Text(to => write(new CefFormat(), to)),
            Samples.Text(to => write(Create(CefStart + header + CefPairs + pairs + " msg={{massif.summary}}", "cef"), to)));
    }

    [Theory]
    [MemberData(nameof(Escapings))]
    public void A_value_cannot_add_a_line(string escaping)
    {
        byte[] line = [.. Encoding.UTF8.GetBytes($"<13>Nov 20 12:00:01 h app: {Hostile}\0\v\f\u2029"), 0xFF];
        var record = Assert.Single(Samples.Records(Create("[{{message}},{{event.original}}]", escaping), [line]));
        var text = new UTF8Encoding(false, throwOnInvalidBytes: true).GetString(record.Bytes.Span);
        Assert.Contains("next", text, StringComparison.Ordinal);
        Assert.DoesNotContain(text, c => c is '\u2028' or '\u2029' || (char.IsControl(c) && c != '\t'));
    }

    [Fact]
    public void Json_values_come_back_unchanged_inside_and_outside_strings()
    {
        const string Template = """{"a":{"in":"\"{{message}}\""},"out":{{message}},"n":{{@timestamp|epoch}},"none":{{source.ip}}}""";
        var json = JsonElement.Parse(Render(Template, "json", Hostile));
        Assert.Equal($"\"{Hostile}\"", json.GetProperty("a").GetProperty("in").GetString());
        Assert.Equal(Hostile, json.GetProperty("out").GetString());
        Assert.Equal(1_795_176_001, json.GetProperty("n").GetInt64());
        Assert.Equal(JsonValueKind.Null, json.GetProperty("none").ValueKind);
    }

    [Fact]
    public void Other_escapings_keep_a_value_in_its_place()
    {
        const string Text = "=a\"<b>&'c',\\\nd";
        var xml = XElement.Parse(Render("<e a='{{message}}'>{{message}}</e>", "xml", Text));
        Assert.Equal((Text, Text), (xml.Value, xml.Attribute("a")!.Value));
        Assert.Equal("h,\"'=a\"\"<b>&'c',\\\\u000ad\",", Render("{{host.name}},{{message}},{{user.name}}", "csv", Text));
        Assert.Equal("m=\"=a\\\"<b>&'c',\\\\\\nd\"", Render("m=\"{{message}}\"", "quoted", Text));
    }

    [Fact]
    public void Labels_tags_and_comparisons_are_available()
    {
        var (draft, encoded) = (new EventDraft(), new EncodedEvent());
        draft.Reset("line"u8);
        draft.AddTag(EventWord.Of("dmz"));
        draft.AddAttribute("zone"u8, "a b"u8);
        draft.AddAttribute("orchestrator.namespace"u8, "shop"u8);
        encoded.Set(draft);
        Assert.Equal("shop", Samples.Text(to => Create("{{orchestrator.namespace}}", "text").Write(to, encoded.View, new("e", 7, 1, 0))));
        var format = Create("{{tags}} {{labels.zone}} {{if labels.zone == \"a b\"}}yes{{end}}{{if labels.other != x}}!{{end}}", "text");
        Assert.Equal("dmz a b yes!", Samples.Text(to => format.Write(to, encoded.View, new("edge1", 7, 1, 0))));
    }

    [Theory]
    [InlineData("{{sorce.ip}}", "text", "sorce.ip")]
    [InlineData("{{message|upper}}", "text", "upper")]
    [InlineData("{{message|epoch}}", "text", "epoch")]
    [InlineData("{{message", "text", "}}")]
    [InlineData("{{if message}}a", "text", "{{end}}")]
    [InlineData("{{if message}}a{{else}}b{{else}}c{{end}}", "text", "{{end}}")]
    [InlineData("a{{end}}", "text", "{{if}}")]
    [InlineData("{{if message = a}}{{end}}", "text", "message = a")]
    [InlineData("a\u001bb", "text", "control")]
    [InlineData("{\"a\":{{message|text}}}", "json", "message|text")]
    [InlineData("{\"a\":{{if message}}\"{{end}}{{message}}\"}", "json", "quotes")]
    [InlineData("{\"a\":1{{if source.ip}},{{end}}}", "json", "{\"a\":1,}")]
    public void An_invalid_template_is_an_error_that_names_the_cause(string template, string escaping, string cause)
    {
        var error = Assert.Single(Definitions.Check($"{ToFile}, escape: {escaping}, template: {YamlText.Quoted(template)}").Errors);
        Assert.EndsWith("to.template", error.Key, StringComparison.Ordinal);
        Assert.Contains(cause, error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "template", "to.template")]
    [InlineData(", template: x", "cef", "to.template")]
    [InlineData(", template: x, escape: html", "template", "to.escape")]
    public void The_settings_must_fit_the_format(string settings, string format, string key) =>
        Assert.EndsWith(key, Assert.Single(Definitions.Check(ToFile + settings, format).Errors).Key, StringComparison.Ordinal);

    [Theory]
    [InlineData("template")]
    [InlineData(null)]
    public void A_definition_selects_its_template(string? format)
    {
        var (output, errors) = Definitions.Check(ToFile + ", template: '{{user.name}} from {{source.ip}}'", format);
        Assert.Empty(errors);
        Assert.Equal("root from 203.0.113.7", Samples.Format(OutputSettings.Of(output).Format, Samples.FailedLogin)[0]);
    }

    private static TemplateFormat Create(string template, string escaping) => new(template, TemplateEscaping.Find(escaping)!);

    private static string Render(string template, string escaping, string message) =>
        Samples.Format(Create(template, escaping), $"<13>Nov 20 12:00:01 h app: {message}")[0];
}
