using System.CommandLine;
using Massif.Contracts;
using static System.FormattableString;

namespace Massif.Cli;

/// <summary><c>massif topic client</c>: who can connect to the broker.</summary>
internal static class TopicClientCommand
{
    /// <summary>Creates the command.</summary>
    public static Command Create() => new Command("client", "Manage the clients of the broker and their credentials.")
    {
        List(),
        new ClientCredentials(TopicAction.Add).Create("add", "Add clients, and print their generated passwords.").WithExamples(
            "massif topic client add hmi --json",
            "massif topic client add dam-1 dam-2 --new-keys keys",
            "massif topic client add plc --certificate plc.crt"),
        new ClientCredentials(TopicAction.Set).Create(
            "reset",
            "Replace credentials of clients. Without options, a new password replaces the old password or certificate. With options, " +
            "only what they name is replaced.")
            .WithExamples("massif topic client reset hmi", "massif topic client reset dam-1 --new-keys keys"),
        Remove(),
    }.WithExamples("massif topic client add hmi", "massif topic client ls");

    private static Command List()
    {
        var json = new Option<bool>("--json") { Description = "Print one JSON object per client, with the names of its topics." };
        return TopicSession.BindView(new("ls", "List the clients with their credentials and rights.") { json }, (parse, topics) =>
        {
            var clients = ClientSummary.AllOf(topics.Table);
            if (parse.GetValue(json))
            {
                foreach (var client in clients) topics.Session.Output.WriteLine(Output.Json(parse, ApiJson.Write(client)));
                return;
            }

            var table = new TextTable("CLIENT", "CREDENTIALS", "PUBLISHES", "SUBSCRIBES");
            foreach (var client in clients)
            {
                table.Row(
                    client.Name, string.Join(',', client.Credentials.DefaultIfEmpty("-")), Invariant($"{client.Publish.Count}"),
                    Invariant($"{client.Subscribe.Count}"));
            }

            if (clients.Count > 0) table.Print(parse);
            else topics.Session.Say("There are no clients. Add one with: massif topic client add");
        }).WithExamples("massif topic client ls");
    }

    private static Command Remove()
    {
        var names = new Argument<string[]>("NAME") { Description = "The clients.", Arity = ArgumentArity.OneOrMore };
        return TopicSession.Bind(new("rm", "Remove clients and all their rights.") { names }, (parse, topics, cancel) =>
            topics.ChangeAsync(new([.. parse.GetValue(names)!.Select(name => new ClientEdit(TopicAction.Remove, name))], []), cancel))
            .WithExamples("massif topic client rm dam-2");
    }
}
