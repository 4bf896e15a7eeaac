using System.CommandLine;
using Massif.Admin;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Cli;

/// <summary><c>massif command policy</c>.</summary>
internal static class PolicyCommand
{
    private const string Nothing = "none";

    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var words = Enum.GetValues<CommandClass>().Select(YamlMap.Word).Append(Nothing).ToArray();
        var second = new Option<string[]>("--second-person")
        {
            Description = "Commands that require approval by a second person: those for networks, those that last more than a day " +
                "(lasting), those for settings, or all.",
            HelpName = "KIND",
            AllowMultipleArgumentsPerToken = true,
        };
        second.AcceptOnlyFromAmong(words);
        var never = new Option<string[]>("--never")
        {
            Description = $"Add addresses and networks that must never be blocked. The value {Nothing} clears the earlier entries.",
            HelpName = "ADDRESS",
            AllowMultipleArgumentsPerToken = true,
        };
        var accounts = new Option<string[]>("--never-account")
        {
            Description = $"Add accounts that must never be suspended. The value {Nothing} clears the earlier entries, including root.",
            HelpName = "ACCOUNT",
            AllowMultipleArgumentsPerToken = true,
        };
        var domain = OperatorAccess.DomainOption();
        var command = new Command(
            "policy", "Show or change the approval and never-block policy. Without options, the command prints the current policy.")
        {
            second, never, accounts, domain,
        };
        command.SetAction(async (parse, cancel) =>
        {
            if (await OperatorAccess.OpenSessionAsync(parse, parse.GetValue(domain)!, cancel) is not { } session) return ExitCodes.Usage;
            using var client = session.Connect();
            if (await CommandChoice.AllAsync(client, session.Say, cancel) is not { Policy: var policy } known) return ExitCodes.Failed;
            var (classes, ranges) = (parse.GetValue(second) ?? [], new List<AddressRange>());
            foreach (var text in (parse.GetValue(never) ?? []).Where(text => text != Nothing))
            {
                if (AddressRange.Parse(text, out var mistake) is { } range)
                {
                    ranges.Add(range);
                    continue;
                }

                session.Say($"{mistake}.");
                return ExitCodes.Usage;
            }

            var names = parse.GetValue(accounts) ?? [];
            if (names.FirstOrDefault(name => !AccountName.IsValid(name)) is { } invalid)
            {
                session.Say(Output.Printable($"\"{invalid}\" is not {AccountName.Form}"));
                return ExitCodes.Usage;
            }

            var next = new CommandPolicy(
                classes.Length == 0 ? policy.SecondPerson
                    : [.. classes.Where(one => one != Nothing).Select(one => Enum.Parse<CommandClass>(one, ignoreCase: true)).Distinct()],
                parse.GetValue(never)?.Contains(Nothing) == true ? ranges : [.. policy.Never.Union(ranges)])
            {
                NeverAccounts = [.. names.Contains(Nothing) ? names.Except([Nothing]) : policy.NeverAccounts.Union(names)],
            };
            if (next.NamesAccounts && !session.Domain.Has(Feature.Restrictions))
            {
                session.Say(Restrictions.NeedsUpgrade);
                return ExitCodes.Failed;
            }

            if (!next.Equals(policy))
            {
                var code = await new CommandOrder(parse, session, false).RunAsync(new(CommandDeed.Policy) { Policy = next }, cancel);
                if (code != ExitCodes.Ok) return code;
            }

            var output = parse.InvocationConfiguration.Output;
            foreach (var line in next.ToLines()) await output.WriteLineAsync(line);
            if (known.Addresses.Length > 0)
                await output.WriteLineAsync($"addresses of edges, which are never blocked: {string.Join(", ", known.Addresses.Select(
                    one => $"{one.Address} ({one.Edge})"))}");
            return ExitCodes.Ok;
        });
        return command.WithExamples(
            "massif command policy",
            "massif command policy --second-person network lasting",
            "massif command policy --never 203.0.113.0/24");
    }
}
