using System.CommandLine;
using Massif.Admin;
using Massif.Cep;
using Massif.Client;

namespace Massif.Cli;

/// <summary><c>massif rules backtest</c>: what rules would have made of earlier events.</summary>
internal static class BacktestCommand
{
    private static readonly Argument<string?> Rule = new("RULE")
    {
        Description = "Run only this rule.",
        Arity = ArgumentArity.ZeroOrOne,
    };

    private static readonly Option<string[]> Input = new("--input")
    {
        Description = "Text or EVTX logs to read, or - for standard input. They may be compressed with gzip, zstd, xz or bzip2. Events " +
            "use the timestamps in the lines. Processes can also read event logs in XES and CSV. No domain is required.",
        HelpName = "FILE",
        AllowMultipleArgumentsPerToken = true,
        Arity = ArgumentArity.OneOrMore,
    };

    private static readonly Option<DateTimeOffset?> From = PastTime.Option(
        "--from", "Read the domain's stored events from this time on: 7d, 12h, 30m, or a timestamp such as 2026-12-01T08:00:00Z.",
        "--since");

    private static readonly Option<DateTimeOffset?> To =
        PastTime.Option("--to", "Read the domain's stored events before this time.", "--until");

    private static readonly Option<string?> File = new("--rules")
    {
        Description = "Rule file. Default: the domain's rules, or the built-in rules with --input.",
        HelpName = "FILE",
    };

