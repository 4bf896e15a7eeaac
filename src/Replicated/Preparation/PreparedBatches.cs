using System.Collections.Immutable;
using Massif.Cep;
using Massif.Events;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Replicated.Preparation;

/// <summary>
/// The preparation of each batch, from its delivery until the rules have evaluated it. The host uses what workers have finished, and
/// computes the rest. It is only a cache: no replicated state depends on what is here.
/// </summary>
/// <remarks>The calls for one batch are <see cref="Offer"/>, <see cref="Hold"/>, <see cref="Order"/>, <see cref="Release"/> and
/// <see cref="Forget"/>. Any of them can be missing, and a batch can be released before it is ordered.</remarks>
/// <param name="featureLevel">The feature level of the domain.</param>
/// <param name="shared">What a tenant shares with the others; null for the default tenant.</param>
internal sealed class PreparedBatches(int featureLevel, TenantScratch? shared = null) : IInternalEvents
{
    /// <summary>The limit of the matches that the host stores for waiting batches, and also that of their events.</summary>
    public const long MaxOwnBytes = 8 * 1024 * 1024;

    // An alarm reads the event that raised it. This much holds the batches of a usual cut, so only a backlog is unpacked again.
    private const long MaxBytesForAlarms = 2 * 1024 * 1024;

    // A batch that so many cuts have passed over is unlikely to be ordered, and must not use the workers' memory forever.
    private const int CutsPerSweep = 1_024;

    private readonly Dictionary<InstanceId, Entry> _entries = [];
    private readonly BatchPreparer _preparer = shared?.Preparer ?? new(featureLevel);
    private readonly PreparedBytes _bytes = shared?.Bytes ?? new();
    private MatchSetup? _setup;
    private (BatchHeader Header, bool? HasInternal, PreparedBatch? Batch) _ordered; // The batch that the applications take now.
    private long _cuts;

    /// <summary>Gets or sets the workers; null if the host prepares every batch. Setting it ends all jobs.</summary>
    public IBatchWorkers? Workers
    {
        get;
        set
        {
            Clear();
            field = value;
            value?.Use(Setup);
        }
    }

    /// <summary>Gets or sets the filters of the outputs that will soon need their selections.</summary>
    public ImmutableArray<OutputFilter> Outputs { get; set; } = [];

    /// <summary>Gets the current rules and lists.</summary>
    public MatchSetup Setup => _setup!;

    /// <summary>Gets the host's matcher for them. That of a tenant is valid until another tenant is served.</summary>
    public EventMatcher Matcher => Preparer.Matcher;

    private BatchPreparer Preparer
    {
        get
        {
            if (shared is not null) _preparer.Use(Setup);
            return _preparer;
        }
    }

    /// <summary>Changes the rules or lists, also for the batches that are waiting.</summary>
    /// <param name="setup">The new setup.</param>
    /// <param name="matcher">An existing matcher for its rules, which gets the rest of the setup; null if there is none.</param>
    public void Use(MatchSetup setup, EventMatcher? matcher = null)
    {
        _setup = setup;
        _preparer.Use(setup, matcher);
        Workers?.Use(setup);
    }

    /// <summary>Gives a delivered batch to the workers.</summary>
    public void Offer(in BatchHeader header, ReadOnlyMemory<byte> payload)
    {
        if ((Workers ?? shared?.Workers) is not { } workers || _entries.ContainsKey(header.Instance)) return;
        var batch = new PackedBatch(payload, header.UnpackedLength);
        var job = shared is null ? workers.Start(batch, Outputs) : workers.StartWith(Setup, batch, Outputs);
        if (job is not null) _entries.Add(header.Instance, new(header, _cuts) { Job = job });
    }

    /// <summary>Returns the job of an offered batch; null if it has none.</summary>
    public IBatchJob? FindJob(in InstanceId batch) => _entries.GetValueOrDefault(batch)?.Job;

    /// <summary>Returns whether the format rejects a batch; null if no worker has found out yet.</summary>
    public bool? IsRejected(in BatchHeader header) => Find(header)?.Job?.Result?.IsRejected;

    /// <summary>Notes that a batch waits for the rules.</summary>
    public void Hold(in BatchHeader header)
    {
        if (Find(header) is not { } entry)
        {
            Forget(header); // A rejected batch is ordered with another payload than was offered.
            _entries.Add(header.Instance, entry = new(header, _cuts));
        }

        entry.IsHeld = true;
    }

    /// <summary>Returns the preparation of the batch that is being ordered. It is made once, for all applications.</summary>
    /// <remarks>Its events are valid until the next batch, of any tenant.</remarks>
    public PreparedBatch Order(in BatchHeader header, ReadOnlyMemory<byte> payload)
    {
        MoveTo(header);
        return _ordered.Batch ??= Prepare(header, payload);
    }

    /// <summary>Like <see cref="Order"/>, and unpacks the events if the preparation lacks them.</summary>
    public PreparedBatch OrderWithEvents(in BatchHeader header, ReadOnlyMemory<byte> payload)
    {
        var prepared = Order(header, payload);
        if (prepared.Events is not null) return prepared;
        return _ordered.Batch = prepared with { Events = _preparer.Unpack(new(payload, header.UnpackedLength)) };
    }

