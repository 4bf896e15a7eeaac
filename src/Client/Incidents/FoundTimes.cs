using System.Text.Json;
using Massif.Events;

namespace Massif.Client;

/// <summary>The times of an event that the cores have returned as JSON, in RFC 3339. A time that is absent is empty.</summary>
/// <param name="Happened">When it happened, as <see cref="EventTimes.Of"/> defines it.</param>
/// <param name="Arrived">When an edge received it.</param>
/// <param name="IsImported">Whether it came from an administrator's import.</param>
public readonly record struct FoundTimes(string Happened, string Arrived, bool IsImported)
{
    /// <summary>Gets how long after it happened it arrived; zero if that is unknown.</summary>
    public TimeSpan Delay => Rfc3339.TryParse(Happened, out var happened) && Rfc3339.TryParse(Arrived, out var arrived)
        ? TimeSpan.FromTicks(Math.Max(0, (arrived / TimeSpan.NanosecondsPerTick) - (happened / TimeSpan.NanosecondsPerTick)))
        : TimeSpan.Zero;

    /// <summary>Reads the times of an event.</summary>
    public static FoundTimes Of(JsonElement found)
    {
        var (stamp, arrived) = (Read("@timestamp"), Read("event.created"));
        var isAhead = Rfc3339.TryParse(stamp, out var own) && Rfc3339.TryParse(arrived, out var arrival)
            && EventTimes.Of(own, arrival) != own;
        var isImported = found.TryGetProperty("tags", out var tags) && tags.ValueKind == JsonValueKind.Array
            && tags.EnumerateArray().Any(tag => tag.ValueEquals("replayed"));
        return new(isAhead || stamp.Length == 0 ? arrived : stamp, arrived, isImported);

        string Read(string name) =>
            found.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String ? value.GetString()! : "";
    }

    /// <summary>Returns the time at which a search on a clock finds the event; see <see cref="EventView.ArrivalTime"/>.</summary>
    public string On(SearchClock clock) => clock == SearchClock.Arrival && !IsImported ? Arrived : Happened;
}
