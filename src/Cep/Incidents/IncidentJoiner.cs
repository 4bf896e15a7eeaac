namespace Massif.Cep;

/// <summary>Puts an alarm into the incident of those to which it is tied, and merges their incidents within the limits.</summary>
internal sealed class IncidentJoiner(IncidentBook book, RecentSteps recent, Action<IncidentChange> changed, Action<string, long> dropped)
{
    public void Join(AttackStep step)
    {
        MuteCrowds(step);
        var partners = from tie in step.Ties
                       where tie.Reach != TieReach.None
                       from other in recent.About(tie.Name.Key)
                       where other != step && other.IsNear(step)
                       from its in other.Ties
                       where Holds(step, tie, other, its)
                       let isGuess = its.Reach == TieReach.Soon || tie.Reach == TieReach.Soon
                       orderby isGuess, isGuess ? -other.Number : other.Number
                       select (other, isGuess);
        foreach (var (other, isGuess) in partners.ToList())
        {
            if (other.Incident == step.Incident || (isGuess && (step.Incident is not null || step.IsAttempt))) continue;
            var staysInFlood = other.IsInFlood && step is { IsAttempt: true, Incident: null } && step.Subject == other.Subject
                && (step.HasFailed || recent.SummaryOf(other).Rules.ContainsKey(step.Alarm.Rule));
            if (!staysInFlood) LeaveFlood(other);
            LeaveFlood(step);
            Unite(step, other, staysInFlood);
        }

        JoinFlood(step);
        if (step.Incident is null) Put(step, step.Id);
    }

    private static bool Holds(AttackStep step, Tie tie, AttackStep other, Tie its)
    {
        if (!tie.Name.Is(its.Name) || !step.Reaches(tie, other) || !other.Reaches(its, step)) return false;
        if ((step.IsInFlood && !tie.IsSubject) || (other.IsInFlood && !its.IsSubject)) return false;
        // Neither a common destination nor a common origin makes one the cause of the other.
        if (tie.Reach >= TieReach.Later && its.Reach >= TieReach.Later)
            return (tie.Reach == TieReach.Earlier) != (its.Reach == TieReach.Earlier);
        // Colleagues who do the same thing may share an address that is not yet known to be shared.
        return tie.Name.Key[0] != 'a' || tie.IsSubject || step.HasSource || step.Alarm.Rule != other.Alarm.Rule;
    }

    /// <summary>Where one rule has paired an entity with many others, its alarms keep only the ties of their subjects.</summary>
    private void MuteCrowds(AttackStep step)
    {
        if (step.Alarm.Severity == AlarmSeverity.Critical) return;
        foreach (var (name, _, isSubject, _) in step.Ties.Where(tie => tie.Reach != TieReach.None))
        {
            var alike = recent.About(name.Key).FindAll(one => one.Alarm.Rule == step.Alarm.Rule && one.IsNear(step));
            var partners = alike.Select(one =>
                isSubject ? string.Join('\n', one.Alarm.Key.Select(part => part.Value)) : one.Subject?.Value);
            if (partners.Distinct().Count() <= IncidentLinks.PartnersMax) continue;
            foreach (var one in alike) one.Ties = [.. one.Ties.Select(tie => IsChance(tie) ? tie with { Reach = TieReach.None } : tie)];

            // An intruder can do the same on many hosts, so the ties to the origin stay.
            bool IsChance(Tie tie) => !tie.IsSubject && tie.Reach != TieReach.Earlier && (isSubject || tie.Name.Key == name.Key);
        }
    }

    private void JoinFlood(AttackStep step)
    {
        if (step.IsInFlood || StepTies.FloodKeyOf(step) is not { } key || recent.SummaryOf(step) is not { Intrusions: 0 } own) return;
        var alike = recent.About(key).FindAll(one => one.IsNear(step) && recent.SummaryOf(one) is { Intrusions: 0 } its
            && its.Gains.Count == own.Gains.Count && its.Gains.Keys.All(own.Gains.ContainsKey));
        if (alike.DistinctBy(one => one.Subject).Count() <= IncidentLinks.PartnersMax) return;
        foreach (var other in alike)
            if (other.Incident != step.Incident) Unite(step, other, isFlood: true);
    }

    /// <summary>Takes a source out of its flood, with its history.</summary>
    private void LeaveFlood(AttackStep step)
    {
        if (!step.IsInFlood) return;
        var (flood, history) = (step.Incident!.Value, recent.SummaryOf(step).Steps.Where(one => one.Subject == step.Subject).ToList());
        foreach (var one in history) one.IsInFlood = false;
        if (history.Count == book.SizeOf(flood)) return;
        var alarms = history.ConvertAll(one => one.Id);
        changed(new(flood, IncidentChangeKind.Split, book.Split(alarms, isFinal: false), [.. alarms], "", "", 0));
    }

    private void Unite(AttackStep step, AttackStep other, bool isFlood)
    {
        var (own, its, into) = (recent.SummaryOf(step), recent.SummaryOf(other), other.Incident!.Value);
        var size = book.SizeOf(into) + (step.Incident is { } placed ? book.SizeOf(placed) : 1);
        var (begin, end) = recent.IsByTime
            ? (Math.Min(own.Firsts.Min.Time, its.Firsts.Min.Time), Math.Max(own.Firsts.Max.Time, its.Firsts.Max.Time))
            : (Math.Min(own.Steps.Min!.Alarm.First, its.Steps.Min!.Alarm.First), Math.Max(step.Alarm.First, other.Alarm.First));
        if (size > IncidentBook.AlarmsMax || end - Incidents.Longest > begin) return;
        // Filling an incident with forged alarms does not keep the attack's next kind of step out of it.
        var isNews = step.Incident is null && !its.Rules.ContainsKey(step.Alarm.Rule);
        if (!isFlood && !isNews && (size > Incidents.AlarmsMax || HasTooManySubjects(own, its)))
        {
            dropped("size", 1);
            return;
        }

        if (step.Incident is { } id && (book.WereSplit(id, into) || own.Restless + its.Restless > 0)) return;
        foreach (var joined in new[] { step, other }.Where(one => isFlood && !one.IsInFlood).SelectMany(one => recent.SummaryOf(one).Steps))
            joined.IsInFlood = true;
        if (step.Incident is not { } from)
        {
            Put(step, into);
            return;
        }

        var kept = book.Merge(into, from);
        changed(new(kept, IncidentChangeKind.Merged, kept == into ? from : into, [], "", "", 0));
    }

    private static bool HasTooManySubjects(IncidentSummary own, IncidentSummary its) =>
        own.Subjects.Keys.Count(one => !its.Subjects.ContainsKey(one)) is > 0 and var added
        && its.Subjects.Count + added > IncidentGroups.SubjectsMax;

    private void Put(AttackStep step, AlarmId incident)
    {
        book.Add(step.Id, incident);
        recent.SetIncident(step, book.IncidentOf(step.Id));
    }
}
