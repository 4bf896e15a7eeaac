using Massif.Domain;
using Massif.Ledger;

namespace Massif.Mis.Core.Ledgers;

/// <summary>The redactions that a core has read from its copy of the ledger. Thread-safe, with one caller of the update.</summary>
internal sealed class KnownRedactions
{
    private const long None = -1;

    private volatile Redactions _read = Redactions.Empty;
    private long _last = None;
    private volatile Hidden _hidden = new(None, new HashSet<ushort>());
    private volatile TaskCompletionSource? _first;
    private string? _origin;

    /// <summary>Gets those that have been read, which can lag behind the replicated state.</summary>
    public Redactions Read => _read;

    /// <summary>Gets all redactions of the replicated state; null while some have not been read.</summary>
    public Redactions? Complete => _read is var read && (read.Last ?? None) == Volatile.Read(ref _last) ? read : null;

    /// <summary>Gets those that a reader of the journal must obey; null while it must wait for the first update.</summary>
    public Redactions? ForJournal => _first is { Task.IsCompleted: false } ? null : _read;

    /// <summary>Returns whether a tenant's archive hides the events of all redactions of the replicated state.</summary>
    public bool AreHiddenIn(DomainTenant tenant) =>
        _hidden is var hidden && hidden.Last == Volatile.Read(ref _last) && !hidden.Except.Contains(tenant.Number);

    /// <summary>Notes that the archives, except those of some tenants, hide the events of the redactions up to one.</summary>
    public void MarkHidden(long? last, IReadOnlySet<ushort> except) => _hidden = new(last ?? None, except);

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

    /// <summary>Reads the redactions that are expected, and drops the obsolete ones.</summary>
    /// <param name="reader">The core's copy of the ledger.</param>
    /// <param name="isObsolete">Returns whether the events of a redaction are gone from everywhere on this core.</param>
    /// <param name="rereads">Whether some that were dropped are needed again.</param>
    /// <param name="cancel">Cancels the reading.</param>
    /// <exception cref="LedgerGapException">The copy lacks one of them.</exception>
    public async Task UpdateAsync(LedgerReader reader, Func<Redaction, bool> isObsolete, bool rereads, CancellationToken cancel)
    {
        // A recovery uses indexes again, under another origin.
        var known = reader.Tree.Head.Origin == _origin && !rereads ? _read.Without(isObsolete) : Redactions.Empty;
        var last = Volatile.Read(ref _last);
        _read = await known.ReadAsync(reader, last == None ? null : last, isObsolete, cancel);
        _origin = reader.Tree.Head.Origin;
        _first?.TrySetResult();
    }

    private sealed record Hidden(long Last, IReadOnlySet<ushort> Except);
}
