using System.Buffers;
using System.Buffers.Binary;
using System.Security.Cryptography;
using Massif.Reb.Protocol;

namespace Massif.Ledger;

/// <summary>What a leaf commits to. It is stored beside the tree, so that it can be erased.</summary>
/// <param name="Index">The index of the leaf.</param>
/// <param name="Salted">The salt, followed by the data.</param>
public readonly record struct Body(long Index, ReadOnlyMemory<byte> Salted)
{
    /// <summary>The length of a salt in bytes.</summary>
    public const int SaltLength = 16;

    private const int HeadLength = sizeof(long) + sizeof(int);

    /// <summary>Gets the data without the salt.</summary>
    public ReadOnlyMemory<byte> Data => Salted[SaltLength..];

    /// <summary>Gets the index of the entry bundle with its leaf.</summary>
    public long Bundle => Index / Tile.FullWidth;

    /// <summary>Reads a sequence of bodies, which refer to the bytes; null if it is malformed.</summary>
    public static IReadOnlyList<Body>? ReadAll(ReadOnlyMemory<byte> bytes)
    {
        var bodies = new List<Body>();
        while (bytes.Length >= HeadLength)
        {
            var length = BinaryPrimitives.ReadInt32LittleEndian(bytes.Span[sizeof(long)..]);
            if (length < SaltLength || length > bytes.Length - HeadLength) return null;
            bodies.Add(new(BinaryPrimitives.ReadInt64LittleEndian(bytes.Span), bytes.Slice(HeadLength, length)));
            bytes = bytes[(HeadLength + length)..];
        }

        return bytes.IsEmpty ? bodies : null;
    }

    /// <summary>Returns whether a leaf commits to it.</summary>
    public bool Matches(Leaf leaf) => leaf?.Commitment == Digest.Of(Salted.Span);

    /// <summary>Writes the index (8 bytes) and the length (4 bytes), both little-endian, and then the salt and the data.</summary>
    public void Write(IBufferWriter<byte> destination)
    {
        var head = destination.GetSpan(HeadLength);
        BinaryPrimitives.WriteInt64LittleEndian(head, Index);
        BinaryPrimitives.WriteInt32LittleEndian(head[sizeof(long)..], Salted.Length);
        destination.Advance(HeadLength);
        destination.Write(Salted.Span);
    }
}

/// <summary>Derives salts that are equal on all cores and unknown to everyone else.</summary>
/// <remarks>
/// It absorbs the header of every batch, which includes the edge's random boot ID and its monotonic clock. Each step is one-way, so
/// neither a disclosed salt nor a later state reveals an erased salt.
/// </remarks>
/// <param name="state">The value of <see cref="State"/> to continue from.</param>
public sealed class SaltSource(Digest state)
{
    /// <summary>Gets the secret state.</summary>
    public Digest State { get; private set; } = state;

    /// <summary>Absorbs bytes.</summary>
    public void Mix(ReadOnlySpan<byte> bytes) => State = State.Chain(Digest.Of(bytes));

    /// <summary>Writes the next salt.</summary>
    public void Next(Span<byte> salt)
    {
        Span<byte> bytes = stackalloc byte[SHA512.HashSizeInBytes];
        State.Write(bytes);
        SHA512.HashData(bytes[..Digest.Length], bytes);
        State = Digest.Read(bytes);
        bytes.Slice(Digest.Length, Body.SaltLength).CopyTo(salt);
    }
}
