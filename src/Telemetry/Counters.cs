namespace Massif.Telemetry;

/// <summary>Named counters of one host. Its turns write them, and any thread may read them. Every drop and refusal has one.</summary>
/// <remarks>
/// Names are Prometheus metric names with an optional label part, such as
/// <c>massif_frames_refused_total{reason="length"}</c>.
/// </remarks>
public sealed class Counters
{
    private readonly Dictionary<string, Counter> _byName = [];
    private readonly Lock _lock = new();
    private Counter[] _all = new Counter[64];
    private int _count;
    private Histogram[] _histograms = [];

    /// <summary>Returns the counter with this name, and creates it if necessary. Call it once and keep the result.</summary>
    public Counter Of(string name)
    {
        using var scope = _lock.EnterScope(); // Services register their counters while the host runs.
        if (_byName.TryGetValue(name, out var counter)) return counter;
        counter = new(name);
        _byName.Add(name, counter);
        // Readers on other threads see so many entries, which never change, of this array or of the longer one behind it.
        if (_count == _all.Length)
        {
            var longer = new Counter[2 * _count];
            _all.CopyTo(longer, 0);
            Volatile.Write(ref _all, longer);
        }

        _all[_count] = counter;
        Volatile.Write(ref _count, _count + 1);
        return counter;
    }

    /// <summary>Returns the histogram with this name, and creates it if necessary.</summary>
    public Histogram HistogramOf(string name)
    {
        if (Array.Find(_histograms, known => known.Name == name) is { } existing) return existing;
        var histogram = new Histogram(name);
        Volatile.Write(ref _histograms, [.. _histograms, histogram]);
        return histogram;
    }

    /// <summary>Returns all histograms. Thread-safe.</summary>
    public IReadOnlyList<Histogram> Histograms() => Volatile.Read(ref _histograms);

    /// <summary>Returns all counters in the order of their creation. Thread-safe.</summary>
    public IReadOnlyList<Counter> All()
    {
        var count = Volatile.Read(ref _count); // First: the array that is read next has at least so many.
        return new ArraySegment<Counter>(Volatile.Read(ref _all), 0, count);
    }

    /// <summary>One counter or gauge.</summary>
    public sealed class Counter(string name)
    {
        private long _value;

        /// <summary>Gets the name.</summary>
        public string Name => name;

        /// <summary>Gets or sets the value.</summary>
        public long Value
        {
            get => Volatile.Read(ref _value);
            set => Volatile.Write(ref _value, value);
        }

        /// <summary>Adds to the value. Only turns of the host may call it.</summary>
        public void Add(long amount = 1) => Volatile.Write(ref _value, _value + amount);
    }
}
