using System.Globalization;
using System.Text;
using Massif.Configuration;
using Massif.Contracts;
using Massif.Events;
using Massif.Get.Sources;
using Massif.Mis.Edge.Commands;
using Massif.Mis.Edge.Sources;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Source;

namespace Massif.Mis.Edge;

/// <content>Events that the edge makes itself: about its state, its sources, its clock and commands.</content>
public sealed partial class EdgeHost
{
    private readonly StatusSchedule _status = new();

    /// <summary>Gets or sets the source of the members' states, which the edge reports to the cores; null if it has no members.</summary>
    public Func<IReadOnlyList<MemberReport>>? MemberReports { get; set; }

    /// <summary>Gets or sets the source of the current GeoIP error, which the edge reports along with its members.</summary>
    public Func<string?> GeoIpError { get; set; } = () => null;

    private void ReportStatus(in ClockReading now)
    {
        if ((_pair is null && MemberReports is null) || now.Now < _status.NextCheck) return;
        foreach (var report in _status.Check(Source.Machine ?? 0, _pair?.Warning, MemberReports?.Invoke() ?? [], now.Now, GeoIpError()))
        {
            var message = report switch
            {
                { Members: > 0 } => $"member {report.Id}: {(report.Trouble.Length > 0 ? report.Trouble : report.Mode)}",
                { PairTrouble.Length: > 0 } => report.PairTrouble,
                { GeoIpError.Length: > 0 } => $"the GeoIP database {report.GeoIpError}",
                _ => "no members and no errors",
            };
            _internal.Fill(_draft, EventActions.StatusReported, message, Read(now));
            report.AddTo(_draft);
            _internalEvents.Add();
            Add(now);
        }
    }

    private void Report(EventWord action, string message, in ClockReading now, long? lost = null)
    {
        _internal.Fill(_draft, action, message, Read(now));
        if (lost is { } count) _draft.AddAttribute("lost"u8, count);
        _internalEvents.Add();
        Add(now);
    }

    private void Report(PathEvent news, in ClockReading now)
    {
        _internal.Fill(_draft, news.Mode is null ? EventActions.PathBlamed : EventActions.PathModeChanged, news.Message, Read(now));
        if (news.Mode is not null) _draft.AddAttribute("mode"u8, Encoding.UTF8.GetBytes(news.Mode));
        _draft.AddAttribute("reason"u8, Encoding.UTF8.GetBytes(news.Reason));
        _draft.AddAttribute("path"u8, Encoding.UTF8.GetBytes(news.Path));
        if (news.Cores.Length > 0) _draft.AddAttribute("cores"u8, Encoding.UTF8.GetBytes(news.Cores));
        _internalEvents.Add();
        Add(now);
    }

    private void OnLost(in EdgeInput input, in ClockReading now)
    {
        var state = _inputs[input.InputNumber];
        state.Lost.Add(input.Count);
        Report(EventActions.Loss, $"listener {state.Options.Name} lost {input.Count} messages before they could be read", now, input.Count);
    }

    private void ReportGap(in EdgeInput gap, in ClockReading now)
    {
        _internal.Fill(_draft, EventActions.Loss, _inputs[gap.InputNumber].TakeGap(gap), Read(now));
        foreach (var label in gap.Known!.Labels) _draft.AddAttribute(label.Name.Span, label.Value.Span);
        _pipeline?.Anonymise(_draft);
        _internalEvents.Add();
        Add(now);
    }

    private void ReportCommands(in ClockReading now)
    {
        if (_commands.TakeAddresses() is { } own) ReportAddresses(string.Join(' ', own), now);
        while (_commands.Settings.TakeNews() is { } change) Report(EventActions.ConfigurationChanged, change, now);
        while (_commands.TakeNews() is { } news)
        {
            var isQuestion = news is { Command.Kind: CommandKind.Query, Outcome: CommandOutcome.Active };
            Report(isQuestion ? news with { Detail = Answer(news.Command.Target) } : news, now);
        }

        if (_commands.TakeTrouble() is not { } trouble) return;
        _internal.Fill(_draft, EventActions.BlockingChanged, trouble.Length == 0 ? "blocking has resumed" : trouble, Read(now));
        BlockingReport.AddTo(_draft, trouble);
        _internalEvents.Add();
        Add(now); // After the start, which the cores take for the end of all troubles.
    }

