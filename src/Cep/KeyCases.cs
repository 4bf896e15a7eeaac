using Massif.Query;

namespace Massif.Cep;

/// <summary>Finds the first key of a table whose names differ from those of another only in letter case.</summary>
/// <remarks>It is derived from the keys and their order, so a snapshot need not have it. It is invalid once keys are removed.</remarks>
internal sealed class KeyCases : IEqualityComparer<int>, IAlternateEqualityComparer<ReadOnlySpan<byte>, int>
{
    private readonly KeyStore _keys;
    private readonly int _nameParts;
    private readonly HashSet<int> _firsts;
    private readonly byte[] _one = new byte[RuleKey.FoldedBytesMax], _other = new byte[RuleKey.FoldedBytesMax];
    private int _indexed;

    public KeyCases(KeyStore keys, int nameParts) => (_keys, _nameParts, _firsts) = (keys, nameParts, new(this));

    /// <summary>Returns the number of the key; -1 if there is none.</summary>
    public int Find(ReadOnlySpan<byte> name)
    {
        while (_indexed < _keys.Count) _firsts.Add(_indexed++);
        return _firsts.GetAlternateLookup<ReadOnlySpan<byte>>().TryGetValue(name, out var key) ? key : -1;
    }

    public bool Equals(int x, int y) => Equals(_keys.NameOf(x), y);

    public int GetHashCode(int obj) => GetHashCode(_keys.NameOf(obj));

    public bool Equals(ReadOnlySpan<byte> alternate, int other) =>
        RuleKey.Fold(alternate, _nameParts, _one).SequenceEqual(RuleKey.Fold(_keys.NameOf(other), _nameParts, _other));

    public int GetHashCode(ReadOnlySpan<byte> alternate) => KeyHash.Of(RuleKey.Fold(alternate, _nameParts, _one));

    public int Create(ReadOnlySpan<byte> alternate) => throw new NotSupportedException("Keys are added by their numbers.");
}
