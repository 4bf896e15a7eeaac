using System.CommandLine;
using System.Globalization;
using Massif.Admin;
using Massif.Contracts;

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
        command.Bind(async (parse, session, cancel) =>
        {
            var secret = TokenOperations.NewSecret();
            var token = new QueryToken(parse.GetValue(name)!, TokenApi.HashOf(secret), [.. (parse.GetValue(channels) ?? []).Distinct()])
            {
                Expires = parse.GetValue(expires) is { } text ? TokenOperations.ParseExpiry(text, DateTimeOffset.UtcNow) : null,
                Alarms = parse.GetValue(alarms) ? true : null,
            };
            token = TokenOperations.WithScopes(token, parse.GetValue(scopes) ?? []);
            try
            {
                await TokenOperations.ChangeAsync(session, new(token.Name, token), cancel);
                Print("created");
                return ExitCodes.Ok;
            }
            catch (OperationException proposed) when (proposed.Kind == FailureKind.NeedsApproval)
            {
                Print("works once the proposal is applied");
                return Report.Print(proposed, parse, isJson: true); // Standard output has only the secret.
            }

            void Print(string state)
            {
                var created = new
                {
                    name = token.Name,
                    token = secret,
                    channels = token.Channels,
                    expires = token.Expires?.UtcDateTime,
                    alarms = token.Has(TokenScopes.AlarmsRead),
                    scopes = token.GrantedScopes(),
                };
                if (parse.GetValue(json)) Output.PrintJson(parse, created);
                else session.Show(secret);
                session.Say($"Token {token.Name} {state}. Store its secret: it cannot be shown again.");
            }
        });
        return command.WithExamples(
            "massif token create grafana --expires 90d",
            "massif token create billing --channel events --json",
            "massif token create soar --scope alarms:write --scope lists:write:attackers --scope blocks:propose");
    }

    private static Command List()
    {
        var json = Json();
        var command = new Command("ls", "List the tokens, without their secrets. The list is confirmed by f + 1 cores.") { json };
        command.Bind(async (parse, session, cancel) =>
        {
            var tokens = await TokenOperations.ReadAsync(session, cancel);
            var creators = await TokenCreators.ReadAsync(session, TokenKind.Query, cancel);
            var table = new TextTable("NAME", "CHANNELS", "EXPIRES", "SCOPES", "CREATOR");
            foreach (var token in tokens)
            {
                var (name, channels, expires) = (token.Name, token.Channels, token.Expires?.UtcDateTime);
                var expired = token.IsExpiredAt(DateTimeOffset.UtcNow);
                var end = expires?.ToString("u", CultureInfo.InvariantCulture) ?? "never";
                var (alarms, scope) = (token.Has(TokenScopes.AlarmsRead), channels.Count == 0 ? "all" : string.Join(' ', channels));
                var (creator, scopes) = (creators.GetValueOrDefault(name), token.GrantedScopes());
                if (parse.GetValue(json)) Output.PrintJson(parse, new { name, channels, expires, expired, alarms, scopes, creator });
                else table.Row(name, scope, expired ? $"{end} (expired)" : end, string.Join(' ', scopes), creator ?? "unknown");
            }

            if (parse.GetValue(json)) return;
            if (tokens.Count > 0) table.Print(parse);
            else session.Show("There are no tokens. To add one: massif token create NAME");
        });
        return command.WithExamples("massif token ls", "massif token ls --json | jq .name");
    }

    private static Command Revoke()
    {
        var (name, json) = (Name(), Json());
        var command = new Command("revoke", "Revoke a token on all consoles.") { name, json };
        command.Bind(async (parse, session, cancel) =>
        {
            await TokenOperations.ChangeAsync(session, new(parse.GetValue(name)!), cancel);
            if (parse.GetValue(json)) Output.PrintJson(parse, new { name = parse.GetValue(name), revoked = true });
            else session.Show($"Token {parse.GetValue(name)} revoked.");
        });
        return command.WithDryRun().WithExamples("massif token revoke grafana");
    }

    private static Argument<string> Name() => new("NAME") { Description = "The token's name. The audit trail shows it as token:NAME." };

    private static Option<bool> Json() => new("--json") { Description = "Print one JSON object per token." };
}
