using System.CommandLine;
using System.Net;
using Massif.Admin;
using Massif.Domain;
using Massif.WebConsole.SignIn;

namespace Massif.Cli;

/// <summary><c>massif console</c>: the web console of a domain, for one person on this machine or for a team.</summary>
internal static class ConsoleCommand
{
    /// <summary>Fixed, so that a browser finds its saved searches again.</summary>
    private const string AddressDefault = "127.0.0.1:7700";

    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var (domain, listen, team) = (DomainLocation.CreateRepeatedOption(), Listen(), Settings(required: false));
        var tenant = new TenantOption();
        var command = new Command(
            "console",
            "Serve the web console. The command prints a sign-in address; anyone who has that address can act with the operator's " +
            "permissions. Ctrl-C stops the console and ends its sessions. With --config, it runs a team console, which has user " +
            "accounts and roles and can accept connections from other machines.")
        {
            domain, listen, team, tenant, Link(),
        };
        command.Validators.Add(result =>
        {
            if (result.GetResult(team) is null) return;
            if (result.GetResult(tenant) is not null) result.AddError("With -c, the key of the console decides the tenant.");
            if (result.GetResult(listen) is { Implicit: false } || result.GetResult(domain) is { Implicit: false })
                result.AddError("With -c, the address comes from the file, as do any further domains: omit the other options.");
        });
        command.SetAction((parse, cancel) =>
        {
            if (parse.GetValue(team) is not { } file)
                return ConsoleRun.ForOneAsync(parse, IPEndPoint.Parse(parse.GetValue(listen)!), cancel);
            return ConsoleRun.ForTeamAsync(parse, file, cancel);
        });
        return command.WithExamples(
            "massif console  # serve the domain in the current directory",
            "massif console --domain eu --domain us  # one search and one queue",
            "massif console --listen 127.0.0.1:0  # listen on any free port",
            "massif console -c clients/console1/console.yaml  # run a team console created with: massif domain add console console1");
    }

    private static Command Link()
    {
        var name = new AccountArgument { Description = "User name, as shown by \"massif user ls\", or TENANT/NAME." };
        var (team, tenant) = (Settings(required: true), new TenantOption());
        var command = new Command(
            "link",
            "Create a one-time sign-in link for a team console. Use it for a tenant's first user, or when the only administrator " +
            "is locked out. The link resets the user's password, passkeys, and sessions on that console.")
        {
            name, team, tenant,
        };
        command.SetAction(async (parse, cancel) =>
        {
            var (file, account) = (parse.GetValue(team)!, parse.GetValue(name)!);
            var (settings, errors) = TeamSettings.Load(file);
            if (Report.Errors(errors, parse) is { } code) return code;
            var (link, error) = await LinkAsync(parse, file, settings!, account.Split('/', 2)[^1], cancel);
            if (link is null) await parse.InvocationConfiguration.Error.WriteLineAsync(error);
            else await parse.InvocationConfiguration.Output.WriteLineAsync($"{link}");
            return link is null ? ExitCodes.Failed : ExitCodes.Ok;
        });
        return command.WithExamples(
            "massif console link alice -c clients/console1/console.yaml",
            "massif console link ann --tenant acme -c clients/console1/console.yaml  # she signs in as acme/ann");
    }

    // The console's copy of the users may name an earlier account, and lacks idle tenants. So this queries the cores, with its key.
    private static async Task<(Uri? Link, string? Error)> LinkAsync(
        ParseResult parse, string file, TeamSettings settings, string user, CancellationToken cancel)
    {
        var home = Path.GetDirectoryName(Path.GetFullPath(file))!;
        using var session = OperatorAccess.OpenSession(parse, home) ?? throw Failure.Invalid();
        session.IsReadOnly = true; // The running console updates this directory.
        if (session.FloorError is not null) await OperatorAccess.CatchUpAsync(parse, session, cancel);
        if (session.Tenant == DomainTenant.DefaultName || session.Domain.CopyFor is not null)
            return TeamLinks.Make(settings.Directory, user, await session.Cores.GetPeopleAsync(cancel));
        await session.CatchUpAsync(cancel);
        TenantChange.Find(session, session.Tenant);
        return TeamLinks.Make(settings.Directory, session.Tenant, await UserOperations.ReadAsync(session, cancel), user);
    }

    private static Option<string> Settings(bool required) => new("--config", "-c")
    {
        Description = "Path to the console.yaml of a team console.",
        HelpName = "FILE",
        Required = required,
    };

    private static Option<string> Listen()
    {
        var listen = new Option<string>("--listen")
        {
            Description = "Loopback address and port to listen on. Port 0 selects a free port.",
            HelpName = "ADDR:PORT",
            DefaultValueFactory = _ => AddressDefault,
        };
        listen.Validators.Add(result =>
        {
            if (result.Tokens is not [{ Value: var text }]) return;
            if (!IPEndPoint.TryParse(text, out var address) || !text.Contains(':', StringComparison.Ordinal))
                result.AddError($"--listen is {text}; expected an address and a port, such as {AddressDefault}.");
            else if (!IPAddress.IsLoopback(address.Address))
            {
                result.AddError(
                    $"--listen is {text}; the console can only listen on loopback, for example on {AddressDefault}. " +
                    "A team console has accounts and can listen on any address: see -c.");
            }
        });
        return listen;
    }

    private sealed class AccountArgument() : Argument<string>("NAME"), TenantOption.IQualified;
}
