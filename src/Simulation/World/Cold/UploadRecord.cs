using Massif.Archive;
using Massif.Domain;

namespace Massif.Simulation;

/// <summary>Records which correct cores have uploaded which objects. It does not rely on their signatures.</summary>
internal sealed class UploadRecord(ColdWorld world)
{
    private readonly Dictionary<(string Origin, ColdObject Entry), Upload> _uploads = [];

    /// <summary>Notes the objects that a core has added to its catalog since a view.</summary>
    public void Note(ColdCore core, ArchiveView before)
    {
        var catalog = core.View.Cold;
        if (catalog == before.Cold) return;
        var added = catalog.Channels.SelectMany(channel => catalog.Find(channel, 0, long.MaxValue))
            .Where(entry => !before.Cold.Overlaps(entry.Channel, entry.First, entry.Last));
        foreach (var entry in added)
        {
            var key = (world.History.Origin, entry.Unplaced());
            if (!_uploads.TryGetValue(key, out var upload)) _uploads[key] = upload = new(entry, EventsIn(entry), []);
            upload.Cores.Add((core.Id, world.Domain.Replicas.Single(node => node.Id == core.Id).Since));
        }
    }

    /// <summary>Returns the events of the current timeline that belong in an object.</summary>
    public List<OrderedEvent> EventsIn(ColdObject entry) =>
    [
        .. world.History.Events.Where(
            one => one.Position >= entry.First && one.Position <= entry.Last && world.Plan.FilesOf(one.Channel) == entry.Channel),
    ];

    /// <summary>Returns the events of the intact objects that f + 1 correct cores of any one epoch have uploaded under an origin.</summary>
    public HashSet<OrderedEvent> FindVouchedUnder(string origin) =>
        FindVouched(_uploads.Where(one => one.Key.Origin == origin).Select(one => one.Value), world.Epochs);

    /// <summary>The same for all origins, but only for the epochs in the ledger, which is where the cores look for keys.</summary>
    public HashSet<OrderedEvent> FindVouchedByLedger() =>
        FindVouched(_uploads.Values, [.. world.Epochs.IntersectBy(world.History.Epochs, epoch => epoch.Epoch)]);

    /// <summary>Returns whether the store has lost an object of a channel that overlaps some positions.</summary>
    public bool HasLost(string channel, ulong first, ulong last) => _uploads.Values.Any(
        upload => upload.Entry.Channel == channel && upload.Entry.First <= last && upload.Entry.Last >= first && !IsInStore(upload));

    private bool IsInStore(Upload upload) => world.Store.IntactCopiesOf(upload.Entry).Count > 0;

    private HashSet<OrderedEvent> FindVouched(IEnumerable<Upload> uploads, IReadOnlyList<DomainDescription> epochs)
    {
        return [.. uploads.Where(upload => IsInStore(upload) && IsVouched(upload)).SelectMany(upload => upload.Events)];

        bool IsVouched(Upload upload) =>
            epochs.Any(epoch => epoch.Replicas.Count(node => upload.Cores.Contains((node.Id, node.Since))) > world.Faults);
    }

    /// <summary>An object, with the ID and the first epoch of each core that has uploaded it.</summary>
    private sealed record Upload(ColdObject Entry, List<OrderedEvent> Events, HashSet<(string Id, uint Since)> Cores);
}
