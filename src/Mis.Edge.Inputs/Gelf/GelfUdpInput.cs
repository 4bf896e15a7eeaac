namespace Massif.Mis.Edge.Inputs.Gelf;

/// <summary>A listener for GELF over UDP.</summary>
/// <param name="socket">Receives the datagrams.</param>
/// <param name="messages">Makes messages of them.</param>
internal sealed class GelfUdpInput(IInput socket, GelfDatagrams messages) : IInput
{
    public long Lost => socket.Lost + messages.Incomplete;

    public IReadOnlyList<RefusedSenders> Refused => socket.Refused;

    public IReadOnlyList<InputCounter> Counters =>
    [
        .. socket.Counters,
        new("massif_listener_datagrams_dropped_total", messages.Incomplete, "incomplete_message"),
    ];

    public void Open() => socket.Open();

    public Task RunAsync(CancellationToken cancel) => socket.RunAsync(cancel);

    public void Dispose() => socket.Dispose();
}
