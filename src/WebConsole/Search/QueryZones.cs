using Massif.Domain;
using Massif.WebConsole.Access;

namespace Massif.WebConsole;

/// <summary>The time zone in which a visitor's queries run.</summary>
internal static class QueryZones
{
    /// <summary>Returns the visitor's zone; null for UTC, which is all that cores know below feature level 4.</summary>
    public static TimeZoneInfo? ForQueries(this UserZone zone, ConsoleContext context) =>
        context.Domain?.Has(Feature.DecodedValues) is true ? zone.Info : null;
}
