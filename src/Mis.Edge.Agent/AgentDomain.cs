using Massif.Contracts;
using Massif.Domain;

namespace Massif.Mis.Edge.Agent;

/// <summary>The newest description of the domain that an agent has verified. It follows the epochs that its edge relays (K13).</summary>
internal sealed class AgentDomain
{
    private readonly DescriptionFiles _files;
    private volatile DomainDescription _current;

    /// <summary>Begins with the installed description, or a later one of an earlier run.</summary>
    /// <exception cref="IOException">A stored description is invalid or of another domain, or a description lacks approvals.</exception>
    public AgentDomain(DomainDescription installed, string installedFile, string dataDirectory)
    {
        (_files, _current) = (new(dataDirectory, servesChain: false), installed);
        var file = installedFile;
        if (_files.Newest() is { } newest && DescriptionFiles.EpochOf(newest) > installed.Epoch)
        {
            _current = DomainDescription.Load(file = newest).Domain is { } stored && stored.Name == installed.Name
                ? stored
                : throw new IOException($"{newest} is not a valid description of the domain {installed.Name}; delete it");
        }

        if (_files.CheckApproval(file, _current, installedFile) is { } reason) throw new IOException($"{file} {reason}");
        if (file == installedFile) _files.KeepInstalled(installed);
    }

    /// <summary>Gets the description. Thread-safe.</summary>
    public DomainDescription Current => _current;

    public string Advice { get; init; } = "install the current domain.yaml on the agent";

    /// <summary>Verifies and stores the description of the next epoch.</summary>
    /// <param name="description">Its file.</param>
    /// <param name="confirmations">What cores have signed about it, which counts only for a recovery.</param>
    /// <exception cref="IOException">It is rejected, or cannot be stored.</exception>
    public void Advance(ReadOnlySpan<byte> description, IReadOnlyList<EpochConfirmation>? confirmations = null)
    {
        if (!SignedText.TryParse(description, out var decision) || decision.Kind != DecisionKind.Domain)
            throw new IOException("rejected the next domain description: it is malformed");
        var (next, errors) = NextDomain.Read(_current, decision);
        if (next is null) throw new IOException($"rejected the next domain description: {errors[0].Message}");
        // An administrator's signature alone does not show that the cores ever ordered it.
        if (next.RestartState is null && !new DescriptionVotes(_current).HasEnded(decision))
            throw new IOException("rejected the next domain description: 2f + 1 cores have not signed it");
        if (next.RestartState is not null && !IsConfirmed(decision, next, confirmations ?? []))
            throw new IOException($"f + 1 cores that kept their keys have not confirmed the domain's recovery. If this persists, {Advice}");
        _files.Store(decision);
        _current = next;
    }

    /// <summary>The cores that a recovery replaces may be the faulty ones, so only the others count (A7).</summary>
    private bool IsConfirmed(SignedText decision, DomainDescription next, IReadOnlyList<EpochConfirmation> confirmations)
    {
        var (verifier, digest) = (new StatementVerifier(_current), decision.Digest);
        var confirming = confirmations.DistinctBy(one => one.Core)
            .Where(one => next.Find(one.Core)?.Since < next.Epoch && verifier.VerifyConfirmation(one.Core, digest, one.Signature.Span));
        return confirming.Count() >= _current.Quorums.OneCorrect;
    }
}
