using System.CommandLine;
using Massif.Admin;
using Massif.Client;
using Massif.Configuration;
using Massif.Query.Intel;

namespace Massif.Cli;

/// <summary><c>massif intel add</c>: makes a list equal to a file.</summary>
internal sealed class IntelAddCommand
{
    private readonly Option<string> _domain = OperatorAccess.DomainOption();
    private readonly Argument<string> _name = new("NAME") { Description = "The list. An existing list with this name is replaced." };
    private readonly Argument<string> _file = new("FILE") { Description = "A text list, CSV, JSON, JSON Lines, STIX, or MISP." };
    private readonly Option<bool> _skip = new("--skip-invalid") { Description = "Skip invalid entries instead of rejecting the file." };
    private readonly Option<bool> _dryRun = new("--dry-run") { Description = "Summarize the file and any changes. Needs no domain." };

    private readonly Option<string> _column = new("--column")
    {
        Description = "The CSV columns (names or numbers) or JSON fields with the indicators, separated by commas. Default: detected.",
        HelpName = "COLUMN",
    };

    private readonly Option<byte?> _shrink = new("--max-shrink")
    {
        Description = "Exit with status 1 and change nothing if the list would shrink by more than this. Default: 100.",
        HelpName = "PERCENT",
    };

    private readonly Option<DateTimeOffset?> _expires = new("--expires")
    {
        Description = "When the whole list expires, such as 30d or 2030-01-31. An entry's own expiry also applies. Default: never.",
        HelpName = "TIME",
        CustomParser = result =>
        {
            var (text, now) = (result.Tokens[0].Value, TimeProvider.System.GetUtcNow());
            var length = UserTime.ParseDuration(text) ?? (UserTime.Parse(text, now) - now);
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
            _name, _file, _expires, _column, ImportEncoding.Option, _skip, StrictImport.Option, _shrink, _dryRun, _domain,
        };
        command.SetAction(async (parse, cancel) =>
        {
            var import = Read(parse);
            foreach (var line in import.Describe().Concat(import.Errors)) await parse.InvocationConfiguration.Output.WriteLineAsync(line);
            StrictImport.Check(parse, import.IsExact);
            if (!parse.GetValue(_dryRun)) await UploadAsync(parse, import.Set, cancel);
            else if (File.Exists(Path.Combine(DomainLocation.Of(parse), "domain.yaml")))
                await Report.StepAsync(parse, () => UploadAsync(parse, import.Set, cancel)); // Only the file determines the exit code.
        });
        return command.WithExamples(
            "massif intel add botnets addresses.txt --expires 7d",
            "massif intel add phishing export.csv --column url",
            "massif intel add cert bundle.json --dry-run");
    }

    private IndicatorImport Read(ParseResult parse)
    {
        var path = parse.GetValue(_file)!;
        try
        {
            if (!File.Exists(path)) throw new IOException(Directory.Exists(path) ? "it is a directory" : "there is no such file");
            using var file = File.OpenRead(path);
            var (content, encoding) = (IndicatorFile.Load(file), parse.GetValue(ImportEncoding.Option));
            return IndicatorFile.Read(content, TimeProvider.System.GetUtcNow(), parse.GetValue(_column), parse.GetValue(_skip), encoding);
        }
        catch (Exception failed) when (failed is FormatException or IOException or UnauthorizedAccessException)
        {
            var hint = failed is InvalidEntriesException && !parse.GetValue(_skip) ? " To add the valid entries, pass --skip-invalid." : "";
            throw Failure.Invalid($"{Output.Printable(path)}: {failed.Message}\nNothing was changed.{hint}".Split('\n'));
        }
    }

    private async Task UploadAsync(ParseResult parse, IndicatorSet wanted, CancellationToken cancel)
    {
        using var session = await OperatorAccess.OpenSessionAsync(parse, cancel);
        var name = parse.GetValue(_name)!;
        if (parse.GetValue(_shrink) is { } percent
            && (await IntelOperations.ListAsync(session, cancel)).Lists.FirstOrDefault(list => list.Name == name) is { Indicators: var had }
            && 100L * (had - wanted.Count) > (long)percent * had)
            throw Failure.NotDone($"The list would shrink from {had:N0} to {wanted.Count:N0} entries (--max-shrink). Nothing was changed.");
        if (session.IsDryRun || Confirmation.HasTerminal(parse))
        {
            var current = (await IntelOperations.ListAsync(session, cancel)).Lists.FirstOrDefault(list => list.Name == name);
            var before = await IntelOperations.DownloadAsync(session, current, cancel);
            var removed = before.EditsTo(wanted).Count(edit => edit.Expires == Indicator.Removed);
            var change = $"{(current is null ? "create" : "replace")} the list {name} " +
                $"(added: {wanted.Count + removed - before.Count:N0}, removed: {removed:N0} of {before.Count:N0})";
            session.StopIfDryRun(change);
            if (2 * removed > before.Count) await Confirmation.PauseAsync(parse, change, cancel);
        }

        var content = new IntelContent(name, wanted, parse.GetValue(_expires), MayReplace: true);
        var update = await IntelOperations.ReplaceAsync(session, content, () => RuleOperations.FindAsync(session, cancel), cancel);
        session.Show($"The list {name} is {(update.IsUnchanged ? "unchanged" : "active")} (indicators: {wanted.Count:N0}, "
            + $"added: {update.Added:N0}, removed: {update.Removed:N0}).");
        if (parse.GetValue(_expires) is { } expires) session.Show($"It expires at {expires:u}.");
        foreach (var warning in update.Warnings) session.Say(warning);
        if (update.Edits == update.Removed) return;
        session.Show("Rules test only new events. To search past events:");
        session.Show($"  massif search --since 30d '{IntelClient.SearchFor(name, wanted)}'");
    }
}
