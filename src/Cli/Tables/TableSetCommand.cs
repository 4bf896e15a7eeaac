using System.CommandLine;
using Massif.Admin;
using Massif.Query.Tables;

namespace Massif.Cli;

/// <summary><c>massif table set</c>: makes a lookup table equal to a CSV file.</summary>
internal sealed class TableSetCommand
{
    private readonly Argument<string> _name = new("NAME") { Description = "The table." };
    private readonly Argument<string> _file = new("FILE") { Description = "CSV with a header, or else one key or key:value on each line." };
    private readonly Option<bool> _dryRun = new(Confirmation.DryRun) { Description = "Check the file. Needs no domain." };

    private readonly Option<string?> _key = new("--key")
    {
        Description = "The column that identifies a row. Required for CSV.",
        HelpName = "COLUMN",
    };

    public Command Create()
    {
        _name.Validators.Add(result =>
        {
            if (result.Tokens is [var token] && LookupTable.CheckName(token.Value) is { } error) result.AddError($"NAME: {error}.");
        });
        var command = new Command("set", "Create or replace a table.")
        {
            _name, _file, _key, ImportEncoding.Option, StrictImport.Option, _dryRun, OperatorAccess.DomainOption(),
        };
        command.SetAction(async (parse, cancel) =>
        {
            var import = Read(parse);
            var table = import.Table;
            foreach (var note in import.Notes) await parse.InvocationConfiguration.Error.WriteLineAsync($"Note: {Output.Printable(note)}");
            StrictImport.Check(parse, isExact: import.Notes.Count == 0);
            if (!parse.GetValue(_dryRun))
            {
                await UploadAsync(parse, table, cancel);
                return;
            }

            await parse.InvocationConfiguration.Output.WriteLineAsync($"The file has the revision {table.Revision} ({Describe(table)}).");
            if (File.Exists(Path.Combine(DomainLocation.Of(parse), "domain.yaml")))
                await Report.StepAsync(parse, () => UploadAsync(parse, table, cancel)); // Only the file determines the exit code.
        });
        return command.WithExamples(
            "massif table set owners owners.csv --key user.name", "massif table set former-staff names.txt  # for listed_in");
    }

    private static string Describe(LookupTable table) =>
        Output.Printable($"rows: {table.Count:N0}; key: {table.Columns[0]}"
            + (table.Columns.Length > 1 ? $"; other columns: {string.Join(", ", table.Columns.Skip(1))}" : ""));

    private static async Task UploadAsync(ParseResult parse, LookupTable table, CancellationToken cancel)
    {
        using var session = await OperatorAccess.OpenSessionAsync(parse, cancel);
        var all = await TableOperations.ListAsync(session, cancel);
        await TableOperations.CheckAsync(session, all, table, cancel);
        var current = all.Find(table.Name);
        if (current?.Revision == table.Revision)
        {
            session.Show($"The table {table.Name} is unchanged ({Describe(table)}).");
            return;
        }

        var change = current is null
            ? $"create the table {table.Name}"
            : $"replace the {current.Rows:N0} rows of the table {table.Name} by {table.Count:N0}";
        session.StopIfDryRun(change);
        if (2 * table.Count < current?.Rows) await Confirmation.PauseAsync(parse, change, cancel);
        await TableOperations.SetAsync(session, all, table, cancel);
        session.Show($"{(current is null ? "Created" : "Replaced")} the table {table.Name} ({Describe(table)}).");
        session.Show($"Test its keys in a rule or search: FIELD listed_in {table.Name}");
        if (table.Columns.Length > 1) session.Show($"Use it in a search: | lookup {table.Name} FIELD");
    }

    private TableImport Read(ParseResult parse)
    {
        var path = parse.GetValue(_file)!;
        try
        {
            if (!File.Exists(path)) throw new IOException(Directory.Exists(path) ? "it is a directory" : "there is no such file");
            if (parse.GetValue(_key) is null && Path.GetExtension(path).ToUpperInvariant() is ".CSV" or ".TSV")
                throw new FormatException("name the column that identifies a row with --key");
            using var file = File.OpenRead(path);
            var content = IndicatorFile.Load(file, TableImport.FileBytesMax);
            return new(parse.GetValue(_name)!, content, parse.GetValue(_key), parse.GetValue(ImportEncoding.Option));
        }
        catch (Exception failed) when (failed is FormatException or IOException or UnauthorizedAccessException)
        {
            var causes = failed.Message.Split('\n').Select(cause => Output.Printable($"{path}: {cause}"));
            throw Failure.Invalid([.. causes, "Nothing was changed."]);
        }
    }
}
