using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace Massif.Mis.Edge.Inputs.Sockets;

/// <summary>Reads all datagrams that have arrived at a socket, on Linux with one call of the system: recvmmsg(2).</summary>
internal sealed class DatagramReader
{
    /// <summary>Most datagrams of one read.</summary>
    public const int CountMax = 64;

    /// <summary>Most memory in bytes. Most of it is never touched, because few datagrams are so large.</summary>
    public const int MemoryBytes = CountMax * (DatagramBytesMax + 128);

    private const int DatagramBytesMax = 65_535;
    private const int WaitForOne = 0x10000; // MSG_WAITFORONE: only the first datagram is waited for.
    private const int Interrupted = 4; // EINTR

    // Pinned, because the system gets their addresses once.
    private readonly byte[] _datagrams = GC.AllocateUninitializedArray<byte>(CountMax * DatagramBytesMax, pinned: true);
    private readonly byte[] _names;
    private readonly Part[] _parts = GC.AllocateArray<Part>(CountMax, pinned: true);
    private readonly Header[] _headers = GC.AllocateArray<Header>(CountMax, pinned: true);
    private readonly SocketAddress _sender;

    /// <summary>Creates a reader.</summary>
    /// <param name="family">The family of the addresses of the socket.</param>
    public DatagramReader(AddressFamily family)
    {
        _sender = new(family);
        _names = GC.AllocateArray<byte>(CountMax * _sender.Size, pinned: true);
        for (var i = 0; i < CountMax; i++)
        {
            _parts[i] = new() { Bytes = AddressOf(_datagrams, i * DatagramBytesMax), Length = DatagramBytesMax };
            _headers[i].Message = new()
            {
                Name = AddressOf(_names, i * _sender.Size),
                Parts = AddressOf(_parts, i),
                PartCount = 1,
            };
        }
    }

    /// <summary>Waits for a datagram and reads it with those that have arrived too. Returns their number.</summary>
    /// <exception cref="SocketException">The socket failed.</exception>
    /// <exception cref="ObjectDisposedException">The socket was closed.</exception>
    public int Read(Socket socket)
    {
        if (!OperatingSystem.IsLinux()) return ReadOne(socket);
        for (var i = 0; i < CountMax; i++) _headers[i].Message.NameLength = (uint)_sender.Size; // The system has changed it.
        var isHeld = false;
        try
        {
            socket.SafeHandle.DangerousAddRef(ref isHeld);
            while (true)
            {
                var count = Native.Receive((int)socket.SafeHandle.DangerousGetHandle(), _headers, CountMax, WaitForOne, 0);
                if (count >= 0) return count;
                var error = Marshal.GetLastPInvokeError();
                if (error != Interrupted) throw new SocketException((int)SocketError.SocketError, Marshal.GetPInvokeErrorMessage(error));
            }
        }
        finally
        {
            if (isHeld) socket.SafeHandle.DangerousRelease();
        }
    }

    /// <summary>Returns a datagram of the last read.</summary>
    public ReadOnlySpan<byte> BytesOf(int number) => _datagrams.AsSpan(number * DatagramBytesMax, (int)_headers[number].Length);

    /// <summary>Returns the sender of a datagram of the last read; valid until the next call.</summary>
    public SocketAddress SenderOf(int number)
    {
        _names.AsSpan(number * _sender.Size, _sender.Size).CopyTo(_sender.Buffer.Span);
        return _sender;
    }

    private static nint AddressOf<T>(T[] pinned, int index) => Marshal.UnsafeAddrOfPinnedArrayElement(pinned, index);

    private int ReadOne(Socket socket)
    {
        _headers[0].Length = (uint)socket.ReceiveFrom(_datagrams.AsSpan(0, DatagramBytesMax), SocketFlags.None, _sender);
        _sender.Buffer.Span[.._sender.Size].CopyTo(_names);
        return 1;
    }

    /// <summary>struct iovec</summary>
    [StructLayout(LayoutKind.Sequential)]
    private struct Part
    {
        public nint Bytes;
        public nint Length;
    }

    /// <summary>struct msghdr</summary>
    [StructLayout(LayoutKind.Sequential)]
    private struct Message
    {
        public nint Name;
        public uint NameLength;
        public nint Parts;
        public nint PartCount;
        public nint Control;
        public nint ControlLength;
        public int Flags;
    }

    /// <summary>struct mmsghdr</summary>
    [StructLayout(LayoutKind.Sequential)]
    private struct Header
    {
        public Message Message;
        public uint Length;
    }

    private static class Native
    {
        [DllImport("libc", EntryPoint = "recvmmsg", SetLastError = true)]
        [DefaultDllImportSearchPaths(DllImportSearchPath.System32)]
        public static extern int Receive(int socket, [In, Out] Header[] headers, uint count, int flags, nint timeout);
    }
}
