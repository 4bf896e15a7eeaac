using System.CommandLine;
using System.Globalization;
using Massif.Admin;
using Massif.Client;
using Massif.Configuration;
using Massif.Domain;
using Massif.RuleFiles;

namespace Massif.Cli;

/// <summary><c>massif rules rollback</c>: earlier rules hold again.</summary>
internal static class RollbackCommand
{
    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var domain = OperatorAccess.DomainOption();
        var to = new Option<long?>("--to")
        {
            Description = "Version to restore, as shown by \"massif rules history\". Default: the previous version.",
            HelpName = "VERSION",
            CustomParser = result =>
            {
                if (long.TryParse(result.Tokens[0].Value, NumberStyles.None, CultureInfo.InvariantCulture, out var number)) return number;
                result.AddError($"--to is {result.Tokens[0].Value}; allowed: a number that \"massif rules history\" prints.");
                return null;
            },
        };
        var command = new Command(
            "rollback",
            "Restore an earlier version of the rules. The rollback is a new signed decision, so a second rollback without --to undoes " +
            "the first.")
        {
            to, domain,
        };
        command.SetAction((parse, cancel) => RunAsync(parse, parse.GetValue(domain)!, parse.GetValue(to), cancel));
        return command.WithExamples(
            "massif rules rollback", "massif rules rollback --to 3  # restore a version listed by: massif rules history");
    }

    private static async Task<int> RunAsync(ParseResult parse, string directory, long? to, CancellationToken cancel)
    {
        if (await OperatorAccess.OpenSessionAsync(parse, directory, cancel) is not { } session) return ExitCodes.Usage;
        string? present, earlier;
        using (var client = session.Connect())
        {
            if (to is { } wanted && !await IsKeptAsync(client, wanted, cancel))
            {
                session.Say($"The cores do not have version {wanted}. See: massif rules history");
                return ExitCodes.Failed;
            }

            session.RulesRead = present = await client.GetRulesAsync(cancel);
            earlier = to is { } number ? await client.GetRuleVersionAsync(number, cancel) : await client.GetEarlierRulesAsync(cancel);
        }

        if (present is null || earlier is null)
        {
            session.Say("f + 1 cores do not report the same rules. See: massif status");
            return ExitCodes.Failed;
        }

        if (present.Length == 0)
        {
            session.Say("The rules were never changed, so there is nothing to roll back.");
            return ExitCodes.Failed;
        }

        var text = earlier.Length > 0 ? earlier : await KnownRules.OwnAsync(session.Directory, session.Domain, session.Client, cancel);
        if (LoadedRules.Parse(present, parse) is not { } before) return ExitCodes.Failed;
        if (LoadedRules.Parse(text, parse) is not { } after) return ExitCodes.Failed;
        DiffCommand.Print(parse.InvocationConfiguration.Output, RuleChanges.Between(before, after));
        text = PackedText.Pack(PackedText.Unpack(text, out _) ?? text); // It may be packed already.
        if (await Decision.MakeAsync(session, DecisionKind.Rules, text, cancel) is not ExitCodes.Ok and var failure) return failure;
        var which = to is null ? "from before the last change" : $"of version {to}";
        parse.InvocationConfiguration.Output.WriteLine($"All cores use the {after.Rules.Length} rules {which}.");
        return ExitCodes.Ok;
    }

    /// <summary>Returns whether there is such a version. If too few cores answer, that is found out with the next question.</summary>
    private static async Task<bool> IsKeptAsync(VotingClient client, long number, CancellationToken cancel) =>
        await client.GetRuleHistoryAsync(cancel) is not { } versions
        || versions.Any(one => one.Number == number);
}
