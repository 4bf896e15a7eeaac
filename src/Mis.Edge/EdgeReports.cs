using System.Globalization;
using System.Text;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Events;
using Massif.Get.Sources;
using Massif.Mis.Edge.Enforcement;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Pairs;
using Massif.Mis.Edge.Sources;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Source;

namespace Massif.Mis.Edge;

/// <summary>Events that the edge makes itself: about its state, its sources and agents, its clock and commands.</summary>
internal sealed class EdgeReports(EventPath path, EdgeStreams streams, SourceWatch sources, CommandHost commands, PairHost? pair)
{
    public StatusSchedule Status { get; } = new();

    private int Machine => streams.Bulk.Source.Machine ?? 0;

    public void ReportStatus(Func<IReadOnlyList<MemberReport>>? members, Func<string?> geoIpError, in ClockReading now)
    {
        if ((pair is null && members is null) || now.Now < Status.NextCheck) return;
        foreach (var report in Status.Check(Machine, pair?.Warning, members?.Invoke() ?? [], now.Now, geoIpError()))
        {
            var message = report switch
            {
                { Members: > 0 } => $"member {report.Id}: {(report.Error.Length > 0 ? report.Error : report.Mode)}",
                { PairError.Length: > 0 } => report.PairError,
                { GeoIpError.Length: > 0 } => $"the GeoIP database {report.GeoIpError}",
                _ => "no members and no errors",
            };
            var draft = path.BeginInternal(EventActions.StatusReported, message, now);
            report.AddTo(draft);
            path.AddInternal(now);
        }
    }

    public void Report(EventWord action, string message, in ClockReading now, long? lost = null)
    {
        var draft = path.BeginInternal(action, message, now);
        if (lost is { } count) draft.AddAttribute("lost"u8, count);
        path.AddInternal(now);
    }

    public void Report(PathEvent news, in ClockReading now)
    {
        var draft = path.BeginInternal(news.Mode is null ? EventActions.PathBlamed : EventActions.PathModeChanged, news.Message, now);
        if (news.Mode is not null) draft.AddAttribute("mode"u8, Encoding.UTF8.GetBytes(news.Mode));
        draft.AddAttribute("reason"u8, Encoding.UTF8.GetBytes(news.Reason));
        draft.AddAttribute("path"u8, Encoding.UTF8.GetBytes(news.Path));
        if (news.Cores.Length > 0) draft.AddAttribute("cores"u8, Encoding.UTF8.GetBytes(news.Cores));
        path.AddInternal(now);
    }

    public void OnLost(in EdgeInput input, in ClockReading now)
    {
        var state = path.Inputs[input.InputNumber];
        state.Lost.Add(input.Count);
        Report(EventActions.Loss, $"listener {state.Options.Name} lost {input.Count} messages before they could be read", now, input.Count);
    }

    public void ReportGap(in EdgeInput gap, in ClockReading now)
    {
        var draft = path.BeginInternal(EventActions.Loss, path.Inputs[gap.InputNumber].TakeGap(gap), now);
        foreach (var label in gap.Known!.Labels) draft.AddAttribute(label.Name.Span, label.Value.Span);
        path.Pipeline?.Anonymise(draft);
        path.AddInternal(now);
    }

    public void ReportCommands(in ClockReading now)
    {
        if (commands.TakeAddresses() is { } own) ReportAddresses(string.Join(' ', own), now);
        while (commands.Settings.TakeNews() is { } change) Report(EventActions.ConfigurationChanged, change, now);
        while (commands.TakeNews() is { } news)
        {
            var isQuestion = news is { Command.Kind: CommandKind.Query, Outcome: CommandOutcome.Active };
            Report(isQuestion ? news with { Detail = Answer(news.Command.Target) } : news, now);
        }

        if (commands.TakeError() is not { } error) return;
        var draft = path.BeginInternal(EventActions.BlockingChanged, error.Length == 0 ? "blocking has resumed" : error, now);
        BlockingReport.AddTo(draft, error);
        path.AddInternal(now); // After the start, which the cores take for the end of all troubles.
    }

    private string Answer(string question)
    {
        if (question == EdgeQuestion.Blocks) return commands.DescribeBlocks();
        if (question == EdgeQuestion.Limits) return commands.DescribeLimits();
        var all = sources.All.OrderByDescending(source => source.Events).ToList();
        return CommandAnswers.OfSources(all.Select(NameOf), all.Count);
    }

