namespace Massif.Cep;

/// <summary>Applies activities and the passing of time to one case, and raises its findings.</summary>
internal readonly struct InstanceMonitor(ProcessState process, InstanceTable table, ProcessInstance one, RaisedFindings raised)
{
    /// <summary>Gets the time after which a warning, a deadline, the expiry or the end of the wait for late events is due.</summary>
    public long Due =>
        one.Lag + (one.Is(InstanceMarks.Expired) ? Expiry + CorrelationLimits.LatenessMax : Math.Min(Expiry, NextTimer().Time));

    private long Expiry => one.Last + one.Model.Expires;

    public void Apply(in InstanceEvent item)
    {
        TryRestart(item);
        for (var repeats = Math.Min(item.Count, ProcessGoal.CountMax + 1); repeats > 0; repeats--)
        {
            TryRestartEnded(item);
            if (one.Version.ActivityOf(item) is >= 0 and var activity) Step(item, activity);
        }

        if (Due is var due && due < one.Due) table.SetDue(one, due);
    }

    /// <summary>Fires the timers before an event, and begins a new case if the event does. Returns whether it does.</summary>
    public bool TryRestart(in InstanceEvent item)
    {
        if (one.Count == 0 || PassTime(item.Time)) return TryRestartEnded(item);
        Restart(item.Link.Origin.Stream.Edge, new() { Net = ModelPosition.New });
        return true;
    }

    /// <summary>Fires the timers before an event time. Returns false if the case has expired.</summary>
    public bool PassTime(long now)
    {
        while (NextTimer() is var (time, goal) && time < now)
        {
            NotePassed(time);
            if (time == one.Deadlines[goal]) Violate(goal, time);
            else Predict(goal, ProcessFindingKind.DueSoon, 0, time);
        }

        if (now <= Expiry) return true;
        WithdrawAll(Expiry);
        NotePassed(Expiry);
        process.Mark(one, InstanceMarks.Expired);
        return false;
    }

    public void WithdrawAll(long time)
    {
        while (one.Predictions is [var first, ..]) Settle(first, cameTrue: false, time);
    }

    /// <summary>Stops checking a goal, and settles its predictions.</summary>
    public void EndGoal(int goal, bool isViolated, long time)
    {
        one.Position.Goals[goal] = GoalTable.Over;
        foreach (var prediction in one.Predictions)
            if (prediction.Goal == goal) Settle(prediction, isViolated, time);
    }

    public void Restart(string edge, ModelPosition position)
    {
        process.Started++;
        if (one.History is { } history) history.Ended = [.. history.Ended, one.Marks];
        one.MoveTo(process.Current, position);
        (one.Owner, one.Marks, one.Count) = (edge, InstanceMarks.None, 0);
    }

    public void Settle(Prediction prediction, bool cameTrue, long time)
    {
        one.Predictions = Array.FindAll(one.Predictions, other => other != prediction);
        Publish(prediction, time, cameTrue);
    }

    private bool TryRestartEnded(in InstanceEvent item)
    {
        if (!one.Model.HasEnded(one.Position) || !process.Current.Model.Net.Allows(NetAutomaton.Start, item.Activity)) return false;
        Restart(item.Link.Origin.Stream.Edge, new() { Net = NetAutomaton.Start });
        return true;
    }

    private void NotePassed(long timer)
    {
        if (one.History is { } history) history.Passed = Math.Max(history.Passed, timer + 1);
    }

    private void Step(in InstanceEvent item, int activity)
    {
        var (model, before) = (one.Model, one.Position);
        var (fits, violated) = model.Step(ref one.Position, activity);
        process.Mark(one, InstanceMarks.Replayed, item.IsReplayed && (one.Count == 0 || one.Is(InstanceMarks.Replayed)));
        process.Mark(one, InstanceMarks.Expired, isSet: false);
        one.Add(item, activity);
        process.Mark(one, InstanceMarks.Finished, model.Net.CanEnd(one.Position.Net));
        if (!fits && !one.Is(InstanceMarks.Deviated | InstanceMarks.Uncertain))
        {
            process.Mark(one, InstanceMarks.Deviated);
            if (model.Definition.ReportsDeviations) Raise(InstanceAlarms.NoGoal, ProcessFindingKind.Deviated, 0, item.Time);
        }

        if (item.Person != 0) violated |= ComparePersons(item.Person, activity);
        for (var goal = 0; goal < model.Goals.Length; goal++)
        {
            if ((violated >> goal & 1) != 0) Violate(goal, item.Time);
            var (rules, state) = (model.Goals[goal], one.Position.Goals[goal]);
            if (state == GoalTable.Over) continue;
            if (rules.IsWaiting(state) && !rules.IsWaiting(before.Goals[goal]))
            {
                if (one.Deadlines.Length == 0) one.Deadlines = new long[model.Goals.Length];
                one.Deadlines[goal] = item.Time + ProcessModel.Nanoseconds(rules.Goal.Within);
            }

            UpdatePredictions(goal, rules, state);
        }
    }

    private void UpdatePredictions(int goal, GoalTable rules, byte state)
    {
        var (steps, isInevitable) = rules.OutlookOf(one.Position.Net, state);
        var isNear = steps > 0 && steps <= one.Model.Definition.Horizon;
        foreach (var prediction in one.Predictions)
        {
            var holds = prediction.Kind switch
            {
                ProcessFindingKind.Possible => isNear || isInevitable,
                ProcessFindingKind.Inevitable => isInevitable,
                _ => rules.IsWaiting(state),
            };
            if (prediction.Goal == goal && !holds) Settle(prediction, cameTrue: false, one.Last);
        }

        if (isInevitable) Predict(goal, ProcessFindingKind.Inevitable, steps, one.Last);
        else if (isNear) Predict(goal, ProcessFindingKind.Possible, steps, one.Last);
    }

    /// <summary>Remembers who performed an activity, and returns a bit for each goal that forbids it to this person.</summary>
    private int ComparePersons(long person, int activity)
    {
        var (violated, known) = (0, 0);
        for (var goal = 0; goal < one.Model.Goals.Length; goal++)
        {
            var rules = one.Model.Goals[goal];
            if (rules.Goal.Kind != ProcessGoalKind.DifferentPerson || one.Position.Goals[goal] == GoalTable.Over) continue;
            var other = activity == rules.Activity ? rules.Other : activity == rules.Other ? rules.Activity : -1;
            if (other >= 0 && one.Persons.Contains(person + other)) violated |= 1 << goal;
        }

        foreach (var entry in one.Persons)
            if ((byte)entry == activity) known++;
        if (known < ProcessInstance.PersonsPerActivity && !one.Persons.Contains(person + activity))
            one.Persons = [.. one.Persons, person + activity];
        return violated;
    }

    private (long Time, int Goal) NextTimer()
    {
        var next = (Time: long.MaxValue, Goal: InstanceAlarms.NoGoal);
        for (var goal = 0; goal < one.Deadlines.Length; goal++)
        {
            var rules = one.Model.Goals[goal];
            if (!rules.IsWaiting(one.Position.Goals[goal])) continue;
            var lead = one.Predicts(goal, ProcessFindingKind.DueSoon) ? 0 : ProcessModel.Nanoseconds(rules.Goal.Warn);
            if (one.Deadlines[goal] - lead < next.Time) next = (one.Deadlines[goal] - lead, goal);
        }

        return next;
    }

    private void Violate(int goal, long time)
    {
        process.Mark(one, InstanceMarks.Violated);
        EndGoal(goal, isViolated: true, time);
        Raise(goal, ProcessFindingKind.Violated, 0, time);
    }

    private void Predict(int goal, ProcessFindingKind kind, int steps, long time)
    {
        if (!one.Predicts(goal, kind)) one.Predictions = [.. one.Predictions, Raise(goal, kind, steps, time)];
    }

    private Prediction Raise(int goal, ProcessFindingKind kind, int steps, long time)
    {
        var found = new Prediction(InstanceAlarms.IdOf(process, one, goal, kind), goal, kind, steps, one.Count);
        Publish(found, time, cameTrue: null);
        return found;
    }

    private void Publish(Prediction found, long time, bool? cameTrue)
    {
        var (alarm, place) = (InstanceAlarms.Make(process, table, one, found, time, cameTrue), one.Trail[^1].Place);
        raised.Items.Enqueue((alarm, place));
        if (one.History is { } history && (cameTrue ?? !alarm.Process!.IsPrediction))
            history.Findings = [.. history.Findings, new(found, alarm.Last, place, one.LastActivity, raised.Now)];
    }
}
