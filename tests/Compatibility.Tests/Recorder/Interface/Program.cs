using System.CommandLine;
using System.Text.RegularExpressions;
using Massif.Cli;
using Massif.Compatibility.Tests.Interface;
using Massif.Mis.Edge.Processing.Pipeline;
using Massif.Outputs;

// Usage: recorder CHECKOUT OUTPUT. Writes commands.txt and configuration-keys.tsv.
const int KeysPerProbe = 80; // The program reports only its first errors.
var (checkout, output) = (args[0], args[1]);
File.WriteAllLines(Path.Combine(output, "commands.txt"), Commands(CommandLine.Create(), "massif"));

// Every string literal of the release that could be a key.
var candidates = Directory.GetFiles(Path.Combine(checkout, "src"), "*.cs", SearchOption.AllDirectories)
    .Select(File.ReadAllText).Where(source => Regex.IsMatch(source, "YamlMap|YamlDocument|Kinds|ProtocolConstant"))
    .SelectMany(source => Regex.Matches(source, "\"([a-z][a-z0-9_]*)\"").Select(match => match.Groups[1].Value))
    .Distinct().Order(StringComparer.Ordinal).ToList();

// Sections below these are found automatically, unless their keys depend on a value such as "kind" or they have free names.
(string File, string Template)[] roots =
[
    ("node.yaml", "role: edge; @"), ("domain.yaml", "nodes: []; @"), ("domain.yaml", "nodes: [{role: core, @}]"),
    ("agent.yaml", "send_to: edge.invalid:2514; @"), ("console.yaml", "listen: 127.0.0.1:7700; @"),
    ("pair.yaml", "@"), ("member.yaml", "@"), ("members.yaml", "@"), ("assets.yaml", "assets: [{@}]"), ("rules.yaml", "rules: [{@}]"),
    ("node.yaml", "role: core; @"), ("node.yaml", "role: gateway; @"), ("warden.yaml", "@"), ("assets.yaml", "zones: []; @"),
    ("policy.yaml", "organization: x; @"),
    .. new[] { "roles", "views", "contexts" }.Select(section => ("policy.yaml", $"organization: x; {section}: {{a: {{@}}}}")),
    ("policy.yaml", "organization: x; rules: [{prohibit: a, @}]"),
    ("probe.yaml", "probe: x; @"), ("probe.yaml", "probe: x; states: {start: {@}}"),
    ("probe.yaml", "probe: x; events: {e: exists message}; states: {start: {allow: {e: {@}}}}"),
    ("parser.yaml", "parser: x; @"), ("parser.yaml", "parser: x; messages: [{text: x, @}]"),
    ("outputs.yaml", "outputs: [{@}]"),
    .. DestinationKinds.All.Select(kind => Output("events", kind.Name)),
    .. NotificationKinds.All.Select(kind => Output("incidents", kind.Name)),
];
var steps = PipelineSteps.All.Select(step => step.Key).ToList();
var directory = Directory.CreateTempSubdirectory();
var lines = new List<string>();
foreach (var (file, template) in roots)
{
    // check-config takes a file with one of these top-level keys for another kind of file.
    string[] kinds =
        ["nodes", "rules", "probe", "parser", "listen", "send_to", "assets", "zones", "trusts", "organization", "organisation"];
    var words = file == "node.yaml" ? candidates.Except(kinds) : candidates;
    if (template is "role: core; @" or "role: gateway; @") words = words.Except(["edge"]); // Explored once, because it takes minutes.
    if (file == "policy.yaml") words = words.Except(["organisation"]); // It is an alias of the template's key.
    if (!await ExploreAsync(file, template, words)) Console.Error.WriteLine($"No keys for {file}: {template}");
}

// Its alias suppress_seconds hides this key.
await ExploreAsync("rules.yaml", "rules: [{@}]", ["close_seconds"]);

// A pipeline step has exactly one of these keys.
foreach (var step in steps)
{
    await ExploreAsync("node.yaml", $"role: edge; edge: {{pipeline: [{{{step}: 1, @}}]}}", candidates.Except(steps));
    await ExploreAsync("node.yaml", $"role: edge; edge: {{pipeline: [{{{step}: {{@}}}}]}}", candidates);
}

directory.Delete(recursive: true);
File.WriteAllLines(Path.Combine(output, "configuration-keys.tsv"), lines);

async Task<bool> ExploreAsync(string file, string template, IEnumerable<string> words, params string[] enclosing)
{
    if (await ConfigProbe.UnknownKeysAsync(directory.FullName, file, template, []) is not []) return false;
    var section = template[(template.LastIndexOf('{') + 1)..];
    var keys = words.Except(Regex.Matches(section, @"(\w+): ").Select(match => match.Groups[1].Value)).ToList();
    foreach (var some in keys.Chunk(KeysPerProbe).ToList())
    {
        if (await ConfigProbe.UnknownKeysAsync(directory.FullName, file, template, some) is not { } unknown)
        {
            Console.Error.WriteLine($"Some candidate hides the unknown keys in {file}: {template}");
            return false;
        }

        keys.RemoveAll(unknown.Contains);
    }

    var accepted = string.Join(' ', keys);
    await RecordAsync(file, template, keys);
    if (enclosing.Contains(accepted)) return true; // A section that can contain itself would be explored without end.
    foreach (var key in keys)
    {
        if (!await ExploreAsync(file, template.Replace("@", $"{key}: {{@}}"), candidates, [.. enclosing, accepted]))
            await ExploreAsync(file, template.Replace("@", $"{key}: [{{@}}]"), candidates, [.. enclosing, accepted]);
    }

    return true;
}

// Keys that exclude each other, such as aliases, go on separate lines.
async Task RecordAsync(string file, string template, IReadOnlyList<string> keys)
{
    var excluded = await ConfigProbe.UnknownKeysAsync(directory.FullName, file, template, keys) ?? [];
    lines.Add($"{file}\t{template}\t{string.Join(' ', keys.Except(excluded))}");
    if (excluded.Length > 0 && excluded.Length < keys.Count) await RecordAsync(file, template, excluded);
}

static (string, string) Output(string content, string kind) =>
    ("outputs.yaml", $"outputs: [{{name: a, gateway: g, send: {content}, to: {{kind: {kind}, @}}}}]");

static IEnumerable<string> Commands(Command command, string path) =>
[
    path,
    .. command.Options.SelectMany(option => option.Aliases.Prepend(option.Name)).Select(name => $"{path} {name}"),
    .. command.Subcommands.SelectMany(child => child.Aliases.Prepend(child.Name).SelectMany(name => Commands(child, $"{path} {name}"))),
];
