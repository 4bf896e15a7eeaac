using System.Text.Json;
using Massif.Outputs.Formats;

namespace Massif.Outputs.Tests.Formats;

public sealed class OtelFormatTests
{
    private readonly OtelFormat _format = new();

    [Fact]
    public void An_event_is_a_log_record_with_64_bit_numbers_as_strings()
    {
        var json = JsonElement.Parse(Samples.Format(_format, Samples.FailedLogin)[0]);
        Assert.Equal("1795176001000000000", json.GetProperty("timeUnixNano").GetString());
        Assert.Equal("1795177800000000000", json.GetProperty("observedTimeUnixNano").GetString());
        Assert.Equal(9, json.GetProperty("severityNumber").GetInt32()); // INFO.
        Assert.StartsWith("Failed password", json.GetProperty("body").GetProperty("stringValue").GetString(), StringComparison.Ordinal);

        var attributes = json.GetProperty("attributes").EnumerateArray()
            .ToDictionary(one => one.GetProperty("key").GetString()!, one => one.GetProperty("value")); // Each key once.
        Assert.Equal("edge1/7/1/0", attributes["log.record.uid"].GetProperty("stringValue").GetString());
        Assert.Equal("51022", attributes["source.port"].GetProperty("intValue").GetString());
        Assert.Equal("203.0.113.7", attributes["source.ip"].GetProperty("stringValue").GetString());
        Assert.Equal(Samples.FailedLogin, attributes["log.record.original"].GetProperty("stringValue").GetString());
        var tags = attributes["tags"].GetProperty("arrayValue").GetProperty("values");
        Assert.Equal("year_assumed", tags[0].GetProperty("stringValue").GetString());
    }

    [Fact]
    public void A_time_before_1970_is_left_out_because_the_protocol_has_none()
    {
        var json = JsonElement.Parse(Samples.Format(_format, "<13>1 1969-12-31T23:59:59Z h app - - - x")[0]);
        Assert.False(json.TryGetProperty("timeUnixNano", out _));
        Assert.Equal("1795177800000000000", json.GetProperty("observedTimeUnixNano").GetString());
    }
}
