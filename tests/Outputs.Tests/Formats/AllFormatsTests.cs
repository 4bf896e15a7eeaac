using System.Buffers;
using System.Text;
using Massif.Cep;
using Massif.Events;
using Massif.Outputs.Formats;
using Massif.Outputs.Formats.Templates;

namespace Massif.Outputs.Tests.Formats;

/// <summary>What every format promises, also for lines of an attacker.</summary>
public sealed class AllFormatsTests
{
    private const string Raw = "raw"; // The line alone, without an id.

    // Each tries to end a value, a field, a record, or the text itself.
    private static readonly byte[][] Hostile =
    [
        .. new[]
        {
            "<13>Nov 20 12:00:01 h app: one\nCEF:0|x|y|z|1|two|10|src=192.0.2.1",
            "<13>Nov 20 12:00:01 h|o=s\\t a|p=p: | \\ = ] \" ' [x] \t\v\f \u001b[2J \0 \r\n end",
            "<13>Nov 20 12:00:01 h app: \u0085 \u2028 \u2029 \u202e \ud83d\ude00 \ufeff",
            "<38>Nov 20 12:00:01 h sshd[4 2]: Failed password for a|b\\c=d\te from 203.0.113.7 port 1 ssh2",
            "\0",
        }.Select(Encoding.UTF8.GetBytes),
        [.. "<13>Nov 20 12:00:01 h app: "u8, 0xFF, 0xC3, (byte)'|', 0xED, 0xA0, 0x80, 0xF4, 0x90, 0x80, 0x80, 0xC3],
    ];

    public static TheoryData<string> Names => [.. FormatKinds.All.Select(kind => kind.Name), "rfc5424", "rfc3164"];

