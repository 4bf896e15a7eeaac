using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Text.Json;
using Massif.Client;

namespace Massif.Integration.Tests.Upgrade;

/// <summary>Sends numbered lines to one edge at a time, follows the feed, and measures the pauses in it.</summary>
internal sealed class SteadyLoad(VotingClient client) : IAsyncDisposable
{
    public const string Marker = "rolling";
    private const int LinesPerBurst = 20;
    private static readonly TimeSpan BurstInterval = TimeSpan.FromMilliseconds(100);

    private readonly CancellationTokenSource _stop = new();
    private readonly List<int> _received = [];
    private Task _sender = Task.CompletedTask;
    private Task? _reader;
    private volatile bool _isSending;
    private int _sent;
    private long _lastArrival;
    private TimeSpan _longestPause;

    public int Sent => Volatile.Read(ref _sent);

    public IReadOnlyList<int> Received
    {
        get
        {
            lock (_received) return [.. _received];
        }
    }

    /// <summary>Closes the current connection once its edge has read everything, and continues at another listener.</summary>
    public async Task SendToAsync(IPEndPoint listener)
    {
        if (!_isSending) _lastArrival = 0; // The time without load is not a pause.
        await StopSendingAsync();
        _isSending = true;
        _sender = Senders.SendAsync(listener, Lines());
        _reader ??= Task.Run(ReadAsync);
    }

    public Task StopSendingAsync()
    {
        _isSending = false;
        return _sender;
    }

    /// <summary>Waits until the feed has as many lines as were sent so far. Returns the longest pause since the previous call.</summary>
    public async Task<TimeSpan> CatchUpAsync()
    {
        var sent = Sent;
        await Wait.UntilAsync(() => _reader!.IsCompleted || Received.Count >= sent);
        if (_reader!.IsCompleted) await _reader;
        lock (_received)
        {
            var pause = _longestPause;
            _longestPause = TimeSpan.Zero;
            return pause;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await Task.WhenAll(StopSendingAsync(), _reader ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
    }

    private IEnumerable<string> Lines()
    {
        while (_isSending)
        {
            var number = Interlocked.Increment(ref _sent);
            // Each burst fills the sender's 16 KiB buffer, so that the buffer adds no pause.
            yield return $"<13>1 - web-1 load - - - {new string('x', 800)} {Marker} {number}";
            if (number % LinesPerBurst == 0) RealTime.PassAsync(BurstInterval, because: "the pace of the load").Wait();
        }
    }

    private async Task ReadAsync()
    {
        await foreach (var entry in client.OpenTail(new(TailKind.Events) { From = "beginning" }).RunAsync(_stop.Token))
        {
            if (entry.Json is null) continue;
            using var item = JsonDocument.Parse(entry.Json);
            if (!item.RootElement.TryGetProperty("message", out var message)) continue;
            if (message.GetString()!.Split($"{Marker} ") is not [_, var number]) continue;
            lock (_received)
            {
                if (_lastArrival > 0 && Stopwatch.GetElapsedTime(_lastArrival) is var pause && pause > _longestPause)
                    _longestPause = pause;
                _lastArrival = Stopwatch.GetTimestamp();
                _received.Add(int.Parse(number, CultureInfo.InvariantCulture));
            }
        }
    }
}
