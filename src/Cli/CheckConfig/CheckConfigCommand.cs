using System.CommandLine;
using Massif.Admin;
using Massif.Client;
using Massif.Configuration;
using Massif.Domain;
using Massif.Mis.Core;
using Massif.Mis.Edge.Processing.GeoIp;
using Massif.Mis.Edge.Settings;
using Massif.Provisioning;
using Massif.RuleFiles;
using Massif.Warden;
using Massif.WebConsole.SignIn;

namespace Massif.Cli;

/// <summary><c>massif check-config</c>: the same check as at the start of a node, but starts nothing.</summary>
internal static class CheckConfigCommand
{
    /// <summary>Makes the command.</summary>
    public static Command Create()
    {
        var (own, domain) = (new ParsersOption(), OperatorAccess.DomainOption());
        var command = FileCheck.CreateCommand(
            "node.yaml (including the files it references), domain.yaml, console.yaml, agent.yaml, assets.yaml, pair.yaml, member.yaml, " +
            "members.yaml, warden.yaml, policy, rule, probe, and parser files, OSSIM plugins (*.cfg), or GeoIP databases (*.mmdb)",
            PrepareAsync,
            AddressWarning.OfFile);
        command.Add(own);
        command.Add(domain);
        return command.WithExamples(
            "massif check-config /etc/massif/nodes/core1/node.yaml",
            "massif check-config /etc/massif/domain.yaml /etc/massif/nodes/*/node.yaml");

        // A node's files are checked before the cores run, so they are asked for those only on request.
        async Task<FileCheck.Check> PrepareAsync(ParseResult parse, string[] files, CancellationToken cancel)
        {
            var asksCores = parse.GetResult(domain) is { Implicit: false }
                || (DomainRules.HasDomain(parse) && files.Any(file => FileCheck.KindOf(file) == "rules"));
            var parsers = await own.ReadAsync(parse, asksCores, cancel);
            return (path, warnings) => Check(path, parsers, warnings);
        }
    }

    /// <summary>Checks a <c>node.yaml</c> with all files that it names, including the rules.</summary>
    /// <param name="path">The file.</param>
    /// <param name="examples">The parsers for the examples of the rules; null to skip those, which take a second.</param>
    /// <param name="warnings">Gets warnings about the rules.</param>
    public static IReadOnlyList<ConfigError> CheckNode(string path, OwnParsers? examples = null, HashSet<string>? warnings = null)
    {
        var errors = new List<ConfigError>(NodeConfig.Check(path, EdgeOptions.Read));
        var rules = NodeOptions.RulesFileIn(path);
        if (File.Exists(rules)) errors.AddRange(CheckRules(rules, examples, DomainOf(path), warnings)); // A missing file is reported.
        if (errors.Count == 0) warnings?.UnionWith(FindUnservedTenants(path));
        return errors;
    }

    /// <summary>Checks several nodes like <see cref="CheckNode"/>, but compiles identical rule files only once.</summary>
    public static IReadOnlyList<ConfigError> CheckNodes(IEnumerable<string> paths)
    {
        var (errors, valid) = (new List<ConfigError>(), new List<(int? Level, byte[] Content)>());
        foreach (var path in paths)
        {
            errors.AddRange(NodeConfig.Check(path, EdgeOptions.Read));
            var rules = NodeOptions.RulesFileIn(path);
            if (!File.Exists(rules)) continue;
            var (content, domain) = (ReadOrNull(rules), DomainOf(path));
            var level = domain?.FeatureLevel;
            if (content is not null && valid.Exists(known => known.Level == level && known.Content.SequenceEqual(content))) continue;
            var found = CheckRules(rules, examples: null, domain);
            errors.AddRange(found);
            if (found.Count == 0 && content is not null) valid.Add((level, content));
        }

        return errors;
    }

    /// <summary>Returns the domain of a node; null if its files have errors, which are reported elsewhere.</summary>
    private static DomainDescription? DomainOf(string path) =>
        NodeOptions.Load(path, EdgeOptions.Read).Options is { } options ? NodeConfig.LoadDomain(options).Domain : null;

    // Such an edge starts for the sake of its other tenants.
    private static IEnumerable<string> FindUnservedTenants(string path)
    {
        if (NodeOptions.Load(path, EdgeOptions.Read).Options is not { Edge: { } edge } options || !edge.Tenants.Any()) yield break;
        if (NodeConfig.LoadDomain(options).Domain is not { } domain || domain.Find(options.Id) is not { } self) yield break;
        foreach (var (name, _) in edge.Tenants)
        {
            if (domain.WhyNotServed(self, name) is { } reason)
                yield return $"Warning: {path}: the edge will not read the inputs of the tenant {name}, because {reason}.";
        }
    }

