using Massif.Ledger;

namespace Massif.Mis.Core.Ledgers;

/// <summary>The redactions that a core has read from its copy of the ledger. Thread-safe, with one caller of the update.</summary>
internal sealed class KnownRedactions
{
    private const long None = -1;

    private volatile Redactions _read = Redactions.Empty;
    private long _last = None;
    private volatile TaskCompletionSource? _first;
    private string? _origin;

    /// <summary>Gets those that have been read, which can lag behind the replicated state.</summary>
    public Redactions Read => _read;

    /// <summary>Gets all redactions of the replicated state; null while some have not been read.</summary>
    public Redactions? Complete => _read is var read && (read.Last ?? None) == Volatile.Read(ref _last) ? read : null;

    /// <summary>Takes the index of the newest redaction in the replicated state.</summary>
    public void Expect(long? last) => Volatile.Write(ref _last, last ?? None);

    /// <summary>Makes <see cref="ReadAsync"/> wait for the first update.</summary>
    public void DelayReaders() => _first = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Returns those that a reader of the journal must obey.</summary>
    public async ValueTask<Redactions> ReadAsync(CancellationToken cancel)
    {
        if (_first is { } first) await first.Task.WaitAsync(cancel);
        return _read;
    }

    /// <summary>Reads the redactions that are expected.</summary>
    /// <exception cref="LedgerGapException">The copy lacks one of them.</exception>
    public async Task UpdateAsync(LedgerReader reader, CancellationToken cancel)
    {
        // A recovery uses indexes again, under another origin.
        var known = reader.Tree.Head.Origin == _origin ? _read : Redactions.Empty;
        var last = Volatile.Read(ref _last);
        _read = await known.ReadAsync(reader, last == None ? null : last, cancel);
        _origin = reader.Tree.Head.Origin;
        _first?.TrySetResult();
    }
}
