using System.Net;

namespace Massif.Tests.Support;

/// <summary>
/// A loopback address that only this test process uses. Its ports stay free after a listener has closed, because no other program
/// listens on them, and no outgoing connection gets them.
/// </summary>
public static class OwnAddress
{
    /// <summary>Gets the address. Only Linux supports all of 127.0.0.0/8; other systems use the normal one.</summary>
    public static IPAddress Value { get; } = OperatingSystem.IsLinux() ? Of(Environment.ProcessId) : IPAddress.Loopback;

    /// <summary>Gets the address with a port that the system chooses.</summary>
    public static IPEndPoint AnyPort => new(Value, 0);

    /// <summary>Returns another address, for a test that uses fixed ports beside other tests. It is one of eight million.</summary>
    public static IPAddress Another() => OperatingSystem.IsLinux()
        ? new([127, (byte)Random.Shared.Next(128, 256), (byte)Random.Shared.Next(256), (byte)Random.Shared.Next(1, 255)])
        : IPAddress.Loopback;

    // Process ids on Linux have at most 22 bits.
    private static IPAddress Of(int process) =>
        new([127, (byte)(64 | ((process >> 16) & 63)), (byte)(process >> 8), (byte)process]);
}
