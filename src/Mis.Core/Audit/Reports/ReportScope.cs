using Massif.Archive.Search;
using Massif.Client;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;

namespace Massif.Mis.Core.Audit.Reports;

/// <summary>What a report is about, and what it has been found to lack. All of it is equal on the correct cores.</summary>
/// <param name="Domain">The domain in its current epoch.</param>
/// <param name="Tenant">The tenant.</param>
/// <param name="Since">The start of the period.</param>
/// <param name="Until">Its end.</param>
/// <param name="Storage">The verified statements of the cores.</param>
internal sealed record ReportScope(
    DomainDescription Domain, DomainTenant Tenant, DateTimeOffset Since, DateTimeOffset Until, IReadOnlyList<CoreStorage> Storage)
{
    /// <summary>How far before the period the report looks for gaps that reach into it. All of that time has to be read.</summary>
    public static readonly TimeSpan Lookback = TimeSpan.FromDays(30);

    // A block stays open for 3 seconds, and then has to be signed.
    private static readonly TimeSpan CheckpointDelay = TimeSpan.FromSeconds(10);

    /// <inheritdoc cref="AuditSummary.Missing"/>
    public List<string> Missing { get; } = [];

    /// <inheritdoc cref="AuditSummary.Notes"/>
    public List<string> Notes { get; } = [];

    public Votes Votes => new(Domain.Quorums.Faults);

    /// <summary>Gets the statements of the cores that keep an archive.</summary>
    public List<CoreStorage> Archives { get; } = [.. Storage.Where(one => one.Of("") is not null)];

    /// <summary>Gets the channels that f + 1 cores keep apart, and the empty name.</summary>
    public List<string> Channels =>
        [.. Votes.Items(Archives.Select(one => one.Channels.Select(channel => channel.Name))).Order(StringComparer.Ordinal)];

    public static string NameOf(string channel) => channel switch
    {
        "" => "(channels without their own retention)",
        HistoryLoss.AllChannels => "(all channels)",
        HistoryLoss.Seals => "(seals of the ledger)",
        _ => channel,
    };

    public bool Contains(DateTimeOffset time) => time >= Since && time < Until;

    /// <summary>Returns whether a checkpoint would hide something, given the time of the first leaf that it lacks.</summary>
    public bool IsTooOld(DateTimeOffset firstLeftOut, DateTimeOffset now) =>
        firstLeftOut < now - CoreStorage.MaxAge || firstLeftOut < new[] { Until, now }.Min() - CheckpointDelay;

    public bool Overlaps(HistoryLoss loss) => loss.Until >= Since && loss.Since < Until;

    /// <summary>Returns the positions up to one that enough archives have; null if fewer than f + 1 cores keep any.</summary>
    /// <remarks>A faulty core can neither hide events by claiming too little, nor stall the report by claiming too much.</remarks>
    public SearchQuestion? FindPositions(ulong last)
    {
        if (Archives.Count < Votes.OneCorrect) return null;
        var claims = Archives.ConvertAll(one => ExpiredRanges.Parse(one.Expired)!);
        return new(FirstOf(""), last)
        {
            Channels = Channels.Where(name => name.Length > 0).ToDictionary(name => name, FirstOf),
            Expired = ExpiredRanges.ClaimedBy(Math.Min(Votes.OneCorrect, Archives.Count - Votes.Faults), claims),
        };

        ulong FirstOf(string channel)
        {
            var firsts = Archives.ConvertAll(one => Math.Clamp(one.Of(channel)!.First, 1, long.MaxValue));
            return Math.Max(Votes.Highest(firsts), Votes.Lowest(firsts));
        }
    }
}
