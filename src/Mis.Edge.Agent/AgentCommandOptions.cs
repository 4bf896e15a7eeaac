using System.Net;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Mis.Edge.Settings;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Agent;

/// <summary>The section <c>commands</c> of <c>agent.yaml</c>. Without it, an agent executes no command.</summary>
/// <param name="Domain">The installed description of the domain, whose public keys verify commands.</param>
/// <param name="Edge">The edge whose commands count. An edge cannot pass off those of another one.</param>
/// <param name="Names">The names by which commands address this agent, in lower case.</param>
/// <param name="Limits">The local limits and the enforcers.</param>
public sealed record AgentCommandOptions(DomainDescription Domain, NodeIndex Edge, IReadOnlyList<string> Names, CommandOptions Limits)
{
    /// <summary>Gets the file of the installed description.</summary>
    public string DomainFile { get; init; } = "";

    /// <summary>Returns whether this agent executes a command of its edge's state (K10).</summary>
    public bool IsOwn(EdgeCommand command)
    {
        if (command.IsBlock) return Limits.Enforcers.Any(enforcer => enforcer.Applies(command.Kind));
        if (command.Kind == CommandKind.Allow) return Limits.Enforcers.Count > 0;
        return OnDemand.IsForAgents(command) && (command.Value == OnDemand.AllAgents || Names.Contains(command.Value));
    }

    /// <summary>Reads the section; null if it has errors.</summary>
    internal static AgentCommandOptions? Read(YamlMap section, string home, AgentIdentity? identity, string? agent)
    {
        if (identity is not null) _ = (section.Text("domain", ""), section.Text("edge", "")); // The enrollment replaces them.
        var (file, id) = (identity?.PinnedFile ?? section.Text("domain"), identity?.Enrollment.Edge ?? section.Name("edge"));
        var name = section.Value("name", OnDemand.AgentOf, OnDemand.AgentForm, required: false) ?? agent;
        if (section.Has("settings")) section.Error("settings", "applies only to edges");
        var limits = CommandOptions.Read(section, EnforcerKinds.All);
        if (file.Length == 0 || id.Length == 0) return null;
        var (domain, errors) = DomainDescription.Load(Path.GetFullPath(file, home));
        foreach (var error in errors) section.Error("domain", error.Explain());
        if (domain is null) return null;
        if (domain.Find(id) is not { Role: NodeRole.Edge } edge)
        {
            section.Error("edge", $"\"{id}\" is not an edge of the domain", string.Join(", ", domain.Edges.Select(one => one.Id)));
            return null;
        }

        string[] names = name is null ? [Dns.GetHostName(), Environment.MachineName] : [name];
        return new(domain, edge.Index, [.. names.Select(OnDemand.AgentOf).OfType<string>()], limits)
        {
            DomainFile = Path.GetFullPath(file, home),
        };
    }
}
