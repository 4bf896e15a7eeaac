using System.Threading.Channels;
using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Wire;
using Massif.Storage;
using Microsoft.Extensions.Logging;

namespace Massif.Outputs.Gateway;

/// <summary>Writes one output: formats its items and passes them to the delivery in blocks.</summary>
internal sealed class OutputWriter : IAsyncDisposable
{
    private const int BytesMax = 8 * 1024 * 1024; // Of one block.

    // The host limits how many items wait.
    private readonly Channel<WriterItem> _items = Channel.CreateUnbounded<WriterItem>(new() { SingleReader = true });
    private readonly CancellationTokenSource _stop = new();
    private readonly TenantOutput _definition;
    private readonly RecordMaker[] _makers; // One formats a block while the other one's block is written.
    private readonly TimeSorter? _sorter;
    private readonly List<SortedEvent> _leaving = [];
    private readonly DestinationLink _link;
    private readonly Delivery _delivery;
    private readonly TimeProvider _time;
    private readonly ExpiryClockFile _expiry;
    private readonly ILogger _logger;
    private readonly Func<OutputProgress?, string, ValueTask> _report;
    private readonly Task _run;
    private (ulong From, ulong To) _late; // Positions that waited too long and have no record yet; 0 if there are none.

    /// <summary>Begins to write.</summary>
    /// <param name="after">Ends when an earlier writer of the same output has ended.</param>
    /// <param name="domain">The domain.</param>
    /// <param name="definition">The output.</param>
    /// <param name="settings">Its destination and format.</param>
    /// <param name="progress">Where it continues.</param>
    /// <param name="directory">The directory for refused records, and for files of the destination.</param>
    /// <param name="time">The clock.</param>
    /// <param name="expiry">The clock by which items have waited too long.</param>
    /// <param name="logger">The log of the gateway.</param>
    /// <param name="report">Takes the progress and a trouble.</param>
    /// <param name="maySend">See <see cref="DestinationContext.MaySend"/>; null for always.</param>
    public OutputWriter(
        Task after,
        DomainDescription domain,
        TenantOutput definition,
        (DestinationOptions Options, IOutputFormat Format) settings,
        OutputProgress progress,
        string directory,
        TimeProvider time,
        ExpiryClockFile expiry,
        ILogger logger,
        Func<OutputProgress?, string, ValueTask> report,
        Func<bool>? maySend = null)
    {
        (_definition, _time, _expiry, _logger, _report) = (definition, time, expiry, logger, report);
        _makers = [new(domain, settings.Format), new(domain, settings.Format)];
        _sorter = TimeSorter.For(definition, progress);
        var context = new DestinationContext(definition.Name, definition.Tenant, directory, time, logger)
        {
            IsResumed = progress.Through > progress.Start,
            HasRecords = progress.Records > 0 || !progress.Mark.IsEmpty,
            MaySend = maySend ?? (static () => true),
            Limit = definition.Tenant is { IsDefault: false } tenant && SharedGatewayRules.Apply(tenant, domain.Find(definition.Gateway)!)
                ? new(tenant.OutputNetworks)
                : null,
        };
        _link = new(settings.Options, context, progress.Mark, error => report(null, error), _stop.Token);
        _delivery = new(_link, context, progress, report, _stop.Token);
        _ = Cutoff(); // The clock is read before it can step.
        _run = Task.Run(() => RunAsync(after, directory));
    }

    /// <summary>Continues with the nodes of the next epoch. Earlier items stay valid, because positions never change.</summary>
    public void ChangeDomain(DomainDescription next)
    {
        foreach (var maker in _makers) maker.Domain = next;
    }

    /// <summary>Hands on the next item.</summary>
    public void Write(in WriterItem item) => _items.Writer.TryWrite(item);

    /// <summary>Ends the writer. It never fails, because the next writer of the output waits for it.</summary>
    public async ValueTask DisposeAsync()
    {
        await WithoutFailureAsync(() => new(_stop.CancelAsync()));
        await _run;
        await _link.CloseAsync();
        _delivery.End();
        _stop.Dispose();
    }

