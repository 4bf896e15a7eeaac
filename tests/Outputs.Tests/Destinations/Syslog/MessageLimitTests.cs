using System.Text;
using System.Text.Json;
using Massif.Contracts;
using Massif.Domain;
using Massif.Outputs.Destinations.Syslog;
using Microsoft.Extensions.Logging.Abstractions;

namespace Massif.Outputs.Tests.Destinations.Syslog;

public sealed class MessageLimitTests
{
    private static readonly string Text = string.Concat(Enumerable.Repeat("query part ", 360)) + "END";
    private static readonly string Hostile = string.Concat(Enumerable.Repeat("\"\\=\U0001F600\u00e4 ", 3_000));

    [Fact]
    public void A_line_of_4_KB_keeps_its_whole_message_and_loses_the_repetition()
    {
        var (sent, result) = Apply("ecs", "rfc5424", Text);
        Assert.Equal((1, 0), (result.Shortened, result.Refused.Count));
        Assert.Equal(Text, JsonIn(sent!).GetProperty("message").GetString());
        Assert.EndsWith(" [cut]", JsonIn(sent!).GetProperty("event.original").GetString(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ecs", "rfc5424")]
    [InlineData("ecs", "rfc3164")]
    [InlineData("ecs", "none")]
    [InlineData("ocsf", "rfc5424")]
    [InlineData("otel", "rfc5424")]
    [InlineData("idmefv2", "rfc5424")]
    public void Json_stays_valid(string format, string header)
    {
        var (sent, result) = Apply(format, header, Hostile);
        Assert.Equal((1, JsonValueKind.Object), (result.Shortened, JsonIn(sent!).ValueKind));
    }

    [Fact]
    public void A_raw_line_of_json_stays_valid()
    {
        var (sent, _) = Apply("raw", "rfc5424", JsonSerializer.Serialize(new { ids = Enumerable.Range(0, 5_000), last = "kept" }));
        Assert.Equal("kept", JsonIn(sent!).GetProperty("last").GetString());
    }

    [Theory]
    [InlineData("cef")]
    [InlineData("leef")]
    [InlineData("raw")]
    public void A_text_is_cut_outside_its_escape_sequences(string format)
    {
        var (sent, result) = Apply(format, "rfc5424", "x" + new string('\\', 9_000));
        Assert.EndsWith("x [cut]", sent, StringComparison.Ordinal);
        Assert.Equal(1, result.Shortened);
    }

    [Theory]
    [InlineData("idmef", "")]
    [InlineData("template", ", template: '{{message}},end'")]
    public void What_a_cut_would_break_is_rejected(string format, string more)
    {
        var (sent, result) = Apply(format, "rfc5424" + more, Hostile);
        Assert.Equal((null, 0, 1), (sent, result.Shortened, result.Refused.Count));
    }

    private static JsonElement JsonIn(string message) => JsonElement.Parse(message[message.IndexOf('{', StringComparison.Ordinal)..]);

    private static (string? Sent, WriteResult Result) Apply(string formatName, string header, string text)
    {
        var yaml = $"outputs:\n  - {{name: siem, gateway: g, format: {formatName}, to: {{kind: syslog, host: h, header: {header}}}}}\n";
        var (options, format) = OutputSettings.Of(OutputList.Parse("outputs", yaml, new())!.Outputs[0]);
        var limit = new MessageLimit(
            (SyslogDestinationOptions)options, new("siem", DomainTenant.Default, "", TimeProvider.System, NullLogger.Instance));
        var (fitting, result) = limit.Apply(Samples.Records(format, $"<14>1 - web-1 shop - - - {text}"));
        Assert.All(fitting, record => Assert.InRange(record.Bytes.Length, 1, 8_000));
        return (fitting is [var only] ? Encoding.UTF8.GetString(only.Bytes.Span) : null, result);
    }
}
