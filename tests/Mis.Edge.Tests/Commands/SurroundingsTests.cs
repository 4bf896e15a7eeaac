using System.Runtime.InteropServices;
using Massif.Mis.Edge.Enforcement;

namespace Massif.Mis.Edge.Tests.Commands;

/// <summary>An edge finds what it must never block (K7), on a machine that namespaces for network and files make.</summary>
public sealed class SurroundingsTests : IDisposable
{
    private const int OwnDirectories = 0x200; // CLONE_FS. A thread that shares them with others cannot enter a namespace for files.

    // .NET reads routes from /proc/net, which shows those of the first thread of a process. So the script puts its own there.
    private const string Machine = """
        ip link add bridge0 type veth peer name bridge1
        ip link add eth0 type veth peer name eth1
        for card in lo bridge0 bridge1 eth0 eth1; do ip link set $card up; done
        ip addr add 198.18.1.1/24 dev bridge0
        ip addr add 198.18.0.2/24 dev eth0
        ip addr add 2001:db8::2/64 dev eth0 nodad
        ip route add default via 198.18.0.1
        ip route add 198.19.0.0/24 via 198.18.0.9
        ip route add default via 2001:db8::1
        mount -n --bind /proc/$$/net /proc/$PPID/net
        mount -n -t tmpfs none /run
        mount -n -t tmpfs none /etc
        mkdir -p /run/systemd/resolve
        printf '# nameserver 198.18.2.1\nnameserver 127.0.0.53\nnameserver 198.18.2.53\n' > /etc/resolv.conf
        printf '# nameserver 198.18.3.1\nnameserver 198.18.3.53\nnameserver 2001:db8:3::53\n' > /run/systemd/resolve/resolv.conf
        echo ready
        exec cat
        """;

    private readonly TestDomain _domain = new();
    private readonly SurroundingsReader _reader = new();

    public void Dispose() => _domain.Dispose();

    [ToolFact("ip", asRoot: true, also: "unshare")]
    [Trait(Tier.Name, Tier.System)]
    public async Task Gateways_name_servers_and_own_addresses_are_found()
    {
        using var machine = Shell.Start("unshare", ["--net", "--mount", "sh", "-ec", Machine]);
        if (await machine.StandardOutput.ReadLineAsync() != "ready") Assert.Fail(await machine.StandardError.ReadToEndAsync());
        var domain = _domain.Describe();
        var reading = Task.Factory.StartNew(
            () =>
            {
                Enter(machine.Id);
                return _reader.Read(domain, isStopped: false);
            },
            CancellationToken.None,
            TaskCreationOptions.LongRunning, // A thread of its own, which ends afterwards.
            TaskScheduler.Default);
        try
        {
            // Not "await": the rest of the test could then run on that thread.
            await Wait.UntilAsync(() => reading.IsCompleted);
        }
        finally
        {
            machine.Kill();
        }

        var found = await reading;
        Assert.Equal(["198.18.0.1", "198.18.0.9", "2001:db8::1"], Named(found, "its gateway"));
        Assert.Equal(["127.0.0.53", "198.18.2.53", "198.18.3.53", "2001:db8:3::53"], Named(found, "its name server"));
        Assert.Equal(["198.18.0.2", "2001:db8::2", "198.18.1.1"], found.Own.Select(one => one.ToString())); // First those with a gateway.
    }

    [Fact]
    public void The_nodes_of_the_domain_are_found()
    {
        var domain = _domain.Describe(new() { ["core2"] = [new("203.0.113.2", 1)], ["relay1"] = [new("2001:db8:7::1", 1)] });
        var found = _reader.Read(domain, isStopped: false);
        Assert.Equal(["203.0.113.2"], Named(found, "core2 of its domain"));
        Assert.Equal(["2001:db8:7::1"], Named(found, "relay1 of its domain"));
    }

    private static IEnumerable<string> Named(EdgeSurroundings found, string what) =>
        found.Never.Where(one => one.Value == what).Select(one => one.Key.ToString()).Order(StringComparer.Ordinal);

    /// <summary>Moves this thread into the namespaces of a process.</summary>
    private static void Enter(int process)
    {
        Assert.Equal(0, Unshare(OwnDirectories));
        foreach (var kind in new[] { "net", "mnt" })
        {
            using var place = File.OpenHandle($"/proc/{process}/ns/{kind}", share: FileShare.ReadWrite);
            Assert.Equal(0, SetNamespace((int)place.DangerousGetHandle(), 0));
        }
    }

    [DllImport("libc", EntryPoint = "unshare")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern int Unshare(int flags);

    [DllImport("libc", EntryPoint = "setns")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
    private static extern int SetNamespace(int descriptor, int kind);
}
