using Massif.Cep;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.RuleFiles;

/// <summary>Reads the reaction of a rule.</summary>
internal static class ReactionReader
{
    private const int EdgesMax = 1_000;
    private const string Edges = "edges", AllEdges = "all", Origin = "origin";

    /// <summary>Reads the map below <c>reaction</c>.</summary>
    public static RuleReaction Read(YamlMap map)
    {
        var (isDetail, isCollect) = (map.Has("detail"), map.Has("collect"));
        var blocks = map.Has("deny") || !(isDetail || isCollect);
        if ((isDetail && isCollect) || (blocks && (isDetail || isCollect)))
            map.Error(map, "requires exactly one of deny, detail and collect");
        var shortest = TimeSpan.FromSeconds(RuleReaction.SecondsMin);
        var length = blocks
            ? map.Duration("for", shortest, TimeSpan.FromSeconds(RuleReaction.SecondsMax))
            : map.Duration("for", shortest, OnDemand.LengthMax, OnDemand.LengthDefault);
        var isList = map.HasList(Edges);
        var word = isList ? null : map.Value(
            Edges, text => text is AllEdges or Origin ? text : null, $"{AllEdges}, {Origin}, or a list of edges", required: false);
        var reaction = new RuleReaction
        {
            Deny = blocks ? map.Text("deny") : null,
            Detail = isDetail ? map.Name("detail") : null,
            Collect = isCollect ? map.Name("collect") : null,
            Agent = !blocks && map.Has("agent") ? map.Text("agent") : null,
            Seconds = (int)length.TotalSeconds,
            Mode = map.Enum<ReactionMode>("mode", ReactionMode.Simulated),
            IsAtOrigin = word == Origin,
            Edges = isList ? RuleReader.TextsOf(map, Edges, 1, EdgesMax, "the name of an edge") : [],
            AtLeast = map.Integer("at_least", 1, RuleDefinition.AmountMax, 1),
            Except = blocks ? [.. CommandRequest.ReadRanges(map, "except", 0).Select(range => range.ToString())] : [],
            NeedsApproval = map.Flag("approval", false),
        };
        map.End();
        return reaction;
    }
}
