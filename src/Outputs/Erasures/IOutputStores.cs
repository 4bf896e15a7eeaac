using Massif.Broker;

namespace Massif.Outputs.Erasures;

/// <summary>The files in which the writers of a gateway keep records.</summary>
public interface IOutputStores
{
    /// <summary>Lets the writers send for a time from now on. Before the first call, there is no limit.</summary>
    void Permit(TimeSpan time);

    /// <summary>Ends the writers of some tenants, and rewrites their files. Then the host gets <c>OnErased</c>.</summary>
    /// <param name="erased">What is erased, by the number of the tenant.</param>
    void Erase(IReadOnlyDictionary<ushort, ErasedIds> erased);
}

/// <summary>What an erasure has removed from the files of one output.</summary>
/// <param name="Rejected">Rejected records.</param>
/// <param name="Spooled">Records that waited for an upload.</param>
/// <param name="Others">Held records, and alarms of notifications and tickets.</param>
public readonly record struct ErasedRecords(int Rejected = 0, int Spooled = 0, int Others = 0)
{
    /// <summary>Returns the sum of both.</summary>
    public ErasedRecords Plus(ErasedRecords more) => new(Rejected + more.Rejected, Spooled + more.Spooled, Others + more.Others);
}
