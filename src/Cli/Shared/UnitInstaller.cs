using Massif.Admin;
using Massif.Storage;
using Massif.Warden;

namespace Massif.Cli;

/// <summary>Puts a systemd unit of the package into service. Failures are exceptions that the command line prints.</summary>
internal static class UnitInstaller
{
    private const int MinSeconds = 3, MaxSeconds = 90;

    /// <summary>Fails unless the unit can be installed. Call it before a token is used.</summary>
    public static async Task RequireAsync(string unit)
    {
        var missing = !Directory.Exists("/run/systemd/system") ? "systemd, which is not running here"
            : !Environment.IsPrivilegedProcess ? "root"
            : await ShowAsync(unit, "LoadState") is not "loaded" and var state ? $"the package's unit {unit}, which is {state}"
            : await RunAsync("sh", "-c", "getent passwd massif || true") == "" ? "the user massif, which the package creates"
            : null;
        if (missing is not null) throw Failure.Invalid($"--install needs {missing}. The token was not used.");
    }

    /// <summary>Gives the paths to the user massif, and enables and starts the unit. A running unit is only enabled.</summary>
    /// <remarks>Returns once the same process has run for a few seconds and passed the optional probe, which gets its ID.</remarks>
    public static async Task StartAsync(string unit, IEnumerable<string> paths, Func<string, bool>? responds, CancellationToken cancel)
    {
        if (await ShowAsync(unit, "MainPID") == "0") await RunAsync("chown", ["-hR", "massif:massif", "--", .. paths]);
        await RunAsync("systemctl", "enable", "--now", "--quiet", unit);
        var process = await ShowAsync(unit, "MainPID");
        for (var (second, ready) = (1, 0); second <= MaxSeconds; second++)
        {
            await Task.Delay(TimeSpan.FromSeconds(1), cancel);
            ready = responds is null || responds(process) ? ready + 1 : 0;
            if (process == "0" || await ShowAsync(unit, "MainPID") != process)
                throw Failure.NotDone($"{unit} is enabled, but its process exited. See: journalctl -u {unit}");
            if (ready == MinSeconds) return;
        }

        throw Failure.NotDone($"{unit} is enabled and started, but does not respond. See: journalctl -u {unit}");
    }

    /// <summary>Returns whether a unit is enabled or has a process.</summary>
    public static async Task<bool> IsInServiceAsync(string unit) =>
        await ShowAsync(unit, "UnitFileState") == "enabled" || await ShowAsync(unit, "MainPID") != "0";

    /// <summary>Writes a drop-in with settings of the section <c>Service</c>, and makes systemd read it.</summary>
    public static async Task AddSettingsAsync(string unit, string name, string settings)
    {
        var file = $"/etc/systemd/system/{unit}.service.d/{name}.conf";
        Directory.CreateDirectory(Path.GetDirectoryName(file)!);
        AtomicFile.Write(file, $"# Written by massif join --install.\n[Service]\n{settings}\n");
        await RunAsync("chmod", "644", file);
        await RunAsync("systemctl", "daemon-reload");
    }

    /// <summary>Stops a unit, if it exists.</summary>
    public static async Task StopAsync(string unit)
    {
        if (await ShowAsync(unit, "ActiveState") != "inactive") await RunAsync("systemctl", "stop", unit);
    }

    /// <summary>Runs a tool that must succeed, and returns its output.</summary>
    public static Task<string> RunAsync(string tool, params string[] arguments) => Subprocess.CallAsync(new(tool, arguments));

    private static Task<string> ShowAsync(string unit, string name) => RunAsync("systemctl", "show", "--value", "--property", name, unit);
}
