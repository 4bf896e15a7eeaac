using System.IO.Enumeration;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Massif.Contracts;
using Massif.Get.Recognition;
using static System.FormattableString;

namespace Massif.Admin.Imports;

/// <summary>What is to be done with one file.</summary>
/// <param name="Survey">What it contains.</param>
/// <param name="Imports">The imports that bring its records, oldest first. A file that has grown has several.</param>
/// <param name="Pending">Those of them that this run sends from this file.</param>
internal sealed record PlannedFile(FileSurvey Survey, IReadOnlyList<ImportedFile> Imports, IReadOnlyList<ImportedFile> Pending)
{
    /// <summary>Gets the number of records of the pending imports.</summary>
    public long PendingRecords => Pending.Sum(one => one.NewRecords);

    /// <summary>Gets about how much room they take in an archive, at most.</summary>
    public long PendingBytes => (long)((double)Survey.StoredBytes * PendingRecords / Math.Max(1, Survey.Records));
}

/// <summary>Compares files with the earlier imports and with each other, so that no record is brought twice.</summary>
internal sealed partial class ImportPlan(IReadOnlyList<Import> earlier, ImportOptions options, EventTranslator translator)
{
    // A shorter file can have the name and length of the one that it replaced by chance.
    private const int EditedRecordsMin = 100;

    private readonly List<ImportedFile> _known = [.. earlier.Where(one => !(options.Again && one.IsFinished)).Select(one => one.File)];
    private readonly HashSet<string> _unfinished = [.. earlier.Where(one => !one.IsFinished).Select(one => one.File.Id)];
    private readonly List<PlannedFile> _files = [];
    private readonly List<string> _errors = [], _skipped = [];

    public IReadOnlyList<PlannedFile> Files => _files;

    /// <summary>Gets why some files cannot be imported. None of their records is.</summary>
    public IReadOnlyList<string> Errors => _errors;

    /// <summary>Gets the files in directories that only repeat others.</summary>
    public IReadOnlyList<string> Skipped => _skipped;

    /// <summary>Reads files, and those below directories, oldest first.</summary>
    public void Add(IEnumerable<string> paths, Action<string> reading, CancellationToken cancel)
    {
        var files = new List<string>();
        foreach (var path in paths) Try(path, () => files.AddRange(FilesAt(path)));
        foreach (var path in files.Distinct().OrderBy(File.GetLastWriteTimeUtc).ThenBy(path => path, StringComparer.Ordinal))
        {
            reading(path);
            Try(path, () => _files.Add(Plan(FileSurvey.Of(path, options, translator, _known, cancel))));
        }
    }

    // A pipe or a socket in a directory has no length either, and opening it could wait forever.
    private List<string> FilesAt(string path)
    {
        if (!Directory.Exists(path)) return File.Exists(path) ? [path] : throw new IOException($"{path} does not exist");
        var all = new EnumerationOptions { RecurseSubdirectories = true, IgnoreInaccessible = false };
        List<string> files =
        [
            .. new FileSystemEnumerable<string>(path, (ref entry) => entry.ToSpecifiedFullPath(), all)
            {
                ShouldIncludePredicate = (ref entry) => !entry.IsDirectory && entry.Length > 0,
                ShouldRecursePredicate = (ref entry) => !entry.Attributes.HasFlag(FileAttributes.ReparsePoint),
            },
        ];
        var json = files.Select(file => WazuhFile().Match(file)).Where(name => name.Groups["kind"].Value == "json")
            .Select(name => name.Groups["day"].Value).ToHashSet();
        var repeating = files.FindAll(file => WazuhFile().Match(file) is { Success: true } name
            && (name.Groups["kind"].Value == "sum" || (name.Groups["kind"].Value == "log" && json.Contains(name.Groups["day"].Value))));
        _skipped.AddRange(repeating);
        files = [.. files.Except(repeating)];
        return files.Count > 0 ? files : throw new IOException($"{path} has no files with content");
    }

    // Wazuh writes each day as text and as JSON, and adds checksums.
    [GeneratedRegex(@"^(?<day>(.*/)?(ossec-[a-z]+-[0-9-]+|alerts|archives))(\.(log|json)(?=\.sum$))?\.(?<kind>log|json|sum)(\.gz)?$")]
    private static partial Regex WazuhFile();

    private void Try(string path, Action read)
    {
        try
        {
            read();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            var hasName = error.Message.Contains(Path.GetFileName(path), StringComparison.Ordinal);
            _errors.Add((hasName ? error.Message : $"{path}: {error.Message}").TrimEnd('.'));
        }
    }