    /// <summary>Returns who a source is, as anonymous as in its events.</summary>
    private string NameOf(Source source)
    {
        var draft = path.BeginInternal(EventActions.Command, SourceReport.NameOf(source), path.Trusted);
        SourceReport.AddName(draft, source);
        path.Pipeline?.Anonymise(draft);
        var events = source.Events == 1 ? "1 event" : string.Create(CultureInfo.InvariantCulture, $"{source.Events} events");
        return $"{EventText.Decode(draft.Text(EventField.Message))}: {events}";
    }

    /// <summary>Says what became of a command, where the cores see it first.</summary>
    private void Report(CommandNews news, in ClockReading now)
    {
        var (id, state) = (news.Command.Id.ToString("x16", CultureInfo.InvariantCulture), YamlMap.Word(news.Outcome));
        var why = news.Detail.Length == 0 ? "" : $": {news.Detail}";
        var what = OnDemand.Describe(news.Command);
        var draft = path.BeginInternal(EventActions.Command, $"command {id} ({what}) {state}{why}", now);
        SendReport(draft, id, state, news.Detail, now);
    }

    /// <summary>Tells the cores what no edge may block.</summary>
    private void ReportAddresses(string addresses, in ClockReading now)
    {
        var draft = path.BeginInternal(EventActions.Command, $"addresses of this edge, which no command blocks: {addresses}", now);
        SendReport(draft, Machine.ToString(CultureInfo.InvariantCulture), CommandReport.Addresses, addresses, now);
    }

    /// <summary>Gives the cores the requests of agents to enroll. Agents repeat them, so a full spool takes none.</summary>
    public void PassOn(IReadOnlyList<Enrollment> requests, in ClockReading now)
    {
        if ((streams.Urgent ?? streams.Bulk).Source.IsFull) return;
        foreach (var request in requests)
        {
            var draft = path.BeginInternal(EventActions.Command, $"the agent {request.Name} asks to enroll", now);
            SendReport(draft, "0", Enrollment.ReportState, request.ToString(), now);
        }
    }

    private void SendReport(EventDraft draft, string command, string state, string detail, in ClockReading now)
    {
        detail = CommandReport.DetailOf(detail);
        var signature = path.Parts.Signer?.Sign(CommandReport.Statement(command, state, detail)) ?? [];
        new CommandReport(command, state, detail, signature).AddTo(draft);
        var before = streams.All.Count;
        path.AddCommandReport(now);
        if (streams.All.Count > before) pair?.OnNewStream();
    }

    public void ReportLost(SourceHost source, LostBatches lost, in ClockReading now)
    {
        source.Lost = null;
        Report(
            EventActions.Loss,
            string.Create(
                CultureInfo.InvariantCulture,
                $"the domain was recovered from an earlier state, which is missing {lost.Last + 1 - lost.First} batches of this edge: " +
                $"{lost.First} to {lost.Last}"),
            now);
    }

    public void ReportRepeated(SourceHost source, in ClockReading now)
    {
        var news = string.Create(
            CultureInfo.InvariantCulture,
            $"another machine ran with a copy of this spool: resending {source.Repeated} batches that the cores have not received " +
            $"from this machine. Batches already deleted from the spool may be lost");
        source.Repeated = 0;
        Report(EventActions.Loss, news, now);
    }

    public void ReportSources(in ClockReading now)
    {
        var trusted = path.Read(now);
        foreach (var report in sources.Check(now.Now, trusted.Nanoseconds))
        {
            var draft = path.BeginInternal(report.Action, report.Message, trusted);
            report.AddTo(draft);
            path.Pipeline?.Anonymise(draft);
            path.AddInternal(now);
        }
    }

    public void ReportClock(in ClockReading now)
    {
        if (commands.Clock.TakeReport() is not { } report) return;
        var draft = path.BeginInternal(report.Action, report.Message, now);
        draft.AddAttribute("offset_ms"u8, report.OffsetMilliseconds);
        path.AddInternal(now);
    }

    /// <summary>The cores raise an alarm for each of these events.</summary>
    public void ReportSilentAgents(AgentWatch agents, in ClockReading now)
    {
        foreach (var agent in agents.Check(now.Now, isReading: path.Accepts))
        {
            pair?.OnAgent(agent, isDown: true);
            var draft = path.BeginInternal(EventActions.AgentDown, $"no heartbeat from the agent on {agent} for a minute", now);
            draft.SetText(EventField.Host, Encoding.UTF8.GetBytes(agent));
            path.Pipeline?.Anonymise(draft);
            path.AddInternal(now);
        }
    }

}
