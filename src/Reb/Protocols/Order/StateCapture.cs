using System.Buffers;
using Massif.Reb.Protocol;

namespace Massif.Reb.Protocols.Order;

/// <summary>The state after one cut, in the form with which an epoch can begin.</summary>
/// <param name="Height">The number of the cut.</param>
/// <param name="Time">Its agreed time, in nanoseconds since 1970 UTC.</param>
/// <param name="Bytes">The state.</param>
public sealed record CapturedState(ulong Height, long Time, ReadOnlyMemory<byte> Bytes);

/// <summary>Takes the state after a chosen cut, so that busy replicas return equal bytes. It serves one request at a time.</summary>
/// <param name="write">Writes the state after a cut.</param>
public sealed class StateCapture(Action<AgreedOrder, IBufferWriter<byte>> write)
{
    private (ulong Height, Action<CapturedState> OnTaken)? _request;

    /// <summary>Replaces the request.</summary>
    public void Request(ulong height, Action<CapturedState> onTaken) => _request = (height, onTaken);

    /// <summary>Withdraws the request.</summary>
    public void Cancel() => _request = null;

    /// <summary>Serves the request if a cut that has just been applied is the chosen one, or a later one.</summary>
    public void OnCut(AgreedOrder state)
    {
        if (state.Height >= _request?.Height) Take(state);
    }

    /// <summary>Serves the request with the current state, which must be between two cuts.</summary>
    public void Take(AgreedOrder state)
    {
        if (_request is not var (_, onTaken)) return;
        _request = null;
        var bytes = new ArrayBufferWriter<byte>();
        write(state, bytes);
        onTaken(new(state.Height, state.Time, bytes.WrittenMemory));
    }
}
