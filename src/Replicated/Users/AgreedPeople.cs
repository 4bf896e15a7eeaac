using System.Buffers;
using System.Buffers.Binary;
using System.Text;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Wire;

namespace Massif.Replicated.Users;

/// <summary>
/// The people of the domain and their roles, in the one order of all replicas. A console signs for people with its own key; whether one of
/// them may decide something is judged here, at the place of the decision in the order.
/// </summary>
/// <param name="outputs">Returns the outputs before the decision.</param>
public sealed class AgreedPeople(Func<OutputList> outputs) : IOrderedApplication
{
    /// <summary>Gets the list that holds now.</summary>
    public PeopleList List { get; private set; } = PeopleList.Empty;

    /// <inheritdoc />
    public string Name => "people";

    /// <inheritdoc />
    public byte Version => 1;

    /// <inheritdoc />
    public bool LeavesOutEmptyState => true;

    /// <inheritdoc />
    public void BeginCut(long time)
    {
    }

    /// <inheritdoc />
    public void Apply(in BatchHeader header, ReadOnlyMemory<byte> payload)
    {
    }

    /// <inheritdoc />
    public void EndCut()
    {
    }

    /// <summary>Returns why a decision would not count now; null if it would.</summary>
    public string? Refusal(SignedText decision)
    {
        ArgumentNullException.ThrowIfNull(decision);
        if ((List.Refusal(decision) ?? OutputRefusal(decision)) is { } refusal) return refusal;
        return decision.Kind == DecisionKind.People && decision.Time.ToUnixTimeSeconds() <= List.Version
            ? "the people were decided at the same time or later; sign it again"
            : null;
    }

    /// <summary>
    /// An output can send everything anywhere, or hide something from whoever watches. So below administrators, people only pause and
    /// resume it, and send refused records again.
    /// </summary>
    private string? OutputRefusal(SignedText decision)
    {
        if (decision.Kind != DecisionKind.Outputs || decision.PersonName is not { } name) return null;
        if (List.Find(name) is { Role: PersonRole.Administrator }) return null;
        return OutputList.Parse("outputs", decision.Text, new()) is { } next && outputs().IsSteeredTo(next)
            ? null
            : $"\"{name}\" may pause, resume and retry outputs, and change nothing else";
    }

    /// <inheritdoc />
    public bool Allows(SignedText decision, long time) =>
        Refusal(decision) is null && (decision.Kind != DecisionKind.People || !decision.IsAhead(time));

    /// <inheritdoc />
    public void Decide(SignedText decision, long time)
    {
        ArgumentNullException.ThrowIfNull(decision);
        if (decision.Kind != DecisionKind.People || PeopleList.Parse("people", decision.Text, new()) is not { } next) return;
        List = next.WithVersion(decision.Time.ToUnixTimeSeconds());
    }

    /// <inheritdoc />
    /// <remarks>Nothing until there was a decision.</remarks>
    public void Snapshot(IBufferWriter<byte> destination)
    {
        ArgumentNullException.ThrowIfNull(destination);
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

        if (state.Length < sizeof(long)) throw new FormatException("The people of the domain cannot be read.");
        var list = PeopleList.Parse("people", Encoding.UTF8.GetString(state[sizeof(long)..]), new())
            ?? throw new FormatException("This version cannot read the people of the domain.");
        List = list.WithVersion(BinaryPrimitives.ReadInt64LittleEndian(state));
    }
}
