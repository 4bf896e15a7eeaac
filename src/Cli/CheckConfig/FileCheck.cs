using System.CommandLine;
using System.Text.RegularExpressions;
using Massif.Configuration;
using Massif.Domain;
using Massif.Mis.Edge.Agent;
using Massif.Mis.Edge.Processing.GeoIp;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Mis.Edge.Processing.Pipeline;
using Massif.Mis.Edge.Processing.Probes;

namespace Massif.Cli;

/// <summary>The part of <c>massif check-config</c> that the agent's program has too.</summary>
internal static partial class FileCheck
{
    /// <summary>Returns the errors of a file, and adds its warnings.</summary>
    public delegate IReadOnlyList<ConfigError> Check(string path, HashSet<string> warnings);

    /// <summary>Makes the command.</summary>
    /// <param name="kinds">The kinds of files that it accepts, for its help.</param>
    /// <param name="prepare">Returns the check for the files of a command line.</param>
    /// <param name="warningOf">Returns one more warning about a valid file.</param>
    public static Command CreateCommand(
        string kinds, Func<ParseResult, string[], CancellationToken, Task<Check>> prepare, Func<string, string?>? warningOf = null)
    {
        var files = new Argument<string[]>("FILE") { Description = $"Files to check: {kinds}.", Arity = ArgumentArity.OneOrMore };
        var command = new Command(
            "check-config",
            "Validate configuration files without starting anything. Checks keys, ranges, dependencies between settings, certificates, " +
            "file permissions, and rules, and reports all errors at once with file and line.\n\n" +
            "Exit status:\n0: The configuration is valid.\n2: The configuration is invalid.")
        {
            files,
        };
        command.SetAction(async (parse, cancel) =>
        {
            var check = await prepare(parse, parse.GetValue(files)!, cancel);
            var errors = new List<ConfigError>();
            var warnings = new HashSet<string>(); // Nodes of one domain have the same warnings.
            foreach (var path in parse.GetValue(files)!)
            {
                var found = check(path, warnings).ToList();
                foreach (var locked in found.FindAll(error => KeyCredential.IsExplanation(error.Message)))
                {
                    found.Remove(locked);
                    warnings.Add($"{locked}. The key and its certificate were not checked.");
                }

                errors.AddRange(found.Except(errors)); // Nodes that name the same file report the same mistakes.
                if (found.Count > 0) continue;
                await parse.InvocationConfiguration.Output.WriteLineAsync($"{path}: OK");
                if (warningOf?.Invoke(path) is { } warning) warnings.Add(warning);
                if (KindOf(path) == AgentOptions.SendToKey && AgentOptions.Load(path).Options is { } agent)
                    warnings.UnionWith(WarningsOf(path, agent.Earlier));
                if (KindOf(path) == "parser" && ParserFile.Load(path, new()) is { } parser)
                    warnings.UnionWith(parser.Warnings.Concat(UnreachedMessages.Of(parser)).Select(one => one.Explain()));
            }

            foreach (var warning in warnings) await parse.InvocationConfiguration.Error.WriteLineAsync(warning);
            return Report.Errors(errors, parse) ?? ExitCodes.Ok;
        });
        return command;
    }

    /// <summary>Checks the file of an agent, a probe, a parser or a GeoIP database. Returns null for any other file.</summary>
    public static IReadOnlyList<ConfigError>? CheckCollectionFile(string path, ParserSet? parsers = null) => KindOf(path) switch
    {
        _ when path.EndsWith(ParserDirectory.PluginEnd, StringComparison.Ordinal) => CheckParser(path),
        "geoip" => CheckGeoIp(path),
        "probe" => CheckProbe(path, parsers ?? ParserSet.Standard),
        "parser" => CheckParser(path),
        AgentOptions.SendToKey => AgentOptions.Load(path).Errors,
        _ => null,
    };

    /// <summary>Returns the warnings about the conditions in the file of an upgraded edge or agent.</summary>
    public static IEnumerable<string> WarningsOf(string path, EarlierConditions earlier) =>
        earlier.Warnings.Select(warning => $"Warning: {path}: {warning}.");

    private static IReadOnlyList<ConfigError> CheckGeoIp(string path)
    {
        var errors = new ConfigErrors();
        using var file = new GeoIpFile(Path.GetFullPath(path));
        file.Refresh();
        if (file.Error is { } error) errors.Add("GeoIP", 0, "", error);
        return errors.Items;
    }

    private static IReadOnlyList<ConfigError> CheckProbe(string path, ParserSet parsers)
    {
        var errors = new ConfigErrors();
        if (ProbeFile.Load(path, errors) is { } probe) ProbeSet.Check(probe, parsers.Translator, errors);
        return errors.Items;
    }

    private static IReadOnlyList<ConfigError> CheckParser(string path)
    {
        var errors = new ConfigErrors();
        ParserSet.LoadFile(path, errors);
        return errors.Items;
    }

    /// <summary>Returns the top-level key by which other files differ from a <c>node.yaml</c>.</summary>
    public static string? KindOf(string path)
    {
        if (Path.GetExtension(path) == ".mmdb") return "geoip";
        try
        {
            // A response policy has the key "rules" too.
            return File.ReadLines(path).Select(line => KindKey().Match(line)).Where(match => match.Success)
                .Select(match => match.Groups[1].Value).Take(2).MinBy(key => key == "rules");
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null; // The reader reports the mistake.
        }
    }

    [GeneratedRegex(@"^(nodes|rules|probe|parser|listen|send_to|assets|zones|trusts|organi[sz]ation)\s*:(\s|$)")]
    private static partial Regex KindKey();
}
