using System.CommandLine;
using Massif.Admin;
using Massif.Client;
using Massif.Contracts;
using Massif.Replicated.Commands;

namespace Massif.Cli;

/// <summary><c>massif block</c> and <c>massif command allow</c>.</summary>
internal static class BlockCommands
{
    /// <summary>Makes <c>massif block</c>.</summary>
    public static Command CreateBlock() => Create(
        "block",
        CommandVerb.Deny,
        "Block addresses at the edges. At a terminal, it first shows who would be affected and asks. Traffic stops only where a " +
        "firewall fetches the list or an enforcer applies it; the output and \"massif blocks\" say whether one has." +
        "\n\nExit status:\n0: Success.\n1: The block was rejected, or an edge did not apply it.")
        .WithExamples(
            "massif block 198.51.100.7",
            "massif block 198.51.100.0/28 --for 1w --reason \"password guessing\"",
            "massif block --file addresses.txt --for 12h --json");

    /// <summary>Makes <c>allow</c>.</summary>
    public static Command CreateAllow() => Create(
        "allow",
        CommandVerb.Allow,
        "Exempt addresses from blocking. This overrides every block, including later and more specific ones. The command asks for " +
        "confirmation if the network is larger than any block can be.")
        .WithExamples("massif command allow 203.0.113.20 --for 30d --reason \"our customer\"");

    /// <summary>Makes the option for edges.</summary>
    public static Option<string[]> EdgeOption() => new("--edge")
    {
        Description = "Apply only to this edge. Repeatable. Default: all edges.",
        HelpName = "ID",
    };

    /// <summary>Makes the option for the reason.</summary>
    public static Option<string?> ReasonOption() =>
        new("--reason") { Description = "Reason to record with the command.", HelpName = "TEXT" };

    /// <summary>Makes the option for the length.</summary>
    public static Option<TimeSpan> LengthOption()
    {
        var length = AlarmWorkCommands.LengthOption(CommandRequest.LengthMax, CommandRequest.LengthMin);
        (length.Required, length.DefaultValueFactory) = (false, _ => CommandRequest.LengthDefault);
        return length;
    }

    private static Command Create(string name, CommandVerb verb, string description)
    {
        var addresses = new Argument<string[]>("ADDRESS")
        {
            Description = "IP addresses, or networks such as 198.51.100.0/28. Host names are not accepted.",
            Arity = ArgumentArity.ZeroOrMore,
        };
        var file = CommandChoice.FileOption("address or network");
        var (edges, length, domain) = (EdgeOption(), LengthOption(), OperatorAccess.DomainOption());
        var all = new Option<bool>("--all") { Description = "Apply to all edges (the default)." };
        var reason = ReasonOption();
        var json = new Option<bool>("--json") { Description = "Print one JSON object per address." };
        var yes = Help.YesOption();
        var dry = new Option<bool>("--dry-run")
        {
            Description = "Show what would happen and who would be affected, without changing anything.",
        };
        var command = new Command(name, description)
        {
            addresses, file, edges, all, length, reason, yes, dry, json, domain, new TenantOption(),
        };
        command.SetAction(async (parse, cancel) =>
        {
            if (parse.GetValue(all) && parse.GetValue(edges) is { Length: > 0 })
                throw Failure.Invalid("--all and --edge cannot be used together.");

            var ranges = Read(parse.GetValue(addresses) ?? [], parse.GetValue(file));
            using var session = await OperatorAccess.OpenSessionAsync(parse, cancel);
            var request = new CommandRequest(verb)
            {
                Addresses = ranges,
                Edges = parse.GetValue(edges) ?? [],
                Length = parse.GetValue(length),
                Reason = parse.GetValue(reason),
            };
            await CheckAsync(session, request, cancel);
            var parts = verb == CommandVerb.Deny && parse.GetResult(length) is not { Implicit: false }
                ? await CommandOperations.WithoutShorteningAsync(session, request, cancel)
                : [request];
            if (parse.GetValue(dry))
            {
                var works = true;
                foreach (var part in parts)
                {
                    works &= parse.GetValue(json)
                        ? await TargetPreview.PrintJsonAsync(parse, session, part, cancel)
                        : await TargetPreview.PrintAsync(parse, session, part, parse.InvocationConfiguration.Output, cancel);
                }

                return works ? ExitCodes.Ok : ExitCodes.Failed;
            }

            // An allow is often urgent: somebody is locked out.
            var asks = verb == CommandVerb.Allow ? ranges.Any(CommandLimits.IsLarge) : Confirmation.HasTerminal(parse);
            if (asks && !parse.GetValue(yes))
            {
                foreach (var part in parts)
                    await TargetPreview.PrintAsync(parse, session, part, parse.InvocationConfiguration.Error, cancel);
                session.Confirm();
            }

            var code = ExitCodes.Ok;
            foreach (var part in parts)
                code = Math.Max(code, await new CommandOrder(parse, session, parse.GetValue(json)).RunAsync(part, cancel));
            return code;
        });
        return command;
    }

    /// <summary>Checks the whole list first: it is ordered in parts, and a mistake must not leave it half done.</summary>
    private static async Task CheckAsync(DomainSession session, CommandRequest request, CancellationToken cancel)
    {
        if (session.View is { Tenant.IsDefault: false, OwnEdges.Count: 0 })
            throw Failure.NotDone($"Rejected; nothing was changed: {ChangeWording.Of(Change.Of("cause.no_own_edge"))}.");
        using var client = session.Connect();
        var (known, ranges) = (await client.GetCommandsAsync(null, cancel), request.Addresses);
        var refusal = request.Verb != CommandVerb.Deny ? null
            : ranges.Select(range => CommandLimits.RefusalOf(range, session.View!) ?? known.RefusalOf(range))
                .FirstOrDefault(one => one is not null) ?? OperatorAddresses.RefusalOf(ranges);
        var open = known.Commands.Values.Count(one => one.IsOpen);
        if (refusal is null && open + ranges.Count > CommandBook.OpenMax)
            refusal = $"there are {open} commands, so {ranges.Count} more would exceed the limit of {CommandBook.OpenMax}";
        if (refusal is not null) throw Failure.NotDone($"Rejected; nothing was changed: {refusal}.");
    }

    private static List<AddressRange> Read(IEnumerable<string> given, string? file)
    {
        var ranges = new List<AddressRange>();
        var errors = new List<string>();
        foreach (var word in CommandChoice.WordsOf(given, file))
        {
            if (AddressRange.Parse(word, out var error) is { } range) ranges.Add(range);
            else errors.Add($"{error}.");
        }

        if (errors.Count > 0) throw Failure.Invalid(errors);
        return ranges.Count > 0 ? [.. ranges.Distinct()] : throw Failure.Invalid("Specify an address or --file.");
    }
}
