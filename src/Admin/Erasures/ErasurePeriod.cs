using Massif.Client;

namespace Massif.Admin;

/// <summary>The period in which an erasure selects events.</summary>
/// <param name="Since">Its start; null for none.</param>
/// <param name="Until">Its end; null for none.</param>
/// <param name="Clock">The time of an event that must be in it.</param>
internal sealed record ErasurePeriod(DateTimeOffset? Since = null, DateTimeOffset? Until = null, SearchClock Clock = SearchClock.Event);
