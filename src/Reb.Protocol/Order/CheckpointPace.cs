namespace Massif.Reb.Protocol;

/// <summary>Spaces the regular checkpoints of a large state by the bytes that are ordered between them (T11).</summary>
/// <remarks>It uses only agreed values, so all replicas skip the same checkpoints.</remarks>
public static class CheckpointPace
{
    /// <summary>The most bytes that can be owed. It bounds what a replica replays after it has loaded a checkpoint.</summary>
    public const long DebtMax = 512 * 1024 * 1024;

    private const int BytesPerStateByte = 16;
    private const int BatchOverheadBytes = 1024; // About the votes and the cut of one batch in the journal.
    private const int UnpackedBytesPerByte = 8; // Replay takes time for the events, however well they are compressed.

    /// <summary>Returns what an ordered batch counts for.</summary>
    public static long BytesOf(long payloadBytes, long unpackedBytes) =>
        BatchOverheadBytes + Math.Max(payloadBytes, unpackedBytes / UnpackedBytesPerByte);

    /// <summary>Returns the bytes to order before the next checkpoint; 0 if any interval of batches has that many.</summary>
    public static long DebtOf(long stateBytes, ulong intervalBatches)
    {
        var debt = Math.Min(stateBytes * BytesPerStateByte, DebtMax);
        return debt > (long)intervalBatches * BatchOverheadBytes ? debt : 0;
    }
}
