using System.CommandLine;
using Massif.Admin;
using Massif.Configuration;
using Massif.Domain;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Records;
using Massif.Mis.Edge.Collectors;
using Massif.Mis.Edge.Settings;
using Massif.Storage;

namespace Massif.Cli;

/// <summary><c>massif sources add TYPE</c>: tries a collector, stores its secrets beside an edge's node.yaml, and adds it there.</summary>
internal sealed class CollectorAddCommand
{
    private static readonly CollectorField[] CommonFields =
    [
        new("every_seconds", "N", "The pause between two polls. Default: 60") { Kind = CollectorFieldKind.Plain, IsOptional = true },
        new("tenant", "NAME", "The Massif tenant of the events, on a shared edge") { IsOptional = true },
    ];

    private readonly CollectorForm _form;
    private readonly Dictionary<CollectorField, Option<string[]>> _fields;
    private readonly Option<string> _edge = EdgeFile.IdOption();
    private readonly Option<string> _name = new("--name")
    {
        Description = "The name of the collector. Default: its type.",
        HelpName = "NAME",
    };
    private readonly Option<bool> _skipTrial = new("--skip-trial") { Description = "Do not contact the service." };

    private CollectorAddCommand(CollectorForm form) =>
        (_form, _fields) = (form, form.Fields.Concat(CommonFields).ToDictionary(field => field, OptionOf));

    public static Command Create(CollectorForm form)
    {
        var add = new CollectorAddCommand(form);
        var command = new Command(
            form.Type,
            $"Collect {form.Title}. Run this on the edge, which keeps the secrets. It asks for what is missing, and tries " +
            $"the credentials.\n\n{string.Join("\n\n", form.Permissions)}");
        Option[] options =
            [.. add._fields.Values, add._name, add._skipTrial, add._edge, OperatorAccess.DomainOption(), Confirmation.DryRunOption()];
        Array.ForEach(options, command.Add);
        command.SetAction(add.RunAsync);
        return command.WithExamples($"massif sources add {form.Type}", $"massif sources add {form.Type} {form.Example}");
    }

    private static Option<string[]> OptionOf(CollectorField field) => new(field.Option)
    {
        Description = field.Kind == CollectorFieldKind.Secret
            ? $"{field.Description}, in a file; - for standard input."
            : $"{field.Description}.",
        HelpName = field.ValueName,
        Arity = field.Kind == CollectorFieldKind.List ? ArgumentArity.OneOrMore : ArgumentArity.ExactlyOne,
        AllowMultipleArgumentsPerToken = field.Kind == CollectorFieldKind.List,
        CustomParser = result => [.. result.Tokens.Select(token => token.Value)], // The library makes no array of exactly one value.
    };

    private static void ShowEvent(SentRecord record, EdgeOptions edge, CommandTerminal terminal)
    {
        var (text, facts) = record.CutTo(MessageOptions.BytesLimitMax - 1);
        var draft = new EventDraft();
        var now = (DateTimeOffset.UtcNow - DateTimeOffset.UnixEpoch).Ticks * TimeSpan.NanosecondsPerTick;
        edge.Parsers.Translator.Translate(text.Span, new ReceiveContext { Known = facts, ReceivedWallNanoseconds = now }, draft);
        var time = DateTimeOffset.UnixEpoch.AddTicks((draft.Time ?? 0) / TimeSpan.NanosecondsPerTick);
        terminal.Show(
            draft.Time is null ? "The credentials work. The first event:" : $"The credentials work. The first event, of {time:u}:");
        terminal.Show($"  {LineTest.Summary(draft)}");
    }

    private static async Task StoreSecretAsync(string file, string text, NodeOptions node)
    {
        AtomicFile.Write(file, $"{text}\n", isPrivate: true);

        // The edge's user owns what the edge must write, or else what only the edge may read.
        var owned = Directory.Exists(node.DataDirectory) ? node.DataDirectory : File.Exists(node.KeyFile) ? node.KeyFile : node.File;
        if (Environment.IsPrivilegedProcess) await UnitInstaller.RunAsync("chown", "-h", $"--reference={owned}", "--", file);
    }

