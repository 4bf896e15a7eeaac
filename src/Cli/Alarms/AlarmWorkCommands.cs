using System.CommandLine;
using System.Globalization;
using Massif.Admin;
using Massif.Configuration;
using Massif.Contracts;

namespace Massif.Cli;

/// <summary>
/// What a person can do with alarms: <c>massif alarm ack</c> and others, and <c>massif incident ack</c> for all alarms of an incident.
/// </summary>
/// <param name="choice">What the command line names.</param>
internal sealed class AlarmWorkCommands(IWorkChoice choice)
{
    private const string Nobody = "nobody";

    /// <summary>Makes the commands.</summary>
    public IEnumerable<Command> Create() =>
    [
        Simple(AlarmVerb.Acknowledge, "ack", $"Acknowledge {choice.Alarms}. Unassigned alarms are assigned to you.")
            .WithExamples($"massif {choice.Name} ack 1db601c0"),
        Close(),
        Simple(AlarmVerb.Reopen, "reopen", $"Reopen {choice.Alarms}. Applies to closed, acknowledged, and snoozed alarms.")
            .WithExamples($"massif {choice.Name} reopen 1db601c0 --text \"not a false positive\""),
        Assign(),
        Comment(),
        Snooze(),
    ];

    /// <summary>Makes the option for a comment.</summary>
    public static Option<string?> TextOption(string description = "Comment to record.") =>
        new("--text") { Description = description, HelpName = "TEXT" };

    /// <summary>Makes the option for a length of time.</summary>
    /// <param name="most">The longest one: whole days.</param>
    /// <param name="least">The shortest one, in seconds; default for anything above zero.</param>
    public static Option<TimeSpan> LengthOption(TimeSpan most, TimeSpan least = default)
    {
        var limit = string.Create(CultureInfo.InvariantCulture, $"{most.TotalDays}d");
        var allowed = least == default
            ? $"a duration such as 30m, 12h or 7d, at most {limit}"
            : string.Create(CultureInfo.InvariantCulture, $"{least.TotalSeconds}s to {limit}");
        return new("--for")
        {
            Description = $"Duration, such as 30m, 12h, or 7d; at most {limit}.",
            HelpName = "LENGTH",
            Required = true,
            CustomParser = result =>
            {
                var span = UserTime.ParseDuration(result.Tokens[0].Value) ?? default;
                if (span > TimeSpan.Zero && span >= least && span <= most) return span;
                result.AddError($"--for is {result.Tokens[0].Value}; allowed: {allowed}.");
                return default;
            },
        };
    }

    private Command Simple(AlarmVerb verb, string name, string description) =>
        Make(name, description, [], (_, _) => new AlarmAction(verb));

    private Command Close()
    {
        var length = LengthOption(AlarmAction.ClosedMax);
        length.Required = false;
        length.Description = $"Keep the alarms closed even if the attack continues. {length.Description}";
        var final = new Option<bool>("--final")
        {
            Description = string.Create(
                CultureInfo.InvariantCulture, $"Same as --for {AlarmAction.ClosedDefault.TotalDays}d, unless --for is also given."),
        };
        var verdict = VerdictOption();
        return Make(
            "close",
            $"Close {choice.Alarms}. Closed alarms reopen if the attack continues.",
            [length, final, verdict],
            (parse, session) =>
            {
                var span = parse.GetValue(length);
                if (span == default && parse.GetValue(final)) span = AlarmAction.ClosedDefault;
                return new(AlarmVerb.Close)
                {
                    Until = span == default ? null : TimeProvider.System.GetUtcNow() + span,
                    Verdict = parse.GetValue(verdict),
                };
            })
            .WithExamples(
                $"massif {choice.Name} close 1db601c0 --verdict true-positive --text \"address blocked\"",
                $"massif {choice.Name} close 1db601c0 8f21aa04 --final");
    }

