using System.CommandLine;
using System.Net;
using Massif.Admin;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Mis.Edge.Agent;
using Massif.Storage;
using static Massif.Cli.EnrollmentOptions;

namespace Massif.Cli;

internal static class AgentJoinCommand
{
    private const string Unit = "massif-agent", UnitFile = "/etc/massif/agent.yaml", UnitData = "/var/lib/massif-agent";
    private const int WaitSeconds = 5, Waits = 15;
    private const string WatchInput = "integrity: [{name: integrity}]";

    public static Command Create()
    {
        var command = new Command(
            "join",
            "Enroll this machine with a token from massif agent invite. It creates the agent's key, and writes agent.yaml unless " +
            "that exists. A second run with the same token changes nothing.")
        {
            new Argument<string>("TOKEN") { Description = CommandTerminal.TokenHelp },
            new Option<bool>("--install") { Description = "Enable and start the systemd unit." },
            new Option<bool>("--if-absent") { Description = "Do not join again if this machine has joined with any token." },
            new Option<bool>("--watch-files")
            {
                Description = "Report changes of accounts, SSH keys, cron jobs and units. With --install, the unit may read every file.",
            },
            Text("--name", "NAME", $"The agent's name. Default: name in agent.yaml, {AgentOptions.NameVariable}, or the host name."),
            Text("--config", "FILE", $"Path to agent.yaml. Default: {UnitFile}."),
            Text("--data", "DIR", $"The data directory. Default: {UnitData}, or data beside the file of --config."),
            Paths(),
            new Option<ushort[]>("--allow-port") { Description = "Let central inputs listen on this port. Repeatable.", HelpName = "PORT" },
        };
        command.SetAction(RunAsync);
        return command.WithExamples("massif agent join - --install", "massif agent join - --config agent.yaml --name web-1 <token.txt");
    }

