using System.Runtime.CompilerServices;

namespace Massif.Cep;

/// <summary>The state of the engine: tables for the live events of all edges, and what is kept for each edge.</summary>
internal sealed class EngineState
{
    private readonly RuleSet _rules;
    private readonly CorrelationLimits _limits;
    private readonly Dictionary<string, EdgeState> _edges = [];
    private readonly OccurrencePool _pool;
    private readonly TableTotal _total;

    /// <summary>Makes a state without tables.</summary>
    /// <exception cref="FormatException">An edge is there twice.</exception>
    public EngineState(RuleSet rules, CorrelationLimits limits, StreamTable streams, params ReadOnlySpan<EdgeState> edges)
    {
        (_rules, _limits, Streams, _total) = (rules, limits, streams, new(streams));
        _pool = new((int)Math.Min(limits.Occurrences / 4, limits.BytesInAll / 1024)); // At most 3% of the bytes.
        Open = new(limits.OpenAlarms);
        Instances = new(rules, limits, CorrelationLimits.AnswerDelayNanoseconds);
        Live = new KeyTable?[rules.Rules.Length];
        foreach (var edge in edges)
        {
            if (!_edges.TryAdd(edge.Edge, edge)) throw new FormatException("The snapshot has a duplicate edge.");
        }
    }

    /// <summary>Gets whether events count at the times when they happened, in one table for each rule.</summary>
    public bool IsByTime => !_limits.CountsByArrival;

    /// <summary>Gets or sets the last serial number that an alarm has got for its ID.</summary>
    public long Serial { get; set; }

    /// <summary>Gets the streams and channels of remembered events.</summary>
    public StreamTable Streams { get; }

    /// <summary>Gets the tables of live events by rule; null where none was needed.</summary>
    public KeyTable?[] Live { get; }

    /// <summary>Gets the edges that sent a batch.</summary>
    public IReadOnlyCollection<EdgeState> Edges => _edges.Values;

    /// <summary>Gets how many keys were removed because there was no room.</summary>
    public long ForgottenKeys => _total.ForgottenKeys + Instances.Evicted;

    /// <summary>Gets the cases of processes.</summary>
    public ProcessEngine Instances { get; }

    /// <summary>Gets the alarms whose attacks may still go on.</summary>
    public OpenAlarms Open { get; }

    /// <summary>Gets the tables that exist.</summary>
    public IEnumerable<KeyTable> Tables => Live.Concat(_edges.Values.SelectMany(edge => edge.Replayed)).OfType<KeyTable>();

    /// <summary>Continues <see cref="ForgottenKeys"/> of the state that this one replaces.</summary>
    public void ContinueCounting(EngineState earlier) => _total.ForgottenKeys += earlier.ForgottenKeys - ForgottenKeys;

    /// <summary>Returns an edge; null when it sent nothing yet.</summary>
    public EdgeState? FindEdge(string edge) => _edges.GetValueOrDefault(edge);

    /// <summary>Returns an edge, which is made when it is first asked for.</summary>
    public EdgeState EdgeOf(string edge)
    {
        if (!_edges.TryGetValue(edge, out var state)) _edges.Add(edge, state = new(edge, _rules.Rules.Length));
        return state;
    }

    /// <summary>Returns the table of a rule, which is made when it is first asked for.</summary>
    /// <param name="rule">Index of the rule.</param>
    /// <param name="replaying">The edge whose replayed events are counted; null for live events.</param>
    public KeyTable TableOf(int rule, EdgeState? replaying) =>
        (replaying?.Replayed ?? Live)[rule] ??= new(_rules.Rules[rule], _limits, _pool, _total, replaying?.Edge);

    /// <summary>
    /// Makes room when all tables together have too many bytes. Each edge has an equal share, and in it each table, so neither an edge nor
    /// a rule with very many keys takes the room of others.
    /// </summary>
    public void KeepWithinLimit()
    {
        if (_total.Bytes > _limits.BytesInAll) Evict();
    }

    /// <summary>Loads the index slots that matches will need, so that their cache misses overlap.</summary>
    /// <returns>A meaningless value. Returning it keeps the compiler from removing the reads.</returns>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public uint Prefetch(ReadOnlySpan<RuleMatch> matches, EdgeState edge)
    {
        var slots = 0U;
        foreach (ref readonly var match in matches)
            if ((match.IsReplayed ? edge.Replayed : Live)[match.Rule] is { } table) slots |= table.SlotOf(match.KeyHash);
        return slots;
    }

    /// <summary>Returns the number of a stream and a channel, for <see cref="Occurrence"/>.</summary>
    public int NumberOf(StreamProgress stream, string channel)
    {
        if (stream.Numbers.TryGetValue(channel, out var number)) return number;
        number = Add(new(stream.Stream, channel));
        stream.Numbers.Add(channel, number);
        return number;
    }

    /// <summary>Returns a new number for a counted alarm. It lasts until the next new number, and while an occurrence has it.</summary>
    public int NumberOf(in EventOrigin origin, AlarmEvidence evidence)
    {
        var number = Add(origin);
        Streams.SetEvidence(number, evidence);
        return number;
    }

    /// <summary>Returns for each number of <see cref="Streams"/> whether a remembered event has it.</summary>
    public bool[] StreamsInWindows()
    {
        var used = new bool[Streams.Length];
        foreach (var table in Tables) table.MarkStreams(used);
        foreach (var alarm in Open.All)
        {
            used[alarm.Latest.Stream] = true;
            foreach (var item in alarm.Events) used[item.Stream] = true;
        }

        return used;
    }

    private int Add(in EventOrigin origin)
    {
        if (Streams.TryAdd(origin, out var number)) return number;
        var used = StreamsInWindows();
        foreach (var known in _edges.Values.SelectMany(edge => edge.Streams).SelectMany(one => one.Numbers.Values)) used[known] = true;
        Streams.Keep(used);
        Streams.TryAdd(origin, out number);
        return number;
    }

    private void Evict()
    {
        var (edges, tables) = (new StreamEdges(Streams), Tables.ToArray());
        var usages = Array.ConvertAll(tables, table => table.Measure(edges, TableMeasure.Bytes));
        long[] all = [.. Enumerable.Range(0, edges.Count).Select(edge => usages.Sum(one => one.Amounts[edge]))];
        var share = FairShare.Of(all, _limits.BytesInAll / 4 * 3);
        var most = new long[edges.Count];
        for (var edge = 0; edge < most.Length; edge++)
            most[edge] = all[edge] <= share ? long.MaxValue : FairShare.Of([.. usages.Select(one => one.Amounts[edge])], share);
        for (var i = 0; i < tables.Length; i++) tables[i].Evict(usages[i], most);
    }
}
