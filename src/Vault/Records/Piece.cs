using System.Security.Cryptography;
using System.Text;
using Massif.Contracts;
using Massif.Reb.Protocol;

namespace Massif.Vault;

/// <summary>A Reed-Solomon shard of a record's ciphertext. Its file needs no other state to be read (docs/internals/formats.md).</summary>
/// <param name="Header">The header of the record.</param>
/// <param name="Needed">How many pieces rebuild the ciphertext. A piece with 1 is a whole copy.</param>
/// <param name="Index">The row of the code.</param>
/// <param name="Data">The shard.</param>
public sealed record Piece(RecordHeader Header, int Needed, int Index, ReadOnlyMemory<byte> Data)
{
    /// <summary>The directory of the pieces, in the data directory of a core. A file's name starts with the ID of its record.</summary>
    public const string DirectoryName = "evidence";

    /// <summary>The extension of a piece's file.</summary>
    public const string Extension = ".piece";

    /// <summary>The rows of the code. They do not depend on n, so adding or removing a core changes no other piece.</summary>
    internal const int Rows = 256;

    private const string Format = "massif-piece-1";

    /// <summary>Computes a piece.</summary>
    public static Piece Of(RecordHeader header, ReadOnlySpan<byte> ciphertext, int needed, int index)
    {
        var coder = new ErasureCoder(needed, Rows);
        var data = new byte[coder.ShardLength(ciphertext.Length)];
        coder.Encode(ciphertext, index, data);
        return new(header, needed, index, data);
    }

    /// <summary>Reads one file, or several in a row. Returns none if any is damaged.</summary>
    public static IReadOnlyList<Piece> ReadAll(ReadOnlyMemory<byte> bytes)
    {
        var pieces = new List<Piece>();
        while (!bytes.IsEmpty)
        {
            var start = bytes.Span.IndexOf((byte)'\n') + 1;
            if (ApiJson.TryRead<Head>(bytes.Span[..start]) is not { Format: Format, Needed: > 0 and < Rows, Index: >= 0 and < Rows } head
                || head.Record.Bytes is <= 0 or > EvidenceLimits.MaxRecordBytes || pieces.Count == Rows)
            {
                return [];
            }

            var end = start + ((head.Record.Bytes + head.Needed - 1) / head.Needed);
            if (end > bytes.Length || !bytes.Span[end..].StartsWith(SHA256.HashData(bytes.Span[..end]))) return [];
            pieces.Add(new(head.Record, head.Needed, head.Index, bytes[start..end]));
            bytes = bytes[(end + SHA256.HashSizeInBytes)..];
        }

        return pieces;
    }

    /// <summary>Returns its file: a line of JSON, the shard, and the SHA-256 of both.</summary>
    public byte[] ToBytes()
    {
        var head = Encoding.UTF8.GetBytes(ApiJson.Write(new Head(Format, Needed, Index, Header)) + "\n");
        byte[] file = [.. head, .. Data.Span, .. new byte[SHA256.HashSizeInBytes]];
        SHA256.HashData(file.AsSpan(..^SHA256.HashSizeInBytes), file.AsSpan(^SHA256.HashSizeInBytes));
        return file;
    }

    private sealed record Head(string Format, int Needed, int Index, RecordHeader Record);
}