    /// <inheritdoc />
    public bool TryOpenInternal(in BatchHeader header, ReadOnlyMemory<byte> payload, out BatchReader events)
    {
        MoveTo(header);
        events = default;
        return (_ordered.HasInternal ??= _preparer.HasInternalEvents(new(payload, header.UnpackedLength)))
            && OrderWithEvents(header, payload).Events is { IsValid: true } unpacked
            && BatchReader.TryOpenStart(unpacked.Bytes.Span, out events);
    }

    /// <summary>Returns the matches of a batch under the current setup, and the batch, unpacked if it is at hand.</summary>
    /// <remarks>Both are valid until <see cref="Forget"/>.</remarks>
    public (BatchMatches Matches, PackedBatch Batch) Release(in BatchHeader header, ReadOnlyMemory<byte> payload)
    {
        var entry = Find(header);
        var (own, finished) = (entry?.Own, entry?.Job?.Result);
        var events = own?.Events ?? finished?.Events;
        var packed = new PackedBatch(payload, header.UnpackedLength);
        var batch = events is { IsValid: true } ? new(events.Bytes, events.Bytes.Length) : packed;
        if ((CurrentMatches(own, batch) ?? CurrentMatches(finished, batch)) is { } matches) return (matches, batch);
        _ = entry?.Job?.TryCancel();
        return (Preparer.Match(packed, events), batch);
    }

    /// <summary>Frees what is stored for a batch.</summary>
    public void Forget(in BatchHeader header)
    {
        if (_entries.Remove(header.Instance, out var entry)) End(entry);
    }

    /// <summary>Notes the end of a cut.</summary>
    public void EndCut()
    {
        _ordered = default;
        if (++_cuts % CutsPerSweep != 0) return;
        foreach (var entry in _entries.Values.Where(one => !one.IsHeld && _cuts - one.Cut >= CutsPerSweep).ToList()) Forget(entry.Header);
    }

    /// <summary>Forgets all batches.</summary>
    public void Clear()
    {
        foreach (var entry in _entries.Values) End(entry);
        _entries.Clear();
        _ordered = default;
    }

    private void MoveTo(in BatchHeader header)
    {
        if (_ordered.Header != header) _ordered = (header, null, null);
    }

    private PreparedBatch Prepare(in BatchHeader header, ReadOnlyMemory<byte> payload)
    {
        var entry = Find(header);
        if (entry?.Job?.Result is { } finished) return finished;
        var batch = new PackedBatch(payload, header.UnpackedLength);
        if (entry is null) return Preparer.PrepareAccepted(batch, Outputs, withMatches: false, buffer: null);

        // Matching can cost far more than the rest, so a worker that has begun gets until the release of the batch.
        var matchesHere = _bytes.Matches < MaxOwnBytes && entry.Job?.TryCancel() != false;
        var isMatchedLater = !matchesHere && entry.Job is not null;
        if (_bytes.Events < (isMatchedLater ? MaxOwnBytes : MaxBytesForAlarms)) entry.Buffer = EventBuffers.Rent(batch);
        var own = Preparer.PrepareAccepted(batch, Outputs, matchesHere, entry.Buffer);
        entry.Own = new()
        {
            Events = entry.Buffer is null ? null : own.Events! with { Contents = [] },
            Matches = own.Matches,
            Setup = own.Setup,
        };
        entry.MatchBytes = own.Matches?.MemoryBytes ?? 0;
        _bytes.Matches += entry.MatchBytes;
        _bytes.Events += entry.Buffer?.Length ?? 0;
        return own;
    }

    private Entry? Find(in BatchHeader header) => _entries.TryGetValue(header.Instance, out var one) && one.Header == header ? one : null;

    /// <summary>Returns the matches that the current setup gives; null if the prepared ones are missing or stale.</summary>
    private BatchMatches? CurrentMatches(PreparedBatch? prepared, PackedBatch batch)
    {
        if (prepared is not { Matches: { } matches, Setup: { } used }) return null;
        if (ReferenceEquals(used, Setup)) return matches;

        // Plain matches can be corrected: the host adds the rules that read lists, and correlation removes the disabled ones. But
        // a disabled rule leaves its fuel to the others, which may then decide more.
        if (used.Rules != Setup.Rules || !used.IsPlain || matches.Undecided.Count > 0) return null;
        if (used.Own is not null || Setup.Own is not null) return null; // They share their fuel, whether or not they read lists.
        return Matcher.Complete(matches, batch.Bytes.Span, batch.UnpackedLength);
    }

    private void End(Entry entry)
    {
        if (entry.Header == _ordered.Header) _ordered = default; // Its events may be in the buffer.
        _bytes.Matches -= entry.MatchBytes;
        _bytes.Events -= entry.Buffer?.Length ?? 0;
        entry.Job?.End();
        EventBuffers.Return(entry.Buffer);
    }

    private sealed class Entry(BatchHeader header, long cut)
    {
        public BatchHeader Header => header;

        /// <summary>Gets how many cuts had ended when it was created.</summary>
        public long Cut => cut;

        public IBatchJob? Job { get; init; }

        public bool IsHeld { get; set; }

        /// <summary>Gets or sets what the host has computed for the release.</summary>
        public PreparedBatch? Own { get; set; }

        public long MatchBytes { get; set; }

        public byte[]? Buffer { get; set; }
    }
}
