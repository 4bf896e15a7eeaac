using Massif.Get.Processes;
using static Massif.Mis.Edge.Tests.Audit.AuditLog;

namespace Massif.Mis.Edge.Tests.Audit;

public sealed class ParentProgramTests
{
    private const string Parent = "process.parent.executable";

    [Fact]
    public void A_process_has_the_program_and_the_account_of_its_parent() => Assert.Equal(
        "/usr/bin/dash|33", Read(Start("dash", 900, 1, uid: 33), Start("nc", 901, 900))[1].Of(Parent, "labels.parent_user"));

    [Fact]
    public void The_parent_is_not_one_of_another_host_or_an_earlier_boot()
    {
        Assert.Equal("", Read(Start("dash", 900, 1), "node=web-2 " + Start("nc", 901, 900))[1][Parent]);
        Assert.Equal("", Read(Start("dash", 900, 1), Start("nc", 5, 900, second: 600))[1][Parent]);
    }

    [Theory]
    [InlineData(0, "dpkg")]
    [InlineData(1000, "")]
    public void The_descendants_of_roots_package_manager_are_marked(int uid, string manager)
    {
        var events = Read(Start("dpkg", 900, 1, uid), Start("dash", 901, 900, uid), Start("cp", 902, 901, uid), Start("cp", 903, 1, uid));
        Assert.Equal([manager, manager, manager, ""], events.Select(one => one["labels.managed_by"]));
    }

    [Fact]
    public void The_program_of_a_parent_that_goes_on_working_is_not_forgotten()
    {
        const int Last = 1_000 + (2 * ParentPrograms.ProcessesMax);
        var others = Enumerable.Range(1_000, Last - 1_000).Select(pid => Start("id", pid, pid % 5_000 == 0 ? 900 : 1));
        var events = Read([Start("dash", 900, 1), Start("vi", 901, 1), .. others, Start("nc", Last, 900), Start("nc", Last + 1, 901)]);
        Assert.Equal(["/usr/bin/dash", ""], events[^2..].Select(one => one[Parent]));
    }

    private static string Start(string name, int pid, int parent, int uid = 0, int second = 0) => Record(
        "SYSCALL", $"syscall=59 success=yes ppid={parent} pid={pid} uid={uid} comm=\"{name}\" exe=\"/usr/bin/{name}\"", pid, second);
}
