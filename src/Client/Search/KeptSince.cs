using System.Globalization;
using Massif.Contracts;

namespace Massif.Client;

/// <summary>Since when a search had events to look at, and what the replicas said about earlier ones.</summary>
/// <param name="Channel">The channel; null for all others.</param>
/// <param name="Time">When an edge received the oldest one; null if the search had none to look at.</param>
/// <param name="Have">How many replicas claim to have earlier ones.</param>
/// <param name="Silent">How many did not say what they have.</param>
/// <param name="Needed">How many must give the same answer: f + 1.</param>
public sealed record KeptSince(string? Channel, DateTimeOffset? Time, int Have, int Silent, int Needed)
{
    /// <summary>Gets the domain, if the search had several.</summary>
    public string? Domain { get; init; }

    /// <summary>Gets which events these are, to begin a sentence.</summary>
    public string What { get; init; } = "Events";

    /// <summary>
    /// Gets whether the answer may lack events that f + 1 replicas have. Faulty ones alone cannot cause that, with claims or with silence.
    /// </summary>
    public bool IsIncomplete => Have + Silent >= Needed;

    /// <summary>Gets whether f + 1 cores report a gap, so that retention is not why the earlier events are absent.</summary>
    public bool IsLost { get; init; }

    /// <summary>Gets whether f + 1 cores report that a size limit deleted the earlier events within their retention.</summary>
    public bool IsEvicted { get; init; }

    /// <summary>Gets whether it is a written-off period that ends at the time, instead of the start of the history.</summary>
    public bool IsWrittenOff { get; init; }

    /// <summary>Gets whether some earlier events were searched, because legal holds keep them.</summary>
    public bool IsExceptHeld { get; init; }

    /// <summary>Gets that period; null if the cores do not agree on it.</summary>
    public HistoryLoss? Loss { get; init; }

    /// <summary>Returns whether the earlier events matter for a search from a time on; null for all times.</summary>
    public bool Concerns(DateTimeOffset? since) => !(since >= Time);

    /// <summary>Returns the sentence for people.</summary>
    /// <param name="format">Writes a time.</param>
    public string Sentence(Func<DateTimeOffset, string> format)
    {
        if (IsWrittenOff)
        {
            var channel = Channel is null ? "" : $" in channel {Channel}";
            var period = Loss is null ? "of some periods" : $"from {format(Loss.Since)} to {format(Loss.Until)}";
            return $"Events{channel} {period} may be missing: their loss has been written off. See: massif archive losses";
        }

        var events = Time is { } time ? $"{What} before {format(time)}" : "Earlier events";
        if (IsExceptHeld) return $"{events} are no longer retained, except for the periods of legal holds and open cases.";
        if (IsLost) return $"{events} were not searched: the archives of the cores have a gap there; see massif status.";
        if (Have + Silent == 0 && IsEvicted) return $"{events} were deleted early: the archives reached their size limit (limit_gib).";
        if (Have + Silent == 0) return $"{events} are no longer retained.";
        var numbers = string.Create(CultureInfo.InvariantCulture, $"available on: {Have}, not responding: {Silent}, required: {Needed}");
        return $"{events} were not searched: too few cores can confirm them ({numbers}).";
    }
}
