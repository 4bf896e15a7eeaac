using Massif.Events;

namespace Massif.Mis.Edge;

/// <summary>Tells the events that may wait in a quiet edge from those that alarms are usually about.</summary>
/// <remarks>The rules run on the cores, so an edge can only go by the kind of event.</remarks>
internal static class RoutineEvents
{
    private const int SeverityWarning = 4;

    /// <summary>Returns whether an event is ordinary traffic or an unclassified line, and reports no failure or warning.</summary>
    public static bool Contains(EventCategory category, EventOutcome outcome, int severity, EventParser parser) =>
        category is EventCategory.None or EventCategory.Network or EventCategory.Web
        && outcome != EventOutcome.Failure && severity > SeverityWarning && parser != EventParser.Internal;
}
