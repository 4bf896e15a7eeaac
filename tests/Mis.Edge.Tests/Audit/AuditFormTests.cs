using System.Text;
using Massif.Mis.Edge.Inputs.Journal;
using static Massif.Mis.Edge.Tests.Audit.AuditLog;

namespace Massif.Mis.Edge.Tests.Audit;

/// <summary>An audit event has the same fields in every form. The logs are from auditd 3.0.9 with Massif's audit rules.</summary>
public sealed class AuditFormTests
{
    private static readonly string[] Fields =
    [
        "event.action", "event.outcome", "host.name", "user.name", "process.executable", "process.command_line", "file.path",
        "labels.old_path", "labels.syscall_name", "rule.name",
    ];

    private static readonly string[] Expected =
    [
        "command|success|web-1|root|/usr/bin/chmod|chmod +x job 1|/usr/bin/chmod||execve|massif-command",
        $"command|success|web-1|root|/usr/bin/dash|/bin/sh ./job 1 {new string('a', 9_000)} józef |/tmp/job 1||execve|massif-command",
        "file_created|success|web-1|root|/usr/bin/bash|bash|/etc/cron.d/massif-trial||openat|massif-system",
        "file_changed|success|web-1|root|/usr/bin/bash|bash|/etc/cron.d/massif-trial||openat|massif-system",
        "file_renamed|success|web-1|root|/usr/bin/mv|mv massif-trial massif-trial.old|/etc/cron.d/massif-trial.old"
        + "|/etc/cron.d/massif-trial|renameat2|massif-system",
        "file_removed|success|web-1|root|/usr/bin/rm|rm massif-trial.old|/etc/cron.d/massif-trial.old||unlinkat|massif-system",
    ];

    [Theory]
    [InlineData("enriched")]
    [InlineData("ausearch")]
    [InlineData("interpreted")]
    public void A_recorded_log_gives_one_event_for_each_call(string form) => AssertRecorded(Recorded(form), hasNames: form != "ausearch");

    [Theory]
    [InlineData(" ")]
    [InlineData("#035")]
    [InlineData("^]")]
    [InlineData("")]
    public void The_names_are_read_behind_any_separator(string separator)
    {
        AssertRecorded(Recorded("enriched").Select(line => line.Replace("\x1d", separator, StringComparison.Ordinal)), hasNames: true);
        var login = Record("USER_LOGIN", $"pid=9 uid=0 msg='op=login id=1000 res=failed'{separator}UID=\"root\" ID=\"kim\"");
        Assert.Equal("failure|kim", Read(login)[0].Of("event.outcome", "user.name"));
        Assert.Equal("|www-data", Read($"{Call()}{separator}ARCH=x86_64 UID=\"www-data\"")[0].Of("rule.name", "user.name"));
    }

    [Theory]
    [InlineData("<14>Jan  8 18:06:02 web-1 audisp-syslog[590]: ")]
    [InlineData("<14>1 2027-01-08T18:06:02Z web-1 audit_log - - - ")]
    public void Each_record_can_have_a_syslog_header(string header) =>
        AssertRecorded(Recorded("enriched").Select(line => header + line), hasNames: true);

    [Fact]
    public void Wazuh_joins_the_records_with_spaces() => AssertRecorded(
        Recorded("enriched").GroupBy(line => line.Split(' ')[2]).Select(records => string.Join(' ', records)), hasNames: true);

    [Fact]
    public void The_kernel_names_types_by_number()
    {
        const string Head = "<5>Dec  1 10:00:00 web-1 kernel: [ 4512.123456] audit: type=";
        var only = Assert.Single(Read(
            $"{Head}1300 audit(1796119200.250:7): syscall=59 success=yes exe=\"/usr/bin/id\"",
            $"{Head}1309 audit(1796119200.250:7): argc=1 a0=\"id\""));
        Assert.Equal("""id|/usr/bin/id|["SYSCALL","EXECVE"]""", only.Of("process.command_line", "process.executable", "labels.audit_type"));
    }

    [Fact]
    public void Without_stamps_a_record_belongs_to_the_call_before_it()
    {
        static string[] Forwarded(string name) =>
        [
            $"Dec  1 10:00:00 web-1 audit[9]: SYSCALL syscall=59 success=yes exe=\"/usr/bin/{name}\"",
            $"Dec  1 10:00:00 web-1 audit: EXECVE argc=1 a0=\"{name}\"",
        ];
        var events = Read([.. Forwarded("id"), .. Forwarded("id"), .. Forwarded("w")]);
        Assert.Equal(["/usr/bin/id|id", "/usr/bin/id|id", "/usr/bin/w|w"], events.Select(one => one.Of(Fields[4..6])));
    }

    [Fact]
    public void The_journal_input_restores_the_stamp()
    {
        var fields = new Dictionary<string, byte[]>
        {
            ["MESSAGE"] = "CWD cwd=\"/tmp\""u8.ToArray(),
            ["_AUDIT_ID"] = "7"u8.ToArray(),
            ["_SOURCE_REALTIME_TIMESTAMP"] = "1796119200050000"u8.ToArray(),
        };
        Assert.Equal("type=CWD msg=audit(1796119200.050:7): cwd=\"/tmp\"", Encoding.UTF8.GetString(new JournalEntry(fields).Message));
    }

