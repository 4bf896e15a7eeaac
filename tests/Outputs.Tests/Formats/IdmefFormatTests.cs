using System.Text.Json;
using System.Xml.Linq;
using Massif.Cep;
using Massif.Outputs.Formats.Idmef;
using Massif.Outputs.Notifications;
using Massif.Outputs.Tests.Destinations.Http;

namespace Massif.Outputs.Tests.Formats;

public sealed class IdmefFormatTests
{
    private const long Minute = 60_000_000_000;

    public static TheoryData<string> Names => [.. FormatKinds.All.Select(kind => kind.Name)];

    [Fact]
    public void An_alarm_in_xml_has_its_rule_endpoints_and_time()
    {
        var alarm = Samples.Alarm(key: ["source.ip", "user.name"]).WithTarget(new("host.name", "<a>&\n\0\uFFFF"));
        var alert = XElement.Parse(Write("idmef", alarm)).Element("Alert")!;
        Assert.Equal(
            ["Analyzer", "CreateTime", "DetectTime", "Source", "Target", "Classification", "Assessment"],
            alert.Elements().Select(one => one.Name.LocalName));
        Assert.Equal("ssh-bruteforce", alert.Element("Classification")!.Attribute("text")!.Value);
        Assert.Equal("0xeeaab4c1.0x00000000", alert.Element("CreateTime")!.Attribute("ntpstamp")!.Value);
        Assert.Equal("203.0.113.7", alert.Element("Source")!.Value);
        Assert.Equal("root", alert.Element("Target")!.Element("User")!.Value);
        Assert.StartsWith("<a>&", alert.Element("Target")!.Value, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void Every_format_names_the_indicator_lists(string name) =>
        Assert.Contains("listed in drop, tor", Write(name, Samples.Alarm().WithLists(["tor", "drop"])), StringComparison.Ordinal);

    [Fact]
    public void A_revision_in_json_replaces_the_first_message()
    {
        var later = Samples.Alarm(logins: 60);
        var (first, next) = (JsonElement.Parse(Write("idmefv2", later.AsFirst())), JsonElement.Parse(Write("idmefv2", later)));
        Assert.Equal("ssh-bruteforce", first.GetProperty("AltCategory")[0].GetString());
        Assert.NotEqual(first.GetProperty("ID").GetGuid(), next.GetProperty("ID").GetGuid());
        Assert.Equal(first.GetProperty("ID").GetGuid(), next.GetProperty("PredID")[0].GetGuid());
    }

    [Theory]
    [InlineData("idmef", "text/xml")]
    [InlineData("idmefv2", "application/json")]
    public async Task A_webhook_posts_one_plain_document_per_request(string name, string mediaType)
    {
        await using var receiver = await HttpReceiver.StartAsync(_ => new(204));
        var (options, format) = OutputSettings.Of(Definitions.Check($"kind: webhook, url: '{Block.To(receiver).Url}'", name).Output);
        Assert.IsAssignableFrom<IdmefFormat>(format);
        await using var destination = await Block.OpenAsync(options);
        await destination.WriteAsync(Block.Of("a", "b"), default);
        Assert.Equal(
            [("a\n", mediaType, false), ("b\n", mediaType, false)],
            receiver.Requests.Select(one => (one.Body, one.Headers["Content-Type"], one.Headers.ContainsKey("Content-Encoding"))));
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void Every_format_marks_a_withdrawn_prediction(string name)
    {
        Assert.DoesNotContain("Withdrawn: ", Write(name, Prediction(isWithdrawn: false)), StringComparison.Ordinal);
        var record = Write(name, Prediction(isWithdrawn: true));
        Assert.Contains("Withdrawn: ", record, StringComparison.Ordinal);
        if (name != "raw") Assert.Contains(name == "idmefv2" ? "FalsePositive" : "prediction-withdrawn", record, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, 5)]
    [InlineData(true, 5)]
    [InlineData(true, 1)]
    public void A_withdrawal_is_sent_once_within_the_hourly_limit_if_the_prediction_was_sent(bool wasSent, int perHour)
    {
        var (settings, now) = (new NotificationSettings { PerHour = perHour }, Samples.Received);
        var notifier = new Notifier(new("night", null), settings, new());
        notifier.Add(Prediction(isWithdrawn: false), now, now);
        if (wasSent) Assert.Equal(NotificationKind.Incident, Send(1));
        notifier.Add(Prediction(isWithdrawn: true), now, now);
        notifier = new(new("night", null), settings, NotifierState.FromJson(notifier.State.ToJson())!);
        if (perHour == 1) Assert.Null(Send(1));
        if (wasSent) Assert.Equal(NotificationKind.Withdrawal, Send(perHour == 1 ? 60 : 1));
        Assert.Null(Send(1));
        Assert.Empty(notifier.State.Alarms);

        NotificationKind? Send(int minutes)
        {
            if (notifier.Next(now += minutes * Minute) is not { } message) return null;
            notifier.OnSent(message, now);
            return message.Kind;
        }
    }

    private static Alarm Prediction(bool isWithdrawn)
    {
        var (alarm, finding) = (Samples.Alarm(), new ProcessFinding(ProcessFindingKind.Possible, "reviewed", 1, isWithdrawn));
        typeof(Alarm).GetProperty(nameof(Alarm.Process))!.SetValue(alarm, finding);
        return alarm;
    }

    private static string Write(string name, Alarm alarm)
    {
        var format = FormatKinds.All.Single(kind => kind.Name == name).Read(Definitions.Map("template: '{{event.action}} {{message}}'"))!;
        return Samples.Text(to => format.Write(to, alarm));
    }
}
