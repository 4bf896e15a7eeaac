using System.Text;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Processes;
using Massif.Mis.Edge.Processing.Parsers;

namespace Massif.Mis.Edge.Tests.Parsers;

public sealed class AuditRecordsTests
{
    private const string Shell =
        "type=SYSCALL msg=audit(1796119200.100:1): syscall=59 success=yes exit=0 ppid=1 pid=900 auid=1000 uid=33 comm=\"sh\" exe=\"/usr/bin/dash\"";

    private const string Call =
        "type=SYSCALL msg=audit(1796119200.123:2): syscall=59 success=yes exit=0 ppid=900 pid=901 auid=1000 uid=33 comm=\"nc\" exe=\"/usr/bin/nc\"";

    private readonly ParentPrograms _audit = new();
    private readonly EventDraft _draft = new();

    [Fact]
    public void A_new_program_has_its_command_line_and_its_parent()
    {
        Take(Shell);
        Take(Call);
        Take("type=EXECVE msg=audit(1796119200.123:2): argc=3 a0=\"nc\" a1=\"-e\" a2=2F62696E2F7368202D69");
        Assert.Equal("nc -e /bin/sh -i", Text(EventField.ProcessCommandLine));
        Assert.Equal(("/usr/bin/nc", "/usr/bin/dash"), (Text(EventField.ProcessExecutable), Text(EventField.ProcessParent)));
        Assert.Equal(901u, _draft.NumberOf(EventField.ProcessPid));
    }

    [Fact]
    public void A_long_argument_comes_in_parts()
    {
        Take("type=EXECVE msg=audit(1796119200.123:2): argc=2 a0=\"echo\" a1_len=6 a1[0]=\"abc\" a1[1]=\"def\"");
        Assert.Equal("echo abcdef", Text(EventField.ProcessCommandLine));
    }

    [Fact]
    public void A_path_has_its_process_and_its_real_name()
    {
        Take(Call);
        Take("type=PATH msg=audit(1796119200.123:2): item=0 name=2F746D702F612062 nametype=CREATE");
        Assert.Equal(("/tmp/a b", "/usr/bin/nc"), (Text(EventField.FilePath), Text(EventField.ProcessExecutable)));
    }

    [Fact]
    public void Records_of_another_host_or_another_event_stay_as_they_are()
    {
        Take(Call);
        Take("type=PATH msg=audit(1796119200.123:3): item=0 name=\"/etc\" nametype=NORMAL");
        Assert.Equal("", Text(EventField.ProcessExecutable));
        Take("type=PATH msg=audit(1796119200.123:2): item=0 name=\"/etc\" nametype=NORMAL", "192.0.2.9");
        Assert.Equal("", Text(EventField.ProcessExecutable));
        Take("type=PATH msg=audit(1796119200.123:2): item=0 name=\"/etc\" nametype=NORMAL");
        Assert.Equal("/usr/bin/nc", Text(EventField.ProcessExecutable));
    }

    [Fact]
    public void Only_the_last_calls_are_remembered()
    {
        Take(Call);
        for (var id = 10; id < 10 + ParentPrograms.CallsMax; id++)
            Take(Call.Replace(":2)", $":{id})", StringComparison.Ordinal));
        Take("type=CWD msg=audit(1796119200.123:2): cwd=\"/tmp\"");
        Assert.Equal("", Text(EventField.ProcessExecutable));
        Take("type=CWD msg=audit(1796119200.123:11): cwd=\"/tmp\"");
        Assert.Equal("/usr/bin/nc", Text(EventField.ProcessExecutable));
    }

    [Fact]
    public void The_program_of_a_parent_that_goes_on_working_is_not_forgotten()
    {
        Take(Shell);
        for (var pid = 1_000; pid < 1_000 + (2 * ParentPrograms.ProcessesMax); pid++)
        {
            var parent = pid % 5_000 == 0 ? 900 : 1;
            Take($"type=SYSCALL msg=audit(1796119200.123:{pid}): syscall=59 success=yes ppid={parent} pid={pid} exe=\"/usr/bin/id\"");
        }

        Take(Call);
        Assert.Equal("/usr/bin/dash", Text(EventField.ProcessParent));
    }

    [Fact]
    public void A_host_whose_name_fills_the_line_costs_little_memory()
    {
        var header = $"<13>Nov 20 12:00:01 {new string('h', 60_000)} ";
        var call = Encoding.UTF8.GetBytes(header + Call);
        Assert.InRange(Allocations.Of(() => Take(call)), 1, 16 * 1024);
        Take(header + "type=PATH msg=audit(1796119200.123:2): item=0 name=\"/etc\" nametype=NORMAL");
        Assert.Equal("/usr/bin/nc", Text(EventField.ProcessExecutable));
    }

    private string Text(EventField field) => Encoding.UTF8.GetString(_draft.Text(field));

    private void Take(string line, string address = "192.0.2.1") => Take(Encoding.UTF8.GetBytes(line), address);

    private void Take(byte[] line, string address = "192.0.2.1")
    {
        Assert.True(IpAddress.TryParse(Encoding.UTF8.GetBytes(address), out var peer));
        var received = 1_796_119_300L * 1_000_000_000;
        var context = new ReceiveContext
        {
            Trusted = new(received, null, TimeQuality.Unsync, ClockStep: false),
            ReceivedWallNanoseconds = received,
            PeerAddress = peer,
            Audit = _audit,
        };
        ParserSet.Standard.Translator.Translate(line, context, _draft);
    }
}
