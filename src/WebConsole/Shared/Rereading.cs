using System.Diagnostics;

namespace Massif.WebConsole;

/// <summary>Paces a page that reads something costly again whenever it changes, so that a flood does not keep the cores busy.</summary>
internal sealed class Rereading
{
    private const int Rest = 4; // Times as long as the last read.
    private long _next;

    /// <summary>Reads, unless the last read is still running or has only just ended. The page asks again with its next news.</summary>
    public async Task TryAsync(Func<Task> read)
    {
        var begun = Stopwatch.GetTimestamp();
        if (begun < _next) return;
        _next = long.MaxValue;
        try
        {
            await read();
        }
        finally
        {
            var now = Stopwatch.GetTimestamp();
            _next = now + Math.Min(Rest * (now - begun), 10 * Stopwatch.Frequency);
        }
    }
}