    private async Task RunAsync(Task after, string directory)
    {
        var writing = Task.CompletedTask;
        try
        {
            try
            {
                await after;
                if (!_definition.Tenant.IsDefault) await _link.RetryAsync(() => { Directory.CreateDirectory(directory); });
                await _delivery.StartAsync(_definition.Retries);
                for (var block = 0; _sorter?.HasWork == true || await WaitForItemsAsync(writing); block++)
                {
                    var maker = _makers[block % 2];
                    maker.Clear();
                    var position = Format(maker);
                    await writing;
                    position = Math.Max(position, Format(maker)); // What has come in the meantime.
                    AddLate(maker);
                    var reached = _sorter?.Progress ?? new(position);
                    writing = Task.Run(() => _delivery.WriteAsync(maker.Block, reached, maker.Gaps)); // It may block its thread.
                }
            }
            finally
            {
                await writing;
            }
        }
        catch (Exception) when (_stop.IsCancellationRequested)
        {
            // The output ends, or gets another definition.
        }
        catch (Exception failure) // Not of the destination: a fault of this program.
        {
            WriterLog.Ended(_logger, failure, _definition.Name);
            await WithoutFailureAsync(() => _report(null, $"restart the gateway: {WriterLog.Shown(failure.Message)}"));
        }
    }

    /// <summary>Waits for the next item. Meanwhile it lets the delivery do what is due.</summary>
    private async Task<bool> WaitForItemsAsync(Task writing)
    {
        var next = _items.Reader.WaitToReadAsync(_stop.Token).AsTask();
        if (await Task.WhenAny(next, writing) == next) return await next;
        await writing;
        while (_delivery.Pause is { } pause)
        {
            using var waiting = CancellationTokenSource.CreateLinkedTokenSource(_stop.Token);
            var first = await Task.WhenAny(next, Task.Delay(pause, _time, waiting.Token));
            await waiting.CancelAsync();
            _stop.Token.ThrowIfCancellationRequested();
            if (first == next) break;
            await _delivery.ContinueAsync();
        }

        return await next;
    }

    /// <summary>Formats items until the block is full or none is left. Returns the last position; 0 if there was no item.</summary>
    private ulong Format(RecordMaker maker)
    {
        var position = 0UL;
        while (maker.Records.Count < Delivery.RecordsMax && maker.Bytes < BytesMax)
        {
            if (_sorter?.HasWork == true)
            {
                AddSorted(maker, _sorter);
                continue;
            }

            if (!_items.Reader.TryRead(out var item)) break;
            position = item.Position;
            if (HasExpired(item)) (_late, item) = ((_late.From == 0 ? position : _late.From, position), new(position, null, default));
            else if (item.GapFrom > 0 || item.Head is { Kind: not OutputItemKind.Frontier }) AddLate(maker);
            if (_sorter is null) Add(maker, item);
            else _sorter.Offer(item);
        }

        return position;
    }

    private bool HasExpired(in WriterItem item) => item.Head is { Kind: not OutputItemKind.Frontier } head && head.Time < Cutoff();

    private void Add(RecordMaker maker, in WriterItem item)
    {
        if (item.Head is { } head) maker.Add(head, item.Payload, item.Position);
        else if (item.GapFrom > 0) maker.Add(new OutputGap(item.GapFrom, item.Position, Now()));
    }

    private void AddSorted(RecordMaker maker, TimeSorter sorter)
    {
        if (sorter.Step(_leaving) is { } item) Add(maker, item);
        maker.Add(_leaving);
        _leaving.Clear();
    }

    /// <summary>Adds one record for all neighbours that waited too long.</summary>
    private void AddLate(RecordMaker maker)
    {
        if (_late.From > 0) maker.Add(new OutputGap(_late.From, _late.To, Now()));
        _late = default;
    }

    private long? Cutoff() =>
        _definition.WaitMax is { } wait ? (_expiry.Cutoff(_time.GetUtcNow(), wait) - DateTimeOffset.UnixEpoch).Ticks * 100 : null;

    private long Now() => (_time.GetUtcNow().UtcTicks - DateTimeOffset.UnixEpoch.Ticks) * 100;

    private async Task WithoutFailureAsync(Func<ValueTask> work)
    {
        try
        {
            await work();
        }
        catch (Exception failure)
        {
            WriterLog.NotClosed(_logger, failure, _definition.Name);
        }
    }
}
