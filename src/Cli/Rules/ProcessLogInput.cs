using System.CommandLine;
using System.Text;
using Massif.Admin;
using Massif.Cep;

namespace Massif.Cli;

/// <summary>The options of a backtest for event logs in XES and CSV.</summary>
internal static class ProcessLogInput
{
    private const string Lines = "lines", Xes = "xes", Csv = "csv";

    private static readonly Option<string?> Format = new Option<string?>("--input-format")
    {
        Description = "Format of the input: log lines, or an event log for processes. Default: detected from the file name and header.",
    }.AcceptOnlyFromAmong(Lines, Xes, Csv);

    private static readonly Option<string?> Case = Column("case", "identifies the case");
    private static readonly Option<string?> Activity = Column("activity", "names the activity");
    private static readonly Option<string?> Time = Column("time", "has the timestamp, or none to use the order of the rows");
    private static readonly Option<string?> Person = Column("person", "names who performed the activity");
    private static readonly Option<string?> TimeFormat = new("--time-format")
    {
        Description = "Format of an event log's timestamps, such as \"d/M/yyyy H:mm\". Default: detected.",
        HelpName = "FORMAT",
    };

    public static Option<bool> Strict { get; } = new("--strict")
    {
        Description = "Exit with 1 after a warning about an event log, such as a guessed column or skipped events.",
    };

    /// <summary>Gets the options.</summary>
    public static IReadOnlyList<Option> Options { get; } = [Format, Case, Activity, Time, Person, TimeFormat, ImportEncoding.Option];

    /// <summary>Reads event logs; null if the files hold log lines.</summary>
    /// <exception cref="InvalidDataException">A file is unreadable or invalid.</exception>
    public static ProcessLog? Read(ParseResult parse, string[] files, RuleSet rules, TimeZoneInfo? zone, CancellationToken cancel)
    {
        var options = new ProcessLogOptions(
            parse.GetValue(Case), parse.GetValue(Activity), parse.GetValue(Time), parse.GetValue(Person), parse.GetValue(TimeFormat));
        var formats = Array.ConvertAll(files, file => parse.GetValue(Format) ?? FormatOf(file, rules, options != new ProcessLogOptions()));
        var encoding = parse.GetValue(ImportEncoding.Option);
        if (formats.All(format => format == Lines))
            return encoding is null ? null : throw new InvalidDataException("--encoding applies only to event logs; see --input-format");
        if (formats.Contains(Lines)) throw new InvalidDataException("event logs and log lines cannot be read together; see --input-format");
        (var log, options) = (new ProcessLog(), options with { Zone = zone });
        foreach (var (file, format) in files.Zip(formats))
        {
            ProcessFile.Read(file, encoding, text =>
                format == Xes ? new XesReader(log, options).Read(text, cancel) : new ProcessCsvReader(log, options).Read(text, cancel));
        }

        return log;
    }

    private static string FormatOf(string file, RuleSet rules, bool hasColumns)
    {
        var name = Path.GetExtension(file) is ".gz" or ".zst" or ".xz" or ".bz2" ? Path.GetFileNameWithoutExtension(file) : file;
        var processes = rules.Rules.Count(rule => rule.Definition.Process is not null);
        return Path.GetExtension(name).ToUpperInvariant() switch
        {
            ".XES" => Xes,
            _ when hasColumns => Csv,
            ".CSV" or ".TSV" when processes == rules.Rules.Length => Csv,
            // Some devices write their log lines as CSV. A pipe has no length, and cannot be read twice.
            ".CSV" or ".TSV" or ".TXT" when processes > 0 && new FileInfo(file) is { Exists: true, Length: > 0 }
                && ProcessFile.Read(file, Encoding.UTF8, ProcessCsvReader.HasHeader) => Csv,
            _ => Lines,
        };
    }

    private static Option<string?> Column(string role, string purpose) => new($"--{role}-column")
    {
        Description = $"CSV column or XES attribute that {purpose}. Default: detected.",
        HelpName = "NAME",
    };
}
