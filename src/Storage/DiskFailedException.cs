namespace Massif.Storage;

/// <summary>
/// The disk did not return the data that it had confirmed. The node ends, because otherwise it could send or deliver wrong data. The
/// group tolerates a silent node but not a wrong answer.
/// </summary>
public sealed class DiskFailedException : IOException
{
    /// <summary>Makes the exception with a text.</summary>
    public DiskFailedException(string message)
        : base(message)
    {
    }

    /// <summary>Makes the exception with a text and a cause.</summary>
    public DiskFailedException(string message, Exception innerException)
        : base(message, innerException)
    {
    }

    /// <summary>Makes the exception for a file that the operating system cannot read.</summary>
    public static DiskFailedException Unreadable(string path, long offset, Exception cause) =>
        new($"{path} cannot be read at byte {offset}: {cause.Message}", cause);

    /// <summary>Creates the exception for confirmed data that is missing or changed.</summary>
    public static DiskFailedException Changed(LogDamage damage)
    {
        return new(damage.Reason.TrimEnd('.')); // The reason has file and offset.
    }
}
