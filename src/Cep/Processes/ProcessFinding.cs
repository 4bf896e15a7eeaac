using System.Buffers;
using System.Text.Json.Serialization;
using Massif.Query;

namespace Massif.Cep;

/// <summary>What a process found in a case.</summary>
public enum ProcessFindingKind : byte
{
    /// <summary>The model does not allow an activity.</summary>
    [JsonStringEnumMemberName("deviated")]
    Deviated,

    /// <summary>A goal is violated.</summary>
    [JsonStringEnumMemberName("violated")]
    Violated,

    /// <summary>Every way to end the case violates a goal.</summary>
    [JsonStringEnumMemberName("inevitable")]
    Inevitable,

    /// <summary>A violation is within the horizon.</summary>
    [JsonStringEnumMemberName("possible")]
    Possible,

    /// <summary>The deadline of a response is near.</summary>
    [JsonStringEnumMemberName("due_soon")]
    DueSoon,
}

/// <summary>The finding of a process alarm. Each is a separate alarm; revision 2 of a prediction says how it turned out.</summary>
/// <param name="Kind">What was found.</param>
/// <param name="Goal">The name of the goal; empty for a deviation.</param>
/// <param name="Steps">The fewest activities to the violation when it was predicted; 0 if that does not apply.</param>
/// <param name="IsWithdrawn">Whether the prediction no longer holds.</param>
/// <param name="CameTrue">Whether the predicted violation occurred. The violation has its own alarm.</param>
/// <param name="Activity">The latest activity of the case.</param>
public sealed record ProcessFinding(
    ProcessFindingKind Kind, string Goal, int Steps, bool IsWithdrawn, bool CameTrue = false, string Activity = "")
{
    private static readonly string[] Words = ["deviated", "violated", "inevitable", "possible", "due_soon"];

    /// <summary>Gets whether it is a prediction, whatever became of it.</summary>
    public bool IsPrediction => Kind >= ProcessFindingKind.Inevitable;

    /// <summary>Gets the kind as JSON and examples name it.</summary>
    public string Word => Words[(int)Kind];

    /// <summary>Returns the kind for a <see cref="Word"/>; null if there is none.</summary>
    public static ProcessFindingKind? KindOf(string word) => Array.IndexOf(Words, word) is >= 0 and var at ? (ProcessFindingKind)at : null;

    internal static ProcessFinding Read(ref BinaryFormReader reader)
    {
        var kind = (ProcessFindingKind)reader.ReadByte();
        if (!Enum.IsDefined(kind)) throw new FormatException("Unknown kind of process finding.");
        return new(kind, reader.ReadText(), reader.ReadInt32(), reader.ReadFlag(), reader.ReadFlag(), reader.ReadText());
    }

    internal void Write(IBufferWriter<byte> destination)
    {
        destination.WriteByte((byte)Kind);
        destination.WriteText(Goal);
        destination.WriteInt32(Steps);
        destination.WriteFlag(IsWithdrawn);
        destination.WriteFlag(CameTrue);
        destination.WriteText(Activity);
    }
}
