using System.Runtime.InteropServices;

namespace Massif.Cli;

/// <summary>
/// Ctrl-C and SIGTERM ask a command to end. Further signals are ignored, because the command must first end its processes and remove
/// its files.
/// </summary>
internal sealed class StopSignals : IDisposable
{
    /// <summary>Time limit for a command to end after the first signal. After that the process ends in any case.</summary>
    private static readonly TimeSpan StopTime = TimeSpan.FromSeconds(30);

    private readonly CancellationTokenSource _stop = new();
    private readonly PosixSignalRegistration[] _registrations;

    /// <summary>Handles the signals until disposed.</summary>
    public StopSignals() => _registrations =
    [
        PosixSignalRegistration.Create(PosixSignal.SIGINT, OnSignal),
        PosixSignalRegistration.Create(PosixSignal.SIGTERM, OnSignal),
    ];

    /// <summary>Gets the token that is cancelled at the first signal.</summary>
    public CancellationToken Token => _stop.Token;

    /// <inheritdoc />
    public void Dispose()
    {
        foreach (var registration in _registrations) registration.Dispose();
    }

    private void OnSignal(PosixSignalContext context)
    {
        context.Cancel = true;
        if (_stop.IsCancellationRequested) return;
        new Thread(EndRegardless) { IsBackground = true, Name = "end regardless" }.Start();
        _stop.Cancel();
    }

    private static void EndRegardless()
    {
        Thread.Sleep(StopTime);
        Environment.Exit(ExitCodes.Failed);
    }
}
