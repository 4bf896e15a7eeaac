using System.Buffers;
using System.Buffers.Binary;
using System.Text;
using Massif.Contracts;
using Massif.Reb.Kernel;

namespace Massif.Replicated.Users;

/// <summary>The users of the domain's consoles and their roles.</summary>
public sealed class AgreedPeople : IOrderedApplication
{
    /// <summary>Gets the list that holds now.</summary>
    public PeopleList List { get; internal set; } = PeopleList.Empty;

    /// <inheritdoc />
    public string Name => "people";

    /// <inheritdoc />
    public byte Version => 1;

    /// <inheritdoc />
    public bool LeavesOutEmptyState => true;

    /// <inheritdoc />
    /// <remarks>Nothing until there was a decision.</remarks>
    public void Snapshot(IBufferWriter<byte> destination)
    {
        if (List.Version == 0) return;
        BinaryPrimitives.WriteInt64LittleEndian(destination.GetSpan(sizeof(long)), List.Version);
        destination.Advance(sizeof(long));
        destination.Write(Encoding.UTF8.GetBytes(List.Text));
    }

    /// <inheritdoc />
    public void Restore(ReadOnlySpan<byte> state)
    {
        if (state.IsEmpty)
        {
            List = PeopleList.Empty;
            return;
        }

        if (state.Length < sizeof(long)) throw new FormatException("The domain's user list cannot be read.");
        var list = PeopleList.Parse("people", Encoding.UTF8.GetString(state[sizeof(long)..]), new())
            ?? throw new FormatException("This version cannot read the domain's user list.");
        List = list.WithVersion(BinaryPrimitives.ReadInt64LittleEndian(state));
    }
}