    private async Task RunAsync(ParseResult parse, CancellationToken cancel)
    {
        var (edge, terminal) = (EdgeFile.Find(parse, parse.GetValue(_edge)), new CommandTerminal(parse));
        var name = parse.GetValue(_name) ?? _form.Type;
        if (EdgeOptions.Of(edge.Options!).Inputs.Any(input => input.Name == name))
            throw Failure.Invalid($"{edge.Id} already has an input named {name}. Choose another --name, or overwrite its secret's file.");
        foreach (var line in _form.Permissions) terminal.Show(line);
        var answers = ReadAnswers(parse);
        var before = await File.ReadAllTextAsync(edge.File, cancel);
        string SecretName(string key) => $"collector-{name}.{key.Replace("_file", "", StringComparison.Ordinal)}";
        var text = TextWith(before, name, answers, SecretName);
        var node = EdgeFile.Check(edge.File, text, FailureKind.Invalid);
        if (CollectorOf(node, name).Tenant is { } tenant) CheckTenant(node, tenant);
        WarnOfOverlaps(node, name, terminal);
        if (!parse.GetValue(_skipTrial)) await TryAsync(edge, before, name, answers, terminal, cancel);
        foreach (var line in LineDiff.Between(before.ReplaceLineEndings("\n"), text.ReplaceLineEndings("\n")))
            terminal.Show($"{line.Sign} {line.Line}");
        if (Confirmation.IsSet(parse, Confirmation.DryRun)) throw new DryRunException();
        if (await File.ReadAllTextAsync(edge.File, cancel) != before)
            throw Failure.NotDone($"{edge.File} was edited meanwhile. Nothing was changed; run the command again.");
        foreach (var (key, secret) in answers.Secrets)
        {
            var file = Path.Combine(Path.GetDirectoryName(edge.File)!, SecretName(key));
            await StoreSecretAsync(file, secret, edge.Options!);
            terminal.Show($"Stored the secret in {file}. To replace it, overwrite that file; no restart is needed.");
        }

        EdgeFile.Save(edge.File, text);
        terminal.Show($"Changed {edge.File}. If the edge uses a copy, update it.");
        terminal.Show(EdgeFile.NextSteps(edge));
    }

    // An edge does not start with an unknown tenant.
    private static void CheckTenant(NodeOptions node, string tenant)
    {
        if (NodeConfig.LoadDomain(node).Domain is not { } domain || domain.Find(node.Id) is not { } self) return;
        if (domain.WhyNotServed(self, tenant) is { } reason)
            throw Failure.Invalid($"--tenant: the edge does not serve it, because {reason}.");
    }

    private static void WarnOfOverlaps(NodeOptions node, string name, CommandTerminal terminal)
    {
        if (CollectorOf(node, name) is not PollerOptions added) return;
        foreach (var warning in EdgeOptions.Of(node).Inputs.OfType<PollerOptions>().Select(added.DescribeOverlap).OfType<string>())
            terminal.Say($"Warning: {warning}");
    }

    private static CollectorOptions CollectorOf(NodeOptions node, string name) =>
        EdgeOptions.Of(node).Inputs.OfType<CollectorOptions>().Single(collector => collector.Name == name);

    private CollectorAnswers ReadAnswers(ParseResult parse)
    {
        var given = _fields.Where(one => parse.GetValue(one.Value) is { Length: > 0 })
            .ToDictionary(one => one.Key.Key, one => parse.GetValue(one.Value)!);
        var mayAsk = Confirmation.HasTerminal(parse) && !Confirmation.IsSet(parse, Confirmation.Yes);
        return new(
            [.. _fields.Keys], given, mayAsk ? (question, isSecret) => CollectorAnswers.AskAtTerminal(parse, question, isSecret) : null);
    }

    private string TextWith(string before, string name, CollectorAnswers answers, Func<string, string> fileOfKey) =>
        CollectorEntry.Insert(before, [$"name: {YamlText.Value(name)}", $"type: {_form.Type}", .. answers.Lines(fileOfKey)]);

    /// <summary>Runs the collector with its secrets in a private temporary directory, so that a failure leaves nothing behind.</summary>
    private async Task TryAsync(
        NodeDirectory edge, string before, string name, CollectorAnswers answers, CommandTerminal terminal, CancellationToken cancel)
    {
        var directory = Directory.CreateTempSubdirectory("massif-");
        string FileOf(string key) => Path.Combine(directory.FullName, key);
        try
        {
            foreach (var (key, secret) in answers.Secrets) AtomicFile.Write(FileOf(key), secret, isPrivate: true);
            var node = EdgeFile.Check(edge.File, TextWith(before, name, answers, FileOf), FailureKind.Invalid);
            var first = await CollectorTrial.RunAsync(CollectorOf(node, name), warning => terminal.Say($"Warning: {warning}"), cancel);
            if (first is { } record) ShowEvent(record, EdgeOptions.Of(node), terminal);
            else terminal.Show("The credentials work, but the service has no recent event to show.");
        }
        catch (CollectorException failure)
        {
            var cause = failure.Message.Replace($"{directory.FullName}/", "", StringComparison.Ordinal);
            throw Failure.NotDone($"The trial failed: {cause}", "Nothing was changed. To add the collector anyway, use --skip-trial.");
        }
        finally
        {
            directory.Delete(recursive: true);
        }
    }
}
