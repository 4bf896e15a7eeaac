using Massif.Contracts;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>Shows and sets which nodes raise an alarm if they bypass their wardens.</summary>
internal static class AttestationRequirement
{
    private const string Subject = "Alarms for bypassed wardens require";

    /// <summary>Describes the setting, and which nodes it covers.</summary>
    public static async Task<ChangeResult> ShowAsync(DomainSession session, CancellationToken cancel)
    {
        session.Require(Feature.AttestedStarts, Subject);
        var watched = (await session.Cores.QueryAsync(AttestationApi.Get, Empty.Value, cancel))?.Watched
            ?? throw Failure.NotDone("Fewer than f + 1 cores returned the same attestations. See: massif status");
        var others = session.Domain.Members.Select(node => node.Id).Except(watched);
        return new(SettingOf(session.Domain), $"Watched: {ListOf(watched)}", $"Not watched: {ListOf(others)}");

        static string ListOf(IEnumerable<string> nodes) => string.Join(", ", nodes.DefaultIfEmpty("none"));
    }

    /// <summary>Sets <c>require_attestation</c>, or removes it for null.</summary>
    public static async Task<ChangeResult> SetAsync(DomainSession session, bool? required, bool yes, CancellationToken cancel)
    {
        session.Require(Feature.AttestedStarts, Subject, FailureKind.Invalid);
        if (required == session.Domain.RequiresAttestation) return new($"Nothing would change. {SettingOf(session.Domain)}");
        if (required == true) session.Say("A node raises an alarm after two minutes if its warden does not run, or is older than 0.4.0.");
        return await new DomainChange(session, yes).RunAsync(DomainEdit.RequireAttestation(session.Domain, required), [], "", cancel);
    }

    private static string SettingOf(DomainDescription domain) =>
        $"{DomainDescription.RequireAttestationKey}: {DomainDifference.RequirementOf(domain)}";
}
