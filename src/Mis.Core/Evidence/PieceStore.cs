using System.Buffers;
using System.Collections.Concurrent;
using System.Collections.Immutable;
using Massif.Contracts;
using Massif.Vault;
using static System.FormattableString;

namespace Massif.Mis.Core.Evidence;

/// <summary>The files of a core's pieces.</summary>
internal interface IPieceFiles
{
    IEnumerable<string> List();

    /// <summary>Returns a file; empty if it is missing or unreadable.</summary>
    byte[] Read(string name);

    /// <summary>Replaces a file atomically, and syncs it.</summary>
    void Write(string name, byte[] bytes);

    void Delete(string name);
}

/// <summary>The pieces of a core. One thread changes it, and any can call <see cref="Serve"/>.</summary>
internal sealed class PieceStore(IPieceFiles files)
{
    private readonly ConcurrentDictionary<string, ImmutableList<string>> _names = new(files.List().Order(StringComparer.Ordinal)
        .GroupBy(name => name.Split('-')[0]).ToDictionary(names => names.Key, names => names.ToImmutableList()));

    private readonly ConcurrentDictionary<string, bool> _damaged = new();
    private long _damageFound;

    /// <summary>Gets how many damaged or missing files were found.</summary>
    public long DamageFound => Interlocked.Read(ref _damageFound);

    /// <summary>Returns the name of a piece. Different builds and codings of a record never overwrite each other.</summary>
    public static string NameOf(string id, RecordHeader header, int needed, int row) =>
        Invariant($"{PrefixOf(id, header)}{needed:00}-{row}{Piece.Extension}");

    /// <summary>Returns whether a piece is stored and not known to be damaged.</summary>
    public bool Has(string id, string name) => NamesOf(id).Contains(name) && !_damaged.ContainsKey(name);

    /// <summary>Returns whether any piece or copy of a record is stored and not known to be damaged.</summary>
    public bool HasAny(string id, RecordHeader header) =>
        NamesOf(id).Exists(name => name.StartsWith(PrefixOf(id, header), StringComparison.Ordinal) && Has(id, name));

    public void Write(string id, Piece piece)
    {
        var name = NameOf(id, piece.Header, piece.Needed, piece.Index);
        files.Write(name, piece.ToBytes());
        _names[id] = NamesOf(id).Remove(name).Add(name).Sort(StringComparer.Ordinal);
        _damaged.TryRemove(name, out _);
    }

    /// <summary>Returns a whole copy of a record, or else its intact pieces that fit into a response. Notes any damage.</summary>
    public ReadOnlyMemory<byte> Serve(string id, RecordHeader header)
    {
        var response = new ArrayBufferWriter<byte>();
        foreach (var name in NamesOf(id).Where(name => name.StartsWith(PrefixOf(id, header), StringComparison.Ordinal)))
        {
            var bytes = files.Read(name);
            if (Piece.ReadAll(bytes) is [var piece] && piece.Header == header && NameOf(id, header, piece.Needed, piece.Index) == name)
            {
                if (piece.Needed == 1) return bytes;
                if (response.WrittenCount + bytes.Length <= EvidenceApi.MaxPieceBytes) response.Write(bytes);
            }
            else if (NamesOf(id).Contains(name) && _damaged.TryAdd(name, true))
            {
                Interlocked.Increment(ref _damageFound);
            }
        }

        return response.WrittenMemory;
    }

    /// <summary>Deletes the files of a record, except one.</summary>
    public void Delete(string id, string? except = null)
    {
        foreach (var name in NamesOf(id).Where(name => name != except))
        {
            _names[id] = NamesOf(id).Remove(name);
            _damaged.TryRemove(name, out _);
            files.Delete(name);
        }

        if (except is null) _names.TryRemove(id, out _);
    }

    private static string PrefixOf(string id, RecordHeader header) => $"{id}-{header.Sha256[..16]}-";

    private ImmutableList<string> NamesOf(string id) => _names.GetValueOrDefault(id, []);
}
