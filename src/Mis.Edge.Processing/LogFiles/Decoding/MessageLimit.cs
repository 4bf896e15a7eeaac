namespace Massif.Mis.Edge.Processing.LogFiles;

/// <summary>The limit from which the buffers of log readers are sized.</summary>
internal static class MessageLimit
{
    /// <summary>The largest limit that an input can set for one message, in bytes. A longer message would fill a batch.</summary>
    public const int MaxBytes = 128 * 1024;
}
