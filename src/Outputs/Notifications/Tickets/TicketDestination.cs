using System.Text.Json;
using Massif.Cep;
using Massif.Outputs.Destinations.Http;
using Microsoft.Extensions.Logging;

namespace Massif.Outputs.Notifications.Tickets;

/// <summary>Keeps one ticket per incident. A record is acknowledged once it is in the book; each ticket retries on its own.</summary>
internal sealed partial class TicketDestination : ITimedDestination
{
    private const int RejectionsMax = 720; // A day at the longest backoff.

    private readonly TicketOptions _options;
    private readonly DestinationContext _context;
    private readonly HttpSender _http;
    private readonly TicketClient _client;
    private readonly TicketBook _book;
    private readonly TicketSync _sync;
    private TimeSpan _notBefore; // While the whole system is unavailable.
    private bool _isOpen;
    private long _delivered;

    public TicketDestination(TicketOptions options, DestinationContext context)
    {
        (_options, _context, _book) = (options, context, new(options, context));
        _http = new(options.Http, "Bearer", context.Time, context.Limit);
        _client = new(options, _http, _book);
        _sync = new(options, _client, _book, context);
    }

    public TimeSpan? Pause => _book.Waiting.Min(ticket => _sync.IsLimited(ticket) ? TimeSpan.MaxValue : ticket.Due) is { } due
        ? TimeSpan.FromTicks(Math.Clamp(Math.Max(due.Ticks, _notBefore.Ticks) - _book.Now.Ticks, 0, TimeSpan.TicksPerMinute))
        : null;

    public Task OpenAsync(ReadOnlyMemory<byte> mark, CancellationToken cancel)
    {
        try
        {
            if (_book.Load()) return Task.CompletedTask;
            if (_context.IsResumed) LogProblem(_context.Logger, _context.Output, "the state file is missing; any unsent work is lost");
        }
        catch (JsonException)
        {
            LogProblem(_context.Logger, _context.Output, "the state file is corrupt; tickets and comments that were waiting are lost");
        }

        if (_context.IsResumed) _book.AddLoss();
        _book.Save(); // Even if empty, so that a missing file means a loss.
        return Task.CompletedTask;
    }

    public Task<WriteResult> WriteAsync(IReadOnlyList<OutputRecord> records, CancellationToken cancel)
    {
        var refused = new List<RefusedRecord>();
        foreach (var (index, record) in records.Index())
            if (_book.Add(record) is { } reason) refused.Add(new(index, reason));
        _book.Save();
        return Task.FromResult(new WriteResult(refused, default) { Undecided = 0 });
    }

    /// <summary>Works on one ticket, so that a backlog does not keep a more severe alarm from arriving.</summary>
    public async Task<string?> ContinueAsync(CancellationToken cancel)
    {
        _book.State.Opened.RemoveAll(one => (_context.Time.GetUtcNow() - one.Time).Duration() >= TimeSpan.FromHours(1));
        var next = _book.Waiting.Where(ticket => ticket.Due <= _book.Now && _notBefore <= _book.Now && !_sync.IsLimited(ticket))
            .MaxBy(ticket => ticket.Failure.Attempts == 0
                ? (true, ticket.Severity, !ticket.IsOver, -ticket.Due)
                : (false, default, false, -ticket.Due));
        if (next is not null) await SyncAsync(next, cancel);
        if (_book.Waiting.Where(ticket => ticket.Failure.Attempts > 0).MaxBy(ticket => ticket.Due)?.Failure.Message is { } error)
            return $"tickets waiting: {_book.Waiting.Count()}, comments: {_book.Waiting.Sum(ticket => ticket.Comments.Count)}; {error}";
        return _book.Waiting.Count(_sync.IsLimited) is > 0 and var count ? $"per_hour is reached; tickets waiting: {count}" : null;
    }

    public (long Delivered, long Queued) TakeCounts(long queuedBefore) =>
        (Interlocked.Exchange(ref _delivered, 0), _book.Waiting.Count(ticket => ticket.HasUnsent));

    public void MoveRejected(Action<IReadOnlyList<OutputRecord>, IReadOnlyList<RefusedRecord>> store)
    {
        if (_book.State.Rejected is not [_, ..] rejected) return;
        LogProblem(_context.Logger, _context.Output, $"rejected ticket updates: {rejected.Count}; see: massif check");
        store([.. rejected.Select(_book.RecordOf)], [.. rejected.Select((one, index) => new RefusedRecord(index, one.Reason))]);
        rejected.Clear();
        try
        {
            _book.Save();
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            LogProblem(_context.Logger, _context.Output, failure.Message); // At worst, a restart lists them twice.
        }
    }

    /// <summary>Tries every request on a test ticket, and returns its name.</summary>
    public async Task<string> TestAsync(CancellationToken cancel)
    {
        _http.Open();
        var values = _options.ValuesOf($"{Guid.NewGuid():N}", AlarmSeverity.Low, "TEST, no action required");
        await _client.FindAsync(values, cancel);
        await _client.ConfirmAccessAsync(values, cancel);
        var key = await _client.CreateAsync(values, "This ticket was opened with: massif output test", cancel);
        await _client.CommentAsync(key, values, TicketComment.Of("This is a test comment.", "test"), cancel);
        string[] steps = ["update", "close", "reopen", "close"];
        foreach (var step in steps) await _client.RunAsync(step, key, values, cancel);
        return key.Name;
    }

    public ValueTask DisposeAsync()
    {
        _http.Dispose();
        return default;
    }

    private async Task SyncAsync(Ticket ticket, CancellationToken cancel)
    {
        try
        {
            if (!_isOpen) _http.Open();
            _isOpen = true;
            var hadUnsent = ticket.HasUnsent;
            ticket.Due = await _sync.RunAsync(ticket, cancel);
            if (hadUnsent && ticket is { Key: not null, HasUnsent: false }) _delivered++;
            if (ticket.Key is not null || ticket.Due is null) ticket.Failure = default;
            _book.Save();
        }
        catch (Exception failure) when (!cancel.IsCancellationRequested)
        {
            OnFailure(ticket, failure as DestinationException ?? new(failure.Message, failure));
        }
    }

    private void OnFailure(Ticket ticket, DestinationException failure)
    {
        _isOpen = false; // The secrets are read again.
        var (message, (_, attempts, rejections)) = ($"incident {ticket.Incident[..12]}: {failure.Message.TrimEnd('.')}", ticket.Failure);
        if (attempts == 0) LogProblem(_context.Logger, _context.Output, $"{WriterLog.CauseOf(failure)}; retrying");
        var backoff = TimeSpan.FromSeconds(Math.Min(5 << Math.Min(attempts, 5), 120));
        if (failure is { IsUnavailable: true, Status: not 404 } or { RetryAfter.Ticks: > 0 })
            _notBefore = _book.Now + (failure.RetryAfter > TimeSpan.Zero ? failure.RetryAfter : TimeSpan.FromSeconds(5));
        else if (failure.Status is >= 400 and < 500 && ticket.Key is not null) rejections++;
        (ticket.Due, ticket.Failure) = (_book.Now + backoff, (message, attempts + 1, rejections));
        if (rejections < RejectionsMax) return;
        foreach (var comment in ticket.Comments.DefaultIfEmpty(TicketComment.None)) _book.Reject(ticket.Incident, comment, message);
        (ticket.Due, ticket.Failure, ticket.Comments) = (null, default, []);
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "output {Output}: {Reason}")]
    private static partial void LogProblem(ILogger logger, string output, string reason);
}