    private static async Task RunAsync(ParseResult parse, CancellationToken cancel)
    {
        var (terminal, installs) = (new CommandTerminal(parse), parse.GetValue<bool>("--install"));
        var typed = parse.GetValue<string>("TOKEN") is not "-" and var word ? word : await terminal.ReadSecretAsync("Token", cancel);
        var token = AgentToken.Parse(typed?.Trim() ?? "")
            ?? throw Failure.Invalid("The token is mistyped or incomplete. Copy the whole token that massif agent invite printed.");
        var file = Path.GetFullPath(parse.GetValue<string?>("--config") ?? UnitFile);
        var (home, errors) = (Path.GetDirectoryName(file)!, new ConfigErrors());
        var existing = File.Exists(file) ? YamlDocument.Load(file, errors) : null;
        var given = parse.GetValue<string?>("--data") is { } path ? Path.GetFullPath(path) : null;
        var data = Path.GetFullPath(existing?.Text("data", "data") ?? given ?? (file == UnitFile ? UnitData : "data"), home);
        if (given is not null && Path.GetRelativePath(data, given) != ".") existing!.Error("data", $"is {data}, but --data is {given}");
        if (existing?.Has("tls") == true) existing.Error("tls", $"must be removed, and send_to be an agents listener: {token.Address}");
        if (HostPort.TryParse(existing?.Text(AgentOptions.SendToKey) ?? "", out var address)) token = token with { Address = address };
        string?[] names =
            [parse.GetValue<string?>("--name"), existing?.Text("name", ""), Environment.GetEnvironmentVariable(AgentOptions.NameVariable)];
        var name = OnDemand.AgentOf(Array.Find(names, one => one?.Length > 0) ?? AgentJoin.NameIn(data) ?? Dns.GetHostName())
            ?? throw Failure.Invalid($"The agent's name must be {OnDemand.AgentForm}.");
        var paths = AllowedPaths.Check(parse.GetValue<string[]>("--allow-path") ?? []);
        var ports = parse.GetValue<ushort[]>("--allow-port") ?? [];
        var watches = parse.GetValue<bool>("--watch-files");
        if (watches && existing is not null && existing.Map("inputs", required: false)?.Has("integrity") != true)
            existing.Error(existing, $"is kept, so --watch-files needs this line in its inputs: {WatchInput}");
        errors.ThrowIfAny();
        if (installs && (file, data) != (UnitFile, UnitData)) throw Failure.Invalid($"--install needs {UnitFile} with data: {UnitData}.");
        if (installs) await UnitInstaller.RequireAsync(Unit);

        var join = new AgentJoin(token, name, data);
        var isOnce = parse.GetValue<bool>("--if-absent");
        var earlier = join.JoinedAs(withAnyToken: isOnce);
        if (earlier is not null && !isOnce && await join.RecheckAsync(cancel) is { } reason)
            throw Failure.NotDone($"This machine joined as {earlier}, but its edge rejects it: {reason}.");
        var optsIn = paths.Length + ports.Length > 0;
        Directory.CreateDirectory(home);
        if (earlier is null) await WaitAsync(join, data, terminal, cancel);
        if (existing is null)
        {
            var pathList = string.Join(',', paths.Select(YamlText.Quoted));
            AtomicFile.Write(file, $$"""
                send_to: "{{token.Address}}"
                data: {{YamlText.Quoted(data)}}
                inputs:
                  journal: [{name: journal}]
                  {{(watches ? "" : "# ")}}{{WatchInput}}
                # With this section, central configurations may filter messages, read these paths, and listen on these ports.
                {{(optsIn ? "" : "# ")}}fleet: {paths: [{{pathList}}], ports: [{{string.Join(',', ports)}}]}

                """);
            if (installs) await UnitInstaller.RunAsync("chmod", "644", file);
        }

        terminal.Show(earlier is null ? $"Enrolled as {name} at {token.Edge}, group {token.Group}." : $"Already joined as {earlier}.");
        if (existing is not null && optsIn) terminal.Say($"{file} was kept: its own fleet section applies.");
        if (existing is null) terminal.Say($"It accepts {(optsIn ? "" : "no ")}central configurations; see the fleet section of {file}.");
        if (ports.Any(port => port < 1024)) terminal.Say($"Ports below 1024 need CAP_NET_BIND_SERVICE, which the unit {Unit} lacks.");
        var isExtended = installs && watches && await AllowReadingAsync();
        if (installs && (earlier is null || isExtended)) await UnitInstaller.StopAsync(Unit);
        if (installs) await UnitInstaller.StartAsync(Unit, [data], responds: null, cancel);
        terminal.Show(installs ? $"{Unit} is running." : $"Start or restart the agent: massif agent -c {file}");
    }

    /// <summary>Lets the unit read the watched files and the audit log. Returns false if it already may.</summary>
    private static async Task<bool> AllowReadingAsync()
    {
        const string Folder = $"/etc/systemd/system/{Unit}.service.d", DropIn = $"{Folder}/watch-files.conf";
        if (File.Exists(DropIn)) return false;
        Directory.CreateDirectory(Folder);
        AtomicFile.Write(DropIn, "[Service]\nAmbientCapabilities=CAP_DAC_READ_SEARCH\nCapabilityBoundingSet=CAP_DAC_READ_SEARCH\n");
        await UnitInstaller.RunAsync("systemctl", "daemon-reload");
        return true;
    }

    private static async Task WaitAsync(AgentJoin join, string data, CommandTerminal terminal, CancellationToken cancel)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var (joining, said) = (join.RunAsync(end.Token), "");
        for (var i = 0; i < Waits && await Task.WhenAny(joining, Task.Delay(WaitSeconds * 1_000, CancellationToken.None)) != joining; i++)
            if (said != join.State) terminal.Say($"Waiting: {said = join.State}");
        await end.CancelAsync();
        await Task.WhenAny(joining);
        // The service must be able to read what root has added to its directory.
        if (Environment.IsPrivilegedProcess && Directory.Exists(join.Folder) && Directory.Exists("/run/systemd/system"))
            await UnitInstaller.RunAsync("chown", "-hR", $"--reference={data}", join.Folder);
        if (joining.IsCanceled) throw Failure.NotDone($"The enrollment is not confirmed: {join.State}. Run the command again.");
        if (await joining is { } reason) throw Failure.NotDone($"Not enrolled: {reason}.");
    }
}
