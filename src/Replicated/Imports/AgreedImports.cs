using System.Text;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Query;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated.Framework;
using Massif.Replicated.Preparation;

namespace Massif.Replicated.Imports;

/// <summary>The imports of old logs. It decides which batches belong to one, and counts their events.</summary>
/// <remarks>
/// A batch belongs to an unfinished import if it is from that import's edge, has no more events than remain, and all of them have the
/// import's label and a header that no input gives: replayed, over TLS, and without a sender's address. Any other batch is ordinary.
/// </remarks>
public sealed class AgreedImports : StoredValue<ImportsResponse>, IOrderedApplication
{
    private static readonly byte[] Label = Encoding.ASCII.GetBytes(ImportApi.Label);

    private static readonly StateFormat Format = new StateFormat()
        .With<ImportsResponse>("imports version")
        .With<Import>("file by time events is_finished is_canceled")
        .With<ImportedFile>("id name sha256 records digests edge zone from alarms again year channel host app sample")
        .With<RecordDigests>("all all_but_last head");

    private readonly DomainDescription _domain;
    private readonly PreparedBatches _prepared;

    // None of these is a part of the state.
    private readonly List<BatchHeader> _silent = []; // Of the cut under way.
    private (InstanceId Batch, ImportedFile? File) _ordered;
    private (ImportsResponse? Of, HashSet<string> Edges) _open = (null, []);
    private (long Version, EventFilter? Filter) _exclusion;

    internal AgreedImports(DomainDescription domain, PreparedBatches prepared)
        : base("imports", Format, domain, new([], 0)) => (_domain, _prepared) = (domain, prepared);

    private HashSet<string> OpenEdges
    {
        get
        {
            if (!ReferenceEquals(_open.Of, Current))
                _open = (Current, [.. Current.Imports.Where(one => !one.IsFinished).Select(one => one.File.Edge)]);
            return _open.Edges;
        }
    }

    /// <summary>Returns an import; null if the cores do not remember it.</summary>
    public Import? Find(string id) => Current.Imports.LastOrDefault(one => one.File.Id == id);

    /// <inheritdoc />
    public void Apply(in BatchHeader header, ReadOnlyMemory<byte> payload)
    {
        _ordered = default;
        var edge = _domain.Nodes[header.Instance.Stream.Source].Id;
        if (!OpenEdges.Contains(edge) || !_domain.Owns(header)) return;
        if (_prepared.OrderWithEvents(header, payload).Events is not { IsValid: true } unpacked) return;
        if (!BatchReader.TryOpenStart(unpacked.Bytes.Span, out var events) || IdIn(events) is not { } id) return;
        if (Find(id) is not { IsFinished: false } import || import.File.Edge != edge) return;
        var counted = import with { Events = import.Events + events.Count };
        if (counted.Events > import.File.NewRecords) return;
        Current = Current with { Imports = [.. Current.Imports.Select(one => ReferenceEquals(one, import) ? counted : one)] };
        _open.Of = Current;
        _ordered = (header.Instance, import.File);
        if (!import.File.Alarms) _silent.Add(header);
    }

    /// <inheritdoc />
    /// <remarks>Correlation frees the preparation of the batches that it evaluates.</remarks>
    public void EndCut()
    {
        foreach (var header in _silent) _prepared.Forget(header);
        _silent.Clear();
    }

    /// <summary>Returns the import of the batch that is being ordered; null if it is an ordinary one.</summary>
    internal ImportedFile? ImportOf(in BatchHeader header) => _ordered.Batch == header.Instance ? _ordered.File : null;

    internal bool IsSilent(BatchHeader header) => ImportOf(header) is { Alarms: false };

    /// <summary>Returns the condition that leaves out the events of imports without alarms; null if there are none.</summary>
    internal EventFilter? ExcludeSilent()
    {
        if (_exclusion.Version == Current.Version) return _exclusion.Filter;
        var lists = Current.Imports.Where(one => !one.File.Alarms).Select(one => $"\"{one.File.Id}\"").Chunk(256)
            .Select(ids => $"labels.{ImportApi.Label} in ({string.Join(", ", ids)})");
        EventFilter? all = null;
        foreach (var list in lists)
        {
            var text = $"not (tags has replayed and `network.transport` == tls and not exists log.source.address and {list})";
            if (!EventFilter.TryParse(text, out var filter, out var error)) throw new InvariantViolationException(error);
            all = all?.And(filter) ?? filter;
        }

        _exclusion = (Current.Version, all);
        return all;
    }

    /// <summary>Returns the import to which all events of a batch claim to belong; null if there is none.</summary>
    private static string? IdIn(BatchReader events)
    {
        scoped ReadOnlySpan<byte> id = [];
        foreach (var view in events)
        {
            var isImported = (view.Flags & EventFlags.Replayed) != 0 && view.Transport == EventTransport.Tls
                && !view.Has(EventField.PeerAddress);
            var labels = view.Attributes;
            if (!isImported || !labels.Find(Label) || labels.Value.Length != ImportedFile.IdLength) return null;
            if (!id.IsEmpty && !id.SequenceEqual(labels.Value)) return null;
            id = labels.Value;
        }

        return id.IsEmpty ? null : Encoding.Latin1.GetString(id);
    }
}
