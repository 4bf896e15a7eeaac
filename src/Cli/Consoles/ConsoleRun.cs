using System.CommandLine;
using System.Net;
using System.Text.Json;
using Massif.Admin;
using Massif.Client;
using Massif.Configuration;
using Massif.Domain;
using Massif.WebConsole;
using Massif.WebConsole.Access;
using Massif.WebConsole.SignIn;

namespace Massif.Cli;

/// <summary>A web console that runs until it is stopped. When a domain gets other members, it starts again by itself.</summary>
internal sealed class ConsoleRun(ParseResult parse, IEnumerable<DomainSession> sessions, Func<ClientOptions, ConsoleOptions> create)
    : IDisposable
{
    private static readonly TimeSpan Again = TimeSpan.FromSeconds(1);
    private readonly List<ServedDomain> _domains = [.. sessions.Select(session => new ServedDomain(session))];

    private DomainSession First => _domains[0].Session;

    private Action<Uri>? Started { get; init; }

    private TextWriter Error => parse.InvocationConfiguration.Error;

    /// <summary>Runs a console for one person, who has an operator's key in each domain.</summary>
    public static async Task<int> ForOneAsync(ParseResult parse, IPEndPoint listen, CancellationToken cancel)
    {
        var signIn = SignInKey.Create();
        using var run = new ConsoleRun(parse, OperatorAccess.OpenSessions(parse), client => new(client, listen, signIn));
        return await run.RunAsync(cancel);
    }

    /// <summary>Runs a personal console inside another command, and reports its sign-in address once it listens.</summary>
    public static async Task EmbeddedAsync(
        ParseResult parse, string directory, IPEndPoint listen, Action<Uri> started, CancellationToken cancel)
    {
        if (OperatorAccess.OpenSession(parse, directory) is not { } session) return;
        session.IsReadOnly = true; // "massif domain add" updates the same directory at the moment when the console sees the new epoch.
        var signIn = SignInKey.Create();
        using var run = new ConsoleRun(parse, [session], client => new(client, listen, signIn)) { Started = started };
        await run.RunAsync(cancel);
    }

    /// <summary>Runs a console for a team.</summary>
    public static async Task<int> ForTeamAsync(ParseResult parse, string file, CancellationToken cancel)
    {
        var (settings, errors) = TeamSettings.Load(file);
        if (Report.Errors(errors, parse) is { } code) return code;
        var sessions = new List<DomainSession>();
        foreach (var home in settings!.Domains.Prepend(Path.GetDirectoryName(Path.GetFullPath(file))!))
        {
            if (OperatorAccess.OpenSession(parse, home) is not { } session) return ExitCodes.Usage;
            sessions.Add(session);
        }

        using var run = new ConsoleRun(parse, sessions, client => new(client, settings.Listen, null) { Team = settings.ToOptions() });
        if (run.FindTeamError() is not { } error) return await run.RunAsync(cancel);
        sessions[0].Say(error);
        return ExitCodes.Usage;
    }

    public void Dispose() => _domains.ForEach(domain => domain.Dispose());

    private string? FindTeamError()
    {
        if (DomainSet.FindConflict(_domains.Select(one => (one.Session.Home, one.Session.Domain))) is { } conflict) return conflict;
        if (_domains.Find(one => one.Key is not { Role: OperatorRole.Console }) is { Session: var wrong })
        {
            const string Add = "massif domain add console console1";
            return wrong == First
                ? $"The key in this directory belongs to no console of the domain. Add one: {Add}"
                : $"The key in {wrong.Home} belongs to no console of the domain {wrong.Domain.Name}. List the directory that this " +
                    $"creates there, such as clients/console1: {Add}";
        }

        // Otherwise a tenant's user would get the rights of a namesake in another tenant.
        return _domains.Find(one => one.Session.Tenant != First.Tenant) is { Session: var other }
            ? $"The key in {other.Home} is for the tenant {other.Tenant} of {other.Domain.Name}, and this console is for {First.Tenant}."
            : null;
    }

    private ConsoleOptions OptionsFor(int? port)
    {
        var options = create(First.Client);
        options = options with
        {
            Listen = new(options.Listen.Address, port ?? options.Listen.Port),
            CheckOutputs = (text, found) => OutputConfig.Validate("outputs", text, found),
            Log = line => Error.WriteLine(Output.Printable(line)),
        };
        var others = _domains.Skip(1).Select(domain => domain.Describe(options with { Team = null }));
        return _domains[0].Describe(options) with { OtherDomains = [.. others] };
    }

    // Only those that have changed: another may hang.
    private async Task<bool> CatchUpAsync(ConsoleServer console, CancellationToken cancel)
    {
        var changed = _domains.Where(one => console.ChangedDomains.Contains(one.Session.Client.Domain));
        return (await Task.WhenAll(changed.Select(one => one.Session.CatchUpAsync(cancel)))).Contains(true);
    }

    private async Task<int> RunAsync(CancellationToken cancel)
    {
        var errors = new ConfigErrors();
        foreach (var domain in _domains) AssetFile.LoadIn(domain.Session.Home, errors);
        Report.Errors(errors.Items, parse); // An error there must not keep people from their alarms.
        try
        {
            await Task.WhenAll(_domains.Select(domain => domain.PrepareAsync(cancel)));
            if (_domains.Count > 1 && _domains.Find(one => one.LacksTenant) is { Session: var lacking })
                throw Failure.Invalid($"The domain {lacking.Domain.Name} has no tenant {lacking.Tenant}.");
            int? port = null;
            var isGreeted = false;
            while (true)
            {
                var options = OptionsFor(port);
                await using var console = await ConsoleServer.StartAsync(options, cancel);
                if (port is null) await AnnounceAsync(console, options.Team);
                port = console.Address.Port;
                if (options.FloorError is { } floor)
                {
                    await Error.WriteLineAsync(floor);
                    while (First.FloorError is not null)
                        if (!await First.CatchUpAsync(cancel)) await Task.Delay(Again, cancel);
                    continue;
                }

                if (!isGreeted && await console.GreetAsync(cancel) is { } todo)
                    await parse.InvocationConfiguration.Output.WriteLineAsync(todo);
                isGreeted = true;
                if (!await console.EpochEndsAsync(cancel))
                {
                    await Error.WriteLineAsync("The console stopped because of an unexpected error. Please report it.");
                    return ExitCodes.Failed;
                }

                while (!await CatchUpAsync(console, cancel)) await Task.Delay(Again, cancel);
            }
        }
        catch (IOException taken) when (taken.InnerException is not null)
        {
            await Error.WriteLineAsync($"{taken.Message.TrimEnd('.')}. Choose another port.");
            return ExitCodes.Failed;
        }
        catch (Exception damaged) when (damaged is IOException or UnauthorizedAccessException or JsonException)
        {
            await Error.WriteLineAsync($"The files of the console cannot be used: {damaged.Message}");
            return ExitCodes.Failed;
        }
        catch (OperationCanceledException) when (cancel.IsCancellationRequested)
        {
            if (_domains.Exists(domain => domain.Audit.WaitingBytes > 0))
                await Error.WriteLineAsync("WARNING: the cores have not confirmed the last audit records.");
            return ExitCodes.Ok; // Ctrl-C is the normal way to end this command.
        }
    }

    private async Task AnnounceAsync(ConsoleServer console, TeamOptions? team)
    {
        Started?.Invoke(console.SignInAddress);
        var output = parse.InvocationConfiguration.Output;
        await output.WriteLineAsync($"Console: {console.SignInAddress}");
        if (team?.Certificate is { IsOwn: true } own)
        {
            await output.WriteLineAsync(
                $"Browsers will warn about the console's self-signed certificate. SHA-256: {own.Fingerprint}");
        }

        if (Started is null) await output.WriteLineAsync(ProgramVersion.WithRuntime);
    }
}
