namespace Massif.Mis.Edge.Collectors.S3;

/// <summary>The listed objects that could not be read yet. They are tried in turn, so that they do not delay the others.</summary>
internal sealed class FailedObjects
{
    private const int Capacity = 10_000; // A further one is tried whenever it is listed.
    private const int FailuresPerRound = 10;

    private readonly Queue<ListedObject> _turns = new();
    private readonly Dictionary<ObjectName, CollectorException> _failures = [];

    public bool Has(ListedObject one) => _failures.ContainsKey(one.Name);

    public void Add(ListedObject one, CollectorException failure)
    {
        if (_failures.Count < Capacity && _failures.TryAdd(one.Name, failure)) _turns.Enqueue(one);
    }

    /// <summary>Tries objects until each had its turn, or a few have failed again.</summary>
    /// <param name="read">Returns why an object must be tried again; null if it is read.</param>
    public async Task RetryAsync(Func<ListedObject, Task<CollectorException?>> read)
    {
        for (var (left, failures) = (_turns.Count, 0); left > 0 && failures < FailuresPerRound; left--)
        {
            var failure = await read(_turns.Peek());
            var one = _turns.Dequeue();
            _failures.Remove(one.Name);
            if (failure is null) continue;
            Add(one, failure);
            failures++;
        }
    }

    /// <exception cref="CollectorException">An object is still unread.</exception>
    public void ThrowIfAny()
    {
        if (!_turns.TryPeek(out var first)) return;
        var failure = _failures[first.Name];
        throw new CollectorException(failure.Reason, $"unread objects: {_turns.Count}; {failure.Message}");
    }
}
