using System.Globalization;
using System.Runtime.CompilerServices;
using Massif.Events;

namespace Massif.Client;

/// <summary>Reads the feeds of all replicas, and returns what f + 1 of them send alike.</summary>
public sealed class Tail
{
    private readonly TailRequest _request;
    private readonly ClientOptions _options;
    private readonly ReplicaConnection[] _replicas;
    private readonly FeedQueries _queries;
    private readonly HashSet<TailEntry> _told = []; // While too few replicas answer, so that each trouble is told once.
    private FeedPlace? _reached; // Not the place of the merger, which can be ahead of what was returned.

    internal Tail(TailRequest request, ClientOptions options, ReplicaConnection[] replicas) =>
        (_request, _options, _replicas, _queries) = (request, options, replicas, new(options, replicas));

    /// <summary>Gets the cursor with which reading can go on behind the last entry; null if it has not begun.</summary>
    public string? Next => _reached?.ToString();

    private string ArchiveHint => !_options.ExpectsRenewals ? ""
        : $" in the journals, which renewals empty; see: massif {(_request.Kind == TailKind.Alarms ? "alarm ls" : "search")}";

    /// <summary>Runs until cancelled.</summary>
    public async IAsyncEnumerable<TailEntry> RunAsync([EnumeratorCancellation] CancellationToken cancel)
    {
        var news = new Queue<TailEntry>();
        var start = await FindStartAsync(news, cancel);
        while (start is null)
        {
            while (news.TryDequeue(out var one)) yield return one;
            await Task.Delay(_options.RetryPause, cancel);
            start = await FindStartAsync(news, cancel);
        }

        await using var feeds = new FeedMerger(_request, _options, _replicas, start.Value);
        _reached = start;
        while (news.TryDequeue(out var one)) yield return one;
        while (true)
        {
            var isItem = feeds.TryTake(out var item);
            while (feeds.News.TryDequeue(out var one)) yield return one;
            if (feeds.Gap is { } gap)
            {
                var events = await _queries.CountAsync(gap.From, gap.To, cancel);
                _reached = gap.To;
                yield return new(null, null, Describe(gap, events));
            }

            _reached = feeds.Place;
            if (!isItem && feeds.Gap is null) await feeds.WaitAsync(cancel);
            else if (isItem) yield return item.Text is { } json ? new(json, null, null) : new(null, null, DescribeSkipped(item.Place));
        }
    }

    /// <summary>Returns the place to begin at; null if too few replicas answer.</summary>
    private async Task<FeedPlace?> FindStartAsync(Queue<TailEntry> news, CancellationToken cancel)
    {
        if (_request.From == "beginning") return FeedPlace.Beginning;
        if (FeedPlace.TryParse(_request.From, out var place)) return place;
        var silent = new List<TailEntry>();
        var found = await _queries.FindAsync(_request.From, (replica, what) => silent.Add(new(null, replica, what)), cancel);
        if (found is null) silent.Where(_told.Add).ToList().ForEach(news.Enqueue); // Otherwise the reader of each replica tells it.
        else if (found.MayLack) news.Enqueue(new(null, null, $"gap: entries before {found.Place} are no longer retained{ArchiveHint}"));
        return found?.Place;
    }

    private string Describe(PassedGap gap, long? events)
    {
        var what = events switch
        {
            null => "entries",
            1 => "1 event",
            { } count => string.Create(CultureInfo.InvariantCulture, $"{count:N0} events"),
        };
        var subject = $"gap: {what} between {gap.From} and {gap.To} {(events is 1 ? "is" : "are")}";
        return gap.MayBeKept
            ? $"{subject} skipped because too few cores responded; when they recover, read again from {gap.From}"
            : $"{subject} no longer retained{ArchiveHint}";
    }

    private string DescribeSkipped(FeedPlace place) =>
        string.Create(CultureInfo.InvariantCulture, $"skipped an entry longer than {_options.LineBytesMax:N0} bytes before {place}");
}
