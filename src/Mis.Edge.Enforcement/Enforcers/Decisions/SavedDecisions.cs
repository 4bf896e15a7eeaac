using System.Text.Json;
using System.Text.Json.Serialization;
using Massif.Contracts;

namespace Massif.Mis.Edge.Enforcement.Enforcers.Decisions;

/// <summary>The list on disk, so that after a restart of the edge components learn which blocks ended meanwhile.</summary>
internal static partial class SavedDecisions
{
    /// <summary>Writes a state.</summary>
    public static byte[] Write(DecisionState state) => JsonSerializer.SerializeToUtf8Bytes(
        state.Ended.Select(one => Saved.Of(one.Decision, one.At)).Concat(state.InForce.Values.Select(one => Saved.Of(one, endedAt: null))),
        Json.Default.IEnumerableSaved);

    /// <summary>Reads a state.</summary>
    /// <exception cref="JsonException">It is damaged.</exception>
    public static DecisionState Read(byte[] bytes)
    {
        var (inForce, ended) = (new Dictionary<AddressRange, Decision>(), new List<EndedDecision>());
        foreach (var one in JsonSerializer.Deserialize(bytes, Json.Default.IEnumerableSaved) ?? [])
        {
            var range = AddressRange.Parse(one.Range, out var error) ?? throw new JsonException(error);
            var decision = new Decision(one.Id, new(range, one.Until, one.Command, one.Reason), Since: 0);
            if (one.EndedAt is { } at) ended.Add(new(decision, at, Version: 0));
            else inForce[range] = decision;
        }

        return new(0, inForce, ended);
    }

    private sealed record Saved(long Id, string Range, DateTimeOffset Until, string Command, string Reason, DateTimeOffset? EndedAt)
    {
        public static Saved Of(Decision decision, DateTimeOffset? endedAt) =>
            new(decision.Id, decision.Block.Range.ToString(), decision.Block.Until, decision.Block.Command, decision.Block.Reason, endedAt);
    }

    [JsonSerializable(typeof(IEnumerable<Saved>))]
    private sealed partial class Json : JsonSerializerContext;
}
