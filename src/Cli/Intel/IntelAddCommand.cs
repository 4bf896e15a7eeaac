using System.CommandLine;
using Massif.Admin;
using Massif.Cep.Intel;
using Massif.Client;
using Massif.Configuration;
using Massif.RuleFiles;

namespace Massif.Cli;

/// <summary><c>massif intel add</c>: makes a list equal to a file.</summary>
internal sealed class IntelAddCommand
{
    private readonly Option<string> _domain = OperatorAccess.DomainOption();
    private readonly Argument<string> _name = new("NAME") { Description = "The list. An existing list with this name is replaced." };
    private readonly Argument<string> _file = new("FILE") { Description = "One indicator per line, CSV, a STIX 2.1 bundle, or MISP JSON." };
    private readonly Option<bool> _skip = new("--skip-invalid") { Description = "Skip invalid entries instead of rejecting the file." };
    private readonly Option<bool> _dryRun = new("--dry-run") { Description = "Only read and summarize the file. Needs no domain." };

    private readonly Option<string> _column = new("--column")
    {
        Description = "The name or number of the CSV column with the indicators. Default: detected.",
        HelpName = "COLUMN",
    };

    private readonly Option<DateTimeOffset?> _expires = new("--expires")
    {
        Description = "When the whole list expires, such as 30d or 2030-01-31. An entry's own expiry also applies. Default: never.",
        HelpName = "TIME",
        CustomParser = result =>
        {
            var (text, now) = (result.Tokens[0].Value, TimeProvider.System.GetUtcNow());
            var length = TypedTime.ParseDuration(text) ?? (TypedTime.Parse(text, now) - now);
            if (length is { Ticks: > 0, TotalDays: < 20_000 }) return now + length;
            result.AddError($"--expires is {Output.Printable(text)}; use a duration such as 30d, or a time within the next 50 years.");
            return null;
        },
    };

    /// <summary>Creates the command.</summary>
    public Command Create()
    {
        _name.Validators.Add(result =>
        {
            if (result.Tokens is [var token] && IndicatorList.CheckName(token.Value) is { } error) result.AddError($"NAME: {error}.");
        });
        var command = new Command("add", "Add a list of addresses, networks, domains, URLs, email addresses, and hashes, or update it.")
        {
            _name, _file, _expires, _column, _skip, _dryRun, _domain,
        };
        command.SetAction(async (parse, cancel) =>
        {
            if (Read(parse) is not { } import) return ExitCodes.Usage;
            foreach (var line in import.Describe().Concat(import.Errors)) await parse.InvocationConfiguration.Output.WriteLineAsync(line);
            return parse.GetValue(_dryRun)
                ? ExitCodes.Ok
                : await IntelSession.RunAsync(parse, _domain, intel => UploadAsync(parse, intel, import.Set, cancel), cancel);
        });
        return command.WithExamples(
            "massif intel add botnets addresses.txt --expires 7d",
            "massif intel add phishing export.csv --column url",
            "massif intel add cert bundle.json --dry-run");
    }

    private IndicatorImport? Read(ParseResult parse)
    {
        var path = parse.GetValue(_file)!;
        try
        {
            if (!File.Exists(path)) throw new IOException(Directory.Exists(path) ? "it is a directory" : "there is no such file");
            using var file = File.OpenRead(path);
            var content = IndicatorFile.Load(file);
            return IndicatorFile.Read(content, TimeProvider.System.GetUtcNow(), parse.GetValue(_column), parse.GetValue(_skip));
        }
        catch (Exception failed) when (failed is FormatException or IOException or UnauthorizedAccessException)
        {
            var hint = failed is InvalidEntriesException && !parse.GetValue(_skip) ? " To add the valid entries, pass --skip-invalid." : "";
            parse.InvocationConfiguration.Error.WriteLine($"{Output.Printable(path)}: {failed.Message}\nNothing was changed.{hint}");
            return null;
        }
    }

    private async Task<int> UploadAsync(ParseResult parse, IntelSession intel, IndicatorSet wanted, CancellationToken cancel)
    {
        var (name, output) = (parse.GetValue(_name)!, intel.Session.Output);
        if (intel.Current.CheckRoom(name, wanted.Bytes) is { } error) return intel.Fail($"Nothing was changed: {error}.");
        var current = intel.Current.Lists.FirstOrDefault(list => list.Name == name);
        if (await new IntelClient(intel.Cores).DownloadAsync(current, cancel) is not { } before) return intel.Fail(IntelClient.Unavailable);
        var edits = before.EditsTo(wanted).ToList();
        var plan = IntelClient.Plan(name, current, edits, parse.GetValue(_expires)).ToList();
        foreach (var (done, decision) in plan.Index())
        {
            var code = await intel.SubmitAsync(decision, cancel);
            if (code == ExitCodes.Ok) continue;
            if (plan.Count > 1) intel.Session.Say($"Confirmed parts of the update: {done} of {plan.Count}. Run it again to resume.");
            return code;
        }

        var removed = edits.Count(edit => edit.Expires == Indicator.Removed);
        await output.WriteLineAsync(
            $"The list {name} is {(plan.Count == 0 ? "unchanged" : "active")} (indicators: {wanted.Count:N0}, "
            + $"added: {wanted.Count + removed - before.Count:N0}, removed: {removed:N0}).");
        if (parse.GetValue(_expires) is { } expires) await output.WriteLineAsync($"It expires at {expires:u}.");
        else if (current?.Expires is not null) intel.Session.Say("Warning: its expiry was removed, because --expires was not given.");
        if (await RuleChange.PresentAsync(intel.Session, cancel) is { } rules
            && RuleFile.Parse("rules", rules, new())?.Lists.Any(used => IndicatorList.Selects(used, name)) == false)
            intel.Session.Say("Warning: no rule uses this list, so it raises no alarms. Add the built-in rules with: massif rules upgrade");
        if (edits.Count == removed) return ExitCodes.Ok;
        await output.WriteLineAsync("Rules test only new events. To search past events:");
        await output.WriteLineAsync($"  massif search --since 30d '{IntelClient.SearchFor(name, wanted)}'");
        return ExitCodes.Ok;
    }
}
