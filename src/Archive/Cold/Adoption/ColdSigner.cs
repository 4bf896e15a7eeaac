using Massif.Storage;

namespace Massif.Archive;

/// <summary>Stores a core's signatures of the objects that it uploads. For the thread of its <see cref="ColdTier"/>.</summary>
/// <remarks>
/// A core does not sign what it has adopted from other cores, because every renewal would add a signature to every object.
/// It signs its whole catalog once, if that is from a time without signatures.
/// </remarks>
public sealed class ColdSigner
{
    private const string DoneFile = "cold-signed";
    private const int ObjectsPerStep = 16;

    private readonly string _donePath;
    private readonly Func<ColdCatalog> _catalog;
    private readonly ColdReader _reader;
    private readonly ColdWriter _writer;
    private readonly Dictionary<string, ulong> _signedFrom = [];
    private volatile LocalChain? _storedChain;
    private bool _hasUnsigned, _isDone;
    private bool _hasSkipped; // An object whose key was missing. The next start tries again.

    internal ColdSigner(string directory, Func<ColdCatalog> catalog, ColdReader reader, ColdWriter writer)
    {
        _donePath = Path.Combine(directory, DoneFile);
        _catalog = catalog;
        _reader = reader;
        _writer = writer;
        _hasUnsigned = catalog().Objects > 0;
        _isDone = File.Exists(_donePath);
    }

    /// <summary>Gets or sets the function that signs an entry; null while the domain does not sign its objects.</summary>
    /// <remarks>It throws <see cref="IOException"/> if it cannot sign yet.</remarks>
    public Func<ColdObject, CancellationToken, ColdSignature>? Sign { get; set; }

    /// <summary>Gets or sets the descriptions, which are stored before the first signature of an epoch; null for none.</summary>
    public LocalChain? Chain { get; set; }

    /// <summary>Gets or sets the signer that stores the descriptions for this one: that of the default tenant.</summary>
    public ColdSigner? ChainKeeper { get; set; }

    /// <summary>Stores the signature of an upload. Until then, the upload must not be recorded. For any thread.</summary>
    /// <exception cref="IOException">The store does not work.</exception>
    public void Store(ColdObject entry, DateTimeOffset now, CancellationToken cancel)
    {
        if (Sign is not { } sign) return;
        var signature = sign(entry.Unplaced(), cancel);
        var lockUntil = _writer.LockOf(entry, now);
        (ChainKeeper ?? this).StoreChain(now, lockUntil, cancel);
        new SignatureFiles(_reader).WriteAsync(signature, _writer.Copies.For(signature.Value, now), lockUntil, cancel)
            .GetAwaiter().GetResult();
    }

    /// <summary>Signs some of the objects from a time without signatures. Returns whether there may be more.</summary>
    internal bool SignEarlier(DateTimeOffset now, CancellationToken cancel)
    {
        _hasUnsigned |= Sign is null;
        if (Sign is null || _isDone) return false;
        var catalog = _catalog();
        foreach (var channel in catalog.Channels.Where(_ => _hasUnsigned))
        {
            var last = _signedFrom.GetValueOrDefault(channel, ulong.MaxValue) - 1;
            var entries = catalog.Find(channel, 0, last).Take(ObjectsPerStep).ToList();
            foreach (var entry in entries)
            {
                if (!_reader.HasKey(entry.KeyId)) _hasSkipped = true;
                else if (_reader.Damages.Marks.KindOf(entry) != DamageKind.False) Store(entry, now, cancel);
                _signedFrom[channel] = entry.First;
            }

            if (entries.Count > 0) return true;
        }

        if (!_hasSkipped) AtomicFile.Write(_donePath, "1\n");
        _isDone = true;
        return false;
    }

    private void StoreChain(DateTimeOffset now, DateTimeOffset? lockUntil, CancellationToken cancel)
    {
        if (Chain is not { } chain || chain.Epoch == _storedChain?.Epoch) return;
        new StoredDescriptions(_reader.Options).WriteAsync(chain, _writer.Copies, now, lockUntil, cancel).GetAwaiter().GetResult();
        _storedChain = chain;
    }
}
