using Massif.Configuration;
using Massif.Get.Recognition;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Mis.Edge.Processing.Pipeline;

namespace Massif.Mis.Edge.Processing.Probes;

/// <summary>The probes that come with the program, and those of the directories of an edge.</summary>
public static class ProbeSet
{
    private const string Prefix = "probes/";
    private const string All = "all";
    private const int ItemsMax = 100;
    private static readonly Lazy<IReadOnlyList<ProbeOfFile>> Included = new(ReadIncluded);

    /// <summary>Gets the probes that come with the program (<c>configs/probes</c>).</summary>
    public static IReadOnlyList<ProbeOfFile> Standard => Included.Value;

    /// <summary>Reads the list <c>probes</c> of a section: names, <c>all</c>, and directories, which have a slash.</summary>
    /// <param name="section">The section.</param>
    /// <param name="parsers">The parsers of the edge, with which the examples are checked; null for those of the program.</param>
    /// <param name="earlier">Those of an upgraded node.</param>
    public static IReadOnlyList<ProbeOfFile> Read(YamlMap section, ParserSet? parsers, EarlierConditions? earlier = null)
    {
        var (probes, own, errors) = (new List<ProbeOfFile>(), new List<ProbeOfFile>(), new ConfigErrors());
        foreach (var item in section.List("probes", 0, ItemsMax))
        {
            if (item is not YamlScalar { Text: { Length: > 0 } text })
            {
                section.Error(item, $"is {item.Kind}", "the name of a probe, all, or a directory");
                continue;
            }

            var isDirectory = text.Contains('/', StringComparison.Ordinal);
            var found = isDirectory ? Load(DirectoryOf(section, text), errors, earlier)
                : text == All ? Standard
                : [.. Standard.Where(one => one.Probe.Name.Text == text)];
            if (found is [])
                section.Error(item, $"unknown probe \"{text}\"", $"{All}, {Names()}, or a directory path that contains a slash");
            probes.AddRange(found ?? []);
            if (isDirectory) own.AddRange(found ?? []);
        }

        foreach (var same in probes.GroupBy(one => one.Probe.Name.Text).Where(same => same.Count() > 1))
            section.Error("probes", $"\"{same.Key}\" is defined more than once: {string.Join(", ", same.Select(one => one.File))}");
        // Files of parsers can change while the edge runs, and must not prevent its next start. WarningOf reports what they break.
        // The built-in probes pass with the built-in parsers, which therefore need not be loaded for them.
        foreach (var probe in parsers?.Refused.Count > 0 ? [] : own)
            if (!Passes(probe, ParserSet.Standard)) Check(probe, (parsers ?? ParserSet.Standard).Translator, errors);
        foreach (var error in errors.Items) section.Error("probes", error.Explain());
        return probes;
    }

    /// <summary>Checks the examples of a probe. Every difference becomes a mistake at the line of its example.</summary>
    public static void Check(ProbeOfFile probe, EventTranslator translator, ConfigErrors errors)
    {
        foreach (var example in probe.Examples)
            foreach (var difference in example.Check(probe, translator)) errors.Add(probe.File, example.Line, "examples", difference);
    }

    /// <summary>Returns which probes do not work as their examples say with these parsers; null if all do.</summary>
    public static string? WarningOf(IEnumerable<ProbeOfFile> probes, ParserSet parsers)
    {
        var names = string.Join(", ", probes.Where(probe => !Passes(probe, parsers)).Select(probe => probe.Probe.Name.Text));
        return names.Length == 0 ? null : $"these probes fail their examples with the current parsers, so alerts may be wrong: {names}";
    }

    private static bool Passes(ProbeOfFile probe, ParserSet parsers) =>
        probe.Examples.All(example => example.Check(probe, parsers.Translator).Count == 0);

    private static string Names() => string.Join(", ", Standard.Select(one => one.Probe.Name.Text));

    // Relative to the file, as for other paths in it.
    private static string DirectoryOf(YamlMap section, string text) =>
        Path.Combine(Path.GetDirectoryName(Path.GetFullPath(section.File)) ?? "", text);

    /// <summary>Reads the files <c>*.yaml</c> of a directory. Null if there is a mistake.</summary>
    private static List<ProbeOfFile>? Load(string directory, ConfigErrors errors, EarlierConditions? earlier)
    {
        var before = errors.Count;
        try
        {
            var paths = Directory.GetFiles(directory, "*.yaml").Order(StringComparer.Ordinal);
            var probes = paths.Select(path => ProbeFile.Load(path, errors, earlier)).OfType<ProbeOfFile>().ToList();
            if (probes.Count == 0 && errors.Count == before) errors.Add(directory, 0, "", "contains no *.yaml files");
            return errors.Count > before ? null : probes;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            errors.Add(directory, 0, "", $"cannot be read: {e.Message}");
            return null;
        }
    }

    private static List<ProbeOfFile> ReadIncluded()
    {
        var assembly = typeof(ProbeSet).Assembly;
        var errors = new ConfigErrors();
        var probes = new List<ProbeOfFile>();
        foreach (var name in assembly.GetManifestResourceNames().Where(name => name.StartsWith(Prefix, StringComparison.Ordinal)).Order())
        {
            using var reader = new StreamReader(assembly.GetManifestResourceStream(name)!);
            if (ProbeFile.Parse(name, reader.ReadToEnd(), errors) is { } probe) probes.Add(probe);
        }

        return errors.None ? probes : throw new InvalidDataException($"A built-in probe is invalid: {errors.Items[0]}");
    }
}