    private string Answer(string question)
    {
        if (question == EdgeQuestion.Blocks) return _commands.DescribeBlocks();
        if (question == EdgeQuestion.Limits) return _commands.DescribeLimits();
        var sources = _sources.All.OrderByDescending(source => source.Events).ToList();
        return CommandAnswers.OfSources(sources.Select(NameOf), sources.Count);
    }

    /// <summary>Returns who a source is, as anonymous as in its events.</summary>
    private string NameOf(Source source)
    {
        _internal.Fill(_draft, EventActions.Command, SourceReport.NameOf(source), _trusted);
        SourceReport.AddName(_draft, source);
        _pipeline?.Anonymise(_draft);
        var events = source.Events == 1 ? "1 event" : string.Create(CultureInfo.InvariantCulture, $"{source.Events} events");
        return $"{EventText.Decode(_draft.Text(EventField.Message))}: {events}";
    }

    /// <summary>Says what became of a command, where the cores see it first.</summary>
    private void Report(CommandNews news, in ClockReading now)
    {
        var (id, state) = (news.Command.Id.ToString("x16", CultureInfo.InvariantCulture), YamlMap.Word(news.Outcome));
        var why = news.Detail.Length == 0 ? "" : $": {news.Detail}";
        var what = OnDemand.Describe(news.Command);
        _internal.Fill(_draft, EventActions.Command, $"command {id} ({what}) {state}{why}", Read(now));
        SendReport(id, state, news.Detail, now);
    }

    /// <summary>Tells the cores what no edge may block.</summary>
    private void ReportAddresses(string addresses, in ClockReading now)
    {
        _internal.Fill(_draft, EventActions.Command, $"addresses of this edge, which no command blocks: {addresses}", Read(now));
        SendReport((Source.Machine ?? 0).ToString(CultureInfo.InvariantCulture), CommandReport.Addresses, addresses, now);
    }

    private void SendReport(string command, string state, string detail, in ClockReading now)
    {
        detail = CommandReport.DetailOf(detail);
        var signature = _parts.Signer?.Sign(CommandReport.Statement(command, state, detail)) ?? [];
        new CommandReport(command, state, detail, signature).AddTo(_draft);
        _internalEvents.Add();
        var streams = _streams.All.Count;
        _streams.ForReports(now).Add(_draft, _trusted.Nanoseconds, now);
        if (_streams.All.Count > streams) _pair?.OnNewStream();
    }

    private void ReportLost(SourceHost source, LostBatches lost, in ClockReading now)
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

    private void ReportRepeated(SourceHost source, in ClockReading now)
    {
        var news = string.Create(
            CultureInfo.InvariantCulture,
            $"another machine ran with a copy of this spool: resending {source.Repeated} batches that the cores have not received " +
            $"from this machine. Batches already deleted from the spool may be lost");
        source.Repeated = 0;
        Report(EventActions.Loss, news, now);
    }

    private void ReportSources(in ClockReading now)
    {
        var trusted = Read(now);
        foreach (var report in _sources.Check(now.Now, trusted.Nanoseconds))
        {
            _internal.Fill(_draft, report.Action, report.Message, trusted);
            report.AddTo(_draft);
            _pipeline?.Anonymise(_draft);
            _internalEvents.Add();
            Add(now);
        }
    }

    private void ReportClock(in ClockReading now)
    {
        if (_commands.Clock.TakeReport() is not { } report) return;
        _internal.Fill(_draft, report.Action, report.Message, Read(now));
        _draft.AddAttribute("offset_ms"u8, report.OffsetMilliseconds);
        _internalEvents.Add();
        Add(now);
    }

    private void ReportStep(long nanoseconds, in ClockReading now)
    {
        _waiting?.PassAll(); // They arrived before the step.
        var seconds = Math.Abs(nanoseconds / 1e9).ToString("0.000", CultureInfo.InvariantCulture);
        var where = nanoseconds < 0 ? "back" : "forward";
        _internal.Fill(_draft, EventActions.ClockStepped, $"the system clock was stepped {where} by {seconds} s", _trusted);
        _draft.AddAttribute("step_ms"u8, nanoseconds / 1_000_000);
        _internalEvents.Add();
        Add(now);
    }
}