    private static byte[]? ReadOrNull(string path)
    {
        try
        {
            return new FileInfo(path).Length <= YamlDocument.FileBytesMax ? File.ReadAllBytes(path) : null;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return null; // The rule loader reports the error.
        }
    }

    private static IReadOnlyList<ConfigError> Check(string path, OwnParsers own, HashSet<string> warnings) => FileCheck.KindOf(path) switch
    {
        _ when Path.GetFileName(path) == PairOptions.FileName => Check(path, PairOptions.Check),
        _ when Path.GetFileName(path) == MemberOptions.FileName => Check(path, MemberOptions.Check),
        _ when Path.GetFileName(path) == MemberList.FileName => CheckMembers(path),
        _ when Path.GetFileName(path) == NewWarden.FileName =>
            Check(path, static (file, errors) => WardenConfig.Load(file, DriverKind.Systemd, errors)?.Dispose()),
        _ when FileCheck.CheckCollectionFile(path, own.Set) is { } found => found,
        "nodes" => DomainDescription.Load(path).Errors,
        "rules" => Check(path, (file, errors) => CheckRuleSource(file, own, errors, warnings)),
        "assets" or "zones" or "trusts" => Check(path, static (file, errors) => AssetFile.Load(file, errors)),
        "organization" or "organisation" => Check(path, static (file, errors) => PolicyFile.Load(file, null, errors)),
        "listen" => TeamSettings.Load(path).Errors,
        _ => [.. CheckNode(path, own, warnings), .. CheckParts(path, warnings), .. CheckMembersBeside(path)],
    };

    private static IReadOnlyList<ConfigError> CheckMembers(string path) =>
        Check(path, static (file, errors) => MemberList.Load(file, errors));

    private static IReadOnlyList<ConfigError> CheckMembersBeside(string node) =>
        Path.Combine(Path.GetDirectoryName(node) ?? "", MemberList.FileName) is var list && File.Exists(list) ? CheckMembers(list) : [];

    /// <summary>Checks what a node reports when it runs, but what does not keep it from its start.</summary>
    private static IEnumerable<ConfigError> CheckParts(string path, HashSet<string> warnings)
    {
        var options = NodeOptions.Load(path, EdgeOptions.Read).Options;
        if (options?.Edge is EdgeOptions edge)
        {
            warnings.UnionWith(FileCheck.WarningsOf(path, edge.Earlier));
            return [.. edge.Parsers.Refused, .. GeoIpFile.LoadAll(edge.GeoIpFiles, path)];
        }

        if (options?.Core?.Archive is not { } archive) return [];
        var errors = NodeConfig.LoadDomain(options).Domain is { } domain ? ArchiveChannel.Unknown(archive.Channels, domain) : [];
        try
        {
            archive.Cold?.ReadKeys();
            return errors;
        }
        catch (IOException failure)
        {
            return errors.Append(new(path, 0, "core.archive.cold", failure.Message));
        }
    }

    private static IReadOnlyList<ConfigError> Check(string path, Action<string, ConfigErrors> read)
    {
        var errors = new ConfigErrors();
        read(path, errors);
        return errors.Items;
    }

    private static void CheckRuleSource(string path, OwnParsers parsers, ConfigErrors errors, HashSet<string> warnings)
    {
        if (RuleSource.Load(path, errors, warn: note => warnings.Add(note)) is not { } source) return;
        ExampleTest.Check(source.Rules, path, errors, parsers: parsers);
        warnings.UnionWith(RuleWarnings.Of(source.Rules.Rules.Select(rule => rule.Definition)));
    }

    private static IReadOnlyList<ConfigError> CheckRules(
        string path, OwnParsers? examples, DomainDescription? domain, HashSet<string>? warnings = null)
    {
        var errors = new ConfigErrors();
        if (LocalRules.Load(path, errors) is not { } rules) return errors.Items;
        if (domain is not null) RuleFile.CheckLevel(path, rules, domain, errors);
        warnings?.UnionWith(RuleWarnings.Of(rules.Rules.Select(rule => rule.Definition)));
        if (examples is not null) ExampleTest.Check(rules, path, errors, parsers: examples);
        return errors.Items;
    }
}
