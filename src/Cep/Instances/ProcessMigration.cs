namespace Massif.Cep;

/// <summary>Gives a process a new model, while its running cases keep theirs.</summary>
internal static class ProcessMigration
{
    /// <summary>Makes a version the current one. No case may hold events, because the activities get other numbers.</summary>
    public static void Apply(ProcessState process, ProcessVersion next, RaisedFindings raised)
    {
        var cases = process.Tables.SelectMany(table => table.Instances, (table, one) => (Table: table, Instance: one))
            .ToLookup(item => item.Instance.Version);
        foreach (var (_, one) in cases.SelectMany(same => same)) one.History = null; // It has the old numbers.
        process.Versions.RemoveAll(version => !cases.Contains(version));
        if (process.Versions.Count == ProcessDefinition.VersionsMax)
        {
            foreach (var (table, one) in cases[process.Versions[0]]) Move(process, table, one, next, raised);
            process.Versions.RemoveAt(0);
        }

        foreach (var version in process.Versions)
        {
            version.MapFrom(next.Model);
            // The events of a removed activity are no longer seen, and their absence must not raise alarms.
            var removed = version.Model.Activities.Except(next.Model.Activities).ToHashSet();
            var blind = version.Model.Goals.Index().Where(goal => removed.Overlaps(goal.Item.Goal.ActivityNames())).ToList();
            foreach (var (table, one) in cases[version])
            {
                if (removed.Count > 0) process.Mark(one, InstanceMarks.Uncertain);
                foreach (var (goal, _) in blind)
                    new InstanceMonitor(process, table, one, raised).EndGoal(goal, isViolated: false, one.Last);
            }
        }

        process.Versions.Add(next);
    }

    private static void Move(ProcessState process, InstanceTable table, ProcessInstance one, ProcessVersion next, RaisedFindings raised)
    {
        var monitor = new InstanceMonitor(process, table, one, raised);
        monitor.WithdrawAll(one.Last);
        if (one.Model.HasEnded(one.Position))
        {
            table.Remove(one);
            return;
        }

        one.MoveTo(next, next.Model.AfterUnknownPast());
        process.Mark(one, InstanceMarks.Uncertain);
        table.SetDue(one, monitor.Due);
    }
}
