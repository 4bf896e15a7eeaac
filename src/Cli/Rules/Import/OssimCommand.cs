using System.CommandLine;
using System.Net;
using Massif.Configuration;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.RuleLanguages.Ossim;
using Massif.RuleLanguages.Ossim.Plugins;

namespace Massif.Cli;

/// <summary><c>massif rules add ossim</c>.</summary>
internal static class OssimCommand
{
    private const string Prefix = "ossim-";

    private static readonly Argument<string[]> Files = new("FILE")
    {
        Description = "OSSIM correlation directive files (XML), or directories that contain them.",
        Arity = ArgumentArity.OneOrMore,
    };

    private static readonly Option<string[]> HomeNet = new("--home-net")
    {
        Description = "A network that HOME_NET refers to, such as 10.0.0.0/8. Default: the private networks.",
        HelpName = "NETWORK",
    };

    private static readonly Option<string[]> Plugins = new("--plugins")
    {
        Description =
            "A mapping of your plugin_id values to events, in the format of configs/ossim/plugins.yaml, which takes precedence over the " +
            "built-in mapping; or an OSSIM plugin (*.cfg) that your edges use as a parser, which has the lowest precedence.",
        HelpName = "FILE",
    };

    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var domain = OperatorAccess.DomainOption();
        var command = new Command(
            "ossim",
            "Import OSSIM correlation directives. Translates the directives, reports which can raise alarms, and adds those to the " +
            "domain. Without a domain, the command only checks them.\n\n" +
            "Exit status:\n0: Success, even if some directives could not be translated.\n1: The domain rejected the rules, " +
            "or --strict did.\n2: Invalid arguments.")
        {
            Files, HomeNet, Plugins, domain,
        };
        TranslationResult.AddOptions(command);
        command.SetAction((parse, cancel) => RunAsync(parse, domain, cancel));
        return command.WithExamples(
            "massif rules add ossim /etc/ossim/server/*.xml",
            "massif rules add ossim user.xml --home-net 10.0.0.0/8 --home-net 192.0.2.0/24 --out ossim.yaml",
            "massif rules add ossim directives/ --plugins my-plugins.yaml --domain /root/massif --yes");
    }

    private static async Task<int> RunAsync(ParseResult parse, Option<string> domain, CancellationToken cancel)
    {
        var errors = new ConfigErrors();
        var home = parse.GetValue(HomeNet) is { Length: > 0 } own ? own : OssimTranslator.PrivateNetworks;
        foreach (var network in home.Where(network => !IPNetwork.TryParse(network, out _)))
            errors.Add("--home-net", 0, "", $"'{network}' is not a network", "an address and its length, such as 10.0.0.0/8");
        var plugins = OssimPlugins.Standard;
        foreach (var file in parse.GetValue(Plugins)!.Reverse())
        {
            var isOfEdge = Path.GetExtension(file) == ".cfg";
            if ((isOfEdge ? ReadOfEdge(file, errors) : Read(file, errors)) is not { } added) continue;
            plugins = isOfEdge ? plugins.Before(added) : added.Before(plugins);
        }

        var read = parse.GetValue(Files)!.Select(path => ImportSources.Name(parse, path, RuleFiles.Read(path, IsXml, errors))).ToList();
        if (Report.Errors(errors.Items, parse) is { } code) return code;
        var rules = new OssimTranslator(plugins, home).Translate(read.SelectMany(one => one.Files));
        return await TranslationResult.UseAsync(parse, new(Prefix), read, rules, cancel);
    }

    private static bool IsXml(string name) => Path.GetExtension(name).Equals(".xml", StringComparison.OrdinalIgnoreCase);

    private static OssimPlugins? ReadOfEdge(string file, ConfigErrors errors) =>
        PluginFile.Load(file, errors) is { } parser ? OssimPlugins.OfEdge(parser.Dataset.Text, parser.Plugin!.Ids) : null;

    private static OssimPlugins? Read(string file, ConfigErrors errors)
    {
        if (File.Exists(file)) return OssimPlugins.Parse(file, TextEncodings.ReadFile(file), errors);
        errors.Add(file, 0, "", "does not exist");
        return null;
    }
}
