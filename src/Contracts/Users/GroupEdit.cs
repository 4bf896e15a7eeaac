using Massif.Configuration;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>The decision that sets the role of one group, or removes it if <paramref name="Role"/> is null.</summary>
public sealed record GroupEdit(string Group, PersonRole? Role = null, IReadOnlyList<string>? Channels = null)
{
    /// <summary>Reads the text of a decision; null if it has errors.</summary>
    public static GroupEdit? Parse(string text, ConfigErrors errors)
    {
        var edit = DecisionJson.TryRead<GroupEdit>(text, errors);
        if (edit is null) errors.Add(DecisionKind.Groups, 0, "", "must be JSON with the keys group, role and channels");
        return edit;
    }

    /// <summary>Returns why it cannot be applied; null if it can.</summary>
    public string? Check(DomainDescription domain, GroupsResponse current)
    {
        if (Group is not { Length: > 0 and <= GroupApi.MaxName } || Group.Any(char.IsControl) || Group.Trim(' ') != Group)
            return "a group's name has 1 to 256 characters, without control characters or spaces at its ends";
        var (exists, channels) = (current.Groups.Any(one => one.Name == Group), Channels ?? []);
        if (Role is not { } role) return exists ? null : $"the group {Group} has no role";
        if (!Enum.IsDefined(role)) return "there is no such role";
        var most = GroupApi.MaxGroupsOf(domain.Tenant);
        if (!exists && current.Groups.Count >= most)
            return FormattableString.Invariant($"at most {most} groups can have a role{domain.Tenant.QuotaHint()}");
        if (channels.Count > GroupApi.MaxChannels) return "a group has at most 64 channels";
        if (role == PersonRole.Administrator && channels.Count > 0) return "an administrator always has all channels";
        return channels.Except(domain.Channels.Select(one => one.Name)).Select(one => $"the domain has no channel {one}").FirstOrDefault();
    }

    /// <summary>Returns the change for the history.</summary>
    public Change Describe() => Role is { } role && Enum.IsDefined(role)
        ? Change.Of("group.set", ("group", Group), ("role", YamlMap.Word(role)), ("channels", Channels))
        : Change.Of("group.removed", ("group", Group));

    /// <summary>Returns the text of the decision.</summary>
    public override string ToString() => ApiJson.Write(this) + "\n";
}
