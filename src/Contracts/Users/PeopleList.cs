using System.Globalization;
using Massif.Configuration;
using Massif.Domain;

namespace Massif.Contracts;

/// <summary>The people of a domain and their roles: a text that all cores keep in their one order.</summary>
public sealed class PeopleList
{
    /// <summary>Most people of a domain.</summary>
    public const int PeopleMax = 1_000;

    private const int ChannelsMax = 64;

    private PeopleList(string text, IReadOnlyList<Person> people) => (Text, People) = (text, people);

    /// <summary>Gets a list without people.</summary>
    public static PeopleList Empty { get; } = new("people: []\n", []);

    /// <summary>Gets the text.</summary>
    public string Text { get; }

    /// <summary>Gets the people in their order.</summary>
    public IReadOnlyList<Person> People { get; }

    /// <summary>Gets a number for the text, by which a change names the list that it replaces.</summary>
    public string Hash => OutputList.HashOf(Text).ToString("x16", CultureInfo.InvariantCulture);

    /// <summary>
    /// Gets the hash of the list that this one replaces; null if it replaces any. So of two people who change the list at once, the second
    /// one is told.
    /// </summary>
    public string? Replaces { get; private init; }

    /// <summary>
    /// Gets when the list was decided, in seconds since 1970 UTC by the clock of who signed it; 0 before the first decision. The cores take
    /// only decisions with a later time than that of their list, so of two lists the one with the greater number is the later one.
    /// </summary>
    public long Version { get; private init; }

    /// <summary>Gets since when the users and their roles exist. It is not part of the text, and omits users for whom both are 0.</summary>
    public IReadOnlyList<AccountVersions> Accounts { get; private init; } = [];

    /// <summary>Gets whether anybody may change the list through a console.</summary>
    public bool HasAdministrator => People.Any(person => person.Role == PersonRole.Administrator);

    /// <summary>Reads a text. If there is a mistake, returns null, and <paramref name="errors"/> has the reasons.</summary>
    /// <param name="file">The name of the text in messages.</param>
    /// <param name="text">The text.</param>
    /// <param name="errors">Gets the mistakes.</param>
    public static PeopleList? Parse(string file, string text, ConfigErrors errors)
    {
        var before = errors.Count;
        if (YamlDocument.Parse(file, text, errors) is not { } root) return null;
        var people = new List<Person>();
        foreach (var map in root.Maps("people", 0, PeopleMax))
        {
            var person = Read(map);
            if (people.Exists(other => other.Name == person.Name)) map.Error("name", $"\"{person.Name}\" is a duplicate user name");
            people.Add(person);
        }

        var replaces = root.Has("replaces") ? root.Text("replaces") : null;
        root.End();
        return errors.Count == before ? new(text, people) { Replaces = replaces } : null;
    }

    /// <summary>Returns this list with the time of its decision, and with its <see cref="Accounts"/>.</summary>
    public PeopleList WithVersion(long version, IReadOnlyList<AccountVersions>? accounts = null) =>
        new(Text, People) { Replaces = Replaces, Version = version, Accounts = accounts ?? [] };

    /// <summary>Returns since when a listed user and their role exist.</summary>
    public AccountVersions VersionsOf(string name) => Accounts.FirstOrDefault(one => one.Name == name) ?? new(name, 0, 0);

    /// <summary>Returns the person with this name; null if there is none.</summary>
    public Person? Find(string name) => People.FirstOrDefault(person => person.Name == name);

    /// <summary>Returns whether this list has no administrator, and the next one only makes the named user the first.</summary>
    public bool GainsFirstAdministrator(string name, PeopleList next)
    {
        var expected = People.Where(person => person.Name != name).Append(new(name, PersonRole.Administrator));
        return !HasAdministrator && next.People.ToHashSet().SetEquals(expected);
    }

    /// <summary>Describes the change to the next list.</summary>
    public IReadOnlyList<Change> ChangesTo(PeopleList next)
    {
        var (before, after) = (People.ToDictionary(person => person.Name), next.People.ToDictionary(person => person.Name));
        return
        [
            .. next.People.Where(person => !person.Equals(before.GetValueOrDefault(person.Name))).Select(person =>
                Change.Of("user.set", ("user", person.Name), ("role", YamlMap.Word(person.Role)), ("channels", person.Channels))),
            .. People.Where(person => !after.ContainsKey(person.Name)).Select(person => Change.Of("user.removed", ("user", person.Name))),
        ];
    }

    /// <summary>Returns the channels that the next list names and this one does not. The domain must have them.</summary>
    /// <remarks>A channel may have been removed since. Then people who are limited to it must not prevent other changes.</remarks>
    public IEnumerable<string> NewChannelsIn(PeopleList next) =>
        next.People.SelectMany(person => person.Channels).Except(People.SelectMany(person => person.Channels));

    /// <summary>Returns the text of the list that replaces this one, in which a person is new or has other rights.</summary>
    public string With(Person person)
    {
        return Find(person.Name) is null
            ? Next(People.Append(person))
            : Next(People.Select(known => known.Name == person.Name ? person : known));
    }

    /// <summary>Returns the text of the list that replaces this one, without a person.</summary>
    public string Without(string name) => Next(People.Where(person => person.Name != name));

    /// <summary>Returns the text of the list that replaces this one, with each person changed, or left out for null.</summary>
    public string Edited(Func<Person, Person?> edit) => Next(People.Select(edit).OfType<Person>());

    private string Next(IEnumerable<Person> people)
    {
        var lines = people.Select(person => $"  - {person}\n").ToList();
        return $"replaces: \"{Hash}\"\npeople:{(lines.Count == 0 ? " []" : "")}\n{string.Concat(lines)}";
    }

    private static Person Read(YamlMap map)
    {
        var name = map.Text("name", pattern: Person.Form(), allowed: Person.NameForm);
        var channels = new List<string>();
        foreach (var item in map.List("channels", 0, ChannelsMax))
        {
            if (item is YamlScalar { Text: var channel } && DomainNames.IsValid(channel)) channels.Add(channel);
            else map.Error(item, "is not the name of a channel", DomainNames.Format);
        }

        var person = new Person(name, map.Enum<PersonRole>("role")) { Channels = channels };
        if (person is { Role: PersonRole.Administrator, Channels.Count: > 0 })
            map.Error("channels", "an administrator always has all channels");
        map.End();
        return person;
    }
}
