using System.Net.Sockets;

namespace Massif.Cli;

/// <summary>Distinguishes a start that may succeed later from one that needs a change of the configuration.</summary>
internal static class StartFailure
{
    // The error for a file that another process has locked: EWOULDBLOCK on Linux and on macOS.
    private const int LockedOnLinux = 11;
    private const int LockedOnMac = 35;

    /// <summary>Returns the exit code for the error that ended a start.</summary>
    public static int CodeOf(Exception failure) => failure.GetBaseException() switch
    {
        SocketException { SocketErrorCode: SocketError.AddressAlreadyInUse or SocketError.AddressNotAvailable } => ExitCodes.Busy,
        IOException { HResult: LockedOnLinux or LockedOnMac } => ExitCodes.Busy,
        _ => ExitCodes.Usage,
    };
}
