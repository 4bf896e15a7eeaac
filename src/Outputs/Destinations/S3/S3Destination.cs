using Massif.Events;
using Microsoft.Extensions.Logging;

namespace Massif.Outputs.Destinations.S3;

/// <summary>Collects records in a spool, and uploads them as one object per day when they reach the size or age limit.</summary>
/// <remarks>
/// A record is acknowledged once it is in the spool, because the cores send only a small window beyond what is acknowledged. While an
/// upload fails, no records are accepted, so the backlog stays at the cores and the spool never exceeds the size limit.
/// </remarks>
internal sealed class S3Destination(S3DestinationOptions options, DestinationContext context) : ITimedDestination
{
    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan CloseTimeout = TimeSpan.FromSeconds(5);

    private static readonly Action<ILogger, string, string, Exception?> LogUploadFailed =
        LoggerMessage.Define<string, string>(LogLevel.Warning, default, "output {Output}: {Trouble}; the records stay in the spool");

    private static readonly Action<ILogger, string, long, Exception?> LogDiscarded = LoggerMessage.Define<string, long>(
        LogLevel.Warning, default, "output {Output}: discarded {Bytes} bytes of an incomplete entry at the end of the spool");

    private static readonly Action<ILogger, string, long, string, Exception?> LogDamaged = LoggerMessage.Define<string, long, string>(
        LogLevel.Error, default, "output {Output}: the spool is corrupt, and its last {Bytes} bytes are not uploaded; a copy is in {Path}");

    private readonly S3Bucket _bucket = new(options);
    private readonly S3Object _object = new(options, context.Output);
    private S3Spool? _spool; // Opened on first use, and again after an I/O error.
    private long _added; // Records since the counts were last taken.
    private bool _hasFailed;
    private string? _damagedCopy; // Reported until an operator removes the file.

    /// <inheritdoc />
    public TimeSpan? Pause => _hasFailed ? RetryPause : _spool is null ? TimeSpan.Zero : TimeLeft(_spool);

    /// <inheritdoc />
    public Task OpenAsync(ReadOnlyMemory<byte> mark, CancellationToken cancel) =>
        _bucket.ReadCredentialsAsync(cancel); // Missing credentials are reported at once, not when the first object is due.

    /// <inheritdoc />
    public async Task<WriteResult> WriteAsync(IReadOnlyList<OutputRecord> records, CancellationToken cancel)
    {
        var entries = SpoolEntry.Of(RecordBlock.Of(records), context.Time.GetUtcNow());
        if (IsTest(records))
        {
            using var content = new MemoryStream();
            await UploadAsync(entries, content, cancel);
            return WriteResult.Taken;
        }

        await WithSpoolAsync(async spool =>
        {
            foreach (var entry in entries)
            {
                if (IsFull(spool)) await FlushAsync(spool, cancel);
                var before = spool.Records;
                spool.Add(entry);
                _added += spool.Records - before;
            }

            spool.Sync();
        });
        return WriteResult.Taken;
    }

    /// <inheritdoc />
    public async Task<string?> ContinueAsync(CancellationToken cancel)
    {
        try
        {
            await WithSpoolAsync(spool => TimeLeft(spool) == TimeSpan.Zero ? FlushAsync(spool, cancel) : Task.CompletedTask);
            _hasFailed = false;
            return File.Exists(_damagedCopy) ? $"records of a corrupt spool were not uploaded; a copy is in {_damagedCopy}" : null;
        }
        catch (DestinationException failure)
        {
            if (!_hasFailed) LogUploadFailed(context.Logger, context.Output, EventText.Printable(failure.Message.TrimEnd('.')), null);
            _hasFailed = true;
            return failure.Message;
        }
    }

    /// <inheritdoc />
    /// <remarks>What has left the spool was uploaded, perhaps by an earlier instance as it closed.</remarks>
    public (long Delivered, long Queued) TakeCounts(long queuedBefore)
    {
        var taken = queuedBefore + _added;
        _added = 0;
        return _spool is null ? (0, taken) : (Math.Max(0, taken - _spool.Records), _spool.Records);
    }

    /// <summary>Tries briefly to upload what waits, because the output may have been paused or removed.</summary>
    public async ValueTask DisposeAsync()
    {
        using var limit = new CancellationTokenSource(CloseTimeout);
        try
        {
            if (_spool is { Bytes: > 0 } && context.MaySend()) await WithSpoolAsync(spool => FlushAsync(spool, limit.Token));
        }
        catch (Exception failure) when (failure is DestinationException || limit.IsCancellationRequested)
        {
            var cause = failure is DestinationException ? failure.Message.TrimEnd('.') : "the last upload timed out";
            LogUploadFailed(context.Logger, context.Output, EventText.Printable(cause), null);
        }
        finally
        {
            _spool?.Dispose();
            _spool = null;
        }
    }

    // "massif output test" must reach the store, and has no directory for a spool.
    private static bool IsTest(IReadOnlyList<OutputRecord> records) =>
        records is [{ Id: { Edge: null } id }] && id.ToString().StartsWith("test/", StringComparison.Ordinal);

    private bool IsFull(S3Spool spool) => spool.IsSealed || spool.Bytes >= options.ObjectMebibytes * 1024L * 1024;

    private TimeSpan? TimeLeft(S3Spool spool)
    {
        if (IsFull(spool)) return TimeSpan.Zero;
        if (context.Time.GetUtcNow() - spool.Since is not { } age) return null;
        return age < TimeSpan.Zero || age >= options.AgeMax ? TimeSpan.Zero : options.AgeMax - age; // The clock can be set back.
    }

    private async Task FlushAsync(S3Spool spool, CancellationToken cancel)
    {
        foreach (var entries in spool.Seal())
            await using (var content = spool.OpenScratch()) await UploadAsync(entries, content, cancel);
        spool.Complete();
    }

    private Task UploadAsync(IEnumerable<SpoolEntry> entries, Stream content, CancellationToken cancel) =>
        _object.Write(entries, content) is { } key ? _bucket.PutAsync(key, content, _object.ContentType, cancel) : Task.CompletedTask;

    private async Task WithSpoolAsync(Func<S3Spool, Task> work)
    {
        try
        {
            if (_spool is null)
            {
                _spool = new(context.Directory, context.Output, $"{options.Target} {options.Format.Name}");
                _damagedCopy = _spool.DamagedCopy ?? _damagedCopy;
                if (_spool.DamagedCopy is { } copy) LogDamaged(context.Logger, context.Output, _spool.DiscardedBytes, copy, null);
                else if (_spool.DiscardedBytes > 0) LogDiscarded(context.Logger, context.Output, _spool.DiscardedBytes, null);
            }

            await work(_spool);
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            _spool?.Dispose();
            _spool = null;
            throw new DestinationException($"the spool cannot be used: {failure.Message}", failure);
        }
    }
}
