using System.Globalization;
using Massif.Configuration;

namespace Massif.Domain;

/// <summary>
/// Says which description may follow another one: the rules for a change of members and keys (T13 in docs/internals/protocols/order.md).
/// </summary>
public static class NextDomain
{
    /// <summary>Reads a decision and checks it against the present domain. The domain is null exactly when there are errors.</summary>
    public static (DomainDescription? Domain, IReadOnlyList<ConfigError> Errors) Read(DomainDescription present, SignedText decision)
    {
        if (decision.Refusal(present) is { } refusal) return (null, [new("domain.yaml", 0, "", refusal)]);
        if (present.Has(Feature.EpochChains) && decision.ToBytes().Length > SignedText.BytesMax - SignedText.EndsBytesMax)
            return (null, [new("domain.yaml", 0, "", "it would exceed 512 KiB with the signatures of the cores")]);
        var (next, errors) = DomainDescription.Parse(decision.Text);
        if (next is null) return (null, errors);
        var failures = Failures(present, next);
        if (next.RestartedBy is { } by && by != decision.Operator)
            failures = failures.Append(("restarted_by", $"is {by}, and {decision.Operator} signed"));
        if (next.ConsecutiveRenewals > 0 && Renewal.CoreOf(decision) is null)
            failures = failures.Append(("consecutive_renewals", "can be set only by a renewal"));
        errors = [.. failures.Select(error => new ConfigError("domain.yaml", 0, error.Key, error.Message))];
        return errors.Count == 0 ? (next, []) : (null, errors);
    }

    /// <summary>
    /// Returns whether a proposed description expires by the cores' clocks instead of agreed time. Otherwise a wrong time would reject
    /// the reset that corrects it, and the upgrade that allows the reset (T18).
    /// </summary>
    public static bool ExpiresByClocks(SignedText decision) =>
        decision is { Kind: DecisionKind.Domain, Expires: not null } && Renewal.CoreOf(decision) is null
        && DomainDescription.Parse(decision.Text).Domain?.Has(Feature.TimeReset) == true;

    /// <summary>Returns why this program cannot use the feature level of a validly signed next description, or null.</summary>
    public static string? LevelError(DomainDescription present, SignedText decision) =>
        Read(present, decision).Errors.FirstOrDefault(error => error.Key == FeatureLevels.Key) is { } level
            ? $"{level.Key} {level.Message}"
            : null;

    /// <summary>Returns why one description may not follow another; empty if it may.</summary>
    public static IEnumerable<(string Key, string Message)> Failures(DomainDescription present, DomainDescription next)
    {
        if (next.Name != present.Name) yield return ("name", $"is {next.Name}, and the domain is {present.Name}");
        if (next.Epoch != present.Epoch + 1) yield return ("epoch", Text($"is {next.Epoch}, and {present.Epoch + 1} comes next"));
        if (next.PreviousFaults != present.Quorums.Faults)
            yield return ("previous_f", Text($"is {next.PreviousFaults}, and f is {present.Quorums.Faults} now"));
        if (next.FeatureLevel < present.FeatureLevel)
            yield return (FeatureLevels.Key, Text($"cannot be lowered from {present.FeatureLevel} to {next.FeatureLevel}"));
        if (next.Demo != present.Demo) yield return ("demo", "cannot be changed in an existing domain");
        if (present.Authorities.Count > 0 && next.Authorities.Count == 0)
            yield return (DomainAuthority.Key, "cannot be removed, because the nodes would trust the first CA again");
        if (ArchiveShortening.Error(present, next) is { } shortening) yield return (DomainArchive.Key, shortening);
        foreach (var failure in TenantSection.Failures(present, next)) yield return failure;
        if (!next.Operators.Any(one => one.Role == OperatorRole.Admin))
            yield return ("operators", "no operator would have the role admin, so nothing could be changed any more");
        foreach (var gone in present.Channels.Select(channel => channel.Class).Except(next.Channels.Select(channel => channel.Class)))
            yield return ("channels", $"none would have the class {YamlMap.Word(gone)}, and edges may still have events of it");
        if (next.Nodes.Count < present.Nodes.Count)
            yield return ("nodes", "a removed node must stay in the list, with the role retired");
        for (var i = 0; i < next.Nodes.Count; i++)
        {
            var before = i < present.Nodes.Count ? present.Nodes[i] : null;
            if (Error(before, next.Nodes[i], next.Epoch) is { } error) yield return ("nodes", error);
        }

        // With new keys, the epoch could pass for a renewal, which proposals outlast.
        if (next.ResetsTime && (next.RestartState is not null || next.Nodes.Any(node => node.Since == next.Epoch)))
            yield return ("reset_time", "cannot be combined with a restart or a change of nodes");
        if (next.RestartState is not null && next.Replicas.Count != present.Replicas.Count)
            yield return ("nodes", "a restart keeps the number of cores; change it afterwards");

        // The new epoch begins with the state of the old one, and f + 1 correct cores must have it even while f others are down.
        var staying = next.Replicas.Count(core => core.Since < next.Epoch);
        var needed = next.RestartState is null ? present.Quorums.CorrectMajority : StateAttestation.IsRestore(next) ? 0 : 1;
        if (staying < needed)
        {
            yield return ("nodes", Text(
                $"only {staying} of the current cores would remain, but {needed} are needed. Replace or remove fewer at a time"));
        }
    }

    /// <summary>Returns whether a node is the same in both: role, key of its certificate, and key for signatures.</summary>
    public static bool IsSame(DomainNode before, DomainNode after) =>
        before.Id == after.Id && before.Role == after.Role && before.Role != NodeRole.Retired
        && before.PublicKey.Span.SequenceEqual(after.PublicKey.Span)
        && before.EndToEndKeys.Signature.Equals(after.EndToEndKeys.Signature);

    private static string? Error(DomainNode? before, DomainNode after, uint epoch)
    {
        if (before is not null && before.Id != after.Id)
            return $"\"{after.Id}\" takes the position of \"{before.Id}\"; positions cannot change";
        if (after.Role == NodeRole.Retired) return before is null ? $"\"{after.Id}\" would begin as retired" : null;
        if (before is not null && before.Role != NodeRole.Retired && before.Role != after.Role)
            return $"the role of \"{after.Id}\" cannot change; remove it and add another";
        var since = before is not null && IsSame(before, after) ? before.Since : epoch;
        return after.Since == since ? null : Text($"since of \"{after.Id}\" is {after.Since}, and must be {since}");
    }

    private static string Text(FormattableString text) => text.ToString(CultureInfo.InvariantCulture);
}
