using System.Net;
using System.Text;
using Massif.Configuration;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Recognition;
using Massif.Get.Records;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Settings;
using Massif.Mis.Edge.Tests.Agent;

namespace Massif.Mis.Edge.Tests.Inputs;

/// <summary>Timestamps without a zone are read in the zone of their input or sender.</summary>
public sealed class TimeZoneTests
{
    private const string Zones =
        "default_timezone: Europe/Berlin, timezones: {192.0.2.0/24: America/New_York, 192.0.2.7: Asia/Kolkata, '2001:db8::/32': UTC, " +
        "'*.jp.example': Asia/Tokyo, fw.jp.example: '-03:00'}";

    [Theory]
    [InlineData("198.51.100.1", "2023-01-15T12:00:00 web", "2023-01-15T11:00")]
    [InlineData("198.51.100.1", "2023-07-15T12:00:00 web", "2023-07-15T10:00")]
    [InlineData("198.51.100.1", "2023-07-15T12:00:00+05:00 web", "2023-07-15T07:00")]
    [InlineData("198.51.100.1", "2023-03-26T02:30:00 web", "2023-03-26T01:30")]
    [InlineData("198.51.100.1", "2023-03-26T03:00:00 web", "2023-03-26T01:00")]
    [InlineData("198.51.100.1", "2023-10-29T02:30:00 web", "2023-10-29T00:30")]
    [InlineData("198.51.100.1", "2023-10-29T03:00:00 web", "2023-10-29T02:00")]
    [InlineData("192.0.2.1", "2023-07-15T12:00:00 web", "2023-07-15T16:00")]
    [InlineData("192.0.2.7", "2023-07-15T12:00:00 web", "2023-07-15T06:30")]
    [InlineData("2001:db8::1", "2023-07-15T12:00:00 web", "2023-07-15T12:00")]
    [InlineData("192.0.2.7", "2023-07-15T12:00:00 DB.jp.example", "2023-07-15T03:00")]
    [InlineData("192.0.2.7", "2023-07-15T12:00:00 fw.jp.example", "2023-07-15T15:00")]
    public void An_edge_and_an_agent_choose_the_same_zone(string sender, string header, string expected)
    {
        var (peer, line) = (new IPEndPoint(IPAddress.Parse(sender), 514), $"<13>{header} app: about fw.jp.example");
        Assert.Equal(expected, TimeOf(line, ContextOf(peer)));

        using var both = new AgentAndEdge(inputs: $"syslog: [{{name: devices, protocol: udp, address: '127.0.0.1:514', {Zones}}}]");
        both.Take(new(EdgeInputKind.Datagram, Bytes: Encoding.UTF8.GetBytes(line), Peer: peer));
        var one = both.Deliver().Single(one => one.GetProperty("event.dataset").GetString() != "massif");
        Assert.Equal(expected, one.GetProperty("@timestamp").GetString()![..16]);
    }

    [Theory]
    [InlineData("default_timezone: Asia/Shanghai", "2023-07-15 12:00:00.123 CST [7]: x", "04:00")]
    [InlineData("default_timezone: '+08:00'", "<13>Jul 15 12:00:00 CST 2023 web app: x", "04:00")]
    [InlineData("default_timezone: America/Chicago, timezones: {web: Asia/Taipei}", "<13>Jul 15 2023 12:00:00 CST web app: x", "04:00")]
    [InlineData("default_timezone: America/New_York", "2023-01-15 12:00:00 CST [7]: x", "18:00")]
    [InlineData("default_timezone: America/Havana", "2023-01-15 12:00:00 CST [7]: x", "17:00")]
    [InlineData("default_timezone: Asia/Shanghai", "2023-01-15 12:00:00 PST [7]: x", "20:00")]
    [InlineData("default_timezone: Asia/Shanghai", "2023-07-15 12:00:00 MDT [7]: x", "18:00")]
    [InlineData("default_timezone: Asia/Dhaka", "2023-07-15 12:00:00 BST [7]: x", "06:00")]
    [InlineData("default_timezone: Europe/Berlin", "2023-07-15 12:00:00 BST [7]: x", "11:00")]
    [InlineData("default_timezone: Asia/Kolkata", "2023-07-15 12:00:00 IST [7]: x", "06:30")]
    [InlineData("default_timezone: Europe/Dublin", "2023-07-15 12:00:00 IST [7]: x", "11:00")]
    [InlineData("default_timezone: Asia/Jerusalem", "2023-01-15 12:00:00 IST [7]: x", "10:00")]
    public void An_ambiguous_abbreviation_has_its_meaning_in_the_configured_zone(string zones, string line, string expected) =>
        Assert.Equal(expected, TimeOf(line, ContextOf(null, zones))[11..]);

