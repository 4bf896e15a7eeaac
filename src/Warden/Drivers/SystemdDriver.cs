using System.Globalization;
using Massif.Configuration;
using Massif.Domain;
using Massif.Provisioning;

namespace Massif.Warden;

/// <summary>
/// Runs the node as <c>massif-supervised@ID</c>. That unit is generated from the node's ordinary unit with its drop-ins, so it has the
/// same user and sandbox.
/// </summary>
internal sealed class SystemdDriver(WardenOptions options, NodeRole role) : INodeDriver
{
    private const int SignalBase = 128;
    private const UnixFileMode Readable = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead | UnixFileMode.OtherRead;

    private static readonly TimeSpan StartPoll = TimeSpan.FromMilliseconds(200);

    private string Unit => $"massif-supervised@{options.Id}.service";

    private string UnitFile => $"/run/systemd/system/{Unit}";

    private string OrdinaryUnit => $"massif-{YamlMap.Word(role)}@{options.Id}.service";

    private string WardenUnit => $"massif-warden@{options.Id}.service";

    private string EnvironmentFile => Path.Combine(options.Data, "node.env");

    /// <summary>Checks that the node can neither outlive the warden nor redirect what the warden does as root.</summary>
    public async Task CheckAsync()
    {
        if (!Directory.Exists(Path.GetDirectoryName(UnitFile)) || await ShowAsync(WardenUnit, "MainPID") != $"{Environment.ProcessId}")
            throw new IOException($"the systemd driver works only in the warden's unit; run: systemctl start {WardenUnit}");
        if (options.NodeDirectory != $"/etc/massif/nodes/{options.Id}")
            throw new IOException($"the systemd driver needs the node in /etc/massif/nodes/{options.Id}, where {OrdinaryUnit} expects it");
        string[] trusted =
        [
            "/etc/massif", "/etc/massif/nodes", Path.GetDirectoryName(options.Home)!, options.Home,
            .. Directory.EnumerateFileSystemEntries(options.Home, "key.pem*"),
        ];
        if (string.Join(' ', trusted.Where(path => !UnixEntry.Of(path).IsProtected)) is { Length: > 0 } open)
            throw new IOException($"only root may be able to change the warden's paths; run: chown root:root {open}; chmod go-w {open}");
    }

    public async Task<int> RunAsync(NodeLaunch launch, Instance instance, Action started, CancellationToken stop)
    {
        await WriteUnitAsync(launch);
        await ControlAsync("daemon-reload");
        var earlier = await LastStartAsync();
        var run = new ChildRunner(options).RunAsync(new("systemctl", ["start", "--wait", "--quiet", Unit]), () => { }, StopUnitAsync, stop);
        if (await WaitForStartAsync(run, earlier)) started();
        else if (await run != 0 && !stop.IsCancellationRequested)
            throw new IOException($"systemctl did not start {Unit}; check that D-Bus is running, and see: journalctl -u {Unit}");
        var (hasFailed, ending) = (await run != 0, await ShowAsync(Unit, "ExecMainCode"));
        if (hasFailed && ending == "0" && !stop.IsCancellationRequested) throw new IOException($"systemctl stopped waiting for {Unit}");
        var status = int.Parse(await ShowAsync(Unit, "ExecMainStatus"), CultureInfo.InvariantCulture);
        return ending is "0" or "1" ? status : SignalBase + status;
    }

    public async Task StopAsync(Instance instance)
    {
        await ControlAsync("stop", OrdinaryUnit); // If it was started by mistake, it would take over the directory unverified.
        await StopUnitAsync();
    }

    public async Task HandOverAsync(string directory) =>
        await Subprocess.CallAsync(new("chown", ["-hR", $"{await ShowAsync(OrdinaryUnit, "User")}:", directory]));

    private static Task<string> ControlAsync(params string[] arguments) => Subprocess.CallAsync(new("systemctl", arguments));

    private static Task<string> ShowAsync(string unit, string property) => ControlAsync("show", "--value", "--property", property, unit);

    private static string Quote(string text) =>
        $"\"{text.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)}\"";

    private static string Argument(string text) => Quote(text).Replace("%", "%%", StringComparison.Ordinal).ReplaceLineEndings("\\n");

    private Task StopUnitAsync() => File.Exists(UnitFile) ? ControlAsync("stop", Unit) : Task.CompletedTask;

    private Task<string> LastStartAsync() => ShowAsync(Unit, "ExecMainStartTimestampMonotonic");

    /// <summary>Returns whether the unit got a new process before systemctl ended.</summary>
    private async Task<bool> WaitForStartAsync(Task run, string earlier)
    {
        while (true)
        {
            await run.WaitAsync(StartPoll).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            var hasEnded = run.IsCompleted;
            if (await LastStartAsync() is not "0" and var start && start != earlier) return true;
            if (hasEnded) return false;
        }
    }

    // env drops the variables of systemd and of drop-ins. It expands the values itself, because any user can read a command line.
    private async Task WriteUnitAsync(NodeLaunch launch)
    {
        File.Delete(EnvironmentFile);
        DomainFiles.WriteSecret(EnvironmentFile, string.Concat(launch.Environment.Select(pair => $"{pair.Key}={Quote(pair.Value)}\n")));
        var variables = string.Join(' ', launch.Environment.Keys.Append("CREDENTIALS_DIRECTORY").Select(name => $"{name}=${{{name}}}"));
        await File.WriteAllTextAsync(UnitFile, $"""
            {await ControlAsync("cat", OrdinaryUnit)}

            # Added by {WardenUnit}, which rewrites this file at every start.
            [Unit]
            BindsTo={WardenUnit}
            After={WardenUnit}

            [Service]
            ExecStart=
            ExecStart=:/usr/bin/env -S "-i {variables}" {string.Join(' ', launch.Arguments.Prepend(launch.Program).Select(Argument))}
            EnvironmentFile={EnvironmentFile}
            {SystemdCredentials.SettingFor(options.NodeDirectory)}
            UnsetEnvironment=LD_PRELOAD LD_AUDIT LD_LIBRARY_PATH
            InaccessiblePaths={Argument(options.Home)}
            SyslogIdentifier=massif
            Restart=no
            SuccessExitStatus=5

            """);
        if (OperatingSystem.IsLinux()) File.SetUnixFileMode(UnitFile, Readable);
    }
}
