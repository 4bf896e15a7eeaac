namespace Massif.Cep;

/// <summary>Applies events to a case at the times when they happened, in any order of arrival.</summary>
/// <remarks>After a late event, it follows the history again, raises new findings, and withdraws those that are gone.</remarks>
internal readonly struct InstanceRevision(ProcessState process, InstanceTable table, ProcessInstance one, RaisedFindings raised)
{
    /// <summary>Returns whether an event belongs before others that a case no longer has.</summary>
    public static bool IsTooLate(ProcessInstance one, long time) => time < (one.History?.From ?? one.Last) - one.Model.Grace;

    /// <summary>Applies an event.</summary>
    /// <param name="item">The event.</param>
    /// <param name="lag">The <see cref="ProcessInstance.Lag"/> if it is the newest.</param>
    public void Apply(InstanceEvent item, long lag)
    {
        if (one.Count == 0 || item.Time >= one.Last) one.Lag = lag;
        if (IsTooLate(one, item.Time)) item = item with { Time = one.Last };
        var (monitor, grace) = (new InstanceMonitor(process, table, one, raised), one.Model.Grace);
        if (one.History is { } history && (item.Time < history.Passed || GraceOrder.MayPrecede(history.Events, item, grace)))
        {
            GraceOrder.Insert(history.Events, item, grace);
            Revise(history);
        }
        else
        {
            if (one.History is not { Events.Count: <= InstanceHistory.EventsMax / 2 } && monitor.TryRestart(item))
                one.History = new(one.Position.Net, from: one.Last);
            one.History?.Events.Add(item);
            monitor.Apply(item);
        }

        if (one.History is { IsTooLong: true }) one.History = null;
    }

    /// <summary>Replaces each item by an equal old one, which it removes from those.</summary>
    private static void KeepOld<T>(T[] items, List<T> old, Func<T, (int Goal, ProcessFindingKind Kind, long Time)> identity)
    {
        for (var i = 0; i < items.Length; i++)
        {
            var wanted = identity(items[i]);
            if (old.FindIndex(other => identity(other) == wanted) is not (>= 0 and var at)) continue;
            items[i] = old[at];
            old.RemoveAt(at);
        }
    }

    private void Revise(InstanceHistory history)
    {
        var (refuted, outdated) = (history.Findings.ToList(), one.Predictions.ToList());
        var found = FollowAgain(history);
        KeepOld(history.Findings, refuted, static past => (past.Found.Goal, past.Found.Kind, past.Time));
        KeepOld(one.Predictions, outdated, static prediction => (prediction.Goal, prediction.Kind, 0));
        foreach (var prediction in outdated)
        {
            if (!TryConfirm(prediction, history, found))
                new InstanceMonitor(process, table, one, raised).Settle(prediction, cameTrue: false, one.Last);
        }

        foreach (var past in refuted)
        {
            // Otherwise a backdated event could close any old alarm.
            if (raised.Now - past.Raised > CorrelationLimits.LatenessMax) continue;
            raised.Items.Enqueue((InstanceAlarms.Refute(process, table, one, past), past.Place));
        }

        var holding = history.Findings.Select(past => past.Found).Concat(one.Predictions).Select(finding => finding.Id).ToHashSet();
        foreach (var item in found.Items.Where(item => holding.Contains(item.Alarm.Id))) raised.Items.Enqueue(item);
    }

    /// <summary>Gives a prediction that was open the place of an equal one that has come true in the new order.</summary>
    private bool TryConfirm(Prediction open, InstanceHistory history, RaisedFindings found)
    {
        foreach (var (alarm, place) in found.Items.Where(item => item.Alarm.Process!.CameTrue))
        {
            var at = Array.FindIndex(history.Findings, past => past.Found.Id == alarm.Id);
            if (at < 0 || (history.Findings[at].Found.Goal, alarm.Process!.Kind) != (open.Goal, open.Kind)) continue;
            history.Findings[at] = history.Findings[at] with { Found = open };
            raised.Items.Enqueue((alarm.WithId(open.Id), place));
            return true;
        }

        return false;
    }

    private RaisedFindings FollowAgain(InstanceHistory history)
    {
        foreach (var marks in history.Ended.Append(one.Marks)) process.Retract(marks);
        var found = new RaisedFindings { Now = raised.Now };
        var monitor = new InstanceMonitor(process, table, one, found);
        monitor.Restart(one.Owner, new() { Net = history.Start });
        (history.Ended, history.Findings, one.Predictions) = ([], [], []);
        for (List<InstanceEvent> rest = [.. history.Events]; rest.Count > 0;) monitor.Apply(GraceOrder.TakeNextOfHistory(one, rest));
        monitor.PassTime(history.Passed);
        return found;
    }
}
