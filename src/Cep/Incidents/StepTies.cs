using Massif.Events;
using Massif.Query;

namespace Massif.Cep;

/// <summary>Finds the entities through which one alarm joins others, and the links behind them.</summary>
internal sealed class StepTies(AttackStep step, EntityLinks links, RecentSteps recent)
{
    public List<Tie> Ties { get; } = [];

    public List<EntityLink> Links { get; } = [];

    /// <summary>Returns the key that attempts of one rule against one target share; null for other alarms.</summary>
    public static string? FloodKeyOf(AttackStep step) => step.IsAttempt && TargetOf(step) is { } target
        ? $"f{step.Alarm.Rule} {(EntityName.OfHost(target.Value) is { IsNone: false } name ? name.Key : target.Value)}"
        : null;

    public StepTies Find()
    {
        var (source, target) = (AlarmRoles.SourceOf(step.Fields), TargetOf(step));
        var actor = ActorOf(step);
        foreach (var field in step.Fields.Where(field => Entity.Of(field)?.Role == EntityRole.Source))
            AddMachine(field.Value, TieReach.Day, field == step.Subject, actor);
        var isFromIntruder = Ties.Exists(tie => tie.Name.Key[0] == 'h' && IsTaken(tie.Name, AlarmSeverity.High));
        var hasSession = source is null && target is { } host && AddLogins(EntityName.OfHost(host.Value), actor);
        foreach (var field in step.Fields)
        {
            var (role, isKey) = (Entity.Of(field)?.Role, step.Alarm.Key.Contains(field));
            var isRepelled = step.HasFailed && (step.HasSource || !isKey);
            if (role is EntityRole.User or EntityRole.TargetUser && !isRepelled)
                Add(EntityName.OfUser(field.Value), TieReach.Day, field == step.Subject);
            // Beside a destination, the event's host only observed it.
            if (role is not (EntityRole.Destination or EntityRole.Host) || (!isKey && field != target)) continue;
            var reach = isRepelled ? (isFromIntruder ? TieReach.Later : TieReach.None)
                : isKey ? (hasSession && step.Alarm.Severity < AlarmSeverity.High ? TieReach.Hour : TieReach.Day)
                : source is null ? TieReach.Earlier
                : !step.HasSource ? TieReach.None // The host of a cloud service's log is only its collector.
                : step.HasEntered ? TieReach.Later
                : step.Alarm.Severity >= AlarmSeverity.High ? TieReach.Soon : TieReach.None;
            AddMachine(field.Value, reach, field == step.Subject, EntityName.None);
        }

        if (FloodKeyOf(step) is { } flood) Add(new(flood), TieReach.None, isSubject: false);
        foreach (var more in step.Further.Select(next => new StepTies(step.RaisedBy(next), links, recent).Find()))
        {
            Ties.AddRange(more.Ties.Where(tie => tie.Reach != TieReach.None));
            Links.AddRange(more.Links);
        }

        return this;
    }

    private static AlarmKeyField? TargetOf(AttackStep step) => AlarmRoles.TargetOf(step.Alarm.Key) ?? AlarmRoles.TargetOf(step.Fields);

    private static EntityName ActorOf(AttackStep step) =>
        EntityName.OfUser(AlarmRoles.ActorOf(step.Fields)?.Value ?? "") is { Key: ['u', ..] } user ? user : EntityName.None;

    /// <summary>Ties an action on a host to where its session came from. Returns whether the account's own login is known.</summary>
    private bool AddLogins(EntityName host, EntityName actor)
    {
        var logins = links.LoginsTo(host, actor).ToList();
        foreach (var (login, user) in logins)
        {
            Links.Add(login);
            AddMachine(login.Address, TieReach.Earlier, isSubject: false, user);
        }

        return logins.Count > 0 && !actor.IsNone;
    }

    private void AddMachine(string text, TieReach reach, bool isSubject, EntityName user)
    {
        var name = EntityName.OfHost(text);
        if (name.IsNone) return;
        if (!IpAddress.TryParse(text, out var address))
        {
            Add(name, reach, isSubject);
            Links.AddRange(links.AddressesOf(name));
            return;
        }

        var holder = links.HolderOf(address);
        var own = recent.About(name.Key).Append(step)
            .Where(one => one.IsNear(step) && AlarmRoles.SourceOf(one.Fields)?.Value == text).ToList();
        var since = own.Where(one => one.HasSource || one.Alarm.Severity >= AlarmSeverity.High).Min(one => (long?)one.Alarm.First);
        var victims = own.Select(one => ActorOf(one).Key).ToHashSet();
        var entered = own.Where(one => one.Alarm.Severity == AlarmSeverity.Critical).Min(one => (long?)one.Alarm.Last);
        var isShared = links.IsShared(address, since ?? long.MaxValue, (account, time) => time >= entered || victims.Contains(account.Key));
        Add(name with { Realm = holder.Id }, isShared ? TieReach.None : reach, isSubject);
        // These hold even if the address turns out to be shared: the same account, or the same target of an alarm about the address.
        if (!user.IsNone) Add(new($"s{text} {user.Key}", holder.Id), reach, isSubject);
        if (isSubject && step.HasSource && AlarmRoles.UserOf(step.Alarm.Key) is null)
            Add(new($"t{text} {TargetOf(step)?.Value}", holder.Id), reach, isSubject);
        // A jump host is shared too, but an intruder who has it acts from its address.
        if (holder.Link is not { } link || (isShared && !IsTaken(holder.Name, AlarmSeverity.Critical))) return;
        Links.Add(link);
        Add(holder.Name, isShared && reach != TieReach.None ? TieReach.Earlier : reach, isSubject);
    }

    private bool IsTaken(EntityName host, AlarmSeverity least) => recent.About(host.Key)
        .Exists(one => one.Id != step.Id && !one.IsAttempt && one.Alarm.Severity >= least && one.IsNear(step));

    private void Add(EntityName name, TieReach reach, bool isSubject)
    {
        if (!name.IsNone) Ties.Add(new(name, reach, isSubject, IsReplayed: false));
    }
}
