using Massif.Admin;
using Massif.Domain;
using Massif.Mis.Edge.Settings;
using Massif.Provisioning;
using Massif.Storage;
using Massif.WebConsole.SignIn;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary>The steps of <c>massif join --install</c> before and after joining.</summary>
internal sealed class JoinInstaller(JoinToken token, ITerminal terminal)
{
    private const string Root = "/etc/massif", TcpListen = "0A";

    private bool IsConsole => token.Role == DomainTrust.ConsoleRole;

    private string Home => $"{Root}/{(IsConsole ? "clients" : "nodes")}/{token.Id}";

    private string Unit => $"massif-{token.Role}@{token.Id}";

    private string Waiter => $"massif-join-{token.Id}";

    /// <summary>Returns the directory to fill. A node that is replaced stays untouched until its successor has joined.</summary>
    public async Task<string> PrepareAsync(bool replaces)
    {
        if (token.Role is DomainTrust.OperatorRole or DomainTrust.WardenRole)
            throw Failure.Invalid("--install applies only to nodes and consoles. Name a directory instead. The token was not used.");
        await UnitInstaller.RequireAsync(Unit);
        if ($"{Root}/{NewWarden.FolderName}/{token.Id}" is var warden && Directory.Exists(warden))
            throw Failure.Invalid($"A warden runs {token.Id}. To run it without, first disable the warden and move {warden} away.");
        return replaces && !Joiner.HasJoined(token, Home) ? Invariant($"{Root}/replaced/{token.Id}-{token.Expires:yyyyMMddHHmmss}") : Home;
    }

    /// <summary>Leaves the waiting to a transient unit, so that the lines of all machines can be run one after another.</summary>
    public async Task DetachAsync()
    {
        var input = $"/run/{Waiter}.token";
        await UnitInstaller.StopAsync(Waiter);
        AtomicFile.Write(input, $"{token}\n", isPrivate: true);
        await UnitInstaller.RunAsync(
            "systemd-run", "--quiet", "--collect", "--unit", Waiter, "-pType=exec", $"-pStandardInput=file:{input}",
            "-pKillSignal=SIGHUP", "/usr/bin/massif", "join", "-", "--install", "--wait");
        File.Delete(input);
        terminal.Show($"{Unit} is not running yet: {Waiter} waits in the background to start it. After a reboot, run this line again.");
    }

    public async Task StartAsync(string filled, CancellationToken cancel)
    {
        if (filled != Home)
        {
            await UnitInstaller.StopAsync(Unit);
            if (Directory.Exists(Home))
            {
                if (KeptSettings.CarryOver(Home, filled) is { } note) terminal.Show(note);
                await UnitInstaller.RunAsync("mv", "-T", Home, $"{filled}-old");
                terminal.Show($"The old directory, with its data, is in {filled}-old.");
            }

            await UnitInstaller.RunAsync("mv", "-T", filled, Home);
        }

        var console = IsConsole ? TeamSettings.Load($"{Home}/console.yaml").Settings : null;
        var listen = console?.Listen ?? NodeOptions.Load($"{Home}/node.yaml", EdgeOptions.Read).Options?.HttpListen
            ?? throw Failure.Invalid($"The settings in {Home} are invalid. See: massif check-config");
        await UnitInstaller.StartAsync(Unit, [Home], process => Listens(process, listen.Port), cancel);
        terminal.Show($"{Unit} is running.");
    }

    // A response from the port would prove nothing, because another node may have it.
    private static bool Listens(string process, int port)
    {
        try
        {
            var own = new DirectoryInfo($"/proc/{process}/fd").GetFiles().Select(file => file.LinkTarget).ToHashSet();
            return Directory.GetFiles($"/proc/{process}/net", "tcp*").SelectMany(File.ReadLines).Any(line =>
                line.Split(' ', StringSplitOptions.RemoveEmptyEntries) is [_, var local, _, TcpListen, _, _, _, _, _, var inode, ..]
                && local.EndsWith(Invariant($":{port:X4}"), StringComparison.Ordinal) && own.Contains($"socket:[{inode}]"));
        }
        catch (IOException)
        {
            return false; // It has exited.
        }
    }
}