    private static readonly Option<string?> Only = new("--rule") { Description = "Same as the RULE argument.", HelpName = "ID" };
    private static readonly LineInput Lines = new();
    private static readonly ParsersOption Parsers = new();
    private static readonly Option<string> Domain = OperatorAccess.DomainOption();
    private static readonly Option<bool> Json =
        LoadedRules.JsonOption("Print one JSON object per alarm: rule, key, first, last, count, state, and process for a finding.");

    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var command = new Command(
            "backtest",
            "Run rules against old logs or stored events. Reports the alarms that would have been raised: how many, for which keys, and " +
            "per day. For a process, it reports the cases, how many fit the model, and the findings per goal.\n\n" +
            "Exit status:\n0: All input was read.\n1: Some input could not be read.\n2: Invalid arguments, or an error in a file.")
        {
            Rule, Input, Lines.App, Lines.Zone, Parsers, From, To, File, Only, Json, Domain, ProcessLogInput.Strict,
        };
        foreach (var option in ProcessLogInput.Options) command.Add(option);
        command.Validators.Add(result =>
        {
            var isOfDomain = result.GetResult(From) is not null || result.GetResult(To) is not null;
            if (isOfDomain == result.GetResult(Input) is not null)
                result.AddError("Specify log files with --input, or a start time with --from to read a domain's stored events.");
            else if (isOfDomain && (result.GetResult(Lines.App) ?? result.GetResult(Lines.Zone) ?? result.GetResult(Parsers)) is not null)
                result.AddError("--app, --timezone and --parsers apply only to the log files of --input.");
            else if (isOfDomain && ProcessLogInput.Options.FirstOrDefault(option => result.GetResult(option) is not null) is { } misplaced)
                result.AddError($"{misplaced.Name} applies only to the files of --input.");
        });
        command.SetAction(RunAsync);
        return command.WithExamples(
            "massif rules backtest --input /var/log/auth.log /var/log/auth.log.1",
            "massif rules backtest my-rule --input auth.log --rules my-rules.yaml",
            "massif rules backtest --input auth.log.2.gz --timezone Europe/Berlin",
            "massif rules backtest --input payments.csv --rules payment.yaml",
            "massif rules backtest ssh-bruteforce --from 7d --domain /root/massif");
    }

    private static async Task<int> RunAsync(ParseResult parse, CancellationToken cancel)
    {
        var isOfDomain = parse.GetValue(Input) is not { Length: > 0 };
        using var session = isOfDomain ? await OperatorAccess.OpenSessionAsync(parse, cancel) : null;
        var rules = session is null ? LoadedRules.Load(parse.GetValue(File), parse)
            : parse.GetValue(File) is { } file ? await LoadedRules.AdmitAsync(LoadedRules.Read(file, parse), file, session, cancel)
            : await RuleOperations.CompileAsync(session, cancel);
        if (rules is null) return ExitCodes.Usage;
        var wanted = (parse.GetValue(Rule) ?? parse.GetValue(Only)) is { } id ? LoadedRules.Only(rules, id) : rules;
        var others = session is null || rules.IsComplete
            ? LoadedRules.Included
            : LoadedRules.DefinitionsOf(await RuleOperations.CompileAsync(session, cancel));

        if (new LoadedRules(parse.GetValue(File) ?? "rules", rules).Complete(wanted, others, parse) is not { } all) return ExitCodes.Usage;
        var isBuiltIn = session is null && parse.GetValue(File) is null;
        if (!isBuiltIn) LoadedRules.Warn(all, parse, skipsImported: wanted.Rules.Length > 1);
        var domain = isOfDomain || parse.GetResult(Domain) is { Implicit: false } ? parse.GetValue(Domain) : null;
        var run = await DomainLists.AddAsync(all, domain, parse, cancel);
        if (await ResultOfAsync(parse, session, run, wanted.Rules.Length == 1, cancel) is not { } result) return ExitCodes.Failed;
        var ids = wanted.Rules.Select(rule => rule.Definition.Id).ToHashSet(StringComparer.Ordinal);
        var shown = result with { Alarms = [.. result.Alarms.Where(alarm => ids.Contains(alarm.Rule.Id))] };
        if (parse.GetValue(Json)) BacktestReport.PrintJson(parse, shown);
        else BacktestReport.Print(parse, shown, wanted);
        foreach (var warning in result.Warnings(run))
            await parse.InvocationConfiguration.Error.WriteLineAsync($"Warning: {Output.Printable(warning)}");
        return result.IsIncomplete || (parse.GetValue(ProcessLogInput.Strict) && result.Notes.Count > 0) ? ExitCodes.Failed : ExitCodes.Ok;
    }

    private static async Task<BacktestResult?> ResultOfAsync(
        ParseResult parse, DomainSession? session, RuleSet rules, bool isOfOneRule, CancellationToken cancel)
    {
        var progress = new BacktestProgress(parse.InvocationConfiguration.Error);
        try
        {
            if (session is null)
            {
                if (ProcessLogInput.Read(parse, parse.GetValue(Input)!, rules, parse.GetValue(Lines.Zone), cancel) is { } log)
                    return ProcessBacktest.Run(log, rules, cancel);
                var parsers = await Parsers.ReadAsync(parse, DomainRules.HasDomain(parse), cancel);
                var ofLogs = Backtest.Of(parse.GetValue(Input)!, rules, parsers, Lines.Of(parse), progress.Tell, cancel);
                progress.End();
                return ofLogs;
            }

            using var client = session.Connect();
            var warnings = new SearchWarnings(parse, client);
            var where = isOfOneRule ? ArchiveBacktest.WhereOf(rules) : null;
            var search = new SearchRequest { Where = where, Since = parse.GetValue(From), Until = parse.GetValue(To) };
            var test = new ArchiveBacktest(warnings.SearchAsync, (events, alarms) => progress.Tell(null, events, alarms))
            {
                HasExactStages = await client.HasExactStagesAsync(cancel),
            };
            var result = await test.RunAsync(rules, search, cancel);
            progress.End();
            warnings.Print();
            return result with { IsIncomplete = warnings.IsIncomplete };
        }
        catch (Exception wrong) when (wrong is IOException or UnauthorizedAccessException or InvalidDataException)
        {
            progress.End();
            await parse.InvocationConfiguration.Error.WriteLineAsync($"massif rules backtest: {Output.Printable(wrong.Message)}");
            return null;
        }
    }
}
