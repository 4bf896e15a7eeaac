namespace Massif.Tests.Support;

/// <summary>The only way for a test to let real time pass. To wait until something has happened, use <see cref="Wait"/>.</summary>
/// <remarks>
/// It is for a fake that is slow on purpose, for the pace of a load, and for a limit of a clock that the test cannot set. The test must
/// also pass if the pause takes much longer, as it does on a busy machine.
/// </remarks>
public static class RealTime
{
    /// <summary>Lets time pass.</summary>
    /// <param name="time">The least length of the pause.</param>
    /// <param name="because">Why no event or manual clock can replace the pause.</param>
    /// <param name="cancel">Ends the pause with an exception.</param>
    public static Task PassAsync(TimeSpan time, string because, CancellationToken cancel = default)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(because);
        return Task.Delay(time, cancel);
    }

    /// <summary>Returns a shell command that lets time pass.</summary>
    /// <param name="time">The least length of the pause.</param>
    /// <param name="because">Why no event can replace the pause.</param>
    public static string InShell(TimeSpan time, string because)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(because);
        return FormattableString.Invariant($"sleep {time.TotalSeconds}");
    }
}
