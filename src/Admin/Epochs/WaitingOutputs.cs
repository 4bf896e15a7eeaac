using System.Globalization;
using Massif.Client;

namespace Massif.Admin;

/// <summary>
/// What outputs have not written yet. A gateway writes only what f + 1 cores have, and a new core has nothing from before.
/// </summary>
internal static class WaitingOutputs
{
    /// <summary>Fails unless enough cores keep everything when one leaves.</summary>
    public static async Task RequireKeptWithoutAsync(DomainSession session, string core, CancellationToken cancel)
    {
        var outputs = OutputBacklog.AtRisk(await session.Cores.GetStatusAsync(cancel), core, liars: 0).ToList();
        if (outputs.Count > 0)
        {
            throw Failure.NotDone(outputs.Select(output => string.Create(
                CultureInfo.InvariantCulture,
                $"Nothing was changed: the output {output.Name} has about {output.Events:N0} events to write, and without {core} too " +
                $"few cores have them. Wait until it has written them (massif output ls), or lose them with --force.")));
        }

        await Backfills.EndAsync(session, core, cancel);
    }
}
