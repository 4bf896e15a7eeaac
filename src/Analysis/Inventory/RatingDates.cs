namespace Massif.Analysis.Inventory;

/// <summary>The days on which the stored KEV catalog and EPSS scores were published; null for a list that is not imported.</summary>
public sealed record RatingDates(DateTimeOffset? Kev = null, DateTimeOffset? Epss = null)
{
    // EPSS is published daily. The catalog changes only when CISA adds to it, which can pause for weeks.
    private const int KevStaleDays = 30, EpssStaleDays = 7;

    /// <summary>Returns a sentence with both dates.</summary>
    public string Describe() => $"KEV catalog: {DayOf(Kev) ?? "not imported"}. EPSS scores: {DayOf(Epss) ?? "not imported"}.";

    /// <summary>Formats a day of publication.</summary>
    public static string? DayOf(DateTimeOffset? date) => date is null ? null : $"{date:yyyy-MM-dd}";

    /// <summary>Returns a warning for each list that is out of date.</summary>
    public IEnumerable<string> Warnings(DateTimeOffset now)
    {
        const string Advice = "Import a newer file, or check the timer massif-refresh@.";
        if (now - Kev > TimeSpan.FromDays(KevStaleDays))
            yield return $"The KEV catalog of {DayOf(Kev)} is older than {KevStaleDays} days. {Advice}";
        if (now - Epss > TimeSpan.FromDays(EpssStaleDays))
            yield return $"The EPSS scores of {DayOf(Epss)} are older than {EpssStaleDays} days. {Advice}";
    }
}
