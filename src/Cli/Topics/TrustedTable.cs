using Massif.Admin;
using Massif.Contracts;

namespace Massif.Cli;

/// <summary>The table from a file or from f + 1 cores. It never comes from the gateway, which could lower a topic's protection.</summary>
/// <param name="first">The table at startup.</param>
/// <param name="session">The source of updates; null for a file.</param>
internal sealed class TrustedTable(TopicFile first, DomainSession? session)
{
    private static readonly TimeSpan AgeMax = TimeSpan.FromSeconds(10), Pause = TimeSpan.FromSeconds(1);

    private long _requested = TimeProvider.System.GetTimestamp();
    private Task _update = Task.CompletedTask;
    private bool _isUnreachable;

    /// <summary>Gets the name of the domain.</summary>
    public string Domain => first.Domain;

    /// <summary>Gets the newest known table.</summary>
    public TopicTable Table { get; private set; } = first.Table;

    private TimeSpan Age => TimeProvider.System.GetElapsedTime(_requested);

    /// <summary>Updates a table that is older than ten seconds.</summary>
    public Task RefreshAsync(CancellationToken cancel) => Age > AgeMax ? RefreshSinceAsync(long.MaxValue, cancel) : Task.CompletedTask;

    /// <summary>Updates the table, at most once per second, unless it was requested after a timestamp.</summary>
    /// <remarks>After a failure, it does not wait for the cores, so that crash-tolerant topics keep flowing without a quorum.</remarks>
    public Task RefreshSinceAsync(long timestamp, CancellationToken cancel)
    {
        if (session is null || _requested > timestamp || !_update.IsCompleted) return Task.CompletedTask;
        _update = UpdateAsync(session, cancel);
        return _isUnreachable ? Task.CompletedTask : _update;
    }

    private async Task UpdateAsync(DomainSession cores, CancellationToken cancel)
    {
        if (Pause - Age is { Ticks: > 0 } rest) await Task.Delay(rest, cancel);
        _requested = TimeProvider.System.GetTimestamp();
        await cores.CatchUpAsync(cancel);
        using var client = cores.Connect();
        var table = await client.GetTopicsAsync(cancel);
        if (table is null && !_isUnreachable) cores.Say("Warning: fewer than f + 1 cores confirm the table; using the last known one.");
        _isUnreachable = table is null;
        if (table is not null && table.Version > Table.Version) Table = table;
    }
}
