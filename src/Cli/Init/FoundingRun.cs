using System.CommandLine;
using System.Net;
using System.Net.Sockets;
using Massif.Admin;
using Massif.Client;
using Massif.Configuration;
using Massif.Domain;
using Massif.Hosting;
using Massif.Provisioning;
using Massif.WebConsole.SignIn;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary><c>massif init --tokens</c>: prints the tokens, waits for the machines, and tests the new domain.</summary>
internal sealed class FoundingRun(ParseResult parse, string path, Founding founding)
{
    private const string Again = "Run the same command again to continue. Machines that have joined stay joined.";
    private static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(5), TestTimeout = TimeSpan.FromSeconds(10);
    private readonly CommandTerminal _terminal = new(parse);

    private Uri ConsoleUrl =>
        new($"{(IPAddress.IsLoopback(founding.Console.Address ?? IPAddress.Any) ? "http" : "https")}://{founding.Console}");

    public async Task<int> RunAsync(TokenOptions options, CancellationToken cancel)
    {
        var local = founding.Hosts.Where(one => AddressWarning.IsLoopback(one.Host)).Select(one => one.Id).ToList();
        if (AddressWarning.Of(founding.Hosts) is not null)
            throw Failure.Invalid($"Add --address ID=HOST for {string.Join(", ", local)}: other machines cannot reach a loopback address.");
        var (address, validity) = options.Read(parse, local.Count > 0);
        try
        {
            if (founding.Start(address, validity) is [var first, ..] open)
            {
                var expires = open.Min(one => one.Token.Expires);
                _terminal.Say(Invariant($"Run this as root on each machine, and enter its secret token, valid once until {expires:u}:"));
                _terminal.Show("massif join - --install");
                foreach (var line in open.SelectMany(one => new[] { $"# {one.Summary}", $"{one.Token}" })) _terminal.Show(line);
                _terminal.Say($"Waiting on {first.Token.Address} for these machines. Leave this running, and use another terminal.");
            }

            if (await founding.WaitAsync(cancel) is not "" and var missing)
                throw Failure.NotDone($"Not joined{(cancel.IsCancellationRequested ? "" : " before tokens expired")}: {missing}.", Again);
        }
        catch (JoinException failure)
        {
            throw Failure.Invalid(failure.Message);
        }
        catch (SocketException failure)
        {
            throw Failure.NotDone($"Cannot listen on {address}: {failure.Message}. Choose an address of this machine with --listen.");
        }

        using var session = await OperatorAccess.OpenSessionAsync(parse, path, FailureKind.NotDone, cancel);
        _terminal.Say("All machines have joined. Waiting for them to start ...");
        await AwaitWorkingAsync(session, cancel);
        foreach (var key in KeyFingerprint.All(session.Domain)) _terminal.Say($"Key fingerprint of {key}");
        _terminal.Show($"Domain \"{session.Domain.Name}\" is running. Back up {path}: it has ca.key and your operator key.");
        if (session.Domain is { Quorums.Recovering: > 0, HasWardens: false })
            _terminal.Show("No core is renewed until it has a warden: massif domain invite warden ID");
        var hasUsers = await session.Cores.GetPeopleAsync(cancel) is { People.Count: > 0 };
        var link = hasUsers ? null : TeamLinks.First(ConsoleUrl, founding.LinkFile);
        _terminal.Show(link is null ? "The console is at:" : "Open this single-use link to become the console's first administrator:");
        _terminal.Show($"{link ?? ConsoleUrl}");
        return ExitCodes.Ok;
    }

    /// <summary>Returns whether a health endpoint reports success. A console's certificate is self-signed, so any is accepted.</summary>
    private static async Task<bool> RespondsAsync(Uri url, CancellationToken cancel)
    {
        var handler = new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false };
        handler.SslOptions.RemoteCertificateValidationCallback = (_, certificate, _, _) => certificate is not null;
        using var http = HttpClients.Create(TestTimeout, handler);
        try
        {
            using var response = await http.GetAsync(url, HttpCompletionOption.ResponseHeadersRead, cancel);
            return response.IsSuccessStatusCode;
        }
        catch (Exception e) when (e is HttpRequestException or OperationCanceledException && !cancel.IsCancellationRequested)
        {
            return false;
        }
    }

    private async Task AwaitWorkingAsync(DomainSession session, CancellationToken cancel)
    {
        var began = TimeProvider.System.GetTimestamp();
        for (var (round, reported) = (1, ""); await TestAsync(session, cancel) is [var first, ..] problems; round++)
        {
            if (TimeProvider.System.GetElapsedTime(began) > StartTimeout)
                throw Failure.NotDone([.. problems, "On those machines, see journalctl -u 'massif-*', or run massif join again.", Again]);
            if (round % 5 == 0 && first != reported) _terminal.Say($"Still waiting: {reported = first}");
            await Task.Delay(TimeSpan.FromSeconds(1), cancel);
        }
    }

    /// <summary>Returns what does not work yet. Test events are sent only when everything else does.</summary>
    private async Task<List<string>> TestAsync(DomainSession session, CancellationToken cancel)
    {
        using var client = new VotingClient(session.Client);
        var (status, edges) = (await client.GetFullStatusAsync(cancel), new Dictionary<string, HostPort>());
        var domain = new CheckedDomain(session.Domain, client, status, session.Client.Certificate, [], edges, TestTimeout) { Home = path };
        var report = await CheckReport.MakeAsync([new ReplicaCheck(), new LinkCheck()], domain, cancel);
        var problems = report.Checks.Where(line => line.Result == Outcome.Problem).Select(line => line.Detail).ToList();
        if (!await RespondsAsync(new(ConsoleUrl, "/readyz"), cancel))
            problems.Add($"{Founding.ConsoleId} does not respond at {ConsoleUrl}, or cannot reach the cores");
        if (problems.Count > 0) return problems;
        var events = await new EventCheck().RunAsync(domain, cancel);
        if (domain.Arrived.Count < session.Domain.Edges.Count)
            return [.. events.Where(one => one.Outcome is Outcome.Problem or Outcome.NotDone).Select(one => one.Detail)];
        foreach (var one in events)
            _terminal.Show(one.Outcome == Outcome.Ok ? $"Test event {one.Detail}, confirmed by the cores." : $"WARNING: {one.Detail}");
        return [];
    }
}
