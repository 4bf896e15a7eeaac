using System.Diagnostics;
using System.Net.Sockets;
using System.Text;

namespace Massif.Cli;

/// <summary>Shows decision support on the example shop, with the commands that a user would type.</summary>
internal sealed class DemoScenes(DemoDomain domain, IDemoView view, DemoScenes.CommandRunner run, CancellationToken cancel)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(2), PollInterval = TimeSpan.FromMilliseconds(250);
    private readonly string _shop = Path.Combine(Samples.Find() is [var file, ..] ? Path.GetDirectoryName(file)! : "samples", "shop");

    /// <summary>Runs a command of this program, and returns its exit code.</summary>
    public delegate Task<int> CommandRunner(string[] arguments, TextWriter output, TextWriter error);

    /// <summary>Plays all scenes.</summary>
    /// <exception cref="DemoFailedException">A command failed, or its result never appeared.</exception>
    public async Task PlayAsync()
    {
        await ExposureAsync();
        await ResponseAsync();
        await PredictionAsync();
    }

    private async Task ExposureAsync()
    {
        view.Print("\nAttack paths: two scans and the logs show how an outsider could reach the payroll database.");
        var log = new HistoryLog(DateTimeOffset.UtcNow, seed: 1);
        for (var i = 0; i < 12; i++) log.Packet(allowed: true, log.Pick("10.0.1.11", "10.0.1.12"), "10.0.0.5", 5432);
        log.Login("app-1", "release", "10.0.1.11", "publickey");
        await SendAsync(log.Lines.Select(line => line.Text));
        await RunAsync("search user.name:release", until: "publickey");
        await ShowAsync("asset apply ./assets.yaml");
        await ShowAsync("scan import ./nmap-internet.xml --from internet --kev ./kev.csv --epss ./epss.csv");
        await ShowAsync("scan import ./greenbone-dmz.xml --from dmz");
        await ShowAsync("exposure paths");
        await ShowAsync("exposure fixes");
    }

    private async Task ResponseAsync()
    {
        view.Print("\nResponse policy: a web server that is broken into loses its access to the database.");
        await ShowAsync("response apply ./policy.yaml");
        await ShowAsync("response try web-taken");
        view.Print("\nAn attacker guesses a password on web-1. The alarm starts a context, whose commands are simulated.");
        var log = new HistoryLog(DateTimeOffset.UtcNow, seed: 2);
        for (var i = 0; i < 12; i++) log.FailedLogin("web-1", "deploy", "203.0.113.251");
        log.Login("web-1", "deploy", "203.0.113.251");
        await SendAsync(log.Lines.Select(line => line.Text));
        await ShowAsync("response status", until: "restrict 10.0.1.11");
    }

    private async Task PredictionAsync()
    {
        view.Print("\nProcess prediction: two locked accounts still have admin rights, one step away from a violation.");
        var lines = await File.ReadAllLinesAsync(Path.Combine(_shop, "account.log"), cancel);
        await SendAsync(lines[..^2]);
        await ShowAsync("process show account-lifecycle", until: "app-1 vendor");
        view.Print("\nOne loses its rights, so its prediction is withdrawn. The other is unlocked.");
        await SendAsync(lines[^2..]);
        await ShowAsync("process show account-lifecycle", until: "Violation  "); // The whole cell, not "Violation possible".
    }

    private async Task ShowAsync(string command, string until = "")
    {
        var text = await RunAsync(command, until);
        view.Print($"\n$ massif {command.Replace("./", "samples/shop/", StringComparison.Ordinal)}\n{text.TrimEnd()}");
    }

    // Repeats a query until its output has the expected text, because events take time to arrive.
    private async Task<string> RunAsync(string command, string until)
    {
        var words = command.Split(' ').Select(word => word is ['.', '/', .. var name] ? Path.Combine(_shop, name) : word).ToList();
        for (var waited = Stopwatch.StartNew(); ; await Task.Delay(PollInterval, cancel))
        {
            await using var output = new StringWriter();
            var shared = TextWriter.Synchronized(output);
            var code = await run([.. words, "--domain", domain.Directory], shared, shared);
            cancel.ThrowIfCancellationRequested();
            var text = output.ToString();
            if (code == 0 && text.Contains(until, StringComparison.Ordinal)) return text;
            if (until.Length == 0 || waited.Elapsed > Timeout)
                throw new DemoFailedException($"massif {string.Join(' ', words)} gave an unexpected result:\n{text}");
        }
    }

    private async Task SendAsync(IEnumerable<string> lines)
    {
        try
        {
            using var client = new TcpClient();
            await client.ConnectAsync(domain.LiveListener, cancel);
            await client.GetStream().WriteAsync(Encoding.UTF8.GetBytes(string.Join('\n', lines) + "\n"), cancel);
        }
        catch (Exception e) when (e is IOException or SocketException)
        {
            throw new DemoFailedException($"The edge did not accept the lines of a scene: {e.Message}");
        }
    }
}
