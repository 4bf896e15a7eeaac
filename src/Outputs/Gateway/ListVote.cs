using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Outputs.Gateway;

/// <summary>What the replicas have told a gateway about the outputs of one tenant.</summary>
internal sealed class ListVote
{
    // Outputs have numbers from 1 on, and those of brokers begin at 0x8000_0000.
    private const uint FirstEntryOfTenants = 0x7000_0000;

    private readonly ProgressLog _log;
    private readonly uint _entry; // Among the outputs in the log.
    private readonly Dictionary<ReplicaId, Digest> _votes = [];

    public ListVote(ushort tenant, ProgressLog log)
    {
        (_log, _entry) = (log, tenant == 0 ? 0 : FirstEntryOfTenants + tenant);
        if (log[_entry] is var (version, last)) Known = (version, last.Revision);
    }

    /// <summary>Gets or sets the digest of the list in use; null if there is none.</summary>
    public Digest? InUse { get; set; }

    /// <summary>Gets or sets where the outputs of that list begin.</summary>
    public IReadOnlyList<(OutputKey Key, ulong Start)> Starts { get; set; } = [];

    /// <summary>Gets the version and restart of the last list that was used, also before this start.</summary>
    public (ulong Version, uint RestartEpoch) Known { get; private set; }

    /// <summary>Takes the list of a replica, and returns how many replicas have sent the same.</summary>
    public int Add(ReplicaId from, Digest list)
    {
        _votes[from] = list;
        return _votes.Values.Count(vote => vote == list);
    }

    public void DropVotes() => _votes.Clear();

    /// <summary>Writes down which list is used, so that a later start does not go back to an earlier one.</summary>
    public void Note(AgreedOutputs agreed)
    {
        Known = (agreed.Version, agreed.RestartEpoch);
        _log.Append(_entry, agreed.Version, OutputProgress.Behind(0) with { Revision = agreed.RestartEpoch });
    }
}
