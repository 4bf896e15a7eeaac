using System.CommandLine;
using System.Globalization;
using Massif.Admin;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Cli;

/// <summary><c>massif token</c>: the credentials with which programs read and act through a console.</summary>
internal static class TokenCommand
{
    public static Command Create() => new Command(
        "token",
        "Manage the tokens with which scripts, playbooks, Grafana and assistants use the API of a console (docs/detect/query-api.md). " +
        "Changes require the role admin, and a token ends when its creator loses that role.")
    {
        Add(), List(), Revoke(),
    }.PerTenant().WithExamples("massif token create grafana --expires 90d", "massif token ls", "massif token revoke grafana");

    private static Command Add()
    {
        var (name, json) = (Name(), Json());
        var channels = new Option<string[]>("--channel")
        {
            Description = "Limit the token to this channel. Repeatable.",
            HelpName = "NAME",
        };
        var expires = new Option<string?>("--expires")
        {
            Description = "A lifetime such as 90d, or a date or timestamp. Default: it does not expire.",
            HelpName = "TIME",
        };
        var alarms = new Option<bool>("--alarms")
        {
            Description = "Also allow lookups in tables, assets and indicator lists, and let an assistant read incidents with their " +
                "notes, alarms, rules and proofs at /mcp. Default: only events.",
        };
        var scopes = new Option<string[]>("--scope")
        {
            Description = $"What the token may do: {TokenScopes.Allowed}. Repeatable. Writing includes reading. Default: events:read.",
            HelpName = "SCOPE",
        };
        scopes.CompletionSources.Add([.. TokenScopes.All]);
        var command = new Command("create", "Create a token and print its secret, once. The cores store only a hash.")
        {
            name, scopes, channels, alarms, expires, json,
        };
        SessionGroup.Bind(command, async (parse, domains, cancel) =>
        {
            var secret = TokenOperations.NewSecret();
            var token = new QueryToken(parse.GetValue(name)!, TokenApi.HashOf(secret), [.. (parse.GetValue(channels) ?? []).Distinct()])
            {
                Expires = parse.GetValue(expires) is { } text ? TokenOperations.ParseExpiry(text, DateTimeOffset.UtcNow) : null,
                Alarms = parse.GetValue(alarms) ? true : null,
            };
            token = TokenOperations.WithScopes(token, parse.GetValue(scopes) ?? []);
            return await CreateAsync(domains, token, Print, cancel);

            void Print(IEnumerable<DomainSession> having)
            {
                var created = new
                {
                    name = token.Name,
                    token = secret,
                    channels = token.Channels,
                    expires = token.Expires?.UtcDateTime,
                    alarms = token.Has(TokenScopes.AlarmsRead),
                    scopes = token.GrantedScopes(),
                    domains = domains.IsSeveral ? having.Select(one => one.Domain.Name) : null,
                };
                if (parse.GetValue(json)) Output.PrintJson(parse, created);
                else domains.All[0].Show(secret);
            }
        });
        return command.WithExamples(
            "massif token create grafana --expires 90d",
            "massif token create billing --channel events --json",
            "massif token create soar --scope alarms:write --scope lists:write:attackers --scope blocks:propose");
    }

    /// <summary>Registers one token in all domains, after checking each. It prints the secret if any domain has or may get it.</summary>
    private static async Task<int> CreateAsync(
        SessionGroup domains, QueryToken token, Action<IEnumerable<DomainSession>> printSecret, CancellationToken cancel)
    {
        var edit = new TokenEdit(token.Name, token);
        await domains.EachAsync(async session =>
        {
            await TokenOperations.CheckAsync(session, edit, cancel);
            if (domains.IsSeveral && DecisionKinds.RoleOf(session.FindOperator()) != PersonRole.Administrator)
                throw Failure.NotDone("Creating a token requires the role admin.");
        });
        if (domains.Failed.Count > 0) return domains.Finish(names => $"No token was created, because the checks failed for {names}.");

        var states = new OrderedDictionary<DomainSession, string>();
        await domains.EachAsync(async session =>
        {
            try
            {
                await session.DecideAsync(DecisionKind.Tokens, edit.ToString(), cancel);
                states[session] = "created";
            }
            catch (OperationException proposed) when (proposed.Kind == FailureKind.NeedsApproval)
            {
                states[session] = "works once the proposal is applied";
                throw;
            }
        });
        if (states.Count > 0) printSecret(states.Keys);
        foreach (var (session, state) in states)
            session.Say(domains.Label(session, $"Token {token.Name} {state}. Store its secret: it cannot be shown again."));
        return domains.Finish(
            names => $"The token is not confirmed in {names}. To have one secret for all domains, revoke it in all and create it again.",
            isJson: true); // Standard output has only the secret.
    }

