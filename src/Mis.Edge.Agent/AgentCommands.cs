using System.Globalization;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Domain;
using Massif.Get.Parsers;
using Massif.Mis.Edge.Enforcement;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Storage;
using Massif.Telemetry;

namespace Massif.Mis.Edge.Agent;

/// <summary>What the node gives an agent that executes commands.</summary>
/// <param name="Domain">The newest description that the agent has verified.</param>
/// <param name="Enforcement">Where blocks take effect; null if they only have to be reported.</param>
/// <param name="Now">The time of the start.</param>
internal sealed record AgentCommandStart(DomainDescription Domain, IEnforcement? Enforcement, ClockReading Now);

/// <summary>What an agent says about a command. It is queued like any other message.</summary>
internal sealed record AgentCommandReport(string Text, bool IsWarning, IReadOnlyList<MessageLabel> Labels);

/// <summary>The commands of an agent: it follows the signed state of its edge, and executes the part that is meant for it.</summary>
internal sealed class AgentCommands
{
    private readonly CommandHost _host;
    private readonly Queue<(ulong Question, CommandCertificate? State, DomainDescription Domain)> _responses = []; // One for each poll.
    private readonly Queue<AgentCommandReport> _reports = []; // Emptied in each turn.
    private uint _epoch;
    private ulong _question;
    private ulong _answered;
    private bool _hasRejected;

    /// <summary>Opens the stored commands.</summary>
    /// <exception cref="StorageFormatException">They have another format version.</exception>
    public AgentCommands(
        AgentCommandOptions options, OnDemandCommands demands, AgentCommandStart start, IDisk disk, Func<long> sync, Counters counters)
    {
        var parts = new CommandParts(start.Domain, options.Edge, disk, counters, Nonce: 0) // Responses never outlive their connection.
        {
            RequestSync = sync,
            Ask = question => _question = question.Question == 0 ? _question : question.Question,
            IsOwn = options.IsOwn,
            OnDemand = demands,
        };
        (_host, _epoch) = (new(options.Limits, parts, start.Enforcement, start.Now), start.Domain.Epoch);
        if (_host.Damage is { } damage) _reports.Enqueue(new($"the stored commands are corrupt ({damage})", IsWarning: true, []));
    }

    /// <summary>Gets when <see cref="EndTurn"/> is due without an input.</summary>
    public Instant? NextDeadline => _host.NextDeadline;

    /// <summary>Returns the next poll, the number for <see cref="OnResponse"/>, and whether a state was rejected since the last.</summary>
    public (CommandPoll Poll, ulong Question, bool HasRejected) NextPoll()
    {
        var hasRejected = _hasRejected;
        _hasRejected = false;
        return (new(_epoch, _host.State.Epoch, _host.State.Index), _question, hasRejected);
    }

    /// <summary>The edge has responded to a poll.</summary>
    /// <param name="question">The number of the poll.</param>
    /// <param name="state">The state in the response, not verified yet; null if it had none.</param>
    /// <param name="domain">The newest verified description.</param>
    public void OnResponse(ulong question, CommandCertificate? state, DomainDescription domain) =>
        _responses.Enqueue((question, state, domain));

    /// <inheritdoc cref="CommandHost.Post" />
    public void Post(object message) => _host.Post(message);

    /// <inheritdoc cref="CommandHost.OnSynced" />
    public void OnSynced(long ticket, Instant now) => _host.OnSynced(ticket, now);

    /// <summary>Takes the next report; null if there is none.</summary>
    public AgentCommandReport? TakeReport() => _reports.TryDequeue(out var report) ? report : null;

    /// <inheritdoc cref="CommandHost.EndTurn" />
    public void EndTurn(in ClockReading now)
    {
        while (_responses.TryDequeue(out var response))
        {
            if (response.Question != _answered) _host.OnEdgeResponse(_answered = response.Question, now);
            if (response.Domain.Epoch != _epoch) _host.ChangeDomain(response.Domain, now.Now);
            _epoch = response.Domain.Epoch;
            if (response.State is not { } state) continue;
            _host.Take(state, now);
            _hasRejected |= CommandState.IsAfter(state.Offer.Epoch, state.Offer.Index, _host.State);
        }

        _host.EndTurn(now);
        var applied = new List<string>();
        while (_host.TakeNews() is { } news)
        {
            var (id, outcome) = (news.Command.Id.ToString("x16", CultureInfo.InvariantCulture), YamlMap.Word(news.Outcome));
            _reports.Enqueue(new(
                $"command {id} ({OnDemand.Describe(news.Command)}) {outcome}{(news.Detail.Length == 0 ? "" : $": {Reword(news.Detail)}")}",
                news.Outcome is CommandOutcome.Failed or CommandOutcome.Refused or CommandOutcome.Reverted,
                [MessageLabel.Of("command_id", id), MessageLabel.Of("command_state", outcome)]));
            if (news is { Command.IsBlock: true, Outcome: CommandOutcome.Active }) applied.Add(id);
        }

        if (_host.TakeError() is { } error)
            _reports.Enqueue(new(error.Length == 0 ? "blocking has resumed" : Reword(error), error.Length > 0, []));
        if (applied.Count == 0) return;
        // The cores confirm only that a block has not cut off the edge. The agent needs its own proof (K6).
        _host.Post(new FetchedBlocks(applied));
        _host.EndTurn(now);
    }

    /// <summary>Adapts a message of the code that the agent shares with the edge.</summary>
    private static string Reword(string text) => text
        .Replace("this edge", "this agent", StringComparison.Ordinal)
        .Replace("the edge ", "the agent ", StringComparison.Ordinal)
        .Replace("the cores did not confirm it", "the edge did not respond", StringComparison.Ordinal)
        .Replace("node.yaml", "agent.yaml", StringComparison.Ordinal);
}
