namespace Massif.Cep;

/// <summary>The search that a rule runs periodically on the archive, instead of matching events as they arrive.</summary>
/// <param name="Search">The search as a user types it, with or without stages.</param>
/// <param name="EverySeconds">The time between two runs.</param>
/// <param name="OverSeconds">How far each run looks back.</param>
/// <param name="Into">The lookup table whose rows each run replaces; null if the rows raise alarms.</param>
public sealed record RuleSchedule(string Search, int EverySeconds, int OverSeconds, string? Into = null)
{
    /// <summary>The shortest period. A run needs a search and a round of agreement.</summary>
    public const int MinEverySeconds = 10;

    /// <summary>The longest period: thirty days.</summary>
    public const int MaxEverySeconds = 30 * 24 * 3600;

    /// <summary>The longest range: a leap year.</summary>
    public const int MaxOverSeconds = 366 * 24 * 3600;

    /// <summary>The most scheduled rules of a rule set. Each has open alarms in every checkpoint.</summary>
    public const int MaxRules = 250;

    /// <summary>The most of those that fill a table. The replicated state holds the parts of each table that is under way.</summary>
    public const int MaxTableRules = 16;

    /// <summary>The most keys for which a run raises alarms. More alarms at once would push the others out of the store.</summary>
    public const int MaxAlarmRows = 100;

    /// <summary>The most rows that a run can put into a table.</summary>
    public const int MaxTableRows = 25_000;

    /// <summary>The largest table that a run can produce. Every core posts it, so it takes several times that in the journal.</summary>
    public const int MaxTableBytes = 2 * 1024 * 1024;
}