    [Theory]
    [InlineData("2023-10-29T00:30:02Z")]
    [InlineData("2023-10-29T01:30:02Z")]
    public void In_the_repeated_hour_a_live_message_is_from_the_time_of_its_receipt(string received)
    {
        Assert.True(Rfc3339.TryParse(received, out var now));
        Assert.Equal(received[..16], TimeOf("<13>Oct 29 02:30:00 web app: x", ContextOf(null) with { ReceivedWallNanoseconds = now }));
    }

    [Fact]
    public void In_the_repeated_hour_a_log_follows_its_previous_line()
    {
        var context = new ReceiveContext { Zones = new(TimeZones.Find("Europe/Berlin")) { IsSequential = true } };
        string[] times = ["01:50", "02:40", "02:20", "02:50", "03:10"];
        Assert.Equal(
            ["23:50", "00:40", "01:20", "01:50", "02:10"], times.Select(time => TimeOf($"2023-10-29T{time}:00 web app: x", context)[11..]));
    }

    [Theory]
    [InlineData("", "2023-07-15T03:00")]
    [InlineData(" offset=\"120\"", "2023-07-15T10:00")]
    [InlineData(" offset=\"120\" zone=\"Mars/Olympus\"", "2023-07-15T10:00")]
    public void The_zones_of_senders_at_the_edge_apply_to_an_agent_without_its_own(string parameters, string expected)
    {
        var message = $"<13>1 - - - - - [agent@32473 header=\"yes\"{parameters}] 2023-07-15T12:00:00 db.jp.example app: x";
        Assert.True(AgentMessage.TryRead(Encoding.UTF8.GetBytes(message), out var text, out var known));
        Assert.Equal(expected, TimeOf(Encoding.UTF8.GetString(text), known.ContextAt(ContextOf(null))));
    }

    [Theory]
    [InlineData("default_timezone: Europe/Berlim", "default_timezone")]
    [InlineData("default_timezone: Europe/../UTC", "default_timezone")]
    [InlineData("default_timezone: '+14:01'", "default_timezone")]
    [InlineData("timezones: {web: CET}", "timezones.web")]
    [InlineData("timezones: {192.0.2.0/33: UTC}", "timezones.192.0.2.0/33")]
    [InlineData("timezones: {192.0.2.300: UTC}", "timezones.192.0.2.300")]
    public void A_wrong_zone_or_sender_is_an_error(string setting, string key)
    {
        var errors = new ConfigErrors();
        MessageOptions.Read(YamlDocument.Parse("node.yaml", setting, errors)!);
        Assert.Equal(key, Assert.Single(errors.Items).Key);
    }

    private static ReceiveContext ContextOf(IPEndPoint? peer, string zones = Zones)
    {
        var messages = MessageOptions.Read(YamlDocument.Parse("node.yaml", $"{{{zones}}}", new())!);
        return new InputState(new StandardInputOptions("in") { Messages = messages }, 0, new()).ContextOf(peer);
    }

    private static string TimeOf(string line, ReceiveContext context)
    {
        var draft = new EventDraft();
        EventTranslator.Standard.Translate(Encoding.UTF8.GetBytes(line), context, draft);
        return Rfc3339.ToString(draft.Time!.Value)[..16];
    }
}
