using System.Text;
using System.Text.RegularExpressions;
using Massif.Configuration;
using Massif.Reb.Protocol;

namespace Massif.Contracts;

/// <summary>
/// Commands for details and collections. They carry only a name; the configuration of the edge or agent defines what it stands for (K10).
/// </summary>
public static partial class OnDemand
{
    /// <summary>The name that addresses every agent.</summary>
    public const string AllAgents = "*";

    /// <summary>The allowed form of an agent's name, for messages.</summary>
    public const string AgentForm = "a host name: up to 253 letters, digits, dots, hyphens and underscores";

    private const int HashDigits = 15; // With these, the longest target has EdgeCommand.TargetBytesMax bytes.

    /// <summary>The longest time for which such a command holds.</summary>
    public static readonly TimeSpan LengthMax = TimeSpan.FromDays(1);

    /// <summary>The default time of such a command.</summary>
    public static readonly TimeSpan LengthDefault = TimeSpan.FromMinutes(10);

    /// <summary>Returns the name of one agent in its canonical form; null if the text is not a host name.</summary>
    public static string? AgentOf(string? text) => text is not null && HostName().IsMatch(text) ? text.ToLowerInvariant() : null;

    /// <summary>Returns the target under which the state of an edge holds a command. It differs for each name and agent.</summary>
    public static string TargetOf(CommandVerb verb, string name, string? agent) =>
        $"{YamlMap.Word(verb)}:{name}{(agent is null ? "" : $"@{Digest.Of(Encoding.UTF8.GetBytes(agent)).ToString()[..HashDigits]}")}";

    /// <summary>Returns whether a command is for a detail or a collection.</summary>
    public static bool Includes(EdgeCommand command) => command is { Kind: CommandKind.Detail or CommandKind.Collect };

    /// <summary>Returns whether a command is addressed to agents.</summary>
    public static bool IsForAgents(EdgeCommand command) => Includes(command) && command is { Value.Length: > 0 };

    /// <summary>Returns the name of the detail or collection in a command.</summary>
    public static string NameOf(EdgeCommand command) => command?.Target.Split(':', '@') is [_, var name, ..] ? name : "";

    /// <summary>Returns what any command does, as in "deny 192.0.2.7" or "detail debug on web1".</summary>
    public static string Describe(EdgeCommand command)
    {
        if (Restrictions.Includes(command)) return $"{YamlMap.Word(command.Kind)} {Restrictions.SubjectOf(command)}";
        var target = Includes(command) ? Describe(NameOf(command), IsForAgents(command) ? command.Value : null) : command.Target;
        return $"{YamlMap.Word(command.Kind)} {target}";
    }

    /// <summary>Returns a target with the agent that it is for, if there is one.</summary>
    public static string Describe(string target, string? agent) =>
        agent is null ? target : $"{target} on {(agent == AllAgents ? "all agents" : agent)}";

    [GeneratedRegex(@"^[A-Za-z0-9_.-]{1,253}\z")]
    private static partial Regex HostName();
}
