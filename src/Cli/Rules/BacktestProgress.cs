using System.Diagnostics;
using System.Globalization;

namespace Massif.Cli;

/// <summary>Says how far a backtest is, if it takes longer than two seconds. On a terminal the line is written again.</summary>
/// <param name="error">Standard error.</param>
internal sealed class BacktestProgress(TextWriter error)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);
    private readonly bool _isTerminal = ReferenceEquals(error, Console.Error) && !Console.IsErrorRedirected;
    private readonly Stopwatch _watch = Stopwatch.StartNew();
    private TimeSpan _next = Timeout;
    private int _width;

    /// <summary>Says it if it is time.</summary>
    /// <param name="part">How much was read, from 0 to 1; null if that is not known.</param>
    /// <param name="events">How many events.</param>
    /// <param name="alarms">How many alarms.</param>
    public void Tell(double? part, long events, int alarms)
    {
        if (_watch.Elapsed < _next) return;
        _next = _watch.Elapsed + (_isTerminal ? TimeSpan.FromMilliseconds(500) : TimeSpan.FromSeconds(10));
        var read = part is null ? "" : string.Create(CultureInfo.InvariantCulture, $"{100 * part:0}% read: ");
        var text = string.Create(CultureInfo.InvariantCulture, $"{read}{events:N0} events, {alarms:N0} alarms");
        if (!_isTerminal)
        {
            error.WriteLine(text);
            return;
        }

        error.Write($"\r{text.PadRight(_width)}");
        _width = text.Length;
    }

    /// <summary>Removes the line.</summary>
    public void End()
    {
        if (_width > 0) error.Write($"\r{new string(' ', _width)}\r");
    }
}
