using System.Globalization;
using System.Text.RegularExpressions;
using Massif.Configuration;
using Massif.Domain;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Settings;

/// <summary>The settings of an enforcer that runs a program when a block begins or ends.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Run">The full path of the program.</param>
/// <param name="Sha256">The SHA-256 of the file, 64 small hex digits. Another file is not run.</param>
public sealed partial record ProgramOptions(string Name, string Run, string Sha256) : EnforcerOptions(Name)
{
    private const int ArgumentsMax = 64;
    private const string Address = "{address}";
    private const string Account = "{account}";

    /// <summary>Gets the arguments when a block begins.</summary>
    public IReadOnlyList<string> Block { get; init; } = [];

    /// <summary>Gets the arguments when a block ends.</summary>
    public IReadOnlyList<string> Unblock { get; init; } = [];

    /// <summary>Gets the arguments when a suspension begins; empty if the program does not handle accounts.</summary>
    public IReadOnlyList<string> Suspend { get; init; } = [];

    /// <summary>Gets the arguments when a suspension ends.</summary>
    public IReadOnlyList<string> Resume { get; init; } = [];

    /// <summary>Gets how long one run may take.</summary>
    public TimeSpan Timeout { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>Reads an entry of <c>edge.commands.programs</c>.</summary>
    public static ProgramOptions Read(YamlMap map)
    {
        var (run, hash) = ReadProgram(map);
        var suspends = map.Has("suspend") || map.Has("resume");
        var blocks = !suspends || map.Has("block") || map.Has("unblock");
        return new(map.Name("name"), run, hash)
        {
            Block = Arguments(map, "block", Address, blocks),
            Unblock = Arguments(map, "unblock", Address, blocks),
            Suspend = Arguments(map, "suspend", Account, suspends),
            Resume = Arguments(map, "resume", Account, suspends),
            Timeout = map.Duration("timeout", TimeSpan.FromSeconds(1), TimeSpan.FromMinutes(10), TimeSpan.FromSeconds(30), isLocal: true),
        };
    }

    /// <inheritdoc />
    public override bool Applies(CommandKind kind) =>
        (kind == CommandKind.Deny && Block.Count > 0) || (kind == CommandKind.Suspend && Suspend.Count > 0);

    /// <summary>Reads the keys that pin a program.</summary>
    internal static (string Run, string Sha256) ReadProgram(YamlMap map) => (
        map.Text("run", pattern: FullPath(), allowed: "the full path of a program at the edge"),
        map.Text("sha256", pattern: Hash(), allowed: "64 hex digits, as sha256sum prints them").ToLowerInvariant());

    /// <summary>Returns the arguments with the values in their places. A value is never split, and not searched again.</summary>
    internal static IEnumerable<string> Fill(IReadOnlyList<string> arguments, string target, long seconds, string command, string reason) =>
        arguments.Select(argument => Place().Replace(argument, place => place.Value switch
        {
            Address or Account => target,
            "{seconds}" => seconds.ToString(CultureInfo.InvariantCulture),
            "{command}" => command,
            _ => reason,
        }));

    private static List<string> Arguments(YamlMap map, string key, string target, bool isRequired)
    {
        var form = $"a string in which {target}, {{seconds}}, {{command}} and {{reason}} are replaced";
        bool IsUnknown(Match place) => place.Value is Address or Account ? place.Value != target : !Place().IsMatch(place.Value);
        var arguments = new List<string>();
        foreach (var item in map.List(key, isRequired ? 1 : 0, ArgumentsMax))
        {
            if (item is not YamlScalar { Text: var text }) map.Error(item, $"is {item.Kind}", form);
            else if (AnyPlace().Matches(text).FirstOrDefault(IsUnknown) is { } unknown)
                map.Error(item, $"contains the unknown placeholder {unknown.Value}", form);
            else arguments.Add(text);
        }

        return arguments;
    }

    [GeneratedRegex(@"^/.*[^/]\z")]
    private static partial Regex FullPath();

    [GeneratedRegex(@"^[0-9A-Fa-f]{64}\z")]
    private static partial Regex Hash();

    [GeneratedRegex(@"\{(address|account|seconds|command|reason)\}")]
    private static partial Regex Place();

    [GeneratedRegex(@"\{[A-Za-z_]+\}")]
    private static partial Regex AnyPlace();
}
