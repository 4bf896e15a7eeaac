using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Sources;

/// <summary>Removes the names of sources that only erased events may have had (R21).</summary>
/// <remarks>
/// An edge learns only that some name is erased, so every source of the tenant that has not spoken since loses its name. That takes
/// requests of f + 1 cores, or a faulty one could keep the names out of all reports of silence.
/// </remarks>
/// <param name="sources">The sources.</param>
internal sealed class NameRemoval(SourceWatch sources)
{
    private readonly Dictionary<TenantSources, Requests> _requests = [];

    /// <summary>Gets or sets what has the lists written soon; null if they are in no file.</summary>
    public Action? RequestSave { get; set; }

    /// <summary>Gets how often names were removed.</summary>
    public long Removals { get; private set; }

    /// <summary>Gets or sets how many of the removals the files reflect.</summary>
    public long Saved { get; set; }

    /// <summary>Takes the request of a core. Returns false while a file may have names that were removed.</summary>
    /// <param name="tenant">The tenant of the erasure; null for the owner of the edge.</param>
    /// <param name="core">The core.</param>
    /// <param name="entry">The ledger entry of the erasure.</param>
    /// <param name="decided">When it was decided at the latest, nanoseconds since 1970 UTC.</param>
    /// <param name="faults">How many cores may be faulty.</param>
    public bool Request(string? tenant, ReplicaId core, long entry, long decided, int faults)
    {
        if (sources.Tenants.FirstOrDefault(one => one.Tenant == tenant) is not { } own) return true;
        if (!_requests.TryGetValue(own, out var requests)) _requests.Add(own, requests = new());
        if (!requests.ByCore.TryGetValue(core, out var last) || entry > last.Entry) requests.ByCore[core] = (entry, decided);
        var asked = requests.ByCore.Values.Where(one => one.Entry > requests.Done).OrderByDescending(one => one.Entry).ToList();
        if (asked.Count > faults)
        {
            own.List.RemoveNames(asked.Max(one => one.Decided));
            requests.Done = asked[faults].Entry;
            Removals++;
            RequestSave?.Invoke();
        }

        return RequestSave is null || Saved == Removals;
    }

    /// <summary>Forgets the requests, because the cores may be others.</summary>
    public void ChangeDomain() => _requests.Clear();

    private sealed class Requests
    {
        public Dictionary<ReplicaId, (long Entry, long Decided)> ByCore { get; } = [];

        public long Done { get; set; } = -1;
    }
}
