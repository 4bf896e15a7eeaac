using Massif.Admin;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Cli;

/// <summary>The roles of the groups of an OpenID Connect provider.</summary>
internal sealed class GroupConfig(ConfigSet set) : FileKind(set, "groups.yaml", DecisionKind.Groups)
{
    private readonly List<(GroupRole Group, int Line)> _wanted = [];
    private GroupsResponse _stored = new([], [], 0);

    public override int Count => _stored.Groups.Count;

    public override async Task LoadAsync(CancellationToken cancel) => _stored = await UserOperations.ReadGroupsAsync(Session, cancel);

    public override string Export() => ListOf("groups", _stored.Groups.OrderBy(group => group.Name, StringComparer.Ordinal).Select(Render));

    protected override void Read(string file, string text, ConfigErrors errors)
    {
        if (YamlDocument.Parse(file, text, errors) is not { } root) return;
        foreach (var map in root.Maps("groups", 0, GroupApi.MaxGroups))
        {
            var channels = new List<string>();
            foreach (var item in map.List("channels", 0, GroupApi.MaxChannels))
            {
                if (item is YamlScalar { Text: var channel } && DomainNames.IsValid(channel)) channels.Add(channel);
                else map.Error(item, "is not the name of a channel", DomainNames.Format);
            }

            var group = new GroupRole(map.Text("name"), map.Enum<PersonRole>("role"), channels);
            if (_wanted.Exists(one => one.Group.Name == group.Name)) map.Error("name", "another group has this name");
            map.End();
            _wanted.Add((group, map.Line));
        }

        root.End();
    }

    protected override IEnumerable<ConfigChange> Plan()
    {
        foreach (var gone in _stored.Groups.Where(group => !_wanted.Exists(one => one.Group.Name == group.Name)))
            yield return ChangeOf(new(gone.Name)) with { Removes = 1 };
        foreach (var (group, line) in _wanted.Where(one => !_stored.Groups.Select(Render).Contains(Render(one.Group))))
        {
            var edit = new GroupEdit(group.Name, group.Role, group.Channels);
            if (edit.Check(Session.View!, _stored) is { } error) Set.Errors.Add(Source!, line, "", error);
            yield return ChangeOf(edit);
        }
    }

    private static string Render(GroupRole group) => $"{{name: {YamlText.Quoted(group.Name)}, role: {YamlMap.Word(group.Role)}"
        + (group.Channels.Count == 0 ? "}" : $", channels: [{string.Join(", ", group.Channels)}]}}");

    private ConfigChange ChangeOf(GroupEdit edit) => new(
        Path, DecisionKind.Groups, [ChangeWording.Of(edit.Describe())],
        cancel => Session.DecideAsync(DecisionKind.Groups, $"{edit}", cancel))
    {
        Subjects = [edit.Group],
    };
}
