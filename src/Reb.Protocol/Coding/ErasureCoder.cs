namespace Massif.Reb.Protocol;

/// <summary>A systematic Reed-Solomon code: any <see cref="Needed"/> of <see cref="Total"/> shards rebuild a message (O8).</summary>
/// <remarks>
/// The first shards are the pieces of the message, padded with zeros. A single parity shard is their XOR. Otherwise shard i has the
/// coefficient 1 / (i XOR j) for piece j, which makes a Cauchy matrix.
/// </remarks>
public sealed class ErasureCoder
{
    private readonly byte[][] _rows;

    /// <summary>Creates a coder.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The counts do not satisfy 1 ≤ needed ≤ total ≤ 256.</exception>
    public ErasureCoder(int needed, int total)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(needed, 1);
        ArgumentOutOfRangeException.ThrowIfLessThan(total, needed);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(total, 256);
        (Needed, Total) = (needed, total);
        _rows = [.. Enumerable.Range(0, total).Select(shard => Enumerable.Range(0, needed).Select(piece => At(shard, piece)).ToArray())];

        byte At(int shard, int piece) =>
            shard < needed ? (byte)(shard == piece ? 1 : 0) : total == needed + 1 ? (byte)1 : GaloisField.Invert((byte)(shard ^ piece));
    }

    /// <summary>Gets how many shards rebuild a message.</summary>
    public int Needed { get; }

    /// <summary>Gets how many shards a message has.</summary>
    public int Total { get; }

    /// <summary>Returns the length of each shard of a message.</summary>
    public int ShardLength(int messageLength) => (int)(((long)messageLength + Needed - 1) / Needed);

    /// <summary>Writes one shard of a message.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The shard does not have <see cref="ShardLength"/> bytes.</exception>
    public void Encode(ReadOnlySpan<byte> message, int index, Span<byte> shard)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(shard.Length, ShardLength(message.Length), nameof(shard));
        shard.Clear();
        for (var piece = 0; piece < Needed; piece++)
            GaloisField.MultiplyAdd(_rows[index][piece], message[PieceOf(message.Length, piece)], shard);
    }

    /// <summary>Rebuilds a message, whose length is that of the destination.</summary>
    /// <exception cref="ArgumentException">There are not exactly <see cref="Needed"/> different shards of the right length.</exception>
    public void Decode(IReadOnlyList<(int Index, ReadOnlyMemory<byte> Bytes)> shards, Span<byte> message)
    {
        var length = ShardLength(message.Length);
        if (shards.Count != Needed || shards.DistinctBy(shard => shard.Index).Count() != Needed
            || shards.Any(shard => shard.Index < 0 || shard.Index >= Total || shard.Bytes.Length != length))
            throw new ArgumentException($"{Needed} different shards of {length} bytes are required.", nameof(shards));
        var inverse = Invert([.. shards.Select(shard => _rows[shard.Index])]);
        message.Clear();
        for (var piece = 0; piece < Needed; piece++)
        {
            var target = message[PieceOf(message.Length, piece)];
            for (var i = 0; i < Needed; i++) GaloisField.MultiplyAdd(inverse[piece][i], shards[i].Bytes.Span[..target.Length], target);
        }
    }

    private Range PieceOf(int messageLength, int piece)
    {
        long length = ShardLength(messageLength);
        return (int)Math.Min(messageLength, piece * length)..(int)Math.Min(messageLength, (piece + 1) * length);
    }

    /// <summary>Gauss-Jordan elimination, on rows that are extended with the identity matrix.</summary>
    private byte[][] Invert(byte[][] matrix)
    {
        byte[][] rows = [.. matrix.Select((row, i) => (byte[])[.. row, .. _rows[i]])];
        for (var column = 0; column < Needed; column++)
        {
            var pivot = Array.FindIndex(rows, column, row => row[column] != 0);
            var scaled = new byte[2 * Needed];
            GaloisField.MultiplyAdd(GaloisField.Invert(rows[pivot][column]), rows[pivot], scaled);
            rows[pivot] = rows[column];
            rows[column] = scaled;
            foreach (var row in rows.Where(row => row != scaled)) GaloisField.MultiplyAdd(row[column], scaled, row);
        }

        return [.. rows.Select(row => row[Needed..])];
    }
}