    private PlannedFile Plan(FileSurvey survey)
    {
        // Two machines can log the same lines.
        var ofHost = _known.FindAll(one => one.Host is null || options.Host is null || one.Host == options.Host);
        var imports = ofHost.FindAll(one => survey.CoveredBy(one) is not null);
        var latest = imports.Skip(imports.FindLastIndex(one => one.From == 0)).Select(one => one.Id).ToHashSet();
        if (earlier.FirstOrDefault(one => one.IsCanceled && latest.Contains(one.File.Id)) is { } canceled)
        {
            throw new IOException(Invariant($"{survey.Path} was imported in part, with {canceled.Events:N0} events, until ")
                + $"{canceled.File.Id} was canceled. To import all of it, add --again");
        }

        var covered = imports.Max(survey.CoveredBy) ?? 0;
        if (covered < survey.Records && ofHost.Except(imports).FirstOrDefault(IsAlike) is { } other)
        {
            throw new IOException(Invariant($"{survey.Path} resembles {other.Name}, whose {other.Records:N0} records are the import ")
                + $"{other.Id}, but it is shorter or differs. To import all of it nevertheless, add --again");
        }

        // Only the records of a whole import can resume it.
        var pending = imports.FindAll(one => _unfinished.Contains(one.Id) && one.Records <= survey.Records);
        if (pending.Find(one => one.Sha256 == survey.Sha256 && one.Digests != survey.Digests) is { } begun)
            throw new IOException($"{survey.Path} was read with other options by the import {begun.Id}, such as --timezone {begun.Zone}");
        // The other files of that run may be finished, and would be stored a third time.
        if (options.Again && pending.Find(one => one.Again) is { } repeated)
            throw Failure.Invalid($"The import {repeated.Id} of {survey.Path} is unfinished. Resume it without --again.");
        _unfinished.ExceptWith(pending.Select(one => one.Id));
        imports.RemoveRange(0, Math.Max(0, imports.FindLastIndex(one => one.From == 0))); // It was imported again since.
        imports = [.. imports.Union(pending)];
        if (covered == survey.Records) return new(survey, imports, pending);
        var added = Create(survey, covered, imports.Select(one => one.Year).LastOrDefault(year => year is not null));
        _known.Add(added);
        return new(survey, [.. imports, added], [.. pending, added]);

        bool IsAlike(ImportedFile one) => one.Digests.Head == survey.Digests.Head || one.Sha256 == survey.Sha256 || survey.Runs.Include(one)
            || (one.Records == survey.Records && one.Records >= EditedRecordsMin && one.Name == Path.GetFullPath(survey.Path));
    }

    private ImportedFile Create(FileSurvey survey, long from, int? earlierYear)
    {
        // Two operators who bring the same records at once must choose the same ID.
        var previous = earlier.LastOrDefault(one => one.File.Digests.All == survey.Digests.All)?.File.Id;
        var identity = Invariant($"{survey.Digests.All} {from} {previous}{options.Host}");
        var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(identity)));
        var name = Path.GetFullPath(survey.Path);
        if (name.Length > ImportedFile.NameLengthMax) name = "..." + name[^(ImportedFile.NameLengthMax - 3)..];
        var calendar = survey.Sample.Calendar;
        var year = calendar.IsEmpty ? default(int?) : options.Year ?? earlierYear ?? calendar.FindYear(survey.Written);
        if (year is < 1971 or > 2200) throw new IOException($"{survey.Path} has no usable modification time. Name its year with --year");
        if (year is { } guess && (options.Year ?? earlierYear) is null && !calendar.Fits(guess))
        {
            var fitting = Enumerable.Range(guess - 8, 8).Last(calendar.Fits);
            throw new IOException(Invariant($"{survey.Path} has lines of February 29, so it cannot begin in {guess}, as its modification ")
                + Invariant($"time says. Name the year of its first line, such as with --year {fitting}"));
        }

        if (year is not null && calendar.Span(year.Value).Last > DateTime.UtcNow.AddDays(1))
            throw new IOException(Invariant($"{survey.Path} would end in the future if it begins in {year}. Check --year"));
        var id = $"i{hash[..(ImportedFile.IdLength - 1)]}";
        return new(id, name, survey.Sha256, survey.Records, survey.Digests, options.Edge, options.Reading.Zone.Id)
        {
            From = from,
            Alarms = options.Alarms,
            Again = options.Again,
            Year = year,
            Channel = options.Channel,
            Host = options.Host,
            App = options.App,
            Sample = survey.Runs.Sample,
        };
    }
}
