using Massif.Events;
using Massif.Get.Framing;
using Massif.Get.Recognition;
using Massif.Get.Records;
using Massif.Mis.Edge.AccessPoints;
using Massif.Reb.Kernel;

namespace Massif.Mis.Edge;

/// <content>What agents send: the messages of their inputs, their losses and the alerts of their probes.</content>
public sealed partial class EdgeHost
{
    /// <summary>Makes the event that an input of this edge would have made. False if the message has another form.</summary>
    private bool TryTakeOfAgent(in MessageFrame frame, in Receipt connection)
    {
        if (!AgentMessage.TryRead(frame.Bytes, out var text, out var known)) return false;
        var isCut = (frame.Flags & EventFlags.Truncated) != 0;
        if (known.Report is not null)
        {
            _waiting?.PassAll();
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
