using System.CommandLine;
using Massif.Admin;
using Massif.Client;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Replicated.Commands;

namespace Massif.Cli;

/// <summary><c>massif command deny</c> and <c>allow</c>.</summary>
internal static class BlockCommands
{
    /// <summary>Makes <c>deny</c>.</summary>
    public static Command CreateDeny() => Create(
        CommandDeed.Deny,
        "Block addresses. Edges add them to their block lists, which the configured enforcers apply. Without --yes, the command first " +
        "shows who would be affected. Success does not imply that a firewall has fetched the block; \"massif command ls\" shows that." +
        "\n\nExit status:\n0: Success.\n1: An edge did not apply the command.")
        .WithExamples(
            "massif command deny 198.51.100.7 --for 1h --reason \"password guessing\"",
            "massif command deny 198.51.100.0/28 --edge edge1 --dry-run",
            "massif command deny --file addresses.txt --for 12h --yes --json");

    /// <summary>Makes <c>allow</c>.</summary>
    public static Command CreateAllow() => Create(
        CommandDeed.Allow,
        "Exempt addresses from blocking. This overrides every block, including later and more specific ones. The command asks for " +
        "confirmation if the network is larger than any block can be.")
        .WithExamples("massif command allow 203.0.113.20 --for 30d --reason \"our customer\"");

    /// <summary>Makes the option for edges.</summary>
    public static Option<string[]> EdgeOption() => new("--edge")
    {
        Description = "Apply only to this edge. Repeatable. Default: all edges.",
        HelpName = "ID",
    };

    /// <summary>Makes the option for the length.</summary>
    public static Option<TimeSpan> LengthOption()
    {
        var length = AlarmWorkCommands.LengthOption(CommandRequest.LengthMax, CommandRequest.LengthMin);
        (length.Required, length.DefaultValueFactory) = (false, _ => CommandRequest.LengthDefault);
        return length;
    }

    private static Command Create(CommandDeed deed, string description)
    {
        var addresses = new Argument<string[]>("ADDRESS")
        {
            Description = "IP addresses, or networks such as 198.51.100.0/28. Host names are not accepted.",
            Arity = ArgumentArity.ZeroOrMore,
        };
        var file = CommandChoice.FileOption("address or network");
        var (edges, length, domain) = (EdgeOption(), LengthOption(), OperatorAccess.DomainOption());
        var all = new Option<bool>("--all") { Description = "Apply to all edges (the default)." };
        var reason = new Option<string?>("--reason") { Description = "Reason to record with the command.", HelpName = "TEXT" };
        var json = new Option<bool>("--json") { Description = "Print one JSON object per address." };
        var yes = new Option<bool>("--yes", "-y") { Description = "Do not prompt for confirmation." };
        var dry = new Option<bool>("--dry-run")
        {
            Description = "Show what would happen and who would be affected, without changing anything.",
        };
        var command = new Command(YamlMap.Word(deed), description) { addresses, file, edges, all, length, reason, yes, dry, json, domain };
        command.SetAction(async (parse, cancel) =>
        {
            if (parse.GetValue(all) && parse.GetValue(edges) is { Length: > 0 })
            {
                await parse.InvocationConfiguration.Error.WriteLineAsync("--all and --edge cannot be used together.");
                return ExitCodes.Usage;
            }

            if (Read(parse, parse.GetValue(addresses) ?? [], parse.GetValue(file)) is not { Count: > 0 } ranges) return ExitCodes.Usage;
            if (await OperatorAccess.OpenSessionAsync(parse, parse.GetValue(domain)!, cancel) is not { } session) return ExitCodes.Usage;
            var request = new CommandRequest(deed)
            {
                Addresses = ranges,
                Edges = parse.GetValue(edges) ?? [],
                Length = parse.GetValue(length),
                Reason = parse.GetValue(reason),
            };
            if (await IsRefusedAsync(session, request, cancel)) return ExitCodes.Failed;
            if (parse.GetValue(dry))
            {
                var works = parse.GetValue(json)
                    ? await TargetPreview.PrintJsonAsync(parse, session, request, cancel)
                    : await TargetPreview.PrintAsync(parse, session, request, parse.InvocationConfiguration.Output, cancel);
                return works ? ExitCodes.Ok : ExitCodes.Failed;
            }

            if (!parse.GetValue(yes) && !await ConfirmsAsync(parse, session, request, cancel)) return ExitCodes.Failed;
            return await new CommandOrder(parse, session, parse.GetValue(json)).RunAsync(request, cancel);
        });
        return command;
    }

    /// <summary>Checks the whole list first: it is ordered in parts, and a mistake must not leave it half done.</summary>
    private static async Task<bool> IsRefusedAsync(DomainSession session, CommandRequest request, CancellationToken cancel)
    {
        using var client = session.Connect();
        var (known, ranges) = (await client.GetCommandsAsync(null, cancel), request.Addresses);
        var refusal = request.Deed != CommandDeed.Deny ? null
            : ranges.Select(range => CommandLimits.RefusalOf(range, session.Domain) ?? known.RefusalOf(range))
                .FirstOrDefault(one => one is not null) ?? OperatorAddresses.RefusalOf(ranges);
        var open = known.Commands.Values.Count(one => one.IsOpen);
        if (refusal is null && open + ranges.Count > CommandBook.OpenMax)
            refusal = $"there are {open} commands, so {ranges.Count} more would exceed the limit of {CommandBook.OpenMax}";
        if (refusal is not null) session.Say($"Rejected; nothing was changed: {refusal}.");
        return refusal is not null;
    }

    private static async Task<bool> ConfirmsAsync(
        ParseResult parse, DomainSession session, CommandRequest request, CancellationToken cancel)
    {
        // An allow is often urgent: somebody is locked out.
        if (request.Deed == CommandDeed.Allow && !request.Addresses.Any(CommandLimits.IsLarge)) return true;
        await TargetPreview.PrintAsync(parse, session, request, parse.InvocationConfiguration.Error, cancel);
        return session.Confirm();
    }

    private static List<AddressRange>? Read(ParseResult parse, IEnumerable<string> given, string? file)
    {
        if (CommandChoice.WordsOf(parse, given, file) is not { } words) return null;
        var error = parse.InvocationConfiguration.Error;
        var (ranges, seen, isRight) = (new List<AddressRange>(), new HashSet<AddressRange>(), true);
        foreach (var word in words)
        {
            if (AddressRange.Parse(word, out var mistake) is { } range)
            {
                if (seen.Add(range)) ranges.Add(range);
                continue;
            }

            error.WriteLine(Output.Printable($"{mistake}."));
            isRight = false;
        }

        if (isRight && ranges.Count == 0) error.WriteLine("Specify an address or --file.");
        return isRight ? ranges : null;
    }
}
