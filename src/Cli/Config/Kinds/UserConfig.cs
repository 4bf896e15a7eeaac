using Massif.Admin;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Cli;

/// <summary>The users of team consoles, and their roles.</summary>
internal sealed class UserConfig(ConfigSet set) : FileKind(set, "users.yaml", DecisionKind.People)
{
    private PeopleList _wanted = PeopleList.Empty, _stored = PeopleList.Empty;

    public override int Count => _stored.People.Count;

    public override async Task LoadAsync(CancellationToken cancel) => _stored = await UserOperations.ReadAsync(Session, cancel);

    public override string Export() => Render(_stored);

    protected override void Read(string file, string text, ConfigErrors errors) =>
        _wanted = PeopleList.Parse(file, text, errors) ?? _wanted;

    protected override IEnumerable<ConfigChange> Plan()
    {
        if (_stored.ChangesTo(_wanted) is not [_, ..] changes) yield break;
        foreach (var channel in _stored.NewChannelsIn(_wanted).Except(Session.View!.Channels.Select(one => one.Name)))
            Set.Errors.Add(Source!, 0, "", $"the domain has no channel {channel}");
        var text = $"replaces: \"{_stored.Hash}\"\n{Render(_wanted)}";
        var lines = ChangeWording.Lines(changes);
        yield return new(Path, DecisionKind.People, lines, cancel => UserOperations.ChangeAsync(Session, _ => text, cancel))
        {
            Subjects = [.. changes.Select(change => change["user"]).OfType<string>()],
            Removes = _stored.People.Count(person => _wanted.Find(person.Name) is null),
        };
    }

    private static string Render(PeopleList list) =>
        ListOf("people", list.People.OrderBy(person => person.Name, StringComparer.Ordinal).Select(person => person.ToString()));
}
