using System.Globalization;
using Massif.Client;
using Massif.Domain;

namespace Massif.Admin;

/// <summary>Readers get only what f + 1 cores have, and a new core has no journal from before its first epoch.</summary>
internal static class EarlierEvents
{
    /// <summary>Returns the warning if a change leaves too few cores with events that can be read now; otherwise null.</summary>
    public static string? Warning(DomainDescription present, DomainDescription next)
    {
        var first = FirstReadableEpoch(next);
        if (first <= FirstReadableEpoch(present)) return null;
        if (next.Has(Feature.ColumnarArchive))
        {
            return "note: new cores copy earlier events for searches and for the evidence of alarms, except that from feature level 1. "
                + "massif tail --from and outputs read the journals, which are not copied, so they will lack some earlier events.";
        }

        var keeping = string.Join(", ", next.Replicas.Where(core => core.Since < first).Select(core => core.Id));
        var when = first == next.Epoch ? "this change" : string.Create(CultureInfo.InvariantCulture, $"epoch {first}");
        return string.Create(
            CultureInfo.InvariantCulture,
            $"warning: the events from before {when} are then {(keeping.Length > 0 ? "only on " + keeping : "on no core")}, and " +
            $"{next.Quorums.Faults + 1} cores must have an event. Searches, tail and the evidence of alarms will not find them any more. " +
            $"If you need them, export them first: massif search --json > events.jsonl, or let new cores copy them: " +
            $"{Features.UpgradeCommand}");
    }

    private static uint FirstReadableEpoch(DomainDescription domain) =>
        new Votes(domain.Quorums.Faults).Lowest(domain.Replicas.Select(core => core.Since));
}
