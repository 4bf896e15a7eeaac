using System.Buffers;
using System.Runtime.InteropServices;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Reb.Tests.Kernel;

/// <summary>Counts batches and notes agreed divergences. A test can falsify the count.</summary>
internal sealed class DivergingApplication : IOrderedApplication
{
    private long[] _state = new long[9]; // The time of the last alarm and the number of alarms for four cores, then the count.

    public string Name => "diverging";

    public byte Version => 1;

    public ref long Count => ref _state[8];

    public long[] Alarms => _state[4..8];

    public long LastAlarmOf(ushort node) => _state[node];

    public void Apply(in BatchHeader header, ReadOnlyMemory<byte> payload) => Count++;

    public void Confirm(in CoreStatement statement, long time)
    {
        var node = (ushort)statement.Subject;
        if (node >= 4 || statement != DivergenceStatement.About(node, _state[node])) return;
        _state[node] = time;
        _state[4 + node]++;
    }

    public void Snapshot(IBufferWriter<byte> destination) => destination.Write(MemoryMarshal.AsBytes(_state.AsSpan()));

    public void Restore(ReadOnlySpan<byte> state) => _state = MemoryMarshal.Cast<byte, long>(state).ToArray();
}