    private static Command List()
    {
        var json = Json();
        var command = new Command("ls", "List the tokens, without their secrets. The list is confirmed by f + 1 cores.") { json };
        SessionGroup.Bind(command, async (parse, domains, cancel) =>
        {
            var (table, count) = (new TextTable("DOMAIN", "NAME", "CHANNELS", "EXPIRES", "SCOPES", "CREATOR"), 0);
            await domains.EachAsync(async session =>
            {
                var tokens = await TokenOperations.ReadAsync(session, cancel);
                var creators = await TokenCreators.ReadAsync(session, TokenKind.Query, cancel);
                var domain = domains.IsSeveral ? session.Domain.Name : null;
                foreach (var token in tokens) Add(token, creators.GetValueOrDefault(token.Name), domain);
                count += tokens.Count;
            });
            if (!parse.GetValue(json) && count > 0) table.Print(parse);
            else if (!parse.GetValue(json) && domains.Failed.Count == 0)
                domains.All[0].Show("There are no tokens. To add one: massif token create NAME");
            return domains.Finish(names => $"The list is incomplete: it lacks {names}.");

            void Add(QueryToken token, string? creator, string? domain)
            {
                var (name, channels, expires) = (token.Name, token.Channels, token.Expires?.UtcDateTime);
                var (expired, scopes) = (token.IsExpiredAt(DateTimeOffset.UtcNow), token.GrantedScopes());
                var end = expires?.ToString("u", CultureInfo.InvariantCulture) ?? "never";
                var expiry = expired ? $"{end} (expired)" : end;
                var (alarms, scope) = (token.Has(TokenScopes.AlarmsRead), channels.Count == 0 ? "all" : string.Join(' ', channels));
                if (parse.GetValue(json))
                    Output.PrintJson(parse, new { name, channels, expires, expired, alarms, scopes, creator, domain });
                else
                    table.Row(domain ?? "", name, scope, expiry, string.Join(' ', scopes), creator ?? "unknown");
            }
        });
        return command.WithExamples("massif token ls", "massif token ls --json | jq .name");
    }

    private static Command Revoke()
    {
        var (name, json) = (Name(), Json());
        var command = new Command("revoke", "Revoke a token on all consoles.") { name, json };
        SessionGroup.Bind(
            command, (parse, domains, cancel) => RevokeAsync(parse, domains, parse.GetValue(name)!, parse.GetValue(json), cancel));
        return command.WithDryRun().WithExamples("massif token revoke grafana");
    }

    /// <summary>Revokes a token wherever it can. Of several domains, some may lack it, so that a second run finishes.</summary>
    private static async Task<int> RevokeAsync(ParseResult parse, SessionGroup domains, string name, bool isJson, CancellationToken cancel)
    {
        var (lacking, planned) = (new List<DomainSession>(), new List<string>());
        await domains.EachAsync(async session =>
        {
            if (domains.IsSeveral && (await TokenOperations.ReadAsync(session, cancel)).All(token => token.Name != name))
            {
                lacking.Add(session);
            }
            else if (domains.IsSeveral && session.IsDryRun)
            {
                planned.Add(domains.Label(session, $"token {name} revoked"));
            }
            else
            {
                await TokenOperations.ChangeAsync(session, new(name), cancel);
                if (isJson) Output.PrintJson(parse, new { name, revoked = true, domain = domains.IsSeveral ? session.Domain.Name : null });
                else session.Show(domains.Label(session, $"Token {name} revoked."));
            }
        });
        if (lacking.Count > 0) lacking[0].Say($"{SessionGroup.NamesOf(lacking)}: There is no token \"{name}\".");
        if (lacking.Count == domains.All.Count) return ExitCodes.Usage;
        var code = domains.Finish(names => $"The token may still be valid in {names}. Run the command again.");
        return code == ExitCodes.Ok && planned.Count > 0 ? throw new DryRunException(planned) : code;
    }

    private static Argument<string> Name() => new("NAME") { Description = "The token's name. The audit trail shows it as token:NAME." };

    private static Option<bool> Json() => new("--json") { Description = "Print one JSON object per token." };
}
