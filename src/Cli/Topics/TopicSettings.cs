using System.CommandLine;
using Massif.Admin;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Reb.Protocol;

namespace Massif.Cli;

/// <summary>The options that <c>massif topic add</c> and <c>set</c> share.</summary>
internal sealed class TopicSettings
{
    private readonly Option<string?> _channel = new("--channel")
    {
        Description = "The channel of its events, which sets their urgency and paths. Initially: events.",
        HelpName = "NAME",
    };

    private readonly Option<bool> _urgent = new("--urgent") { Description = "Use the domain's first urgent channel." };

    private readonly Option<string?> _order = Choice<TopicOrder>(
        "--order", "One order across topics, or one within the topic. Initially: total, or none with --tolerate crash.");

    private readonly Option<string?> _tolerate = Choice<TopicTolerance>(
        "--tolerate", "Deliver what f + 1 cores attest, or the first copy from any core. Initially: byzantine.");

    private readonly Option<string?> _protect = Choice<TopicProtection>(
        "--protect", "What publishers must add to their messages. Initially: identity.");

    private readonly Option<int?> _keep = TopicOptions.Duration(
        "--keep", "How long a message waits for a subscriber, from 1s to 30d. Initially: 1d.");

    private readonly Option<int?> _queue = new("--queue")
    {
        Description = "How many of the newest messages wait for a subscriber. Initially: 1000000.",
        HelpName = "N",
    };

    private readonly Option<string[]> _edges = new("--edge")
    {
        Description = "Accept its messages only through this edge. Repeatable.",
        HelpName = "ID",
    };

    private readonly Option<bool> _allEdges = new("--all-edges") { Description = "Accept its messages through any edge, as initially." };

    /// <summary>Adds the options to a command.</summary>
    public TopicSettings(Command command)
    {
        foreach (var option in new Option[] { _channel, _urgent, _order, _tolerate, _protect, _keep, _queue, _edges, _allEdges })
            command.Add(option);
        command.Exclusive(_channel, _urgent).Exclusive(_edges, _allEdges);
    }

    /// <summary>Completes an edit with the options, and submits it.</summary>
    public Task<ChangeResult> ChangeAsync(ParseResult parse, DomainSession session, TopicEdit edit, CancellationToken cancel) =>
        TopicOperations.ChangeAsync(session, table => new([], [Complete(parse, session, table, edit)]), cancel);

    private TopicEdit Complete(ParseResult parse, DomainSession session, TopicTable table, TopicEdit edit)
    {
        var urgent = session.Domain.Channels.FirstOrDefault(channel => channel.Class == StreamClass.Urgent);
        if (parse.GetValue(_urgent) && urgent is null) throw TopicOperations.Reject("the domain has no urgent channel");
        var tolerate = ValueOf<TopicTolerance>(parse, _tolerate);
        var wasCrash = table.Topics.Any(topic => topic.Name == edit.Name && topic.Tolerate == TopicTolerance.Crash);
        edit = edit with
        {
            Channel = parse.GetValue(_urgent) ? urgent!.Name : parse.GetValue(_channel),
            Order = ValueOf<TopicOrder>(parse, _order) ?? tolerate switch
            {
                TopicTolerance.Crash => TopicOrder.None,
                TopicTolerance.Byzantine when wasCrash => TopicOrder.Total,
                _ => (TopicOrder?)null,
            },
            Tolerate = tolerate,
            Protect = ValueOf<TopicProtection>(parse, _protect),
            KeepSeconds = parse.GetValue(_keep),
            Queue = parse.GetValue(_queue),
            Edges = parse.GetValue(_allEdges) ? [] : parse.GetValue(_edges) is [_, ..] edges ? edges : null,
        };
        return edit == new TopicEdit(TopicAction.Set, edit.Name) ? throw TopicOperations.Reject("give at least one setting") : edit;
    }

    private static Option<string?> Choice<T>(string name, string description)
        where T : struct, Enum =>
        new Option<string?>(name) { Description = description }.AcceptOnlyFromAmong([.. Enum.GetValues<T>().Select(YamlMap.Word)]);

    private static T? ValueOf<T>(ParseResult parse, Option<string?> option)
        where T : struct, Enum => parse.GetValue(option) is { } word ? Enum.Parse<T>(word, ignoreCase: true) : null;
}
