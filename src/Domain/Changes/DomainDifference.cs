using System.Globalization;

namespace Massif.Domain;

/// <summary>Describes the change from one description to the next, in lines for people.</summary>
public static class DomainDifference
{
    /// <summary>Returns one line for each difference; empty if there is none. Equal descriptions give equal lines.</summary>
    public static IReadOnlyList<string> Between(DomainDescription before, DomainDescription after)
    {
        ArgumentNullException.ThrowIfNull(before);
        ArgumentNullException.ThrowIfNull(after);
        var lines = new List<string>();
        for (var i = 0; i < after.Nodes.Count; i++)
            if (OfNode(i < before.Nodes.Count ? before.Nodes[i] : null, after.Nodes[i]) is { } line) lines.Add(line);
        if (after.RestartState is { } state) lines.Add($"restarted with the state {state.ToString()[..16]}");
        lines.AddRange(after.RestartNotes);
        lines.AddRange(OfOperators(before, after));
        Number(FeatureLevels.Key, before.FeatureLevel, after.FeatureLevel);
        Number("f", before.Quorums.Faults, after.Quorums.Faults);
        Number("k", before.Quorums.Recovering, after.Quorums.Recovering);
        Number("t", before.PathFaults, after.PathFaults);
        foreach (var constant in ProtocolConstants.All) Number(constant.Key, constant.Get(before.Protocol), constant.Get(after.Protocol));
        lines.AddRange(OfChannels(before.Channels, after.Channels));
        return lines;

        void Number(string name, int from, int to)
        {
            if (from != to) lines.Add(string.Create(CultureInfo.InvariantCulture, $"{name}: {from} -> {to}"));
        }
    }

    private static string? OfNode(DomainNode? before, DomainNode after)
    {
        if (before is null || before.Role == NodeRole.Retired)
            return after.Role == NodeRole.Retired ? null : $"{YamlMap.Word(after.Role)} {after.Id} added";
        if (after.Role == NodeRole.Retired) return $"{YamlMap.Word(before.Role)} {after.Id} removed";
        if (!NextDomain.IsSame(before, after)) return $"{YamlMap.Word(after.Role)} {after.Id} replaced: new keys";
        var changes = new List<string>();
        if (!before.EndToEndKeys.Agreement.Equals(after.EndToEndKeys.Agreement)) changes.Add("new key for MACs");
        if (!before.Addresses.SequenceEqual(after.Addresses)) changes.Add($"address {string.Join(", ", after.Addresses)}");
        if (before.ApiAddress != after.ApiAddress) changes.Add($"API {after.ApiAddress}");
        return changes.Count == 0 ? null : $"{after.Id}: {string.Join(", ", changes)}";
    }

    private static IEnumerable<string> OfChannels(IReadOnlyList<DomainChannel> before, IReadOnlyList<DomainChannel> after)
    {
        foreach (var one in after)
        {
            var known = before.FirstOrDefault(other => other.Name == one.Name);
            var what = $"{YamlMap.Word(one.Class)}, paths: {YamlMap.Word(one.Paths)}";
            if (known is null) yield return $"channel {one.Name} added ({what})";
            else if (known != one) yield return $"channel {one.Name}: {what}";
        }

        foreach (var gone in before.Where(one => !after.Any(other => other.Name == one.Name))) yield return $"channel {gone.Name} removed";
        var isSame = before.Count == after.Count && !before.Except(after).Any();
        if (isSame && !before.SequenceEqual(after)) yield return "other order of the channels";
    }

    private static IEnumerable<string> OfOperators(DomainDescription before, DomainDescription after)
    {
        foreach (var one in after.Operators)
        {
            var known = before.Operators.FirstOrDefault(other => other.Id == one.Id);
            if (known is null) yield return $"operator {one.Id} added ({YamlMap.Word(one.Role)})";
            else if (!known.Key.Equals(one.Key)) yield return $"operator {one.Id}: new key";
            else if (known.Role != one.Role) yield return $"operator {one.Id}: {YamlMap.Word(one.Role)}";
        }

        foreach (var gone in before.Operators.Where(one => !after.Operators.Any(other => other.Id == one.Id)))
            yield return $"operator {gone.Id} removed";
    }
}
