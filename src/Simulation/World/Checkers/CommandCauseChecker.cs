using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Reb.Wire;
using Massif.Replicated.Feeds;
using Massif.Simulation.Mqtt;

namespace Massif.Simulation;

/// <summary>Demands that the feed has the decision that orders a command before every event in which an edge reports on it.</summary>
/// <param name="world">The world.</param>
/// <param name="feed">The entries in their order. They are read at the end of the run.</param>
internal sealed class CommandCauseChecker(DomainWorld world, Func<IEnumerable<FeedEntry>> feed) : Driver
{
    private readonly BatchUnpacker _unpacker = new();

    public override void CheckEnd()
    {
        // A decision does not name the commands that it creates, but they have its signer and its agreed time.
        var orders = CommandChecker.Read(world.CorrectCores.First().Host!.Commands, after: 0)
            .ToDictionary(command => command.Id, command => (command.By, command.Steps[0].Time.ToUnixTimeSeconds()));
        var (decided, reports) = (new HashSet<(string By, long Second)>(), 0);
        foreach (var entry in feed())
        {
            if (entry.Head.Kind == OutputItemKind.Decision && PastDecision.FromJson(entry.Data.Span) is { Kind: DecisionKind.Commands } one)
                decided.Add((one.Operator, one.Time.ToUnixTimeSeconds()));
            foreach (var id in ReportedIn(entry.Head).Where(orders.ContainsKey))
            {
                reports++;
                Demand.That(decided.Contains(orders[id]), CausalChecker.Property, $"a report on {id} precedes its decision in the feed");
            }
        }

        Demand.That(reports > 0, "Progress", $"the feed has no report on any of {orders.Count} commands");
    }

    private List<string> ReportedIn(in OutputItemHead head)
    {
        var ids = new List<string>();
        if (head.Kind != OutputItemKind.Batch || world.Checker.PayloadOf(head.Source, head.Seq) is not { } payload) return ids;
        if (!BatchReader.TryOpen(_unpacker.Unpack(payload, head.UnpackedLength), out var events, out _)) return ids;
        foreach (var one in events)
            if (CommandReport.TryRead(one, out var report)) ids.Add(report.Value.Command);
        return ids;
    }
}