    private static Option<AlarmVerdict?> VerdictOption()
    {
        var verdicts = Enum.GetValues<AlarmVerdict>().ToDictionary(verdict => YamlMap.Word(verdict).Replace('_', '-'));
        var allowed = string.Join(", ", verdicts.Keys);
        var option = new Option<AlarmVerdict?>("--verdict")
        {
            Description = $"The conclusion, which counts toward the rule's false positive rate: {allowed}.",
            HelpName = "VERDICT",
            CustomParser = result =>
            {
                if (verdicts.TryGetValue(result.Tokens[0].Value.Replace('_', '-'), out var verdict)) return verdict;
                result.AddError($"--verdict is {Output.Printable(result.Tokens[0].Value)}; allowed: {allowed}.");
                return null;
            },
        };
        option.CompletionSources.Clear();
        option.CompletionSources.Add([.. verdicts.Keys]);
        return option;
    }

    private Command Assign()
    {
        var to = new Option<string>("--to")
        {
            Description = $"The user or operator to assign, or {Nobody}.",
            HelpName = "NAME",
            Required = true,
        };
        return Make("assign", $"Assign {choice.Alarms} to a user.", [to], (parse, _) =>
        {
            var name = parse.GetValue(to)!;
            if (name == Nobody) return new(AlarmVerb.Assign);
            UserOperations.CheckName(name);
            return new(AlarmVerb.Assign) { To = name };
        }).WithExamples($"massif {choice.Name} assign 1db601c0 --to alice", $"massif {choice.Name} assign 1db601c0 --to {Nobody}");
    }

    private Command Comment()
    {
        var command = Make("comment", $"Add a comment to {choice.Alarms}.", [], (_, _) => new AlarmAction(AlarmVerb.Comment));
        command.Options.First(option => option.Name == "--text").Required = true;
        return command.WithExamples($"massif {choice.Name} comment 1db601c0 --text \"asked the owner of the server\"");
    }

    private Command Snooze()
    {
        var length = LengthOption(AlarmAction.SnoozeMax);
        return Make(
            "snooze",
            $"Snooze {choice.Alarms}. Snoozed alarms are hidden and reopen when the duration has passed.",
            [length],
            (parse, _) => new AlarmAction(AlarmVerb.Snooze) { Until = TimeProvider.System.GetUtcNow() + parse.GetValue(length) })
            .WithExamples($"massif {choice.Name} snooze 1db601c0 --for 12h");
    }

    private Command Make(
        string name, string description, IReadOnlyList<Option> options, Func<ParseResult, DomainSession, AlarmAction> make)
    {
        var text = TextOption();
        var command = new Command(name, description) { choice.Ids };
        foreach (var option in options.Concat(choice.Limits)) command.Add(option);
        var json = new Option<bool>("--json") { Description = $"Print one JSON object per {choice.Name}." };
        command.Add(text);
        command.Add(json);
        command.Add(Confirmation.DryRunOption());
        return command.Bind(async (parse, session, cancel) =>
        {
            var action = make(parse, session) with { Text = parse.GetValue(text) };
            await AlarmOperations.CheckAssigneeAsync(session, action, cancel);
            var (named, found) = await choice.FindAsync(parse, session.Cores, action.Verb, session.Say, cancel) ?? throw Failure.NotDone();
            var alarms = await AlarmOperations.WithoutClosedAsync(session, action.Verb, found, cancel) ?? [];
            if (found.Except(alarms).FirstOrDefault() is { } closed)
                throw Failure.NotDone($"{closed} is closed. Nothing was changed. Reopen it first: massif {choice.Name} reopen");
            if (session.IsDryRun && alarms.Length > AlarmAction.AlarmsMax)
                session.Say($"This applies to {alarms.Length} alarms. Only the first {AlarmAction.AlarmsMax} are listed.");
            Action<ChangeResult>? print = parse.GetValue(json) ? null : session.Print;
            if (action.Verb == AlarmVerb.Comment && alarms.Length > 1) print = null; // Each line would repeat the note.
            await AlarmOperations.ApplyAsync(session, action, alarms, print, cancel);
            if (parse.GetValue(json)) Output.PrintEach(parse, named.Select(id => ActionResult.Of(action.Verb, id)));
            else if (alarms.Length > 1) session.Show($"{alarms.Length} alarms {action.Did}");
        });
    }
}
