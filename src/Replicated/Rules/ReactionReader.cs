using Massif.Cep;
using Massif.Configuration;
using Massif.Contracts;

namespace Massif.Replicated.Rules;

/// <summary>Reads the reaction of a rule.</summary>
internal static class ReactionReader
{
    private const int EdgesMax = 1_000;
    private const string Edges = "edges", AllEdges = "all", Origin = "origin";

    /// <summary>Reads the map below <c>reaction</c>.</summary>
    public static RuleReaction Read(YamlMap map)
    {
        var length = map.Duration("for", TimeSpan.FromSeconds(RuleReaction.SecondsMin), TimeSpan.FromSeconds(RuleReaction.SecondsMax));
        var isList = map.HasList(Edges);
        var word = isList ? null : map.Value(
            Edges, text => text is AllEdges or Origin ? text : null, $"{AllEdges}, {Origin}, or a list of edges", required: false);
        var reaction = new RuleReaction
        {
            Deny = map.Text("deny"),
            Seconds = (int)length.TotalSeconds,
            Mode = map.Enum<ReactionMode>("mode", ReactionMode.Simulated),
            IsAtOrigin = word == Origin,
            Edges = isList ? RuleReader.TextsOf(map, Edges, 1, EdgesMax, "the name of an edge") : [],
            AtLeast = map.Integer("at_least", 1, RuleDefinition.AmountMax, 1),
            Except = [.. CommandRequest.ReadRanges(map, "except", 0).Select(range => range.ToString())],
            NeedsApproval = map.Flag("approval", false),
        };
        map.End();
        return reaction;
    }
}
