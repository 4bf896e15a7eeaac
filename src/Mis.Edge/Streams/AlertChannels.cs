using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Recognition;
using Massif.Get.Records;
using Massif.Mis.Edge.Processing.Pipeline;
using Massif.Mis.Edge.Sources;

namespace Massif.Mis.Edge;

/// <summary>Gives the alert of an agent's probe the channel of the line that triggered it, as the alerts of an edge have.</summary>
/// <remarks>The alert has that line and its fields, but not all that the agent's input knew of it, such as its file.</remarks>
/// <param name="sources">Parses the line.</param>
internal sealed class AlertChannels(SourceWatch sources)
{
    private readonly EventDraft _line = new();
    private readonly EncodedEvent _alert = new(), _parsed = new();

    /// <summary>Sets the channel of an alert that is not anonymized yet.</summary>
    public void Choose(EventDraft alert, in AgentFacts known, in ReceiveContext context, EventPipeline pipeline)
    {
        if (!pipeline.HasChannels) return;
        _alert.Set(alert);
        var line = AgentReport.LastLineOf(known);
        var isParsed = !line.IsEmpty && (TryParse(line, hasHeader: true, context) || TryParse(line, hasHeader: false, context));
        if (!isParsed) sources.Translate([], context, _line, EventFlags.None); // Sets what the edge knows of the sender.
        AgentReport.CopyLineFields(_alert.View, _line);
        var isKnown = !known.IsCut && pipeline.TryChooseChannel(_line, field => IsKnown(field, isParsed));
        alert.Channel = isKnown ? _line.Channel : ChannelStep.Unknown;
    }

    private static bool IsKnown(EventField field, bool isParsed) => field switch
    {
        EventField.Channel or EventField.PeerAddress or EventField.PeerPort or EventField.PeerSubject or EventField.Transport => true,
        EventField.Dataset or EventField.Category or EventField.Action or EventField.Outcome or EventField.ParserName
            or EventField.Message or EventField.Original or EventField.Flags or EventField.RuleName => isParsed,
        _ => AgentReport.IsOfLine(field),
    };

    /// <summary>Returns whether a parser recognizes the line, and finds no other values than the agent did.</summary>
    private bool TryParse(ReadOnlySpan<byte> line, bool hasHeader, in ReceiveContext context)
    {
        var alert = _alert.View;
        var facts = new MessageFacts
        {
            MayHaveHeader = hasHeader,
            Host = alert.Text(EventField.Host).ToArray(),
            App = alert.Text(EventField.App).ToArray(),
            ProcId = alert.Text(EventField.ProcId).ToArray(),
        };
        sources.Translate(line, context with { Known = facts, Earlier = null }, _line, EventFlags.None);
        _parsed.Set(_line);
        return _line.ParserName is not null && AgentReport.Agrees(_parsed.View, alert);
    }
}
