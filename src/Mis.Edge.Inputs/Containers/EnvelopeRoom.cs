using Massif.Mis.Edge.Inputs.Positions;

namespace Massif.Mis.Edge.Inputs.Containers;

/// <summary>Limits how many lines of all containers can exceed the message limit at once, because they are envelopes.</summary>
internal sealed class EnvelopeRoom
{
    /// <summary>Most memory in bytes: for each line, its buffer, its copy and its records.</summary>
    public const long MemoryBytes = LinesMax * 5L * LongEnvelopes.BytesMax;

    private const int LinesMax = 8;

    private int _taken;

    /// <summary>Takes the room for one line, unless there is none. Thread-safe.</summary>
    public bool TryTake()
    {
        if (Interlocked.Increment(ref _taken) <= LinesMax) return true;
        Return(1);
        return false;
    }

    /// <summary>Returns the room of some lines. Thread-safe.</summary>
    public void Return(int lines) => Interlocked.Add(ref _taken, -lines);
}
