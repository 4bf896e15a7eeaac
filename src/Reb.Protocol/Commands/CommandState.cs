using System.Buffers.Binary;
using System.Collections.Immutable;

namespace Massif.Reb.Protocol;

/// <summary>All commands that one edge has to carry out, as the replicas agreed on them (K2).</summary>
/// <param name="Epoch">The epoch in which it was made.</param>
/// <param name="Index">Rises with each change. A state with a higher epoch, or the same one and a higher index, is newer.</param>
/// <param name="Commands">The commands by their targets.</param>
public sealed record CommandState(uint Epoch, long Index, ImmutableSortedDictionary<string, EdgeCommand> Commands)
{
    /// <summary>Most commands of one edge.</summary>
    public const int CommandsMax = 10_000;

    /// <summary>Most bytes of all commands of one edge: with everything around them they fit into one frame.</summary>
    public const int BytesMax = 896 * 1024;

    private static readonly ImmutableSortedDictionary<string, EdgeCommand> None =
        ImmutableSortedDictionary.Create<string, EdgeCommand>(StringComparer.Ordinal);

    private Digest? _digest;

    // A copy may get other commands, so it does not take the digest.
    private CommandState(CommandState other) => (Epoch, Index, Commands) = (other.Epoch, other.Index, other.Commands);

    /// <summary>Gets the state before the first command.</summary>
    public static CommandState Empty { get; } = new(0, 0, None);

    /// <summary>Gets the digest of all commands.</summary>
    public Digest Digest => _digest ??= DigestOf(Commands);

    /// <summary>Returns whether a state of this epoch and index is newer than another one.</summary>
    public static bool IsAfter(uint epoch, long index, CommandState other) =>
        epoch > other.Epoch || (epoch == other.Epoch && index > other.Index);

    /// <summary>Returns the state after a change.</summary>
    /// <param name="epoch">Its epoch.</param>
    /// <param name="index">Its index.</param>
    /// <param name="change">The change.</param>
    public CommandState With(uint epoch, long index, CommandChange change)
    {
        var commands = (change.IsWhole ? None : Commands).ToBuilder();
        foreach (var target in change.Removed) commands.Remove(target);
        foreach (var command in change.Changed) commands[command.Target] = command;
        return new(epoch, index, commands.ToImmutable());
    }

    private static Digest DigestOf(ImmutableSortedDictionary<string, EdgeCommand> commands)
    {
        var length = sizeof(int);
        foreach (var (_, command) in commands) length += command.Length;
        var bytes = new byte[length];
        BinaryPrimitives.WriteInt32LittleEndian(bytes, commands.Count);
        var at = sizeof(int);
        foreach (var (_, command) in commands) at += command.Write(bytes.AsSpan(at));
        return Digest.Of(bytes);
    }
}

/// <summary>What is different between two states of an edge.</summary>
/// <param name="IsWhole">Whether it has everything, and nothing of the earlier state stays.</param>
/// <param name="Changed">The commands that are new or different.</param>
/// <param name="Removed">The targets that have no command any more.</param>
public sealed record CommandChange(bool IsWhole, IReadOnlyList<EdgeCommand> Changed, IReadOnlyList<string> Removed)
{
    /// <summary>
    /// Returns whether it takes less room than everything in the state that it makes: else it may not fit into a frame or a record.
    /// </summary>
    public bool IsShortFor(CommandState state)
    {
        return Changed.Count + (2 * Removed.Count) <= state.Commands.Count; // A target is shorter than two commands.
    }

    /// <summary>Returns everything in a state, for an edge of which nothing is known.</summary>
    public static CommandChange WholeOf(CommandState state) => new(true, [.. state.Commands.Values], []);
}

/// <summary>What one replica says of the commands of an edge.</summary>
/// <param name="Epoch">The epoch of the state.</param>
/// <param name="Index">The index of the state.</param>
/// <param name="Digest">The digest of the state, which the replica has signed (K2).</param>
/// <param name="From">The index of the state to which <paramref name="Change"/> has to be added, or a later one.</param>
/// <param name="Change">What makes the state.</param>
/// <param name="Bytes">The length of the message, in bytes.</param>
public sealed record CommandOffer(uint Epoch, long Index, Digest Digest, long From, CommandChange Change, int Bytes);

/// <summary>The bytes that replicas sign for an edge (K2).</summary>
public static class CommandStatement
{
    private const byte Kind = 0xE8; // Behind those of the total order, so that no statement can stand for another.

    /// <summary>Returns what a replica signs for a state.</summary>
    /// <param name="edge">The edge: its position in the domain.</param>
    /// <param name="epoch">The epoch of the state.</param>
    /// <param name="index">The index of the state.</param>
    /// <param name="digest">The digest of the state.</param>
    public static byte[] Of(ushort edge, uint epoch, long index, in Digest digest)
    {
        var bytes = new byte[1 + 2 + 4 + 8 + Digest.Length];
        bytes[0] = Kind;
        BinaryPrimitives.WriteUInt16LittleEndian(bytes.AsSpan(1), edge);
        BinaryPrimitives.WriteUInt32LittleEndian(bytes.AsSpan(3), epoch);
        BinaryPrimitives.WriteInt64LittleEndian(bytes.AsSpan(7), index);
        digest.Write(bytes.AsSpan(15));
        return bytes;
    }
}
