using System.Buffers;
using System.Text.Json;
using Massif.Cep;
using Massif.Events;
using Massif.Outputs.Formats;

namespace Massif.Outputs.Tests.Formats;

public sealed class EcsFormatTests
{
    private readonly EcsFormat _format = new();

    [Fact]
    public void An_event_has_its_id_and_its_fields()
    {
        var json = JsonElement.Parse(Assert.Single(Samples.Format(_format, Samples.FailedLogin)));
        Assert.Equal("edge1/7/1/0", json.GetProperty("event.id").GetString());
        Assert.Equal("203.0.113.7", json.GetProperty("source.ip").GetString());
    }

    [Fact]
    public void Pod_and_GeoIP_labels_of_the_right_type_also_get_their_ECS_names()
    {
        var (draft, encoded, output) = (new EventDraft(), new EncodedEvent(), new ArrayBufferWriter<byte>());
        draft.Reset("line"u8);
        draft.AddAttribute("source_city"u8, "\"Malmö\""u8);
        draft.AddAttribute("source_asn"u8, "text"u8);
        draft.AddAttribute("destination_asn"u8, 64_500);
        draft.AddAttribute("orchestrator.resource.label"u8, "[\"a:b\",\"c:d\"]"u8);
        encoded.Set(draft);
        _format.Write(output, encoded.View, new("edge1", 1, 1, 0));
        var json = JsonElement.Parse(output.WrittenSpan);
        Assert.Equal("\"Malmö\"", json.GetProperty("source.geo.city_name").GetString());
        Assert.Equal(64_500, json.GetProperty("destination.as.number").GetInt32());
        Assert.Equal(64_500, json.GetProperty("labels.destination_asn").GetInt32());
        Assert.Equal("c:d", json.GetProperty("orchestrator.resource.label")[1].GetString());
        Assert.False(json.TryGetProperty("source.as.number", out _));
    }

    [Fact]
    public void Alarms_changes_and_gaps_have_ids_and_say_what_happened()
    {
        Assert.Equal(("alert", "Many failed logins | from one address"), Read(to => _format.Write(to, Samples.Alarm())));
        Assert.Equal(("event", "rules: ssh-bruteforce"), Read(to => _format.Write(to, Samples.Change)));
        Assert.StartsWith("entries 17 to 42", Read(to => _format.Write(to, Samples.Gap)).Message, StringComparison.Ordinal);
    }

    [Fact]
    public void An_alarm_has_its_address_user_host_and_severity_at_the_top_level()
    {
        var json = Parse(Samples.Alarm(key: ["source.ip", "user.name", "log.syslog.hostname", "process.name"]));
        Assert.Equal("203.0.113.7", json.GetProperty("source.ip").GetString());
        Assert.Equal(("root", "host1"), (json.GetProperty("user.name").GetString(), json.GetProperty("host.name").GetString()));
        Assert.Equal(73, json.GetProperty("event.severity").GetInt32());
        Assert.Equal("root", json.GetProperty("massif.alarm").GetProperty("key").GetProperty("user.name").GetString());
        Assert.False(json.TryGetProperty("destination.ip", out _));
        Assert.False(json.TryGetProperty("threat.framework", out _));
    }

    [Fact]
    public void Techniques_and_subtechniques_are_separate_arrays()
    {
        var json = Parse(Alarm.Of(BuiltInRule.NodeDown, "edge1", Samples.Received));
        Assert.Equal("MITRE ATT&CK", json.GetProperty("threat.framework").GetString());
        Assert.Equal("""["T1562","T1685"]""", json.GetProperty("threat.technique.id").GetRawText());
        Assert.Equal("""["T1562.006"]""", json.GetProperty("threat.technique.subtechnique.id").GetRawText());
    }

    [Fact]
    public void An_alarm_has_the_techniques_of_its_rule()
    {
        var rules = RuleSet.Of(new RuleDefinition
        {
            Id = "ssh-bruteforce",
            Version = 1,
            Title = "Guessing",
            Where = "event.outcome == failure",
            Key = ["source.ip"],
            Attack = ["T1110.001", "T1110.003", "T1078", "T1070.001"], // The last one is revoked.
        });
        var json = Parse(Alarm.Read(Samples.Alarm().WithAttack(rules).ToBytes(isDescribed: true)));
        Assert.Equal("""["T1110","T1078","T1070","T1685"]""", json.GetProperty("threat.technique.id").GetRawText());
        Assert.Equal(
            """["T1110.001","T1110.003","T1070.001","T1685.005"]""", json.GetProperty("threat.technique.subtechnique.id").GetRawText());
        Assert.Equal(5, json.GetProperty("massif.alarm").GetProperty("events").GetArrayLength());
    }

    private JsonElement Parse(Alarm alarm) => JsonElement.Parse(Samples.Text(to => _format.Write(to, alarm)));

    private static (string? Kind, string? Message) Read(Action<IBufferWriter<byte>> write)
    {
        var bytes = new ArrayBufferWriter<byte>();
        write(bytes);
        var json = JsonElement.Parse(bytes.WrittenSpan);
        Assert.NotEqual("", json.GetProperty("event.id").GetString());
        return (json.GetProperty("event.kind").GetString(), json.GetProperty("message").GetString());
    }
}
