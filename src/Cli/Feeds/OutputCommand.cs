using System.CommandLine;
using Massif.Admin;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Outputs;

namespace Massif.Cli;

/// <summary><c>massif output</c>: what goes to which SIEM, queue or file.</summary>
internal static class OutputCommand
{
    private const string Agreed = "The cores have agreed on it. See: massif output ls";

    /// <summary>Makes the command with all others below it.</summary>
    public static Command Create()
    {
        var command = new Command(
            "output",
            "Manage outputs to SIEMs, queues, files, and notifications. Each output is written by a gateway near its destination, which " +
            "accepts only data confirmed by f + 1 replicas. Add a gateway with \"massif domain add gateway gateway1 --address HOST\".")
        {
            Add(), Test(), List(), Show(), Apply(), Pause(), Resume(), Retry(), Remove(),
        };

        // A test runs on this machine, so the provider must not run what a tenant has defined.
        foreach (var child in command.Subcommands.Where(one => one.Name != "test")) child.Add(new TenantOption());
        return command.WithExamples(
            "massif output add archive --to file path=/var/log/massif/events.jsonl",
            "massif output add night --to mail address=soc@example.org",
            "massif output ls");
    }

    private static Command Add()
    {
        var name = Name();
        var to = To();
        to.Required = true;
        var gateway = new Option<string?>("--gateway") { Description = "ID of the gateway. Default: the only gateway.", HelpName = "ID" };
        string[] contents = [.. Enum.GetValues<OutputContent>().Select(YamlMap.Word)];
        var send = new Option<string?>("--send")
        {
            Description = "What to send: events, alarms, changes (operator decisions), gaps (events lost at edges), evidence (node " +
                "faults), or incidents (one message or ticket each). Default: incidents for mail, chats, pagerduty, program, and " +
                "ticket systems; alarms for IDMEF; otherwise events.",
            HelpName = "WHAT",
        };
        send.AcceptOnlyFromAmong(contents);
        var where = new Option<string?>("--where")
        {
            Description = "Send only records that match this rule condition.",
            HelpName = "CONDITION",
        };
        var format = new Option<string?>("--format")
        {
            Description = "Record format. Default: depends on the destination.",
            HelpName = "NAME",
        };
        format.CompletionSources.Add([.. FormatKinds.All.Select(kind => kind.Name)]);
        var from = new Option<string>("--from")
        {
            Description = "Where to start: now, or beginning for everything still retained.",
            HelpName = "START",
            DefaultValueFactory = _ => "now",
        };
        from.AcceptOnlyFromAmong("now", "beginning");
        var order = new Option<string?>("--order")
        {
            Description = "Order of the events: agreed (default), or time to sort them by trusted time.",
            HelpName = "ORDER",
        };
        order.AcceptOnlyFromAmong([.. Enum.GetValues<OutputOrder>().Select(YamlMap.Word)]);
        var wait = new Option<string?>("--wait")
        {
            Description = "With --order time, how long an event waits for earlier ones: 100ms to 30s. Default: 2s.",
            HelpName = "DURATION",
        };
        var command = new Command("add", "Add an output. It starts once the cores have agreed on it.")
        {
            name, to, gateway, send, where, format, from, order, wait,
        };
        command.Bind((parse, session, cancel) => ChangeAsync(session, present =>
        {
            var id = parse.GetValue(name)!;
            if (present.Outputs.Any(output => output.Name == id)) throw Failure.Invalid($"Output {id} already exists.");
            var usable = session.View!.UsableGateways();
            var gateways = usable.Where(one => one.Tenant == session.Tenant).ToList() is [_, ..] own ? own : usable;
            if (gateways.Count == 0) throw NoGateway(session);
            if (parse.GetValue(gateway) is null && gateways.Count > 1)
                throw Failure.Invalid("There are several gateways: add --gateway ID");
            var destination = parse.GetValue(to)!;
            var usual = FormatKinds.IsIdmef(parse.GetValue(format)) ? "alarms" : OutputConfig.ContentFor(destination[0]);
            var settings = new List<(string, string)>
            {
                ("name", id),
                ("gateway", parse.GetValue(gateway) ?? gateways[0].Id),
                ("send", parse.GetValue(send) ?? usual),
            };
            if (parse.GetValue(where) is { } condition) settings.Add(("where", condition));
            if (parse.GetValue(format) is { } form) settings.Add(("format", form));
            if (parse.GetValue(from) == "beginning") settings.Add(("from", "beginning"));
            if (parse.GetValue(order) == "time") settings.Add(("order", "time"));
            if (parse.GetValue(wait) is { } duration) settings.Add(("wait", duration));
            if (OddOne(destination) is { } odd) throw Failure.Invalid($"\"{odd}\" is not KEY=VALUE.");
            return OutputEdit.Add(present, settings, destination[0], destination.Skip(1));
        }, cancel));
        return command.WithExamples(
            "massif output add archive --to file path=/var/log/massif/events.jsonl",
            "massif output add logins --where \"event.category == authentication\" --to file path=/var/log/massif/logins.jsonl",
            "massif output add siem --order time --wait 2s --to file path=/var/log/massif/sorted.jsonl",
            "massif output add night --where \"massif.alarm.severity in (high, critical)\" --to mail address=soc@example.org");
    }

    private static OperationException NoGateway(DomainSession session)
    {
        var host = session.Domain.Replicas[0].Addresses[0].Host;
        return Failure.Invalid(
            "The domain has no gateway, which writes the outputs. Add one, which massif up starts by itself, and then try again:",
            $"  massif domain add gateway gateway1 --address {(LocalNodes.IsThisMachine(host) ? host : "HOST")} --yes " +
            DomainLocation.Argument(DomainLocation.RootOf(session.Home)));
    }

