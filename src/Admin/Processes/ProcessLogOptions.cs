namespace Massif.Admin;

/// <summary>The CSV columns or XES attributes of an event log, and how to read its timestamps. Null selects the default.</summary>
internal sealed record ProcessLogOptions(
    string? Case = null, string? Activity = null, string? Time = null, string? Person = null, string? TimeFormat = null,
    TimeZoneInfo? Zone = null);
