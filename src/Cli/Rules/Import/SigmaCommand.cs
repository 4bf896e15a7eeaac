using System.CommandLine;
using Massif.Admin;
using Massif.Configuration;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.RuleLanguages;
using Massif.RuleLanguages.Sigma;
using Massif.RuleLanguages.Sigma.Pipelines;

namespace Massif.Cli;

/// <summary><c>massif rules add sigma</c>.</summary>
internal static class SigmaCommand
{
    // A download that has lost more is probably broken. Directories are chosen by the user, who may well want only one of them.
    private const int ArchiveShrink = 50;

    private static readonly Argument<string[]> Rules = new("DIR")
    {
        HelpName = "PATH",
        Description = "Sigma rule files, directories, or ZIP or tar.gz archives, such as a SigmaHQ release.",
        Arity = ArgumentArity.OneOrMore,
    };

    private static readonly Option<string[]> Pipelines = new("--pipeline")
    {
        Description = "A pySigma processing pipeline that maps your field names and log sources. It is applied before the built-in " +
            "pipeline.",
        HelpName = "FILE",
    };

    private static readonly Option<string?> Parsers = new("--parsers")
    {
        Description = "Also consider the parser files in this directory, like edge.parsers in node.yaml.",
        HelpName = "DIR",
    };

    private static readonly Option<byte?> MaxShrink = new("--max-shrink")
    {
        Description = "Change nothing if the imported rules would shrink by more than this. Default: 50 for archives, otherwise 100.",
        HelpName = "PERCENT",
    };

    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var domain = OperatorAccess.DomainOption();
        var command = new Command(
            "sigma",
            "Import Sigma rules. Translates the rules, reports which can raise alarms, and adds those to the domain. Without a domain, " +
            "the command only checks them.\n\n" +
            "Exit status:\n0: Success, even if some rules could not be translated.\n1: The domain rejected the rules, " +
            "or --strict did.\n2: Invalid arguments.")
        {
            Rules, Pipelines, Parsers, MaxShrink, domain,
        };
        SigmaFilterOptions.AddTo(command);
        TranslationResult.AddOptions(command);
        command.SetAction((parse, cancel) => RunAsync(parse, domain, cancel));
        return command.WithExamples(
            "massif rules add sigma ./sigma/rules",
            "massif rules add sigma ./sigma/rules/linux ./sigma/rules/web  # import only these directories",
            "massif rules add sigma ./sigma/rules --out sigma.yaml",
            "massif rules add sigma ./sigma/rules --pipeline my-fields.yaml --domain /root/massif --yes");
    }

    private static async Task<int> RunAsync(ParseResult parse, Option<string> domain, CancellationToken cancel)
    {
        var errors = new ConfigErrors();
        var pipelines = parse.GetValue(Pipelines)!.Select(file => ReadPipeline(file, errors)).OfType<SigmaPipeline>().ToList();
        var parsers = parse.GetValue(Parsers) is { } own ? ParserSet.Load(own, errors) : ParserSet.Standard;
        var read = parse.GetValue(Rules)!.Select(path => ImportSources.Name(parse, path, Read(path, errors))).ToList();
        if (parse.GetValue(MaxShrink) > 100) errors.Add("--max-shrink", 0, "", "is not a percentage", "0 to 100");
        if (Report.Errors(errors.Items, parse) is { } code) return code;

        pipelines = [.. pipelines.OrderBy(pipeline => pipeline.Priority), SigmaPipeline.Standard];
        var translator = new SigmaTranslator(CatalogOf(parsers!), pipelines) { Selection = SigmaFilterOptions.Read(parse) };
        var rules = translator.Translate(read.SelectMany(one => one.Files));
        var maxShrink = parse.GetValue(MaxShrink) ?? (parse.GetValue(Rules)!.Any(RuleArchive.IsArchive) ? ArchiveShrink : 100);
        var import = new AddedRules(ImportMerge.SigmaPrefix) { MaxShrink = maxShrink };
        return await TranslationResult.UseAsync(parse, import, read, rules, cancel);
    }

    private static RuleFiles ReadArchive(string path, ConfigErrors errors)
    {
        var files = RuleArchive.Read(path, name => IsRule(name, isCheckout: false), errors);
        var isCheckout = files.Exists(file => file.File.StartsWith("rules/", StringComparison.Ordinal));
        if (files.Count == 0 && errors.None) errors.Add(path, 0, "", "has no files with rules");
        return new(files.FindAll(file => IsRule(file.File, isCheckout)), []);
    }

    private static RuleFiles Read(string directory, ConfigErrors errors)
    {
        if (RuleArchive.IsArchive(directory)) return ReadArchive(directory, errors);
        var isCheckout = Directory.Exists(Path.Combine(directory, "rules"));
        return RuleFiles.Read(directory, name => IsRule(name, isCheckout), errors);
    }

    /// <summary>
    /// Returns whether a file has rules. A checkout of SigmaHQ also has rules that were given up and data for tests, outside of its
    /// directories <c>rules*</c>.
    /// </summary>
    private static bool IsRule(string name, bool isCheckout) =>
        Path.GetExtension(name).ToLowerInvariant() is ".yml" or ".yaml"
        && (!isCheckout || Path.GetDirectoryName(name) is "" or null || name.StartsWith("rules", StringComparison.Ordinal));

    private static SigmaPipeline? ReadPipeline(string file, ConfigErrors errors)
    {
        if (File.Exists(file)) return SigmaPipeline.Parse(file, TextEncodings.ReadFile(file), errors);
        errors.Add(file, 0, "", "does not exist");
        return null;
    }

    private static SourceCatalog CatalogOf(ParserSet parsers)
    {
        var catalog = new SourceCatalog();
        foreach (var (dataset, fields) in parsers.Fields) catalog.Add(dataset, fields);
        return catalog;
    }
}
