using System.CommandLine;
using Massif.Admin;
using Massif.Cep;
using Massif.Configuration;
using Massif.RuleFiles;

namespace Massif.Cli;

/// <summary>Rules as a file has them.</summary>
/// <param name="File">The file, or its name in <c>configs/rules</c>.</param>
/// <param name="Rules">The rules.</param>
internal sealed record LoadedRules(string File, RuleSet Rules)
{
    /// <summary>Gets the rules that are included in Massif. They are compiled when they are first enumerated.</summary>
    public static IEnumerable<RuleDefinition> Included =>
        Enumerable.Repeat(ShippedRules.Text, 1).SelectMany(text => DefinitionsOf(RuleFile.Parse("rules", text, new())!));

    /// <summary>Returns the definitions of rules.</summary>
    public static IReadOnlyList<RuleDefinition> DefinitionsOf(RuleSet rules) => [.. rules.Rules.Select(rule => rule.Definition)];

    /// <summary>Prints a warning for each rule that cannot match.</summary>
    /// <param name="rules">The rules.</param>
    /// <param name="parse">The command line.</param>
    /// <param name="skipsImported">Whether to leave out Sigma rules, which are thousands, and whose sources the import has checked.</param>
    public static void Warn(RuleSet rules, ParseResult parse, bool skipsImported = false)
    {
        var checkedRules = DefinitionsOf(rules)
            .Where(rule => !skipsImported || !rule.Id.StartsWith("sigma-", StringComparison.Ordinal)).ToList();
        var warnings = RuleWarnings.Of(checkedRules).Concat(RuleWarnings.OfChannels(checkedRules, channels: []));
        foreach (var warning in warnings) parse.InvocationConfiguration.Error.WriteLine(warning);
    }

    /// <summary>Makes the option <c>--json</c>.</summary>
    public static Option<bool> JsonOption(string description) => new("--json") { Description = description };

    /// <summary>Replaces each directory by the YAML files in and below it, except hidden ones.</summary>
    public static List<string> FilesIn(IEnumerable<string> paths, ConfigErrors errors)
    {
        var (files, options) = (new List<string>(), new EnumerationOptions { RecurseSubdirectories = true, IgnoreInaccessible = false });
        foreach (var path in paths)
        {
            var before = files.Count;
            files.AddRange(Directory.Exists(path)
                ? Directory.EnumerateFiles(path, "*", options).Where(file => Path.GetExtension(file) is ".yaml" or ".yml")
                    .Order(StringComparer.Ordinal)
                : [path]);
            if (files.Count == before) errors.Add(path, 0, "", "has no rule files (*.yaml or *.yml)");
        }

        return files;
    }

    /// <summary>Reads files, or the included rules if there are none. Null if there is a mistake, which is printed.</summary>
    /// <remarks>The rules of a file may count the alarms of rules outside of it; <see cref="Complete"/> checks that.</remarks>
    public static IReadOnlyList<LoadedRules>? Load(IReadOnlyList<string> files, ParseResult parse)
    {
        var errors = new ConfigErrors();
        var texts = files.Count > 0
            ? FilesIn(files, errors)
                .Select(file => (file, RuleSource.Load(file, errors, isPartial: true)?.Admit(file, "", errors)?.Rules)).ToList()
            : ShippedRules.Files.Select(file => ($"configs/rules/{file.Name}", RuleFile.ParsePartial(file.Name, file.Text, errors)))
                .ToList();
        return Report.Errors(errors.Items, parse) is null ? [.. texts.Select(text => new LoadedRules(text.Item1, text.Item2!))] : null;
    }

    /// <summary>Reads one file, or all included rules. Null if there is a mistake, which is printed.</summary>
    public static RuleSet? Load(string? file, ParseResult parse)
    {
        var errors = new ConfigErrors();
        var rules = file is null
            ? RuleFile.Parse("rules", ShippedRules.Text, errors)
            : RuleSource.Load(file, errors, isPartial: true, parse.InvocationConfiguration.Error.WriteLine)?.Admit(file, "", errors)?.Rules;
        return Report.Errors(errors.Items, parse) is null ? rules : null;
    }

    /// <summary>Reads one file as the domain would get it.</summary>
    public static async Task<RuleSet> AdmitAsync(RuleSource source, string file, DomainSession session, CancellationToken cancel)
    {
        var errors = new ConfigErrors();
        return source.Admit(file, await RuleOperations.ReadAsync(session, cancel), errors)?.Rules ?? throw Failure.Of(errors.Items);
    }

    /// <summary>Reads one file as it is written, or all included rules.</summary>
    public static RuleSource Read(string? file, ParseResult parse)
    {
        var errors = new ConfigErrors();
        return file is null
            ? new(ShippedRules.Text, Parse(ShippedRules.Text))
            : RuleSource.Load(file, errors, isPartial: true, parse.InvocationConfiguration.Error.WriteLine)
                ?? throw Failure.Of(errors.Items);
    }

    /// <summary>Reads rules that are in no file of the user.</summary>
    public static RuleSet Parse(string text, FailureKind kind = FailureKind.NotDone, RuleSet? previous = null)
    {
        var errors = new ConfigErrors();
        return PartedRules.Parse(text, errors, previous) ?? throw Failure.Of(errors.Items, kind);
    }

    /// <summary>Returns some rules together with those whose alarms they count. Null if there is a mistake, which is printed.</summary>
    /// <param name="wanted">Some of <see cref="Rules"/>.</param>
    /// <param name="others">Where to look for counted rules that the file lacks.</param>
    /// <param name="parse">The command line.</param>
    public RuleSet? Complete(RuleSet wanted, IEnumerable<RuleDefinition> others, ParseResult parse)
    {
        if (wanted.IsComplete) return wanted;
        var all = Rules.WithCounted(DefinitionsOf(wanted), others);
        if (RuleSet.TryCreate(all, out var rules, out var errors)) return rules;
        var found = errors.Select(error => new ConfigError(File, 0, $"{all[error.Rule].Id}.{error.Property}", error.Message));
        Report.Errors([.. found], parse);
        return null;
    }

    /// <summary>Returns a set with only this rule.</summary>
    public static RuleSet Only(RuleSet rules, string id)
    {
        if (rules.Rules.FirstOrDefault(rule => rule.Definition.Id == id) is { } rule)
            return RuleSet.TryCreate([rule.Definition], out var only, out _, isPartial: true) ? only : throw Failure.Invalid();
        var words = id.Split('-');
        var near = rules.Rules.Select(one => one.Definition.Id).Where(one => one.Split('-').Intersect(words).Any()).Take(5).ToList();
        if (Spelling.Closest(id, rules.Rules.Select(one => one.Definition.Id)) is { } closest) near = [closest];
        var hint = near.Count > 0 ? $" Did you mean {string.Join(" or ", near)}?" : " See: massif rules ls";
        throw Failure.Invalid($"There is no rule \"{id}\".{hint}");
    }
}
