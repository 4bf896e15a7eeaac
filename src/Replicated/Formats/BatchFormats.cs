using Massif.Domain;
using Massif.Events;

namespace Massif.Replicated.Formats;

/// <summary>Derives the format of batches from a domain's features.</summary>
public static class BatchFormats
{
    /// <summary>Returns the format at a feature level.</summary>
    public static BatchFormat At(int level) =>
        new(Feature.ColumnarBatches.IsAt(level), Feature.StrictFrames.IsAt(level), Feature.Segments.IsAt(level));
}
