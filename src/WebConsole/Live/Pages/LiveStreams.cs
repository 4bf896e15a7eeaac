using System.Collections.Concurrent;
using Massif.Client;
using Massif.WebConsole.Access;

namespace Massif.WebConsole.Live.Pages;

/// <summary>The live streams of all browsers, one for each condition.</summary>
internal sealed class LiveStreams(VotingClient client) : IAsyncDisposable
{
    /// <summary>The most different conditions. A replica gives one certificate four streams; one is left for <c>massif tail</c>.</summary>
    public const int Most = 3;

    private readonly Dictionary<string, LiveStream> _open = [];
    private readonly ConcurrentDictionary<Task, bool> _closing = [];
    private readonly Lock _gate = new();

    /// <summary>Returns the stream of what a visitor may see for a condition; null if there are too many others.</summary>
    public LiveStream? Open(UserClient user, string condition)
    {
        var where = user.Narrow(condition) ?? "";
        lock (_gate)
        {
            if (!_open.TryGetValue(where, out var stream))
            {
                if (_open.Count == Most) return null;
                _open.Add(where, stream = new(client, where));
            }

            stream.Readers++;
            return stream;
        }
    }

    /// <summary>Ends a stream when its last reader has gone. The reader does not wait until its connections are closed.</summary>
    public void Close(LiveStream stream)
    {
        lock (_gate)
        {
            if (--stream.Readers > 0) return;
            _open.Remove(stream.Where);
        }

        var closing = stream.DisposeAsync().AsTask();
        _closing.TryAdd(closing, true);
        _ = closing.ContinueWith(done => _closing.TryRemove(done, out _), TaskScheduler.Default);
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        foreach (var stream in _open.Values) await stream.DisposeAsync();
        await Task.WhenAll(_closing.Keys);
    }
}
