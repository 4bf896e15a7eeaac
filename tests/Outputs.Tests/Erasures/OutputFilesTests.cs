using System.Text;
using Massif.Outputs.Formats;
using Massif.Outputs.Gateway;
using Massif.Outputs.Notifications;
using Massif.Outputs.Tests.Gateway;
using Massif.Query;
using Massif.Reb.Wire;

namespace Massif.Outputs.Tests.Erasures;

public sealed class OutputFilesTests : IDisposable
{
    private const string Name = "203.0.113.7"; // The key of the sample alarm.
    private const long Due = Samples.Received + 5_000_000_000;

    private readonly string _folder = Scratch.CreateDirectory("massif-erased-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public void Rejected_and_held_records_lose_the_erased_events_and_the_reasons_that_may_quote_them()
    {
        var records = Samples.Records(new RawFormat(), "<13>first", "<13>jdoe", "<13>third");
        RefusedRecord[] reasons = [new(0, "too old"), new(1, "bad value jdoe"), new(2, "bad value jdoe")];
        var rejected = new RefusedRecords(_folder, "siem");
        rejected.Add(records, reasons, default);
        new HeldRecords(_folder, "siem").Add(records, reasons, default);
        File.WriteAllText(Path.Combine(_folder, "siem.held.jsonl.new"), "jdoe");

        Assert.Equal(new(Rejected: 1, Others: 1), Erased.From(_folder, Erased.Page(1)));
        Assert.False(Erased.IsIn(_folder, "jdoe"));
        Assert.True(Erased.IsIn(_folder, "too old"));
        rejected.BeginRetry();
        Assert.Equal(["<13>first", "<13>third"], rejected.ReadRetried().Select(record => Encoding.UTF8.GetString(record.Bytes.Span)));
    }

    [Theory]
    [InlineData(2, false, 1)]
    [InlineData(9, true, 1)]
    [InlineData(9, false, 0)]
    public void A_rejected_alarm_goes_if_it_lists_an_erased_event_or_the_cores_name_it(ushort index, bool isNamed, int deleted)
    {
        var (alarm, maker) = (Samples.Alarm(), new RecordMaker(TestNodes.Domain(), new CefFormat())); // It does not list events.
        maker.Add(default(OutputItemHead) with { Kind = OutputItemKind.Alarm }, alarm.ToBytes());
        new RefusedRecords(_folder, "siem").Add(maker.Records, [new(0, "no")], default);
        Assert.Equal(deleted, Erased.From(_folder, Erased.Page(index) with { Alarms = isNamed ? [$"{alarm.Id}"] : [] }).Rejected);
        Assert.Equal(deleted == 0, Erased.IsIn(_folder, Name));
    }

    [Theory]
    [InlineData(2, 1)]
    [InlineData(9, 0)]
    public void An_alarm_that_an_older_release_has_rejected_is_judged_by_its_text(ushort index, int deleted)
    {
        var alarm = Samples.Alarm();
        var bytes = Encoding.UTF8.GetBytes(Samples.Text(to => new EcsFormat().Write(to, alarm)));
        new RefusedRecords(_folder, "siem").Add([new(new($"alarm/{alarm.Id}"), 0, bytes)], [new(0, "no")], default);
        Assert.Equal(deleted, Erased.From(_folder, Erased.Page(index)).Rejected);
    }

    [Fact]
    public void A_notification_about_only_erased_events_is_not_sent() => Assert.Null(MessageAfter(0, 1, 2, 3, 4));

    [Fact]
    public void A_notification_that_also_has_other_events_is_sent_without_its_values()
    {
        Assert.DoesNotContain(Name, Encoding.UTF8.GetString(MessageAfter(3)!.Json.Span), StringComparison.Ordinal);
        Assert.False(Erased.IsIn(_folder, Name));
    }

    [Fact]
    public void A_notification_about_other_events_is_sent_whole() => Assert.Contains(Name, MessageAfter(9)!.Text, StringComparison.Ordinal);

    private static Notifier Start(NotifierState state) => new(new("night", null), new(), state);

    private Notification? MessageAfter(params ushort[] erased)
    {
        var (notifier, path) = (Start(new()), Path.Combine(_folder, "night.notified.json"));
        notifier.Add(Samples.Alarm().WithTarget(new AlarmKeyField("host.name", Name)), Samples.Received, Samples.Received);
        File.WriteAllBytes(path, notifier.State.ToJson());
        Erased.From(_folder, Erased.Page(erased));
        return Start(NotifierState.FromJson(File.ReadAllBytes(path))!).Next(Due);
    }
}
