using Massif.Client;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>Each warden has started a verified release, and could start it again.</summary>
internal sealed class ReleaseCheck : IDomainCheck
{
    /// <inheritdoc />
    public string Name => "releases";

    /// <inheritdoc />
    public async Task<IReadOnlyList<Finding>> RunAsync(CheckedDomain domain, CancellationToken cancel)
    {
        var warded = domain.Description.Members.Where(node => node.Attester is not null).ToList();
        if (warded.Count == 0) return [Finding.Ok("no node has a warden, so none is attested")];
        if (await AttestClient.ReadAsync(domain.Client, cancel) is not { } latest)
            return [Finding.NotDone("fewer than f + 1 cores returned the same attestations")];
        return
        [
            .. warded.Select(node => Judge(node, latest.FirstOrDefault(one => one.Node == node.Id)?.Attestation, domain.Description)),
            .. latest.Where(one => one.Attestation is { Started: not null, Note: not null })
                .GroupBy(one => one.Attestation.Note, one => one.Node)
                .Select(nodes => Finding.Warning(
                    $"{string.Join(", ", nodes.Order(StringComparer.Ordinal))}: {nodes.Key}",
                    "in production, install a package and use the unit massif-warden@")),
        ];
    }

    private static Finding Judge(DomainNode node, Attestation? latest, DomainDescription domain) => latest switch
    {
        { Started: null } => Finding.Problem($"{node.Id}: {latest.Describe()}", $"read the log of the warden of {node.Id}"),
        // Its keys are registered before the machine can tell whether it reaches the cores.
        null when node.Warden is null => Finding.Ok($"{node.Id} is not attested: its start warden has never reached the cores"),
        { Started: { } start } when node.Warden is not null && ReleaseChange.WhyExcluded(start, domain.Releases) is { } reason =>
            Finding.Problem(
                $"{node.Id} runs {start.Version}, but {reason}", "upgrade the node, or allow the release with: massif release allow"),
        not null when latest.KeyEpoch >= node.Since => Finding.Ok($"{node.Id}: {latest.Describe()}"),
        _ => Finding.Warning($"{node.Id}: no start with its current keys is attested", $"make sure that the warden of {node.Id} runs"),
    };
}
