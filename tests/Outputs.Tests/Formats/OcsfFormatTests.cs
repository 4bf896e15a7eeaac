using System.Text.Json;
using Massif.Outputs.Formats;

namespace Massif.Outputs.Tests.Formats;

/// <summary>Classes and required attributes of version 1.8.0 of the schema.</summary>
public sealed class OcsfFormatTests
{
    private readonly OcsfFormat _format = new();

    [Fact]
    public void A_login_is_an_authentication()
    {
        var json = Event(Samples.FailedLogin);
        AssertClass(json, category: 3, type: 3002, activity: 1);
        Assert.Equal(2, json.GetProperty("status_id").GetInt32()); // Failure.
        Assert.Equal("root", json.GetProperty("user").GetProperty("name").GetString());
        Assert.Equal("sshd", json.GetProperty("service").GetProperty("name").GetString());
        Assert.Equal("203.0.113.7", json.GetProperty("src_endpoint").GetProperty("ip").GetString());
        Assert.Equal("edge1/7/1/0", json.GetProperty("metadata").GetProperty("uid").GetString());
        Assert.Equal(Samples.FailedLogin, json.GetProperty("raw_data").GetString());
        Assert.Equal("password", json.GetProperty("unmapped").GetProperty("labels.method").GetString());
        Assert.False(json.GetProperty("unmapped").TryGetProperty("user.name", out _));
    }

    [Fact]
    public void A_login_with_an_empty_name_still_has_the_required_user()
    {
        var json = Event("<38>Nov 20 12:00:01 host1 sshd[42]: Failed password for invalid user  from 203.0.113.7 port 51022 ssh2");
        AssertClass(json, category: 3, type: 3002, activity: 1);
        Assert.Equal("", json.GetProperty("user").GetProperty("name").GetString());
    }

    [Fact]
    public void Any_other_event_is_a_base_event_whose_fields_are_unmapped()
    {
        var json = Event("<13>Nov 20 12:00:01 h app: hello");
        AssertClass(json, category: 0, type: 0, activity: 0);
        Assert.Equal("hello", json.GetProperty("message").GetString());
        Assert.Equal("h", json.GetProperty("unmapped").GetProperty("host.name").GetString());
    }

    [Fact]
    public void An_alarm_is_a_detection_finding_that_names_its_events()
    {
        var json = Parse(Samples.Text(to => _format.Write(to, Samples.Alarm())));
        AssertClass(json, category: 2, type: 2004, activity: 1);
        var finding = json.GetProperty("finding_info");
        Assert.Equal(json.GetProperty("metadata").GetProperty("uid").GetString(), finding.GetProperty("uid").GetString());
        Assert.Equal(5, finding.GetProperty("related_events").GetArrayLength());
        Assert.Equal("edge1/7/1/0", finding.GetProperty("related_events")[0].GetProperty("uid").GetString());
    }

    [Fact]
    public void A_revision_updates_the_finding_of_its_alarm()
    {
        var revision = Samples.Alarm(logins: 50);
        Assert.True(revision.Revision > 1);
        var (first, later) = (Parse(Samples.Text(to => _format.Write(to, Samples.Alarm()))), Parse(Samples.Text(Write)));
        AssertClass(later, category: 2, type: 2004, activity: 2);
        Assert.Equal(Uid(first, "finding_info"), Uid(later, "finding_info"));
        Assert.NotEqual(Uid(first, "metadata"), Uid(later, "metadata"));
        Assert.False(later.TryGetProperty("status_id", out _));

        void Write(System.Buffers.IBufferWriter<byte> to) => _format.Write(to, revision);

        static string? Uid(JsonElement json, string of) => json.GetProperty(of).GetProperty("uid").GetString();
    }

    [Fact]
    public void A_change_is_the_update_of_an_entity_by_its_operator()
    {
        var json = Parse(Samples.Text(to => _format.Write(to, Samples.Change)));
        AssertClass(json, category: 3, type: 3004, activity: 3);
        Assert.Equal("alice", json.GetProperty("actor").GetProperty("user").GetProperty("name").GetString());
        Assert.Equal("rules", json.GetProperty("entity").GetProperty("name").GetString());
    }

    private static void AssertClass(JsonElement json, int category, int type, int activity)
    {
        Assert.Equal((category, type), (json.GetProperty("category_uid").GetInt32(), json.GetProperty("class_uid").GetInt32()));
        Assert.Equal(activity, json.GetProperty("activity_id").GetInt32());
        Assert.Equal((type * 100) + activity, json.GetProperty("type_uid").GetInt32());
        Assert.InRange(json.GetProperty("severity_id").GetInt32(), 1, 6);
        Assert.InRange(json.GetProperty("time").GetInt64(), 1_795_176_001_000, 1_795_177_800_000); // Milliseconds.
        Assert.Equal("1.8.0", json.GetProperty("metadata").GetProperty("version").GetString());
        Assert.Equal("Massif", json.GetProperty("metadata").GetProperty("product").GetProperty("name").GetString());
    }

    private JsonElement Event(string line) => Parse(Samples.Format(_format, line)[0]);

    private static JsonElement Parse(string json) => JsonElement.Parse(json);
}
