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

    /// <summary>Names each warded node that might not start under a stricter policy. Returns whether there is one.</summary>
    public static async Task<bool> ReportStrandedAsync(DomainSession session, DomainDescription next, CancellationToken cancel)
    {
        var (present, policy) = (session.Domain.Releases, next.Releases);
        if (present is null || (policy?.MinSerial <= present.MinSerial && present.Keys.All(policy.Keys.Contains))) return false;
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
        lines.ForEach(session.Say);
        return lines.Count > 0;
    }

    /// <summary>Ends a change that would strand nodes. Returns the exit code.</summary>
    public static int Reject(DomainSession session)
    {
        session.Say("Nothing was changed. Upgrade these nodes first, or use massif release allow with --force.");
        return ExitCodes.Failed;
    }

    /// <summary>Sets the section <c>releases</c>. Returns the exit code.</summary>
    public static async Task<int> RunAsync(DomainSession session, ReleasePolicy policy, bool yes, bool force, CancellationToken cancel)
    {
        if (!session.Domain.Has(Feature.Attestations))
        {
            session.Say(Feature.Attestations.UpgradeMessage("Signed releases require"));
            return ExitCodes.Usage;
        }

        if (policy.ToString() == session.Domain.Releases?.ToString())
        {
            await session.Output.WriteLineAsync($"Nothing would change. releases: {policy}");
            return ExitCodes.Ok;
        }

        var next = DomainEdit.Allow(session.Domain, policy);
        if (await ReportStrandedAsync(session, next, cancel) && !force) return Reject(session);
        return await new DomainChange(session, yes).RunAsync(next, [], "", cancel);
    }
}
