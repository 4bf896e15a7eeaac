using System.Globalization;
using Massif.Client;

namespace Massif.Admin;

/// <summary>
/// What outputs have not written yet. A gateway writes only what f + 1 cores have, and a new core has nothing from before.
/// </summary>
internal static class WaitingOutputs
{
    /// <summary>Returns whether enough cores keep everything when one leaves. If not, says why on standard error.</summary>
    public static async Task<bool> AreKeptWithoutAsync(DomainSession session, string core, CancellationToken cancel)
    {
        using var client = session.Connect();
        var outputs = OutputBacklog.AtRisk(await client.GetStatusAsync(cancel), core, liars: 0).ToList();
        foreach (var (name, all) in outputs)
        {
            session.Say(string.Create(
                CultureInfo.InvariantCulture,
                $"Nothing was changed: the output {name} has about {all:N0} events to write, and without {core} too few cores " +
                $"have them. Wait until it has written them (massif output ls), or lose them with --force."));
        }

        return outputs.Count == 0 && await Backfills.EndAsync(session, core, cancel);
    }
}
