using Massif.Contracts;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>Each warden has started a verified release, and could start it again. None is bypassed or unwatched.</summary>
internal sealed class ReleaseCheck : IDomainCheck
{
    /// <inheritdoc />
    public string Name => "releases";

    /// <inheritdoc />
    public async Task<IReadOnlyList<Finding>> RunAsync(CheckedDomain domain, CancellationToken cancel)
    {
        var warded = domain.Description.Members.Where(node => node.Attester is not null).ToList();
        if (warded.Count == 0) return [Finding.Ok("no node has a warden, so none is attested")];
        if (await domain.Client.QueryAsync(AttestationApi.Get, Empty.Value, cancel) is not { } response)
            return [Finding.NotDone("fewer than f + 1 cores returned the same attestations")];
        return
        [
            .. warded.Select(node => response.Bypassed?.Contains(node.Id) == true
                ? BypassOf(node)
                : Judge(node, LatestOf(node), response.Watched?.Contains(node.Id), domain.Description)),
            .. response.Nodes.Where(one => one.Attestation is { Started: not null, Note: not null })
                .GroupBy(one => one.Attestation.Note, one => one.Node)
                .Select(nodes => Finding.Warning(
                    $"{string.Join(", ", nodes.Order(StringComparer.Ordinal))}: {nodes.Key}",
                    "in production, install a package and use the unit massif-warden@")),
        ];

        Attestation? LatestOf(DomainNode node) => response.Nodes.FirstOrDefault(one => one.Node == node.Id)?.Attestation;
    }

    private static Finding BypassOf(DomainNode node) => Finding.Problem(
        $"{node.Id} has bypassed its warden, and no attested start has replaced it since the alarm",
        $"find and stop the process that uses the key of {node.Id}, then start the node through its warden");

    private static Finding Judge(DomainNode node, Attestation? latest, bool? watched, DomainDescription domain) => latest switch
    {
        { Started: null } => Finding.Problem($"{node.Id}: {latest.Describe()}", $"read the log of the warden of {node.Id}"),
        // Its keys are registered before the machine can tell whether it reaches the cores.
        null when node.Warden is null => Finding.Warning(
            $"{node.Id} is not attested: its start warden has never reached the cores",
            $"{AdviceFor(node)}. If it has none, run: massif domain remove {node.Id} --warden"),
        { Started: { } start } when node.Warden is not null && ReleaseChange.WhyExcluded(start, domain.Releases) is { } reason =>
            Finding.Problem(
                $"{node.Id} runs {start.Version}, but {reason}", "upgrade the node, or allow the release with: massif release allow"),
        not null when watched is false && MustBeWatched(node, domain) => Finding.Warning(
            $"{node.Id} is not watched, so a bypass of its warden raises no alarm", AdviceFor(node)),
        not null when latest.KeyEpoch >= node.Since => Finding.Ok($"{node.Id}: {latest.Describe()}"),
        _ => Finding.Warning($"{node.Id}: no start with its current keys is attested", $"make sure that the warden of {node.Id} runs"),
    };

    // Unless attestation is required, a full warden with a program driver announces no starts.
    private static bool MustBeWatched(DomainNode node, DomainDescription domain) =>
        domain.RequiresAttestation ?? node.StartWarden is not null;

    private static string AdviceFor(DomainNode node) => node.Warden is null
        ? $"on the machine of {node.Id}, see: journalctl -u massif-attest@{node.Id}"
        : $"read the log of the warden of {node.Id}";
}
