using System.Threading.Channels;
using Massif.Contracts;
using Massif.Events;

namespace Massif.Client;

/// <summary>Follows the feed of one replica, and connects again after an interruption.</summary>
/// <remarks>
/// A few pieces of the feed wait here until the vote takes them. While there is no room, the rest waits at the replica.
/// </remarks>
/// <param name="replica">The connection.</param>
/// <param name="options">Time limits.</param>
/// <param name="query">What to ask for, without the place.</param>
/// <param name="reached">Returns the place up to which everything is decided.</param>
/// <param name="arrived">Called when there is something new here.</param>
internal sealed class ReplicaFeed(
    ReplicaConnection replica, ClientOptions options, FollowRequest query, Func<FeedPlace> reached, Action arrived)
{
    private const int PieceCharsMax = 64 * 1024; // Exceeded by at most one item.
    private const int PiecesWaiting = 4;

    private readonly Channel<List<FeedMessage>> _pieces = Channel.CreateBounded<List<FeedMessage>>(PiecesWaiting);
    private List<FeedMessage> _piece = [];
    private int _taken;
    private FeedPlace _last;
    private bool _outageTold;
    private bool _wasSlow; // Whether the replica had to wait for this client on the present connection.
    private string? _news;

    /// <summary>Gets the id of the replica.</summary>
    public string Id => replica.Address.Id;

    /// <summary>Gets or sets the callback for a connection that was established.</summary>
    public Action<string>? Connected { get; init; }

    /// <summary>Returns the last change of its state, once; null if there is none.</summary>
    public string? TakeNews() => Interlocked.Exchange(ref _news, null);

    /// <summary>Takes the next message, if there is one.</summary>
    public bool TryRead(out FeedMessage message)
    {
        while (_taken == _piece.Count)
        {
            message = default;
            if (!_pieces.Reader.TryRead(out var next)) return false;
            (_piece, _taken) = (next, 0);
        }

        message = _piece[_taken++];
        return true;
    }

    /// <summary>Runs until cancelled.</summary>
    public async Task RunAsync(CancellationToken cancel)
    {
        try
        {
            while (true)
            {
                var error = await FollowOnceAsync(cancel);
                // A replica closes the stream of a client that reads nothing for some time, for example because its output is paused.
                if (!_outageTold && !_wasSlow) Tell(error);
                _wasSlow = false;
                await Task.Delay(options.RetryPause, cancel);
            }
        }
        catch (OperationCanceledException)
        {
            // The tail ends.
        }
    }

    private async Task<string> FollowOnceAsync(CancellationToken cancel)
    {
        try
        {
            // What was decided while it was away is not needed from it.
            var from = reached() is var place && place > _last ? place : _last;
            var opening = replica.OpenStreamAsync(FeedApi.Follow.PathFor(query with { From = from.ToString() }), cancel);
            await TellWhenSlowAsync(opening, cancel);
            using var response = await opening;
            using var body = await response.Content.ReadAsStreamAsync(cancel);
            Connected?.Invoke(Id);
            if (_outageTold) Tell("reconnected");
            _outageTold = false;
            await ReadAsync(body, from, cancel);
            return "silent: closed the stream";
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            return $"silent: no response within {options.LongestTimeout.TotalSeconds} s";
        }
        catch (Exception exception) when (exception is HttpRequestException or IOException)
        {
            return $"silent: {replica.ErrorOf(exception)}";
        }
    }

    private async Task ReadAsync(Stream body, FeedPlace from, CancellationToken cancel)
    {
        var (piece, chars) = (new List<FeedMessage> { new(FeedMessageKind.Begin, from) }, 0);
        await using var messages =
            SseReader.ReadAsync(body, options.LineBytesMax, options.StreamTimeout, cancel).GetAsyncEnumerator(cancel);
        while (true)
        {
            var next = messages.MoveNextAsync();
            if (piece.Count > 0 && (!next.IsCompletedSuccessfully || chars >= PieceCharsMax)) // Also when the connection has just broken.
            {
                try
                {
                    await HandOverAsync(piece, cancel);
                }
                catch
                {
                    // An enumerator may not be disposed while it reads.
                    await ((Task)next.AsTask()).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                    throw;
                }

                (piece, chars) = ([], 0);
            }

            if (!await next) return;
            var message = Read(messages.Current);
            piece.Add(message);
            chars += message.Text?.Length ?? 0;
        }
    }

    private async Task HandOverAsync(List<FeedMessage> piece, CancellationToken cancel)
    {
        if (!_pieces.Writer.TryWrite(piece))
        {
            _wasSlow = true;
            await _pieces.Writer.WriteAsync(piece, cancel);
        }

        _last = piece[^1].Place; // Only now: if the connection breaks before, the replica has to send the piece again.
        arrived();
    }

    private static FeedMessage Read(in SseMessage message)
    {
        if (!FeedPlace.TryParse(message.Id, out var place)) throw new IOException("invalid feed message");
        if (message.Kind != "gap") return new(message.Kind.Length > 0 ? FeedMessageKind.Item : FeedMessageKind.Place, place, message.Data);
        var gap = ApiJson.TryRead<FeedGap>(System.Text.Encoding.UTF8.GetBytes(message.Data ?? ""));
        if (FeedPlace.TryParse(gap?.From, out var from)) return new(FeedMessageKind.Gap, place, null, from);
        throw new IOException("invalid gap message");
    }

    // The attempt continues. If it were restarted every two seconds, it might never succeed on a busy machine.
    private async Task TellWhenSlowAsync(Task opening, CancellationToken cancel)
    {
        if (_outageTold) return;
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var slow = await Task.WhenAny(opening, Task.Delay(options.Timeout, end.Token)) != opening && !cancel.IsCancellationRequested;
        await end.CancelAsync();
        if (slow) Tell($"silent: no response within {options.Timeout.TotalSeconds} s; still waiting");
    }

    private void Tell(string news)
    {
        _outageTold = true;
        Interlocked.Exchange(ref _news, news);
        arrived();
    }
}
