using System.Net.Sockets;

namespace Massif.Benchmarks;

/// <summary>Blocks of events, generated before a measurement. They are kept in a temporary file, so none has to repeat.</summary>
internal sealed class PreparedLoad : IDisposable
{
    private readonly FileStream _file;
    private readonly List<(long Offset, int Length, int Lines)> _blocks = [];

    /// <summary>Stores blocks, and syncs them so that their writeback does not disturb the measurement.</summary>
    /// <exception cref="BenchException">The temporary directory has no space for them.</exception>
    public PreparedLoad(IEnumerable<LineBlock> blocks, CancellationToken cancel)
    {
        var path = Path.GetTempFileName();
        _file = new(path, FileMode.Open, FileAccess.ReadWrite, FileShare.Delete, bufferSize: 0);
        try
        {
            File.Delete(path); // The space is freed even if this process is killed.
            foreach (var block in blocks)
            {
                cancel.ThrowIfCancellationRequested();
                _blocks.Add((Bytes, block.Bytes.Length, block.Lines));
                _file.Write(block.Bytes.Span);
                (Bytes, Events) = (Bytes + block.Bytes.Length, Events + block.Lines);
            }

            _file.Flush(flushToDisk: true);
        }
        catch (Exception failure)
        {
            _file.Dispose();
            if (failure is IOException) throw new BenchException($"cannot write the input to {Path.GetTempPath()}: {failure.Message}");
            throw;
        }
    }

    /// <summary>Gets the number of events.</summary>
    public long Events { get; }

    /// <summary>Gets their total length.</summary>
    public long Bytes { get; }

    /// <summary>Generates <see cref="VariedLines"/> with the current time.</summary>
    /// <param name="events">The number of lines.</param>
    /// <param name="cancel">Cancels the work.</param>
    /// <param name="linesPerBlock">The number of lines in one write.</param>
    /// <param name="senders">The number of connections that have a host name of their own; null for random host names.</param>
    /// <param name="seed">Determines the lines.</param>
    public static PreparedLoad OfVariedLines(
        long events, CancellationToken cancel, int linesPerBlock = 400, int? senders = null, int seed = 1)
    {
        return new(Generate(), cancel);

        IEnumerable<LineBlock> Generate()
        {
            var (lines, buffer) = (new VariedLines(seed), new byte[linesPerBlock * VariedLines.LineBytesMax]);
            for (var block = 0L; block * linesPerBlock < events; block++)
            {
                (lines.Time, lines.Host) = (TimeProvider.System.GetUtcNow(), (int?)(block % senders));
                yield return lines.Write(buffer, (int)Math.Min(linesPerBlock, events - (block * linesPerBlock)));
            }
        }
    }

    /// <summary>Reads the blocks into one buffer: each is valid until the next is read.</summary>
    /// <param name="first">The index of the first block.</param>
    /// <param name="step">The distance between blocks, so that several readers can share the load.</param>
    public IEnumerable<LineBlock> Read(int first = 0, int step = 1)
    {
        var (handle, buffer) = (_file.SafeFileHandle, new byte[_blocks.Max(block => block.Length)]);
        for (var i = first; i < _blocks.Count; i += step)
        {
            var (offset, length, lines) = _blocks[i];
            if (RandomAccess.Read(handle, buffer.AsSpan(0, length), offset) != length) throw new BenchException("the input is truncated");
            yield return new(buffer.AsMemory(0, length), lines);
        }
    }

    /// <summary>Sends all blocks as fast as they are accepted, over the connections in turn.</summary>
    /// <exception cref="BenchException">A connection failed.</exception>
    public async Task SendAsync(IReadOnlyList<Socket> connections, CancellationToken cancel)
    {
        await Task.Yield(); // Sends that complete at once must not hold up the caller.
        try
        {
            foreach (var (index, block) in Read().Index())
            {
                for (var rest = block.Bytes; !rest.IsEmpty;)
                    rest = rest[await connections[index % connections.Count].SendAsync(rest, cancel)..];
            }
        }
        catch (SocketException failure)
        {
            throw new BenchException($"the receiver closed a connection: {failure.Message}");
        }
    }

    /// <inheritdoc />
    public void Dispose() => _file.Dispose();
}
