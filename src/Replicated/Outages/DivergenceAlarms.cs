using System.Buffers;
using System.Buffers.Binary;
using Massif.Cep;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;

namespace Massif.Replicated.Outages;

/// <summary>Raises an alarm when f + 1 cores state that the state of a core has diverged (T20).</summary>
/// <param name="domain">The domain description.</param>
/// <param name="alarms">Receives the alarms, like those of rules.</param>
public sealed class DivergenceAlarms(DomainDescription domain, ICorrelationOutput alarms) : IOrderedApplication
{
    private const int EntryLength = sizeof(ushort) + sizeof(long);

    private readonly SortedDictionary<ushort, long> _lastAlarms = [];

    /// <inheritdoc />
    public string Name => "divergence";

    /// <inheritdoc />
    public byte Version => 1;

    /// <inheritdoc />
    public bool LeavesOutEmptyState => true;

    /// <summary>Returns the agreed time of the last alarm about a node; 0 for none.</summary>
    public long LastAlarmOf(ushort node) => _lastAlarms.GetValueOrDefault(node);

    /// <inheritdoc />
    public void Confirm(in CoreStatement statement, long time)
    {
        var node = (ushort)statement.Subject;
        if (node >= domain.Nodes.Count || statement != DivergenceStatement.About(node, LastAlarmOf(node))) return;
        _lastAlarms[node] = time;
        alarms.OnAlarm(Alarm.Of(BuiltInRule.CoreDiverged, domain.Nodes[node].Id, time));
    }

    /// <inheritdoc />
    public void Snapshot(IBufferWriter<byte> destination)
    {
        foreach (var (node, time) in _lastAlarms)
        {
            var entry = destination.GetSpan(EntryLength);
            BinaryPrimitives.WriteUInt16LittleEndian(entry, node);
            BinaryPrimitives.WriteInt64LittleEndian(entry[sizeof(ushort)..], time);
            destination.Advance(EntryLength);
        }
    }

    /// <inheritdoc />
    public void Restore(ReadOnlySpan<byte> state)
    {
        if (state.Length % EntryLength != 0) throw new FormatException("The state of divergence alarms is truncated.");
        _lastAlarms.Clear();
        for (; !state.IsEmpty; state = state[EntryLength..])
            _lastAlarms[BinaryPrimitives.ReadUInt16LittleEndian(state)] = BinaryPrimitives.ReadInt64LittleEndian(state[sizeof(ushort)..]);
    }
}
