using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Provisioning;

namespace Massif.Admin;

/// <summary>Changes which releases a domain allows, without locking out those that are running.</summary>
internal static class ReleaseChange
{
    /// <summary>Returns why a warden could not start the same release again; null if it could.</summary>
    public static string? WhyExcluded(AttestedStart start, ReleasePolicy? policy) =>
        policy?.Keys.Any(key => ReleaseKey.TextOf(key) == start.Signer) != true ? $"its signer {start.Signer} is not allowed"
        : start.Serial < policy.MinSerial ? $"its serial {start.Serial} is below min_serial {policy.MinSerial}"
        : null;

    /// <summary>Fails if a warded node might not start under a stricter policy; with <paramref name="force"/>, it only warns.</summary>
    public static async Task CheckStrandedAsync(DomainSession session, DomainDescription next, bool force, CancellationToken cancel)
    {
        var (present, policy) = (session.Domain.Releases, next.Releases);
        if (present is null || (policy?.MinSerial <= present.MinSerial && present.Keys.All(policy.Keys.Contains))) return;
        using var client = session.Connect();
        var latest = await AttestClient.ReadAsync(client, cancel);
        List<string> lines =
        [
            .. from node in next.Members
               where node.Warden is not null
               let start = latest?.FirstOrDefault(one => one.Node == node.Id)?.Attestation.Started
               let reason = start is null ? "its release is unknown" : WhyExcluded(start, policy)
               where reason is not null
               select $"{node.Id} might not start again: {reason}",
        ];
        if (lines.Count > 0 && !force)
            throw Failure.NotDone(lines).With("Nothing was changed. Upgrade these nodes first, or use massif release allow with --force.");
        lines.ForEach(session.Say);
    }

    /// <summary>Sets the section <c>releases</c>.</summary>
    public static async Task<ChangeResult> RunAsync(
        DomainSession session, ReleasePolicy policy, bool yes, bool force, CancellationToken cancel)
    {
        session.Require(Feature.Attestations, "Signed releases require", FailureKind.Invalid);
        if (policy.ToString() == session.Domain.Releases?.ToString()) return new($"Nothing would change. releases: {policy}");

        var next = DomainEdit.Allow(session.Domain, policy);
        await CheckStrandedAsync(session, next, force, cancel);
        return await new DomainChange(session, yes).RunAsync(next, [], "", cancel);
    }
}