    [Theory]
    [MemberData(nameof(Names))]
    public void A_hostile_line_stays_one_record_with_its_id(string name)
    {
        var format = Create(name);
        var records = Samples.Records(format, Hostile);
        Assert.Equal(Hostile.Length, records.Count);
        foreach (var record in records)
        {
            Assert.Equal(-1, record.Bytes.Span.IndexOfAny("\n\r\0"u8));
            if (name != Raw) Assert.Contains(record.Id.ToString(), Encoding.UTF8.GetString(record.Bytes.Span), StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("ecs", "\"massif.time.late_ms\":4711")]
    [InlineData("ocsf", "\"massif.time.late_ms\":4711")]
    [InlineData("otel", "\"massif.time.late_ms\",\"value\":{\"intValue\":\"4711\"")]
    [InlineData("cef", " cn1=4711 cn1Label=massifLateMs ")]
    [InlineData("leef", "\tmassifLateMs=4711\t")]
    public void Only_a_late_event_has_the_mark(string name, string mark)
    {
        Assert.True(BatchReader.TryOpen(Samples.Batch([[.. "<13>Nov 20 12:00:01 h app: one"u8]]), out var batch, out _));
        var (format, start) = (Create(name), batch[0].TimeObserved + (1_000L * batch[0].ErrorMicros.GetValueOrDefault()));
        var (inTime, late) = (new ArrayBufferWriter<byte>(), new ArrayBufferWriter<byte>());
        format.Write(inTime, batch[0] with { Cutoff = start }, new("edge1", 7, 1, 0));
        format.Write(late, batch[0] with { Cutoff = start + 4_711_000_000 }, new("edge1", 7, 1, 0));
        Assert.DoesNotContain("late", Encoding.UTF8.GetString(inTime.WrittenSpan), StringComparison.OrdinalIgnoreCase);
        Assert.Contains(mark, Encoding.UTF8.GetString(late.WrittenSpan), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ecs", EventPlacement.Late, "\"massif.order\":\"late\"")]
    [InlineData("ocsf", EventPlacement.Early, "\"massif.order\":\"early\"")]
    [InlineData("otel", EventPlacement.Late, "\"massif.order\",\"value\":{\"stringValue\":\"late\"")]
    [InlineData("cef", EventPlacement.Early, " cs3=early cs3Label=massifOrder ")]
    [InlineData("leef", EventPlacement.Late, "\tmassifOrder=late\t")]
    public void Only_an_event_out_of_time_order_has_that_mark(string name, EventPlacement placement, string mark)
    {
        Assert.True(BatchReader.TryOpen(Samples.Batch("<13>Nov 20 12:00:01 h app: one"), out var batch, out _));
        var (format, inOrder, marked) = (Create(name), new ArrayBufferWriter<byte>(), new ArrayBufferWriter<byte>());
        format.Write(marked, batch[0] with { Placement = placement }, new("edge1", 7, 1, 0));
        format.Write(inOrder, batch[0], new("edge1", 7, 1, 0));
        Assert.DoesNotContain("order", Encoding.UTF8.GetString(inOrder.WrittenSpan), StringComparison.OrdinalIgnoreCase);
        Assert.Contains(mark, Encoding.UTF8.GetString(marked.WrittenSpan), StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void Alarms_changes_faults_and_gaps_have_ids_and_say_what_happened(string name)
    {
        var format = Create(name);
        var alarm = Samples.Alarm();
        string IdIfAny(string id) => name == Raw ? "" : id;
        AssertOne(Samples.Text(to => format.Write(to, alarm)), IdIfAny($"alarm/{alarm.Id}"), "Many failed logins");
        AssertOne(Samples.Text(to => format.Write(to, Samples.Change)), IdIfAny("change/3"), "rules: ssh-bruteforce");
        var fault = Samples.Text(to => format.Write(to, Samples.Fault));
        AssertOne(fault, IdIfAny("evidence/1/core4/echo_equivocation/1"), "core4 sent two votes that contradict each other, says core2");
        AssertOne(Samples.Text(to => format.Write(to, Samples.Gap)), IdIfAny("gap/17/42"), "entries 17 to 42");
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void An_alarm_names_the_author_of_its_rule(string name)
    {
        var plain = Samples.Alarm();
        var rules = RuleSet.Of(new RuleDefinition
        {
            Id = plain.RuleId,
            Version = 1,
            Title = "Guessing",
            Author = "Ann Example\n|",
            Where = "exists source.ip",
            Key = ["source.ip"],
        });
        var alarm = Alarm.Read(plain.WithAttack(rules).ToBytes(isDescribed: true));

        // A template has only the fields that its user names.
        if (name == "template") Assert.Equal(alarm.Author, RecordFields.Of(alarm)["rule.author"]);
        else AssertOne(Samples.Text(to => Create(name).Write(to, alarm)), "", "Ann Example");
    }

    [Theory]
    [InlineData("ecs", "\"tags\":[\"dmz\",\"pci\"]")]
    [InlineData("ocsf", "\"tags\":[\"dmz\",\"pci\"]")]
    [InlineData("otel", "[{\"stringValue\":\"dmz\"},{\"stringValue\":\"pci\"}]")]
    [InlineData("cef", " cs2=dmz,pci cs2Label=tags")]
    [InlineData("leef", "\ttags=dmz,pci")]
    public void A_record_has_the_tags_of_a_pipeline(string name, string tags)
    {
        var (draft, encoded) = (new EventDraft(), new EncodedEvent());
        draft.Reset("line"u8);
        draft.AddTag(EventWord.Of("dmz"));
        draft.AddTag(EventWord.Of("pci"));
        encoded.Set(draft);
        Assert.Contains(tags, Samples.Text(to => Create(name).Write(to, encoded.View, new("edge1", 7, 1, 0))), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ocsf", "\"tags\":[\"no_pri\",\"dmz\"]")]
    [InlineData("otel", "[{\"stringValue\":\"no_pri\"},{\"stringValue\":\"dmz\"}]")]
    public void A_login_has_its_flags_before_the_tags_of_a_pipeline(string name, string tags)
    {
        var (draft, encoded) = (new EventDraft(), new EncodedEvent());
        draft.Reset("line"u8);
        (draft.Action, draft.Flags) = (EventActions.Login, EventFlags.NoPri);
        draft.AddTag(EventWord.Of("dmz"));
        encoded.Set(draft);
        Assert.Contains(tags, Samples.Text(to => Create(name).Write(to, encoded.View, new("edge1", 7, 1, 0))), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("cef")]
    [InlineData("leef")]
    public void A_record_without_tags_of_a_pipeline_has_no_key_for_them(string name)
    {
        var record = Assert.Single(Samples.Records(Create(name), [Encoding.UTF8.GetBytes(Samples.FailedLogin)]));
        Assert.DoesNotContain("tags", Encoding.UTF8.GetString(record.Bytes.Span), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("raw", " web-1 massif-probe: A finding")]
    [InlineData("rfc5424", " web-1 massif-probe - - [")]
    [InlineData("rfc3164", " web-1 massif-probe: CEF:")]
    [InlineData("cef", " deviceProcessName=massif-probe dproc=sshd ")]
    [InlineData("leef", "\tprocessName=massif-probe\tdstProcessName=sshd\t")]
    [InlineData("ocsf", "\"log_provider\":\"massif-probe\"")]
    [InlineData("ecs", "\"event.dataset\":\"massif.probe\"")]
    [InlineData("otel", "\"massif.probe\"")]
    public void A_probe_finding_is_attributed_to_the_probe(string name, string attribution)
    {
        var (draft, encoded) = (new EventDraft(), new EncodedEvent());
        draft.Reset([]);
        (draft.Dataset, draft.Action) = (EventWord.Of("massif.probe"), EventWord.Of("login_after_guessing"));
        draft.SetText(EventField.Host, "web-1"u8);
        draft.SetText(EventField.App, "sshd"u8);
        draft.SetText(EventField.ProcId, "200"u8);
        draft.SetText(EventField.Message, "A finding"u8);
        encoded.Set(draft);
        var record = Samples.Text(to => Create(name).Write(to, encoded.View, new("edge1", 7, 1, 0)));
        Assert.Contains(attribution, record, StringComparison.Ordinal);
    }

    private static void AssertOne(string record, string id, string text)
    {
        Assert.Contains(id, record, StringComparison.Ordinal);
        Assert.Contains(text, record, StringComparison.Ordinal);
        Assert.DoesNotContain('\n', record);
    }

    private static IOutputFormat Create(string name) => name switch
    {
        "rfc5424" => new SyslogFormat(SyslogHeader.Rfc5424, new RawFormat()),
        "rfc3164" => new SyslogFormat(SyslogHeader.Rfc3164, new CefFormat()),
        _ => FormatKinds.All.Single(kind => kind.Name == name).Read(Definitions.Map("template: '{{event.id}} {{message}}'"))!,
    };
}
