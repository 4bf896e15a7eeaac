using Massif.Cep;
using Massif.Outputs.Notifications;
using Massif.Query;

namespace Massif.Outputs.Tests.Notifications;

public sealed class MessageMakerTests
{
    [Fact]
    public void Counts_are_not_added_up_and_an_account_is_not_a_place()
    {
        var login = Messages.AlarmOf("login", AlarmSeverity.High, "deploy") with { Incident = "one" };
        var account = login with { Id = "account", Key = [new("host.name", "web1"), new("destination.user.name", "toor")] };
        var text = new MessageMaker("night", null).Of(Incidents.Join([login, account], Assets.None)[0], [], IncidentNews.IsNew, 0, null)
            .Text;
        Assert.Contains("toor (destination.user.name)\nWhere:     web1 (host.name)\n", text, StringComparison.Ordinal);
        Assert.Contains("\nCount:     2 alarms so far\n", text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ann", "ann")]
    [InlineData("@channel [x](http://a.example)", "[@]channel [x] (http[://]a[.]example)")]
    public void A_label_in_the_key_is_in_the_subject_the_text_and_the_JSON(string user, string shown)
    {
        var alarm = Messages.AlarmOf("one", AlarmSeverity.High, "") with
        {
            Key = [new("labels.user", user)],
            Target = new("host.name", "vm"),
        };
        var message = new MessageMaker("night", null).Of(Incidents.Join([alarm], Assets.None)[0], [], IncidentNews.IsNew, 0, null);
        Assert.Equal($"HIGH: user={shown} on vm: Login after many failures", message.Subject);
        Assert.Contains($"\nKey:       {shown} (labels.user)\n", message.Text, StringComparison.Ordinal);
        var incident = System.Text.Json.JsonElement.Parse(message.Json.Span).GetProperty("incidents")[0];
        Assert.Equal(user, incident.GetProperty("alarms")[0].GetProperty("key").GetProperty("labels.user").GetString());
        Assert.Equal(user, incident.GetProperty("entities")[1].GetProperty("value").GetString());
    }

    [Fact]
    public void An_alarm_is_listed_with_the_author_of_its_rule()
    {
        var alarm = Messages.AlarmOf("login", AlarmSeverity.High, "deploy") with { Author = "Ann Example" };
        var message = new MessageMaker("night", null).Of(Incidents.Join([alarm], Assets.None)[0], [], IncidentNews.IsNew, 0, null);
        Assert.Contains(" (rule by Ann Example)\n", message.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_break_in_names_the_account_after_a_restart_and_does_not_count_logins()
    {
        var rule = new RuleDefinition
        {
            Id = "break-in",
            Version = 1,
            Title = "Login after guessing",
            Severity = AlarmSeverity.Critical,
            Where = "exists source.ip",
            Key = ["source.ip"],
            Threshold = 6,
            WindowSeconds = 60,
            CloseSeconds = 60,
        };
        var maker = new MessageMaker("night", null);
        var notifier = new Notifier(maker, new(), new());
        var alarm = Samples.Alarm(rule, [.. Enumerable.Repeat(Samples.FailedLogin, 6)]);
        notifier.Add(alarm.In(alarm.Id, [new("user.name", "dave")], []), Samples.Received, Samples.Received);

        var restarted = new Notifier(maker, new(), NotifierState.FromJson(notifier.State.ToJson())!);
        var message = restarted.Next(Samples.Received + 60_000_000_000)!;
        Assert.EndsWith(" and dave: Login after guessing", message.Subject, StringComparison.Ordinal);
        Assert.Contains("dave (user.name)", message.Text, StringComparison.Ordinal);
        Assert.Contains("Login after guessing, the rule counted 6\n", message.Text, StringComparison.Ordinal);
    }
}
