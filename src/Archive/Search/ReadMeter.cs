namespace Massif.Archive.Search;

/// <summary>Measures the memory and the latency of the cold block that the current thread reads.</summary>
/// <param name="isLimited">Whether the read is canceled at <see cref="MaxBytes"/>.</param>
internal sealed class ReadMeter(bool isLimited)
{
    public const int MaxBytes = 2 * 1024 * 1024;

    private static readonly TimeSpan WorthAThread = TimeSpan.FromMilliseconds(2);

    private long _bytes;
    private TimeSpan _waited;

    [field: ThreadStatic]
    public static ReadMeter? Current { get; set; }

    public bool IsLarge => _bytes >= MaxBytes;

    public bool HasWaited => _waited > WorthAThread;

    public void AddWait(TimeSpan time) => _waited += time;

    /// <summary>Announces an allocation.</summary>
    /// <exception cref="OperationCanceledException">It reaches the limit.</exception>
    public void Charge(long bytes)
    {
        _bytes += bytes;
        if (isLimited && IsLarge) throw new OperationCanceledException();
    }
}
