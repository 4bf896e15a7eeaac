using System.Text.Json.Nodes;
using Massif.Contracts;
using Massif.Replicated.Framework;
using Massif.Replicated.Level2;

namespace Massif.Replicated.Commands;

/// <summary>The stored command book. <c>Edges</c> has pairs of an edge and its index; <c>Changing</c> is null between cuts.</summary>
internal sealed record StoredCommands(
    long Time, uint Epoch, long Change, long Number, string Policy, SortedDictionary<string, long>? Seen, long Index,
    IReadOnlyList<long[]> Edges, IReadOnlyList<JsonArray>? Addresses, SortedDictionary<ushort, SortedSet<string>>? Changing,
    IReadOnlyList<RawJson<CommandRecord>> Commands)
{
    public static readonly StateFormat Format = new StateFormat(Level2Json.AsciiApi)
        .With<StoredCommands>("time epoch change number policy -seen index edges addresses changing commands")
        .With<CommandRecord>(
            "id change action target state by from until edges is_for_all seconds value agent reason cause alarm context steps")
        .With<CommandPlace>("id state detail since cause replaces")
        .With<CommandStep>("time did by text cause")
        .With<CommandVerb>("deny allow undo approve set query policy detail collect restrict suspend")
        .With<CommandStage>("proposed simulated sent active failed refused expired undone answered");

    public static StoredCommands None { get; } = new(0, 0, 0, 0, CommandPolicy.Default.ToString(), null, 0, [], null, null, []);
}