    [Theory]
    [InlineData("12/01/2026", "2026-12-01")]
    [InlineData("12/01/26", "2026-12-01")]
    [InlineData("13/01/2026", "2026-01-13")]
    [InlineData("01.12.2026", "2026-12-01")]
    [InlineData("2026-12-01", "2026-12-01")]
    public void Ausearch_writes_the_date_of_its_locale(string date, string day) => Assert.Equal(
        $"{day}T10:00:00.250000000Z", Read($"type=CWD msg=audit({date} 10:00:00.250:7) : cwd=/tmp")[0]["@timestamp"]);

    [Theory]
    [InlineData("USER_AUTH", "msg='acct=HEX res=failed'", "user.name")]
    [InlineData("ADD_USER", "msg='acct=HEX res=success'", "destination.user.name")]
    [InlineData("USER_CMD", "msg='cwd=HEX res=success'", "labels.directory")]
    [InlineData("USER_CMD", "msg='cmd=HEX res=success'", "process.command_line")]
    [InlineData("ANOM_ABEND", "comm=HEX", "labels.command")]
    [InlineData("ANOM_ABEND", "exe=HEX", "process.executable")]
    [InlineData("USER_TTY", "data=HEX", "labels.data")]
    [InlineData("AVC", "avc:  denied  { read } for  name=HEX", "file.path")]
    [InlineData("CONFIG_CHANGE", "key=HEX", "rule.name")]
    [InlineData("EXECVE", "argc=1 a0=HEX", "labels.a0")]
    public void Strings_are_decoded_unless_they_are_quoted(string type, string body, string field)
    {
        string ValueOf(string written) => Read(Record(type, body.Replace("HEX", written, StringComparison.Ordinal)))[0][field];
        Assert.Equal(("józef k", "6162", ""), (ValueOf(Hex("józef k")), ValueOf("\"6162\""), ValueOf("(null)")));
    }

    [Theory]
    [InlineData("syscall=257 a0=ffffff9c a2=0", "../etc/./x", "file_read|/etc/x|")]
    [InlineData("syscall=257 a0=3 a2=241", "x", "file_changed|x|")] // Relative to an open directory.
    [InlineData("arch=c00000b7 syscall=56 a0=ffffffffffffff9c a2=2", "x", "file_changed|/srv/x|")]
    [InlineData("syscall=90 success=no exit=-1", "//tmp/x", "file_attributes_changed|/tmp/x|failure")]
    public void A_path_has_its_action_and_its_directory(string call, string name, string expected) => Assert.Equal(
        expected,
        Assert.Single(Read(Call(call), Record("CWD", "cwd=\"/srv\""), Record("PATH", $"item=0 name=\"{name}\" objtype=NORMAL")))
            .Of("event.action", "file.path", "event.outcome"));

    [Theory]
    [InlineData("syscall=42 success=yes", "020001BBCB007109", "success|203.0.113.9|443|")]
    [InlineData("syscall=42 success=no exit=-115", "0A0000160000000020010DB8000000000000000000000007", "unknown|2001:db8::7|22|")]
    [InlineData("syscall=43 success=yes", "000201BBCB007109", "success|||203.0.113.9")]
    public void A_connection_has_its_peer(string call, string address, string expected) => Assert.Equal(
        expected,
        Assert.Single(Read(Call(call), Record("SOCKADDR", $"saddr={address}")))
            .Of("event.outcome", "destination.ip", "destination.port", "source.ip"));

    [Theory]
    [InlineData("yes", "file_created|success")]
    [InlineData("no", "denied|failure")]
    public void A_denial_that_is_not_enforced_does_not_hide_the_call(string success, string expected) => Assert.Equal(
        expected,
        Assert.Single(Read(
            Record("AVC", "avc:  denied  { create } for  pid=901 name=\"x\""),
            Call($"syscall=85 success={success}"),
            Record("PATH", "item=0 name=\"/etc/x\" nametype=CREATE"))).Of("event.action", "event.outcome"));

    private static string[] Recorded(string form) =>
        File.ReadAllLines(Path.Combine(Checkout.Root, $"tests/Mis.Edge.Tests/Audit/recorded-{form}.log"));

    private static void AssertRecorded(IEnumerable<string> lines, bool hasNames)
    {
        var events = Read(lines).FindAll(one => one["event.dataset"] == "auditd");
        Assert.Equal(Expected, events.Select(one => one.Of(Fields)));
        Assert.DoesNotContain(events, one => one.IsIncomplete);
        Assert.Equal("2027-01-08T18:06:02.353000000Z", events[0]["@timestamp"]);
        Assert.All(events, one => Assert.Equal(hasNames ? "kim" : "", one["source.user.name"]));
    }
}
