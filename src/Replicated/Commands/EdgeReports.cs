using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Events;
using Massif.Reb.Protocol;
using Massif.Replicated.Decisions;
using Massif.Replicated.Framework;
using Massif.Telemetry;
using static Massif.Replicated.Commands.CommandForms;

namespace Massif.Replicated.Commands;

/// <summary>Applies what edges report about their commands and addresses.</summary>
internal sealed class EdgeReports(
    DomainDescription domain, CommandTable table, CommandSteps steps, CommandChecks checks, DecisionHistory history, Counters counters)
{
    private const int DetailMax = CommandReport.StoredDetailMax; // Of an edge, which may be Byzantine. Answers may be longer.

    private readonly Counters.Counter _addressesDropped = counters.Of("massif_edge_addresses_dropped_total");

    /// <summary>An edge says what became of a command. It can lie only about itself.</summary>
    public void Take(ushort source, CommandReport report)
    {
        var edge = domain.Nodes[source];
        if (report.State == CommandReport.Addresses)
        {
            TakeAddresses(edge, report);
            return;
        }

        if (table.Find(report.Command) is not { } command || command.Edges.FirstOrDefault(place => place.Id == edge.Id) is not { } place)
            return;
        var outcome = Array.ConvertAll(Enum.GetValues<CommandOutcome>(), one => (CommandOutcome?)one)
            .FirstOrDefault(one => YamlMap.Word(one!.Value) == report.State);
        var detail = new Explanation(StateText.Fit(domain, report.Detail, command.Action == CommandVerb.Query ? int.MaxValue : DetailMax));
        if (outcome is CommandOutcome.Withdrawn or CommandOutcome.Expired or CommandOutcome.Reverted
            && (place.Detail == CommandPlace.NeverConfirmed || place.IsNotLifted || (place with { Detail = detail.Text }).IsNotLifted))
            steps.Move(command, edge.Id, place.State, detail);
        if (!IsOpen(place.State) || place.State == CommandStage.Proposed) return; // It ended before the edge knew, or never went there.
        switch (outcome)
        {
            case CommandOutcome.Active when command.Action == CommandVerb.Query:
            case CommandOutcome.Completed when command.Action == CommandVerb.Collect:
                steps.EndAt(command, edge.Id, CommandStage.Answered, detail);
                break;
            case CommandOutcome.Active or CommandOutcome.Failed:
                Confirm(edge, command);
                steps.Move(command, edge.Id, outcome == CommandOutcome.Active ? CommandStage.Active : CommandStage.Failed, detail);
                break;
            case CommandOutcome.Refused:
                steps.EndAt(command, edge.Id, CommandStage.Refused, detail);
                if (place.Replaces is { } replaced && table.Find(replaced) is { } earlier) OrderAgain(edge, earlier);
                break;
            case CommandOutcome.Expired: steps.EndAt(command, edge.Id, CommandStage.Expired, detail); break;
            case CommandOutcome.Reverted: steps.EndAt(command, edge.Id, CommandStage.Undone, detail); break;
        }
    }

    /// <summary>
    /// An edge has refused a block that replaced another one. Whoever prolongs a block does not want to lift it, so the earlier one is
    /// ordered again for the rest of its time. It gets a new id, because what has ended never takes effect again (K5).
    /// </summary>
    private void OrderAgain(DomainNode edge, CommandRecord earlier)
    {
        if (earlier.Action != CommandVerb.Deny || earlier.Until <= table.Now || table.OpenCount >= table.Limits.Open) return;
        if (AddressRange.Parse(earlier.Target, out _) is not { } range || checks.DenyRefusal(range) is not null) return;
        var request =
            new CommandRequest(CommandVerb.Deny) { Edges = [edge.Id], Length = earlier.Until - table.Now, Reason = earlier.Reason };
        steps.Add(request, earlier.Target, null, earlier.By, CommandStage.Sent,
            earlier.Alarm is null ? null : new(earlier.Alarm, earlier.Cause));
        var change = Change.Of("address.denied_again", ("address", range), ("edges", edge.Id), ("command", earlier.Id));
        history.RecordAutomatic(edge.Id, table.Time, [change]);
    }

    /// <summary>An edge names its addresses: blocks of them end everywhere.</summary>
    private void TakeAddresses(DomainNode edge, in CommandReport report)
    {
        var (isOther, dropped) = table.Addresses.Take(edge.Index.Value, report, table.Now.ToUnixTimeSeconds());
        _addressesDropped.Add(dropped);
        if (!isOther) return;
        table.Change++;
        var known = table.Addresses.Of(domain).ToList();
        foreach (var command in table.All.Where(one => one.IsOpen).ToList())
        {
            if (command.Action == CommandVerb.Deny && AddressRange.Parse(command.Target, out _) is { } range
                && EdgeAddress.CauseOf(range, known) is { } cause)
                steps.End(command, CommandStage.Undone, edge.Id, Explanation.Of(cause));
        }
    }

    /// <summary>The report came through, so the command has not cut the edge off (K6).</summary>
    private void Confirm(DomainNode edge, CommandRecord command)
    {
        var sent = ForEdge(command);
        if (table.Edges.Find(edge.Index.Value, sent.Target) is { IsConfirmed: false } known && known.Id == sent.Id)
            table.Edges.Set(edge.Index.Value, known with { IsConfirmed = true });
    }
}
