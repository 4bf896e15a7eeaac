using Massif.Domain;
using NSec.Cryptography;

namespace Massif.Ledger;

/// <summary>The signature keys of the edges, as the epoch entries so far list them.</summary>
internal sealed class EdgeKeys
{
    private const long Handover = 60_000_000_000; // An edge learns of a new epoch a little after it has begun.

    private readonly Dictionary<(string Domain, string Edge, string Key), long?> _retired = []; // Null while the key is in force.

    /// <summary>Begins an epoch at an agreed time.</summary>
    public void Begin(EpochRecord epoch, long time)
    {
        foreach (var key in _retired.Keys.ToArray()) _retired[key] ??= time;
        foreach (var edge in epoch.Members.Where(member => member.Role == "edge"))
        {
            if (PublicKey.TryImport(SignatureAlgorithm.Ed25519, Base64Text.ToBytes(edge.Key), KeyBlobFormat.RawPublicKey, out var key))
                _retired[(epoch.Domain, edge.Id, SignedRecord.TextOf(key!))] = null;
        }
    }

    /// <summary>Returns whether a record has its edge's key. An earlier key counts for what waited in the spool.</summary>
    public bool Accepts(ContainerRecord record) =>
        _retired.TryGetValue((record.Domain, record.Edge, record.Key), out var retired) && !(record.Received > retired + Handover);
}
