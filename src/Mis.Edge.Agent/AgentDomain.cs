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
    /// <exception cref="IOException">It is rejected, or cannot be stored.</exception>
    public void Advance(ReadOnlySpan<byte> description)
    {
        if (!SignedText.TryParse(description, out var decision) || decision.Kind != DecisionKind.Domain)
            throw new IOException("rejected the next domain description: it is malformed");
        var (next, errors) = NextDomain.Read(_current, decision);
        if (next is null) throw new IOException($"rejected the next domain description: {errors[0].Message}");
        // An administrator's signature alone does not show that the cores ever ordered it.
        if (!new DescriptionVotes(_current).HasEnded(decision))
            throw new IOException($"rejected the next domain description: 2f + 1 cores have not signed it. After a recovery, {Advice}");
        _files.Store(decision);
        _current = next;
    }
}
