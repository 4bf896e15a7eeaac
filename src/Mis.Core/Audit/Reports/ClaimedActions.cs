namespace Massif.Mis.Core.Audit.Reports;

/// <summary>What someone did; without a text, all their actions of that kind.</summary>
internal readonly record struct ActionKey(string Who, string Action, string What = "");

/// <summary>How often something was done, and when.</summary>
internal readonly record struct ActionCount(long Count, DateTimeOffset First, DateTimeOffset Last);

/// <summary>Counts what one core or console has recorded. Each has its own limits, so a faulty one displaces nothing of another.</summary>
internal sealed class ClaimedActions
{
    /// <summary>Stands for the people beyond the limit.</summary>
    public const string Others = "(others)";

    // About as many as fit into the tables. An entry takes up to 1 KiB.
    private const int MaxTotals = 5_000, MaxDetails = 3_000;
    private const int MaxDetailsOfOne = 100; // For one person and action, so that a busy script leaves room for the others.

    private readonly Dictionary<ActionKey, int> _detailsOf = [];

    /// <summary>Gets the counts by person and action, which include every record.</summary>
    public Dictionary<ActionKey, ActionCount> Totals { get; } = [];

    /// <summary>Gets the counts by person, action and text, for the first texts of each.</summary>
    public Dictionary<ActionKey, ActionCount> Details { get; } = [];

    public bool LacksDetails { get; private set; }

    /// <summary>Counts an action. Returns how many entries that has added.</summary>
    /// <param name="key">The action.</param>
    /// <param name="time">When it was ordered.</param>
    /// <param name="count">How often the claimant says that it happened.</param>
    /// <param name="hasRoom">Whether there is memory for another entry.</param>
    public int Add(ActionKey key, DateTimeOffset time, long count, bool hasRoom)
    {
        var before = Totals.Count + Details.Count;
        var detail = key with { Who = AuditTable.Shorten(key.Who), What = AuditTable.Shorten(key.What) };
        var total = detail with { What = "" };
        if (!Totals.ContainsKey(total) && !(hasRoom && Totals.Count < MaxTotals)) total = total with { Who = Others };
        Count(Totals, total);

        var texts = _detailsOf.GetValueOrDefault(total);
        var isKnown = Details.ContainsKey(detail);
        var fits = hasRoom && Details.Count < MaxDetails && texts < MaxDetailsOfOne;
        if (!isKnown && fits) _detailsOf[total] = texts + 1;
        if (isKnown || fits) Count(Details, detail);
        else LacksDetails = true;
        return Totals.Count + Details.Count - before;

        void Count(Dictionary<ActionKey, ActionCount> counts, ActionKey counted)
        {
            var known = counts.GetValueOrDefault(counted, new(0, time, time));
            counts[counted] = known with { Count = known.Count + Math.Clamp(count, 0, int.MaxValue), Last = time }; // A claimant can lie.
        }
    }
}
