using System.Diagnostics;
using Massif.Events;

namespace Massif.Client;

/// <summary>A part of the feed that f + 1 replicas have not confirmed.</summary>
/// <param name="From">The place at which it begins.</param>
/// <param name="To">The place behind it.</param>
/// <param name="MayBeKept">Whether replicas that did not answer could still confirm some of it.</param>
internal readonly record struct PassedGap(FeedPlace From, FeedPlace To, bool MayBeKept);

/// <summary>Follows all replicas with one connection to each, and merges their feeds into one.</summary>
internal sealed class FeedMerger : IAsyncDisposable
{
    private readonly ClientOptions _options;
    private readonly FeedVote _vote;
    private readonly ReplicaFeed[] _feeds;
    private readonly Task[] _reading;
    private readonly SemaphoreSlim _arrived = new(0);
    private readonly CancellationTokenSource _stop = new();
    private readonly HashSet<int> _liars = [];
    private readonly Lock _gate = new();
    private FeedPlace _place;
    private PassedGap? _gap;
    private long? _blockedSince;
    private TimeSpan _timeout = Timeout.InfiniteTimeSpan;

    /// <summary>Begins to read.</summary>
    public FeedMerger(TailRequest request, ClientOptions options, ReplicaConnection[] replicas, FeedPlace start)
    {
        (_options, _place, _vote) = (options, start, new(replicas.Length, options.OneCorrect, start));
        _feeds =
        [
            .. replicas.Select(replica => new ReplicaFeed(replica, options, request.ToQuery(), () => Place, OnArrived)
            {
                Connected = request.Connected,
            }),
        ];
        _reading = [.. _feeds.Select(feed => feed.RunAsync(_stop.Token))];
    }

    /// <summary>Gets the place up to which everything was returned. Thread-safe.</summary>
    public FeedPlace Place
    {
        get
        {
            lock (_gate) return _place;
        }

        private set
        {
            lock (_gate) _place = value;
        }
    }

    /// <summary>Gets what changed in the state of replicas; the caller removes it.</summary>
    public Queue<TailEntry> News { get; } = new();

    /// <summary>Gets the gap before the item that was taken last; null if there is none.</summary>
    public PassedGap? Gap { get; private set; }

    /// <summary>Takes the next item if f + 1 replicas have sent it alike. Also returns false when a gap has ended.</summary>
    public bool TryTake(out FeedMessage item)
    {
        Gap = null;
        while (true)
        {
            var hasNew = TakeMessages();
            var isItem = _vote.TryTakeItem(out item);
            var hasPassed = !isItem && _vote.TryPass();
            if (isItem || hasPassed)
            {
                (Gap, _gap, _blockedSince, Place) = (_gap, null, null, _vote.Place);
                if (isItem || Gap is not null) return isItem;
            }
            else if (!hasNew && !TryPassGap())
            {
                return false;
            }
        }
    }

    /// <summary>Waits until there may be another item.</summary>
    public Task WaitAsync(CancellationToken cancel) => _arrived.WaitAsync(_timeout, cancel);

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await Task.WhenAll(_reading);
        _stop.Dispose();
        _arrived.Dispose();
    }

    private bool TakeMessages()
    {
        var hasNew = false;
        for (var i = 0; i < _feeds.Length; i++)
        {
            if (_feeds[i].TakeNews() is { } news) News.Enqueue(new(null, _feeds[i].Id, news));
            while (_vote.Needs(i) && _feeds[i].TryRead(out var message))
            {
                _vote.Take(i, message);
                hasNew = true;
            }
        }

        while (_vote.Faults.TryDequeue(out var fault))
            if (_liars.Add(fault.Replica)) News.Enqueue(new(null, _feeds[fault.Replica].Id, $"differs: {fault.What}"));
        return hasNew;
    }

    /// <summary>
    /// Moves on behind what f + 1 replicas do not have any more. Others may still have it, so they are waited for, once in a gap.
    /// </summary>
    private bool TryPassGap()
    {
        _timeout = Timeout.InfiniteTimeSpan;
        if (_vote.GapEnd() is not { } end) return false;
        _blockedSince ??= Stopwatch.GetTimestamp();
        var left = _options.LongestTimeout - Stopwatch.GetElapsedTime(_blockedSince.Value);
        if (left > TimeSpan.Zero && Enumerable.Range(0, _feeds.Length).Any(i => _vote.MayHave(i, end)))
        {
            _timeout = left;
            return false;
        }

        _gap = new(_gap?.From ?? _vote.Place, end, _gap?.MayBeKept == true || _vote.MayBeKept(end));
        _vote.PassGap(end);
        return true;
    }

    private void OnArrived()
    {
        if (_arrived.CurrentCount == 0) _arrived.Release();
    }
}
