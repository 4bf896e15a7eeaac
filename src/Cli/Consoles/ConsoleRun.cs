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

/// <summary>A web console that runs until it is stopped. When the domain gets other members, it starts again by itself.</summary>
internal sealed class ConsoleRun
{
    private static readonly TimeSpan Again = TimeSpan.FromSeconds(1);
    private readonly ParseResult _parse;
    private readonly DomainSession _session;
    private readonly Func<DomainSession, ConsoleOptions> _options;
    private readonly AuditQueue _audit = new(TimeProvider.System); // It outlives the restart for a new epoch.

    private ConsoleRun(ParseResult parse, DomainSession session, Func<DomainSession, ConsoleOptions> options) =>
        (_parse, _session, _options) = (parse, session, options);

    private Action<Uri>? Started { get; init; }

    private TextWriter Error => _parse.InvocationConfiguration.Error;

    /// <summary>Runs a console for one person, who has the operator's key.</summary>
    public static async Task<int> ForOneAsync(ParseResult parse, string directory, IPEndPoint listen, CancellationToken cancel)
    {
        if (OperatorAccess.OpenSession(parse, directory) is not { } session) return ExitCodes.Usage;
        using var key = session.FindKey();
        var signIn = SignInKey.Create();
        return await new ConsoleRun(parse, session, now => new(now.Client, listen, signIn) { Key = KeyOf(now, key) }).RunAsync(cancel);
    }

    /// <summary>Runs a personal console inside another command, and reports its sign-in address once it listens.</summary>
    public static async Task EmbeddedAsync(
        ParseResult parse, string directory, IPEndPoint listen, Action<Uri> started, CancellationToken cancel)
    {
        if (OperatorAccess.OpenSession(parse, directory) is not { } session) return;
        session.IsReadOnly = true; // "massif domain add" updates the same directory at the moment when the console sees the new epoch.
        using var key = session.FindKey();
        var signIn = SignInKey.Create();
        await new ConsoleRun(parse, session, now => new(now.Client, listen, signIn) { Key = KeyOf(now, key) }) { Started = started }
            .RunAsync(cancel);
    }

    /// <summary>Runs a console for a team.</summary>
    public static async Task<int> ForTeamAsync(ParseResult parse, string file, CancellationToken cancel)
    {
        var (settings, errors) = TeamSettings.Load(file);
        if (Report.Errors(errors, parse) is { } code) return code;
        if (OperatorAccess.OpenSession(parse, Path.GetDirectoryName(Path.GetFullPath(file))!) is not { } session) return ExitCodes.Usage;
        using var key = session.FindKey();
        if (KeyOf(session, key) is not { Role: OperatorRole.Console })
        {
            session.Say("The key in this directory belongs to no console of the domain. Add one: massif domain add console console1");
            return ExitCodes.Usage;
        }

        return await new ConsoleRun(
            parse, session, now => new(now.Client, settings!.Listen, null) { Key = KeyOf(now, key), Team = settings.ToOptions() })
            .RunAsync(cancel);
    }

    private static SigningKey? KeyOf(DomainSession session, NSec.Cryptography.Key? key) =>
        key is not null && session.Domain.AllOperators().FirstOrDefault(known => known.Key.Equals(key.PublicKey)) is { } owner
            ? new(session.View!, owner.Id, key)
            : null;

    private async Task<int> RunAsync(CancellationToken cancel)
    {
        var errors = new ConfigErrors();
        AssetFile.LoadIn(_session.Home, errors);
        Report.Errors(errors.Items, _parse); // A mistake there must not keep people from their alarms.
        try
        {
            if (_session.Domain.HasWardens || _session.Domain.FindTenant(_session.Tenant) is null || _session.FloorError is not null)
                await _session.CatchUpAsync(cancel);
            _session.WarnIfOverdue();
            int? port = null;
            var isGreeted = false;
            while (true)
            {
                var options = _options(_session);
                options = options with
                {
                    Client = options.Client with { OnSlow = null },
                    Listen = new(options.Listen.Address, port ?? options.Listen.Port),
                    Domain = _session.View,
                    FloorError = _session.FloorError,
                    Audit = _audit,
                    Home = _session.Home,
                    CheckOutputs = (text, found) => OutputConfig.Validate("outputs", text, found),
                    Assets = _session.Tenant == DomainTenant.DefaultName ? Path.Combine(_session.Home, AssetFile.Name) : null,
                    OwnRules = KnownRules.OrOwn(_session.Directory, null),
                    Log = line => Error.WriteLine(Output.Printable(line)),
                };
                await using var console = await ConsoleServer.StartAsync(options, cancel);
                if (port is null) await AnnounceAsync(console, options.Team);
                port = console.Address.Port;
                if (options.FloorError is { } floor)
                {
                    await Error.WriteLineAsync(floor);
                    while (_session.FloorError is not null)
                        if (!await _session.CatchUpAsync(cancel)) await Task.Delay(Again, cancel);
                    continue;
                }

                if (!isGreeted && await console.GreetAsync(cancel) is { } todo)
                    await _parse.InvocationConfiguration.Output.WriteLineAsync(todo);
                isGreeted = true;
                if (!await console.EpochEndsAsync(cancel))
                {
                    await Error.WriteLineAsync("The console stopped because of an unexpected error. Please report it.");
                    return ExitCodes.Failed;
                }

                while (!await _session.CatchUpAsync(cancel)) await Task.Delay(Again, cancel);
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
            if (_audit.WaitingBytes > 0) await Error.WriteLineAsync("WARNING: the cores have not confirmed the last audit records.");
            return ExitCodes.Ok; // Ctrl-C is the normal way to end this command.
        }
    }

    private async Task AnnounceAsync(ConsoleServer console, TeamOptions? team)
    {
        Started?.Invoke(console.SignInAddress);
        var output = _parse.InvocationConfiguration.Output;
        await output.WriteLineAsync($"Console: {console.SignInAddress}");
        if (team?.Certificate is { IsOwn: true } own)
        {
            await output.WriteLineAsync(
                $"Browsers will warn about the console's self-signed certificate. SHA-256: {own.Fingerprint}");
        }

        if (Started is null) await output.WriteLineAsync(ProgramVersion.WithRuntime);
    }
}
