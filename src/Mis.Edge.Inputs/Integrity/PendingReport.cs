namespace Massif.Mis.Edge.Inputs.Integrity;

/// <summary>Messages that are saved before they are sent, so that each has the same mark and text if it is sent again.</summary>
/// <param name="Run">The random name of the run that made them. Numbers that outlast a run could repeat after a restore.</param>
/// <param name="FirstNumber">The number of the first one in that run.</param>
/// <param name="Time">When they were made, nanoseconds since 1970 UTC.</param>
/// <param name="Messages">Their texts.</param>
/// <param name="Changes">What the baseline takes when they are durable.</param>
internal sealed record PendingReport(
    string Run, long FirstNumber, long Time, IReadOnlyList<byte[]> Messages, IReadOnlyList<FileChange> Changes)
{
    public static PendingReport Read(BinaryReader reader) => new(
        reader.ReadString(),
        reader.ReadInt64(),
        reader.ReadInt64(),
        reader.ReadList(reader.ReadBlock),
        reader.ReadList(() => reader.ReadBoolean() ? new FileChange(reader.ReadEntry(), null) : new(null, reader.ReadEntry())));

    public void Write(BinaryWriter writer)
    {
        writer.Write(Run);
        writer.Write(FirstNumber);
        writer.Write(Time);
        writer.WriteList(Messages, writer.WriteBlock);
        writer.WriteList(Changes, change =>
        {
            writer.Write(change.New is null);
            writer.WriteEntry(change.Last);
        });
    }
}
