using Massif.Cep;
using Massif.Client;

namespace Massif.WebConsole;

/// <summary>The time range that pivots from an alarm or incident keep: its events, and half an hour on either side.</summary>
internal static class AlarmTime
{
    private static readonly TimeSpan Margin = TimeSpan.FromMinutes(30);

    public static SearchSpan Around(AlarmInfo alarm) => new(Read(alarm.First) - Margin, Read(alarm.Last) + Margin);

    public static SearchSpan Around(Incident incident) => new(Text.Time(incident.First) - Margin, Text.Time(incident.Last) + Margin);

    private static DateTimeOffset Read(string text) => Text.TryTime(text, out var time) ? time : DateTimeOffset.UnixEpoch;
}
