using System.Text;
using System.Text.Json.Nodes;
using Massif.Configuration;
using Massif.Contracts;

namespace Massif.Client;

/// <summary>Whether a block is known to affect traffic.</summary>
public enum Enforcement
{
    /// <summary>No enforcer has applied it, and no active firewall has fetched it.</summary>
    NotEnforced,

    /// <summary>The edge has not responded yet, is not connected, or is too old to report enforcement.</summary>
    Unknown,

    /// <summary>It is enforced at some of its edges, but not at all of them.</summary>
    Partial,

    /// <summary>An enforcer has applied it, or a firewall has fetched it.</summary>
    Enforced,
}

/// <summary>The enforcement of a block at one edge.</summary>
/// <param name="Edge">The ID of the edge.</param>
/// <param name="State">The state at that edge; never <see cref="Enforcement.Partial"/>.</param>
/// <param name="Detail">What enforces the block, or why that is not confirmed.</param>
public sealed record EdgeEnforcement(string Edge, Enforcement State, string Detail);

/// <summary>The enforcement of a block, derived from the reports of its edges and from their links to the cores.</summary>
/// <param name="Edges">The edges that should enforce the block.</param>
public sealed record BlockEnforcement(IReadOnlyList<EdgeEnforcement> Edges)
{
    /// <summary>Gets the state across all edges.</summary>
    public Enforcement State => Edges.Count(edge => edge.State == Enforcement.Enforced) switch
    {
        0 => Edges.Any(edge => edge.State == Enforcement.Unknown) ? Enforcement.Unknown : Enforcement.NotEnforced,
        var enforcing => enforcing == Edges.Count ? Enforcement.Enforced : Enforcement.Partial,
    };

    /// <summary>Gets the state as a phrase, such as "enforced at 1 of 2 edges".</summary>
    public string Summary => State == Enforcement.Partial
        ? $"enforced at {Edges.Count(edge => edge.State == Enforcement.Enforced)} of {Edges.Count} edges"
        : Describe(State);

    /// <summary>Returns whether a command is a block that edges should be enforcing.</summary>
    public static bool AppliesTo(CommandRecord command) =>
        command is { Action: CommandVerb.Deny or CommandVerb.Restrict or CommandVerb.Suspend }
            and { State: CommandStage.Sent or CommandStage.Active or CommandStage.Failed };

    /// <summary>Returns the blocks among some commands that apply to a part of a target, such as an address or an account.</summary>
    public static IEnumerable<CommandRecord> Covering(IEnumerable<CommandRecord> commands, IReadOnlyCollection<string> targets)
    {
        var ranges = targets.Select(target => AddressRange.Parse(target, out _)).OfType<AddressRange>().ToList();
        return commands.Where(AppliesTo).Where(one =>
            AddressRange.Parse(one.Target, out _) is { } range ? ranges.Exists(range.Overlaps) : targets.Contains(one.Target));
    }

    /// <summary>Returns the enforcement of a command; null unless it is a block that edges should be enforcing.</summary>
    /// <param name="command">The command.</param>
    /// <param name="connected">The result of <see cref="ConnectedEdges"/>.</param>
    public static BlockEnforcement? Of(CommandRecord command, IReadOnlySet<string> connected)
    {
        return AppliesTo(command)
            ? new([.. command.Edges.Select(place => At(place, connected.Contains(place.Id))).OfType<EdgeEnforcement>()])
            : null;
    }

    /// <summary>Returns the edges to which at least f + 1 cores, and therefore at least one correct core, have a link.</summary>
    public static IReadOnlySet<string> ConnectedEdges(IEnumerable<ReplicaStatus> replicas, int faults) => new Votes(faults).Items(
        replicas.Select(core => core.Report?.Peers.Where(peer => peer is { Up: true, Role: "edge" }).Select(peer => peer.Id))).ToHashSet();

    /// <summary>Returns the name of a state in JSON output.</summary>
    public static string NameOf(Enforcement state) => state switch
    {
        Enforcement.Enforced => "enforced",
        Enforcement.Partial => "partial",
        Enforcement.Unknown => "unknown",
        _ => "not_enforced",
    };

    /// <summary>Returns a state as a phrase.</summary>
    public static string Describe(Enforcement state) => state switch
    {
        Enforcement.Enforced => "enforced",
        Enforcement.Partial => "partially enforced",
        Enforcement.Unknown => "enforcement unknown",
        _ => "not enforced",
    };

    /// <summary>Returns a stage as a phrase.</summary>
    public static string Describe(CommandStage stage) => stage switch
    {
        CommandStage.Proposed => "proposed, awaiting approval",
        CommandStage.Simulated => "simulated, has no effect",
        CommandStage.Sent => "sent, not confirmed yet",
        _ => YamlMap.Word(stage),
    };

    /// <summary>Returns the state of a command as a phrase.</summary>
    public static string StateOf(CommandRecord command, IReadOnlySet<string> connected) =>
        command.IsNeverConfirmed ? "expired without being confirmed by any edge"
        : command.IsNotLiftedAt(TimeProvider.System.GetUtcNow()) ? $"{Describe(command.State)}, but may still be in effect"
        : command.State == CommandStage.Active && Of(command, connected) is { } block ? $"active, {block.Summary}"
        : Describe(command.State);

    /// <summary>Returns the record of a command as JSON, with the enforcement of a block in additional fields.</summary>
    public static string ToJson(CommandRecord command, IReadOnlySet<string> connected)
    {
        var bytes = command.ToJson();
        if (Of(command, connected) is not { } block) return Encoding.UTF8.GetString(bytes);
        var json = JsonNode.Parse(bytes)!;
        json["enforcement"] = NameOf(block.State);
        foreach (var (place, node) in command.Edges.Zip(json["edges"]!.AsArray()))
        {
            if (block.At(place.Id) is not { } edge) continue;
            node!["enforcement"] = NameOf(edge.State);
            node["enforcement_detail"] = edge.Detail;
        }

        return json.ToJsonString(ApiJson.Options);
    }

    /// <summary>Returns the state of a command in one word.</summary>
    public static string WordOf(CommandRecord command) =>
        command.IsNeverConfirmed ? "unconfirmed"
        : command.IsNotLiftedAt(TimeProvider.System.GetUtcNow()) ? "lifting"
        : YamlMap.Word(command.State);

    /// <summary>Returns the enforcement at an edge; null if the block has ended there or was never sent there.</summary>
    public EdgeEnforcement? At(string edge) => Edges.FirstOrDefault(one => one.Edge == edge);

    private static EdgeEnforcement? At(CommandPlace place, bool isConnected) => place.State switch
    {
        CommandStage.Sent => new(place.Id, Enforcement.Unknown, "the edge has not confirmed the block yet"),
        CommandStage.Failed or CommandStage.Refused =>
            new(place.Id, Enforcement.NotEnforced, ChangeWording.Of(place.Cause, place.Detail) ?? YamlMap.Word(place.State)),
        not CommandStage.Active => null,
        _ when place.Detail == EnforcementDetail.Listed => new(place.Id, Enforcement.NotEnforced, EnforcementDetail.Listed),
        _ when !EnforcementDetail.IsEnforced(place.Detail) =>
            new(place.Id, Enforcement.Unknown, "the edge's version does not report enforcement"),
        _ when !isConnected => new(place.Id, Enforcement.Unknown, $"the edge is not connected; its last report was: {place.Detail}"),
        _ => new(place.Id, Enforcement.Enforced, place.Detail!),
    };
}