    private static Command Test()
    {
        var (domain, to) = (OperatorAccess.DomainOption(), To());
        to.Description += " With this option, no domain is required.";
        var name = new Argument<string?>("NAME") { Description = "Name of the output.", Arity = ArgumentArity.ZeroOrOne };
        var command = new Command(
            "test",
            "Send a test message and show the destination's response. The message is sent from this machine, so run the command on the " +
            "gateway, where the password and token files are.")
        {
            name, to, domain,
        };
        command.SetAction(async (parse, cancel) =>
        {
            var (id, destination) = (parse.GetValue(name), parse.GetValue(to) ?? []);
            if (id is null == (destination.Length == 0)) throw Failure.Invalid("Specify an output, or describe one with --to.");
            if (OddOne(destination) is { } odd) throw Failure.Invalid($"\"{odd}\" is not KEY=VALUE.");

            if (id is null) return await OutputTrial.RunAsync(parse, destination, OutputConfig.ContentFor(destination[0]), cancel);
            using var session = await OperatorAccess.OpenSessionAsync(parse, cancel);
            var output = OutputOperations.Find(await OutputOperations.ReadAsync(session, cancel), id);
            return await OutputTrial.RunAsync(parse, output.In(session.View!.Tenant), cancel);
        });
        return command.WithExamples(
            "massif output test night",
            "massif output test --to mail address=soc@example.org server=mail.example.org");
    }

    private static Command List()
    {
        var (domain, json) = (OperatorAccess.DomainOption(), new Option<bool>("--json") { Description = "Print one JSON object." });
        var command = new Command("ls", "List outputs with their progress, backlog, and errors.") { domain, json };
        command.SetAction((parse, cancel) => OutputView.PrintAsync(parse, parse.GetValue(json), cancel));
        return command.WithExamples("massif output ls", "massif output ls --json");
    }

    private static Command Show()
    {
        return new Command("show", "Print all output definitions for \"massif output apply\".")
            .Bind(async (parse, session, cancel) =>
            {
                var set = new ConfigSet();
                await set.LoadAsync(session, cancel, set.Outputs);
                await parse.InvocationConfiguration.Output.WriteAsync(set.Outputs.Export());
            })
            .WithExamples("massif output show > outputs.yaml");
    }

    private static Command Apply()
    {
        var file = new Argument<string>("FILE") { Description = "File with all output definitions. See docs/outputs/README.md." };
        var command = new Command("apply", "Replace all output definitions. Unchanged outputs keep their position.")
        {
            file,
        };
        command.Bind(async (parse, session, cancel) =>
        {
            var set = new ConfigSet();
            var change = await set.PlanAsync(session, set.Outputs, parse.GetValue(file)!, cancel);
            if (change is not null) await change.DecideAsync(cancel);
            session.Show(change is null ? "The outputs are unchanged." : Agreed);
        });
        return command.WithDryRun().WithExamples("massif output apply outputs.yaml");
    }

    private static Command Pause() =>
        Change("pause", "Pause an output. The cores retain its records within their storage limits.", OutputOperations.Pause);

    private static Command Resume() => Change("resume", "Resume a paused output from where it stopped.", OutputOperations.Resume);

    private static Command Retry() =>
        Change("retry", "Resend the records that the destination rejected. Fix the cause first.", OutputOperations.Retry);

    private static Command Remove()
    {
        var name = Name();
        var command = new Command("rm", "Remove an output. Data already written is not deleted.") { name };
        return command.Bind(async (parse, session, cancel) =>
        {
            var output = parse.GetValue(name)!;
            var reports = await ReportOperations.ReadKnownAsync(session, cancel);
            if (ReportOperations.WarningFor(reports.Where(report => report.Output == output)) is { } warning) session.Say(warning);
            await ChangeAsync(session, present => OutputEdit.Remove(present, OutputOperations.Find(present, output)), cancel);
        }).WithDryRun().WithExamples("massif output rm archive");
    }

    private static Command Change(string word, string description, Func<OutputList, OutputDefinition, string> change)
    {
        var name = Name();
        return new Command(word, description) { name }
            .Bind((parse, session, cancel) =>
                ChangeAsync(session, present => change(present, OutputOperations.Find(present, parse.GetValue(name)!)), cancel))
            .WithExamples($"massif output {word} archive");
    }

    private static Argument<string> Name() => new("NAME") { Description = "Name of the output." };

    private static Option<string[]> To()
    {
        var kinds = string.Join(", ", DestinationKinds.All.Select(kind => kind.Name));
        var forPeople = string.Join(", ", NotificationKinds.All.Select(kind => kind.Name));
        var to = new Option<string[]>("--to")
        {
            Description = $"Destination type and its settings. Types: {kinds}; for incidents: {forPeople}. See docs/outputs/README.md.",
            HelpName = "KIND KEY=VALUE ...",
            AllowMultipleArgumentsPerToken = true,
        };
        to.CompletionSources.Add([.. DestinationKinds.All.Select(kind => kind.Name)]);
        to.CompletionSources.Add([.. NotificationKinds.All.Select(kind => kind.Name)]);
        return to;
    }

    private static string? OddOne(string[] to) => to.Skip(1).FirstOrDefault(setting => setting.IndexOf('=', StringComparison.Ordinal) < 1);

    private static async Task ChangeAsync(DomainSession session, Func<OutputList, string> change, CancellationToken cancel)
    {
        await OutputOperations.ChangeAsync(session, present => Checked(change(present)), cancel);
        session.Show(Agreed);

        static string Checked(string text)
        {
            var errors = new ConfigErrors();
            if (OutputConfig.Validate("outputs", text, errors) is not null) return text;
            throw Failure.Invalid(errors.Items.Select(OutputEdit.InOptions));
        }
    }
}
