using System.Text;
using Massif.Domain;
using Massif.Events;
using Massif.Get.Framing;
using Massif.Get.Framing.Relp;
using Massif.Get.Recognition;
using Massif.Get.Records;
using Massif.Mis.Edge.Commands;
using Massif.Mis.Edge.Sources;
using Massif.Reb.Kernel;

namespace Massif.Mis.Edge;

/// <content>What agents send: the messages of their inputs, their losses, the alerts of their probes, and heartbeats.</content>
public sealed partial class EdgeHost
{
    /// <summary>Gets the agents that this edge expects to hear from, which may be read between turns.</summary>
    public AgentWatch Agents { get; }

    /// <summary>Gets the commands, whose link to the inputs and whose relay other threads may use.</summary>
    internal CommandHost CommandHost => _commands;

    /// <summary>Any bytes show that an agent is running, because its heartbeats may be queued behind a backlog.</summary>
    private void OnChunk(in EdgeInput chunk, in ClockReading now)
    {
        var session = _parts.Domain.Has(Feature.Outages) ? _connections.FramingOf(chunk.Connection) as RelpFraming : null;
        var heartbeats = session?.Heartbeats;
        _connections.Take(chunk.Connection, chunk.Bytes.Span, now);
        if (session?.AgentName is not { } agent) return;
        Agents.OnHeard(agent, now.Now);
        if (session.Heartbeats != heartbeats) _pair?.OnAgent(agent, isDown: false);
    }

    /// <summary>The other machine of this edge has heard from an agent, or has reported it as down.</summary>
    private void OnAgentAtPartner(in EdgeInput message, in ClockReading now)
    {
        var agent = Encoding.UTF8.GetString(message.Bytes.Span);
        if (message.Count == 0) Agents.OnHeard(agent, now.Now, isAtPartner: true);
        else Agents.Forget(agent);
    }

    /// <summary>The cores raise an alarm for each of these events.</summary>
    private void ReportSilentAgents(in ClockReading now)
    {
        foreach (var agent in Agents.Check(now.Now, isReading: Accepts))
        {
            _pair?.OnAgent(agent, isDown: true);
            _internal.Fill(_draft, EventActions.AgentDown, $"no heartbeat from the agent on {agent} for a minute", Read(now));
            _draft.SetText(EventField.Host, Encoding.UTF8.GetBytes(agent));
            _pipeline?.Anonymise(_draft);
            _internalEvents.Add();
            Add(now);
        }
    }

    /// <summary>Makes the event that an input of this edge would have made. False if the message has another form.</summary>
    private bool TryTakeOfAgent(in MessageFrame frame, in AccessPoints.Receipt connection)
    {
        if (!AgentMessage.TryRead(frame.Bytes, out var text, out var known)) return false;
        var isCut = (frame.Flags & EventFlags.Truncated) != 0;
        if (known.Report is not null)
        {
            PassWaiting();
            // The steps see only the fields of an alert, so they cannot tell what they would hide of its lines.
            if (AgentReport.TryFill(text, known, connection.Context, withLines: _pipeline?.Hides != true, _draft))
            {
                _draft.Flags |= frame.Flags;
                PassReport(_inputs[connection.Input], isCut, connection.Now);
                return true;
            }
        }

        // The message may have waited for days.
        var receipt = connection with { Context = known.ContextAt(connection.Context), DefaultTime = known.ReadAt };
        Take(text, known.IsCut ? frame.Flags | EventFlags.Truncated : frame.Flags, isCut, receipt, isSameReceipt: false);
        return true;
    }

    /// <summary>No step drops a report, as with those of the edge. It is no source, because it has no rhythm.</summary>
    private void PassReport(InputState input, bool isCut, in ClockReading now)
    {
        input.Count(isCut);
        _events.Add();
        if (_draft.Dataset != Datasets.Massif) _pipeline?.ChooseChannel(_draft, now.Now); // A loss stays with those of the edge.
        _pipeline?.Anonymise(_draft);
        Add(now);
    }
}
