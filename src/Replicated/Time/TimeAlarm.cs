using System.Buffers;
using System.Buffers.Binary;
using Massif.Cep;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;

namespace Massif.Replicated.Time;

/// <summary>Raises an alarm when f + 1 cores state that agreed time has left their clocks, at most once a day (T18).</summary>
public sealed class TimeAlarm(string domain, ICorrelationOutput alarms) : IOrderedApplication
{
    private const long Day = 86_400_000_000_000;

    private long _raised; // The agreed time of the last alarm; 0 if there was none since the last reset.

    /// <inheritdoc />
    public string Name => "time";

    /// <inheritdoc />
    public byte Version => 1;

    /// <inheritdoc />
    public bool LeavesOutEmptyState => true;

    /// <inheritdoc />
    public bool IsStoredWhenEmpty => false;

    /// <summary>Returns the statement that raises the next alarm; null if it is too early for one at an agreed time.</summary>
    public CoreStatement? StatementAt(long time) => time < _raised + Day ? null : new(StatementKind.WrongTime, (ulong)_raised, default);

    /// <inheritdoc />
    public void Confirm(in CoreStatement statement, long time)
    {
        if (statement != StatementAt(time)) return;
        _raised = time;
        alarms.OnAlarm(Alarm.Of(BuiltInRule.WrongTime, domain, time));
    }

    /// <inheritdoc />
    public void ResetTime(TimeReset reset) => _raised = 0;

    /// <inheritdoc />
    public void Snapshot(IBufferWriter<byte> destination)
    {
        if (_raised == 0) return;
        BinaryPrimitives.WriteInt64LittleEndian(destination.GetSpan(sizeof(long)), _raised);
        destination.Advance(sizeof(long));
    }

    /// <inheritdoc />
    public void Restore(ReadOnlySpan<byte> state) => _raised = state.IsEmpty ? 0 : BinaryPrimitives.ReadInt64LittleEndian(state);
}
