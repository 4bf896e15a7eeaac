using System.Buffers.Binary;
using System.IO.Compression;

namespace Massif.Mis.Edge.Inputs.Beats;

/// <summary>Reads the frames of the Lumberjack v2 protocol, one window at a time.</summary>
/// <remarks>
/// A frame starts with the version and a type; numbers are 32 bits, big-endian. <c>2W</c> announces the number of events in a window.
/// <c>2J</c> has a sequence number, a length and one JSON event. <c>2C</c> has a length and a zlib stream of <c>2J</c> frames.
/// Source: the client and server of elastic/go-lumber.
/// </remarks>
/// <param name="connection">The bytes of the connection.</param>
/// <param name="pass">Reads an event of the given length from the stream.</param>
/// <param name="cancel">Canceled when the connection is closed.</param>
internal sealed class WindowReader(ChunkStream connection, Func<Stream, int, ValueTask> pass, CancellationToken cancel)
{
    /// <summary>The maximum number of events in a window.</summary>
    public const int EventsMax = 100_000;

    /// <summary>The maximum size of a window's events after decompression, in MiB.</summary>
    public const int MebibytesMax = 512;

    private readonly byte[] _field = new byte[sizeof(uint)];
    private uint _missing; // Events of the window that have not arrived yet.
    private long _bytes;
    private uint _sequence;

    /// <summary>Reads a window frame and returns the number of events that it announces.</summary>
    /// <exception cref="InvalidDataException">The sender violated the protocol or a limit.</exception>
    public async ValueTask<uint> ReadSizeAsync()
    {
        if (await ReadTypeAsync(connection) != 'W') throw new InvalidDataException("expected a window frame");
        (_missing, _bytes) = (await ReadNumberAsync(connection), 0);
        return _missing <= EventsMax
            ? _missing
            : throw new InvalidDataException($"a batch of {_missing} events exceeds the limit of {EventsMax}; reduce bulk_max_size");
    }

    /// <summary>Passes on the events of the window and returns the sequence number of the last one.</summary>
    /// <exception cref="InvalidDataException">The sender violated the protocol or a limit.</exception>
    public async ValueTask<uint> ReadEventsAsync()
    {
        while (_missing > 0)
        {
            var type = await ReadTypeAsync(connection);
            if (type == 'C') await ReadCompressedAsync();
            else await ReadEventAsync(connection, type);
        }

        return _sequence;
    }

    private async ValueTask ReadCompressedAsync()
    {
        connection.Remaining = await ReadNumberAsync(connection);
        await using var frames = new ZLibStream(connection, CompressionMode.Decompress, leaveOpen: true);
        try
        {
            while (await ReadTypeAsync(frames) is { } type) await ReadEventAsync(frames, type);
        }
        catch (EndOfStreamException truncated)
        {
            throw new InvalidDataException("a compressed frame ends within an event", truncated);
        }

        if (connection.Remaining > 0) throw new InvalidDataException("a compressed frame has trailing bytes");
        connection.Remaining = null;
    }

    private async ValueTask ReadEventAsync(Stream stream, byte? type)
    {
        if (type != 'J') throw new InvalidDataException($"expected a JSON frame, but got type 0x{type:x2}");
        if (_missing == 0) throw new InvalidDataException("a batch has more events than its window frame announced");
        _sequence = await ReadNumberAsync(stream);
        var length = await ReadNumberAsync(stream);
        _bytes += length;
        if (_bytes > MebibytesMax * 1024L * 1024)
            throw new InvalidDataException($"a batch exceeds the limit of {MebibytesMax} MiB; reduce bulk_max_size");
        await pass(stream, (int)length);
        _missing--;
    }

    /// <summary>Returns the type of the next frame; null at the end of a compressed frame.</summary>
    private async ValueTask<byte?> ReadTypeAsync(Stream stream)
    {
        if (await stream.ReadAsync(_field.AsMemory(0, 1), cancel) == 0) return null;
        if (_field[0] != '2')
            throw new InvalidDataException($"not Lumberjack v2 (version byte 0x{_field[0]:x2}); Beats must use output.logstash");
        await stream.ReadExactlyAsync(_field.AsMemory(0, 1), cancel);
        return _field[0];
    }

    private async ValueTask<uint> ReadNumberAsync(Stream stream)
    {
        await stream.ReadExactlyAsync(_field, cancel);
        return BinaryPrimitives.ReadUInt32BigEndian(_field);
    }
}
