namespace Massif.Cep;

/// <summary>Where a remembered event came from.</summary>
/// <param name="Stream">Its stream.</param>
/// <param name="Channel">Its channel.</param>
internal readonly record struct EventOrigin(SourceStream Stream, string Channel);

/// <summary>Numbers for the streams and channels of remembered events, so that an <see cref="Occurrence"/> stays small.</summary>
/// <remarks>
/// When the table is full, the entries that nobody refers to any more go. So it is bounded by the number of remembered events, whatever
/// incarnations an edge invents. The numbers are this process's own: snapshots and alarms hold names. An origin may have two numbers.
/// Each counted alarm has a number of its own, with the origin of its last event and with its evidence.
/// </remarks>
internal sealed class StreamTable
{
    /// <summary>
    /// Most bytes for each remembered event, when each is of another stream: a table that grows is at most 8/3 as long as what it
    /// holds, its predecessor half of that; an entry has 32 bytes, and one that says whether it is taken.
    /// </summary>
    public const int BytesPerEvent = 4 * 33;

    /// <summary>Smallest length.</summary>
    public const int LengthMin = 1_024;

    private readonly Dictionary<int, AlarmEvidence> _evidence = [];
    private EventOrigin[] _origins;
    private bool[] _taken;
    private int _next; // Below it all are taken.

    /// <summary>Makes a table with these entries under the numbers 0, 1, ...</summary>
    public StreamTable(params ReadOnlySpan<EventOrigin> origins)
    {
        _origins = new EventOrigin[Math.Max(LengthMin, origins.Length)];
        _taken = new bool[_origins.Length];
        origins.CopyTo(_origins);
        _taken.AsSpan(0, origins.Length).Fill(true);
        _next = origins.Length;
    }

    /// <summary>Gets how many numbers there are, taken or not.</summary>
    public int Length => _origins.Length;

    /// <summary>Gets the entry with a number.</summary>
    public ref readonly EventOrigin this[int number] => ref _origins[number];

    /// <summary>Returns the evidence of a counted alarm; null if the number is that of events.</summary>
    public AlarmEvidence? EvidenceOf(int number) => _evidence.Count == 0 ? null : _evidence.GetValueOrDefault(number);

    /// <summary>Makes a new number that of a counted alarm.</summary>
    public void SetEvidence(int number, AlarmEvidence evidence) => _evidence.Add(number, evidence);

    /// <summary>Returns whether two events are of the same edge.</summary>
    public bool AreOfOneEdge(in Occurrence one, in Occurrence other) =>
        one.Stream == other.Stream || _origins[one.Stream].Stream.Edge == _origins[other.Stream].Stream.Edge;

    /// <summary>Gives a stream and a channel a number; false when the table is full.</summary>
    public bool TryAdd(in EventOrigin origin, out int number)
    {
        while (_next < _taken.Length && _taken[_next]) _next++;
        number = _next;
        if (number == _taken.Length) return false;
        _origins[number] = origin;
        _taken[number] = true;
        return true;
    }

    /// <summary>Gets the names of the edges, by the number of the stream; null where there never was one.</summary>
    public IEnumerable<string?> Edges => _origins.Select(origin => origin.Stream.Edge);

    /// <summary>Keeps the entries that are in use, and makes room for at least a third as many more.</summary>
    /// <param name="used">Whether a number is in use; the table takes the array over.</param>
    public void Keep(bool[] used)
    {
        (_taken, _next) = (used, 0);
        foreach (var number in _evidence.Keys.Where(number => !used[number]).ToArray()) _evidence.Remove(number);
        if (used.AsSpan().Count(true) <= _origins.Length / 4 * 3) return;
        Array.Resize(ref _origins, 2 * _origins.Length);
        Array.Resize(ref _taken, _origins.Length);
    }
}

/// <summary>Small numbers for the edges of remembered events, for as long as the <see cref="StreamTable"/> does not change.</summary>
internal sealed class StreamEdges
{
    private readonly int[] _ofStream;

    /// <summary>Numbers the edges.</summary>
    public StreamEdges(StreamTable streams)
    {
        var numbers = new Dictionary<string, int>(StringComparer.Ordinal);
        _ofStream = new int[streams.Length];
        var stream = 0;
        foreach (var edge in streams.Edges)
        {
            if (!numbers.TryGetValue(edge ?? "", out var number)) numbers.Add(edge ?? "", number = numbers.Count);
            _ofStream[stream++] = number;
        }

        Count = numbers.Count;
    }

    /// <summary>Gets how many numbers there are, from 0.</summary>
    public int Count { get; }

    /// <summary>Returns the number of the edge of an event.</summary>
    public int Of(in Occurrence item) => _ofStream[item.Stream];
}
