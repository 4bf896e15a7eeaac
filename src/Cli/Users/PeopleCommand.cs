using System.CommandLine;
using System.Text.Json;
using Massif.Admin;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Cli;

/// <summary><c>massif user</c>: who may do what in the consoles of the domain.</summary>
internal static class PeopleCommand
{
    private static readonly string[] Roles = [.. Enum.GetValues<PersonRole>().Select(YamlMap.Word)];

    /// <summary>Makes the command with all others below it.</summary>
    public static Command Create()
    {
        var command = new Command(
            "user",
            "Manage the users and roles of team consoles. The cores store the list and check it for every decision that a console " +
            "signs. Authentication is configured in each console. \"massif people\" is an alias of this command.")
        {
            List(), Set(), Remove(),
        };
        command.Aliases.Add("people");
        return command.WithExamples("massif user ls", "massif user set alice administrator", "massif user rm bob");
    }

    private static Command List()
    {
        var domain = OperatorAccess.DomainOption();
        var json = new Option<bool>("--json") { Description = "Print one JSON object per user." };
        var command = new Command("ls", "List users and their roles. The list is confirmed by f + 1 cores.") { domain, json };
        command.SetAction(async (parse, cancel) =>
        {
            if (await OperatorAccess.OpenSessionAsync(parse, parse.GetValue(domain)!, cancel) is not { } session) return ExitCodes.Usage;
            if (await PresentAsync(session, cancel) is not { } present) return ExitCodes.Failed;
            if (parse.GetValue(json)) PrintJson(parse, present);
            else PrintTable(parse, present);
            return ExitCodes.Ok;
        });
        return command.WithExamples("massif user ls", "massif user ls --json | jq .role");
    }

    private static Command Set()
    {
        var (domain, name) = (OperatorAccess.DomainOption(), Name());
        var role = new Argument<string>("ROLE")
        {
            Description = "A viewer has read access; an analyst also manages alarms and rules; an operator also manages outputs; an " +
                "administrator also manages users.",
        };
        role.AcceptOnlyFromAmong(Roles);
        var channels = new Option<string[]>("--channel")
        {
            Description = "Limit the user to this channel. Repeatable. Users limited to channels are read-only.",
            HelpName = "NAME",
        };
        var command = new Command("set", "Assign or change a user's role.") { name, role, channels, domain };
        command.SetAction((parse, cancel) => ChangeAsync(parse, domain, (session, present) =>
        {
            var person = new Person(parse.GetValue(name)!, Enum.Parse<PersonRole>(parse.GetValue(role)!, ignoreCase: true))
            {
                Channels = [.. (parse.GetValue(channels) ?? []).Distinct()],
            };
            if (Person.IsName(person.Name)) return present.With(person);
            session.Say($"\"{person.Name}\" is not a valid user name. Allowed: {Person.NameForm}.");
            return null;
        }, cancel));
        return command.WithExamples("massif user set alice administrator", "massif user set bob viewer --channel events");
    }

    private static Command Remove()
    {
        var (domain, name) = (OperatorAccess.DomainOption(), Name());
        var command = new Command("rm", "Remove a user's role, which revokes all access.") { name, domain };
        command.SetAction((parse, cancel) => ChangeAsync(parse, domain, (session, present) =>
        {
            var id = parse.GetValue(name)!;
            if (present.Find(id) is not null) return present.Without(id);
            session.Say($"\"{id}\" has no role in this domain. See: massif user ls");
            return null;
        }, cancel));
        return command.WithExamples("massif user rm bob");
    }

    private static Argument<string> Name() => new("NAME") { Description = "The user's name in the consoles." };

    private static async Task<PeopleList?> PresentAsync(DomainSession session, CancellationToken cancel)
    {
        using var client = session.Connect();
        if (await client.GetPeopleAsync(cancel) is { } present) return present;
        session.Say(client.Options.WhyUnknown("the list of users"));
        return null;
    }

    private static async Task<int> ChangeAsync(
        ParseResult parse, Option<string> domain, Func<DomainSession, PeopleList, string?> change, CancellationToken cancel)
    {
        if (await OperatorAccess.OpenSessionAsync(parse, parse.GetValue(domain)!, cancel) is not { } session) return ExitCodes.Usage;
        if (await PresentAsync(session, cancel) is not { } present) return ExitCodes.Failed;
        if (change(session, present) is not { } text) return ExitCodes.Usage;
        var errors = new ConfigErrors();
        if (PeopleList.Parse("people", text, errors) is not { } next) return Report.Errors(errors.Items, parse) ?? ExitCodes.Usage;
        if (ChangeWording.Lines(present.ChangesTo(next)) is not { Count: > 0 } changes)
        {
            parse.InvocationConfiguration.Output.WriteLine("Nothing would change.");
            return ExitCodes.Ok;
        }

        if (await Decision.MakeAsync(session, DecisionKind.People, text, cancel) is not ExitCodes.Ok and var failure) return failure;
        foreach (var line in changes) parse.InvocationConfiguration.Output.WriteLine($"{line}.");
        return ExitCodes.Ok;
    }

    private static void PrintTable(ParseResult parse, PeopleList present)
    {
        if (present.People.Count == 0)
        {
            parse.InvocationConfiguration.Output.WriteLine("There are no users yet. To add one: massif user set NAME administrator");
            return;
        }

        var table = new TextTable("NAME", "ROLE", "CHANNELS");
        foreach (var person in present.People)
            table.Row(person.Name, YamlMap.Word(person.Role), person.Channels.Count == 0 ? "all" : string.Join(" ", person.Channels));
        table.Print(parse);
    }

    private static void PrintJson(ParseResult parse, PeopleList present)
    {
        foreach (var person in present.People)
        {
            using var bytes = new MemoryStream();
            using (var json = new Utf8JsonWriter(bytes))
            {
                json.WriteStartObject();
                json.WriteString("name", person.Name);
                json.WriteString("role", YamlMap.Word(person.Role));
                json.WriteStartArray("channels");
                foreach (var channel in person.Channels) json.WriteStringValue(channel);
                json.WriteEndArray();
                json.WriteEndObject();
            }

            parse.InvocationConfiguration.Output.WriteLine(System.Text.Encoding.UTF8.GetString(bytes.ToArray()));
        }
    }
}
