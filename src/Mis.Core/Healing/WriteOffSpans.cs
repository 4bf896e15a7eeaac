using Massif.Archive;
using Massif.Contracts;

namespace Massif.Mis.Core.Healing;

/// <summary>Converts write-offs for an archive.</summary>
internal static class WriteOffSpans
{
    /// <summary>Returns the positions of events that are written off.</summary>
    public static List<LostSpan> Of(WriteOffsResponse writeOffs) =>
    [
        .. from loss in writeOffs.WriteOffs.Select(one => one.Loss)
           where loss.Last > 0 && loss.Channel != HistoryLoss.Seals
           select Of(loss),
    ];

    /// <summary>Returns the positions of a loss of events.</summary>
    public static LostSpan Of(HistoryLoss loss) =>
        new(loss.Channel == HistoryLoss.AllChannels ? null : loss.Channel, loss.First, loss.Last);
}
