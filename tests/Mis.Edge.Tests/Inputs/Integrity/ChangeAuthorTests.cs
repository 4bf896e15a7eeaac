using System.Runtime.Versioning;
using System.Text;
using Massif.Mis.Edge.Inputs.Integrity;
using static System.FormattableString;

namespace Massif.Mis.Edge.Tests.Inputs.Integrity;

[SupportedOSPlatform("linux")]
public sealed class ChangeAuthorTests
{
    private const string OpenToWrite = "syscall=257 success=yes exit=3 a0=ffffff9c a1=55d0 a2=441";
    private const string OpenToRead = "syscall=257 success=yes exit=3 a0=ffffff9c a1=55d0 a2=80000";
    private const string Denied = "syscall=257 success=no exit=-13 a0=ffffff9c a1=55d0 a2=441";
    private const string Rename = "syscall=82 success=yes exit=0 a0=55d0 a1=55e0 a2=0";

    [Theory]
    [InlineData(OpenToWrite, "NORMAL", 0, true)]
    [InlineData(Rename, "CREATE", 0, true)]
    [InlineData(OpenToRead, "NORMAL", 0, false)]
    [InlineData(Denied, "NORMAL", 0, false)]
    [InlineData(OpenToWrite, "NORMAL", -3_600, false)] // An earlier change.
    [InlineData(OpenToWrite, "NORMAL", 5, false)] // It has written nothing.
    public async Task Only_a_call_that_explains_the_change_names_its_author(string call, string role, int seconds, bool isAuthor)
    {
        await using var tree = new WatchedTree();
        await tree.StartAsync();
        var file = OpenEntry.StatusOf(tree.Write("etc/sudoers"))!;
        tree.Write("audit.log", Records(call, role, file, file.Stamp.Changed + (seconds * 1_000_000_000L)));
        var created = Assert.Single(await tree.ScanAsync());
        string[] fields = ["user.name", "source.user.name", "process.pid", "process.executable"];
        Assert.Equal(isAuthor ? ["root", "4000123", "812", "/opt/my tool"] : ["", "", "", ""], fields.Select(field => created[field]));
    }

    [Fact]
    public async Task A_deletion_is_found_in_the_rotated_log()
    {
        await using var tree = new WatchedTree();
        var file = OpenEntry.StatusOf(tree.Write("etc/job"))!;
        await tree.StartAsync();
        File.Delete(file.Path);
        tree.Write("audit.log.1", Records(Rename, "DELETE", file, file.Stamp.Changed + 1_000_000_000));
        tree.Write("audit.log", "type=PATH msg=audit(broken\n");
        Assert.Equal("812", Assert.Single(await tree.ScanAsync())["process.pid"]);
    }

    [Theory]
    [InlineData("var/lib/dpkg/status", 0, "dpkg")]
    [InlineData("usr/lib/sysimage/rpm/rpmdb.sqlite", 5, "rpm")]
    [InlineData("var/lib/dpkg/status", -30, "")]
    [InlineData("var/lib/rpm/Packages", 30, "")]
    public async Task A_change_is_marked_if_packages_were_installed_at_its_time(string database, int minutes, string manager)
    {
        await using var tree = new WatchedTree();
        await tree.StartAsync();
        var changed = File.GetLastWriteTimeUtc(tree.Write("etc/unit"));
        File.SetLastWriteTimeUtc(tree.Write(database), changed.AddMinutes(minutes));
        Assert.Equal(manager, Assert.Single(await tree.ScanAsync())["labels.package_manager"]);
    }

    [Fact]
    public async Task A_change_is_marked_while_a_package_manager_holds_its_lock()
    {
        await using var tree = new WatchedTree();
        await tree.StartAsync();
        await using var held = new FileStream(tree.Write("var/lib/dpkg/lock"), FileMode.Open, FileAccess.ReadWrite);
        tree.Write("etc/before");
        Assert.Equal("", Assert.Single(await tree.ScanAsync())["labels.package_manager"]);
        held.Lock(0, 0);
        tree.Write("etc/during");
        Assert.Equal("dpkg", Assert.Single(await tree.ScanAsync())["labels.package_manager"]);
    }

    [ToolFact("dpkg", asRoot: true)]
    [Trait(Tier.Name, Tier.System)]
    public Task An_installation_by_dpkg_is_marked() => InstallAsync("dpkg", """
        mkdir -p source/DEBIAN source/etc var/lib/dpkg
        echo job >source/etc/job
        printf 'Package: a\nVersion: 1\nArchitecture: all\nMaintainer: a\nDescription: a\n' >source/DEBIAN/control
        chmod 755 source/DEBIAN
        dpkg-deb --build source a.deb
        dpkg --root "$PWD" --log /dev/null --install a.deb
        """);

    [ToolFact("rpmbuild", asRoot: true)]
    [Trait(Tier.Name, Tier.System)]
    public Task An_installation_by_rpm_is_marked() => InstallAsync("rpm", """
        printf 'Name: a\nVersion: 1\nRelease: 1\nSummary: a\nLicense: a\nBuildArch: noarch\n%%description\n' >a.spec
        printf '%%install\nmkdir %%{buildroot}/etc\necho job >%%{buildroot}/etc/job\n%%files\n/etc/job\n' >>a.spec
        rpmbuild -bb --define "_topdir $PWD/build" --dbpath "$PWD/build/db" a.spec
        rpm --root "$PWD" --dbpath /var/lib/rpm --nodeps --install build/RPMS/noarch/a-1-1.noarch.rpm
        """);

    private static async Task InstallAsync(string manager, string script)
    {
        await using var tree = new WatchedTree();
        await tree.StartAsync();
        await tree.RunAsync(script);
        Assert.Equal(manager, Assert.Single(await tree.ScanAsync())["labels.package_manager"]);
    }

    private static string Records(string call, string role, FileEntry file, long time)
    {
        var id = Invariant($"msg=audit({time / 1_000_000_000}.{time / 1_000_000 % 1_000:000}:77):");
        var program = Convert.ToHexString(Encoding.UTF8.GetBytes("/opt/my tool"));
        return Invariant($"""
            node=web-1 type=SYSCALL {id} arch=c000003e {call} items=2 ppid=700 pid=812 auid=4000123 uid=0 exe={program}{'\u001d'}UID="x"
            node=web-1 type=PATH {id} item=1 name="{Path.GetFileName(file.Path)}" inode={file.Stamp.Inode} dev=fd:00 nametype={role}

            """);
    }
}
