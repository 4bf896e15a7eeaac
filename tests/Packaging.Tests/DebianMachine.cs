using System.Diagnostics;

namespace Massif.Packaging.Tests;

/// <summary>A minimal Debian 12 without .NET, booted with a real systemd in a private network. The packages are in /packages.</summary>
internal sealed class DebianMachine : IAsyncDisposable
{
    private readonly TemporaryDirectory _directory = new();
    private readonly OwnCgroup _cgroup = new();
    private readonly string _packages;
    private Process? _container;
    private string _init = "";

    private DebianMachine(string packages) => _packages = packages;

    /// <summary>Gets the process ID of its systemd, which identifies its namespaces.</summary>
    public string Init => _init;

    /// <summary>Gets its root directory.</summary>
    public string Root => _directory["root"];

    /// <summary>Returns the directory with the pristine system.</summary>
    public static async Task<string> RootAsync()
    {
        await Bash.RunAsync("tests/Packaging.Tests/make-debian-root");
        return Path.Combine(Checkout.Root, ".build", "debian-root");
    }

    public static async Task<DebianMachine> BootAsync(string packages)
    {
        var machine = new DebianMachine(packages);
        await Bash.RunAsync("""cp -a "$1" "$2" && : >"$2/etc/machine-id" """, await RootAsync(), machine._directory["root"]);
        await machine.StartAsync();
        return machine;
    }

    /// <summary>Runs a script as root would in a login shell.</summary>
    public Task<ShellResult> TryAsync(string script, TimeSpan? limit = null) => Shell.RunAsync(
        "nsenter",
        [
            "--target", _init, "--all", "env", "-i", "HOME=/root", "PATH=/usr/sbin:/usr/bin:/sbin:/bin", "DEBIAN_FRONTEND=noninteractive",
            "bash", "-ec", $"cd /packages; . /root/.profile\n{script}",
        ],
        limit: limit);

    /// <summary>Returns the standard output; fails the test unless every command succeeds.</summary>
    public async Task<string> RunAsync(string script)
    {
        var result = await TryAsync(script);
        if (result.Code != 0) await FailAsync(script, result);
        return result.Output;
    }

    /// <summary>Repeats a script until it succeeds with matching output. Fails at once if a unit of Massif has crashed.</summary>
    public async Task UntilAsync(string script, Func<string, bool>? matches = null)
    {
        var began = Stopwatch.GetTimestamp();
        ShellResult? result = null;
        await Wait.UntilAsync(
            async () =>
            {
                result = await TryAsync(script);
                if (result.Code == 0 && matches?.Invoke(result.Output) != false) return true;
                if (await CrashesAsync() != "" || Stopwatch.GetElapsedTime(began) > Wait.Hang / 2) await FailAsync(script, result);
                return false;
            },
            () => $"{script}: {result}");
    }

    /// <summary>Returns what systemd has logged about units of Massif that ended with an error, in all boots.</summary>
    public async Task<string> CrashesAsync() =>
        (await TryAsync("journalctl -q _PID=1 | grep -E 'massif-.*(Main process exited|Failed with result)'")).Output;

    public async Task RebootAsync()
    {
        await TryAsync("systemctl reboot"); // The shutdown may end this command too.
        await _container!.WaitForExitAsync().WaitAsync(Wait.Hang);
        Assert.Equal(133, _container.ExitCode); // How systemd-nspawn asks to be started again.
        _container.Dispose();
        await StartAsync();
    }

    public async ValueTask DisposeAsync()
    {
        if (_container is { HasExited: false })
        {
            await Shell.RunAsync("kill", ["-KILL", _init]);
            await _container.WaitForExitAsync().WaitAsync(Wait.Hang);
        }

        _container?.Dispose();
        await _cgroup.DisposeAsync();
        _directory.Dispose();
    }

    private async Task StartAsync()
    {
        var script = $"""
            {_cgroup.Join}
            exec systemd-nspawn --quiet --directory "$1" --machine {_cgroup.Name} --bind-ro "$2:/packages" --register=no --keep-unit \
              --private-network --link-journal=no --console=passive --boot
            """;
        var container = _container = Shell.Start("sh", ["-ec", script, "sh", _directory["root"], _packages]);
        await Wait.UntilAsync(
            async () =>
            {
                if (container.HasExited) Assert.Fail($"systemd-nspawn ended: {await container.StandardError.ReadToEndAsync()}");
                _init = (await Shell.RunAsync("pgrep", ["-x", "-P", $"{container.Id}", "systemd"])).Output.Trim();
                return _init != "" && (await TryAsync("systemctl is-system-running --wait")).Output.Trim() is "running" or "degraded";
            },
            () => "systemd did not boot");
    }

    private async Task FailAsync(string script, ShellResult result)
    {
        var log = await TryAsync("journalctl -u 'massif-*' | grep -v ' event=up ' | tail -n 30");
        Assert.Fail($"{script}\nexited with {result.Code}:\n{result.Output}\n{result.Error}\n{await CrashesAsync()}\n{log.Output}");
    }
}
