using System.Buffers;
using Massif.Query;

namespace Massif.Cep;

/// <summary>The binary form of what a running case keeps of its process: everything but the conditions of the activities.</summary>
internal static class ProcessForm
{
    public static byte[] ToBytes(ProcessDefinition process)
    {
        var bytes = new ArrayBufferWriter<byte>();
        bytes.WriteTexts([.. process.Net.Start]);
        bytes.WriteTexts([.. process.Net.End]);
        bytes.WriteInt32(process.Net.Transitions.Count);
        foreach (var transition in process.Net.Transitions)
        {
            bytes.WriteText(transition.Activity);
            bytes.WriteTexts([.. transition.From]);
            bytes.WriteTexts([.. transition.To]);
        }

        bytes.WriteInt32(process.Goals.Count);
        foreach (var goal in process.Goals) Write(bytes, goal);
        bytes.WriteTexts([.. process.ActivityNames()]);
        bytes.WriteText(process.Person);
        bytes.WriteInt32(process.Horizon);
        bytes.WriteInt64(process.Grace.Ticks);
        bytes.WriteInt64(process.Expires.Ticks);
        bytes.WriteFlag(process.JoinsMidway);
        bytes.WriteFlag(process.ReportsDeviations);
        return bytes.WrittenSpan.ToArray();
    }

    public static ProcessDefinition Read(ReadOnlySpan<byte> bytes)
    {
        var reader = new BinaryFormReader(bytes);
        var (start, end) = (reader.ReadTexts(), reader.ReadTexts());
        var transitions = new NetTransition[reader.ReadCount(itemBytes: 12)];
        for (var i = 0; i < transitions.Length; i++)
            transitions[i] = new(reader.ReadText(), reader.ReadTexts(), reader.ReadTexts());
        var goals = new ProcessGoal[reader.ReadCount(itemBytes: 35)];
        for (var i = 0; i < goals.Length; i++) goals[i] = ReadGoal(ref reader);
        return new(new PetriNet(start, end, transitions))
        {
            Goals = goals,
            Activities = [.. reader.ReadTexts().Select(name => new ProcessActivity(name, ""))],
            Person = reader.ReadText(),
            Horizon = reader.ReadInt32(),
            Grace = new(reader.ReadInt64()),
            Expires = new(reader.ReadInt64()),
            JoinsMidway = reader.ReadFlag(),
            ReportsDeviations = reader.ReadFlag(),
        };
    }

    private static void Write(ArrayBufferWriter<byte> bytes, ProcessGoal goal)
    {
        bytes.WriteText(goal.Name);
        bytes.WriteByte((byte)goal.Kind);
        bytes.WriteText(goal.Activity);
        bytes.WriteText(goal.Other);
        bytes.WriteText(goal.Until);
        bytes.WriteByte((byte)goal.Count);
        bytes.WriteInt64(goal.Within.Ticks);
        bytes.WriteInt64(goal.Warn.Ticks);
        bytes.WriteByte((byte)goal.Severity.GetValueOrDefault());
    }

    private static ProcessGoal ReadGoal(ref BinaryFormReader reader) =>
        new(reader.ReadText(), (ProcessGoalKind)reader.ReadByte(), reader.ReadText(), reader.ReadText())
        {
            Until = reader.ReadText(),
            Count = reader.ReadByte(),
            Within = new(reader.ReadInt64()),
            Warn = new(reader.ReadInt64()),
            Severity = reader.ReadByte() is > 0 and var severity ? (AlarmSeverity)severity : null,
        };
}
