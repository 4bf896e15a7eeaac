namespace Massif.Mis.Edge.Inputs.Files;

/// <summary>What a turn of reading found.</summary>
internal enum ReadResult : byte
{
    /// <summary>There is more to read.</summary>
    More,

    /// <summary>Everything was read.</summary>
    AtEnd,

    /// <summary>The file has other contents than before, because it was emptied or written anew.</summary>
    OtherContents,
}

/// <summary>Reads the messages after the position of a file, and passes them on.</summary>
/// <param name="options">The settings of the input.</param>
/// <param name="context">The input.</param>
internal sealed class FileReader(FilesOptions options, InputContext context)
{
    /// <summary>The memory for reading, in bytes. All files share it.</summary>
    public const int BufferBytes = FilePosition.MarkedBytesMax + (2 * MessageOptions.BytesLimitMax);

    private readonly byte[] _buffer = new byte[BufferBytes];
    private readonly MessageCutter _cutter = new(options.Messages.BytesMax, options.Lines);
    private long _skipped;

    /// <summary>Gets how many bytes of messages were skipped, because the messages were too long.</summary>
    public long Skipped => Interlocked.Read(ref _skipped);

    /// <summary>Reads one buffer, so that every file has its turn.</summary>
    /// <param name="file">An open file. Its position is always behind the last message that the sink has accepted.</param>
    /// <param name="end">What is known about its end.</param>
    /// <param name="cancel">Ends the turn after the present message.</param>
    /// <exception cref="IOException">It cannot be read.</exception>
    public async Task<ReadResult> ReadAsync(FollowedFile file, FileEnd end, CancellationToken cancel)
    {
        // The marked bytes are read together with the new ones. So the new ones surely follow them, even if the file changes now.
        var position = file.Position;
        var start = position.MarkedBytes;
        var length = Fill(file, position.Offset - start);
        if (length < start || FilePosition.MarkOf(_buffer.AsSpan(0, start)) != position.Mark) return ReadResult.OtherContents;

        if (length == _buffer.Length) end = FileEnd.Open; // The end of the buffer is not that of the file.
        var (at, skips) = (start, position.Skips);
        try
        {
            while (!cancel.IsCancellationRequested && _cutter.TryTake(_buffer.AsSpan(0, length), at, skips, end, out var part))
            {
                if (part.Length > 0)
                    await context.Sink.Message(context.Number, _buffer.AsSpan(at, part.Length).ToArray(), peer: null, file.Facts);
                if (skips || part.Length > options.Messages.BytesMax) Interlocked.Add(ref _skipped, part.End - at - part.Length);
                (at, skips) = (part.End, part.Skips);
            }
        }
        finally
        {
            var marked = FilePosition.MarkedAt(position.Offset + at - start);
            file.Position = new(position.Offset + at - start, FilePosition.MarkOf(_buffer.AsSpan(at - marked, marked)), skips);
        }

        return length == _buffer.Length || cancel.IsCancellationRequested ? ReadResult.More : ReadResult.AtEnd;
    }

    private int Fill(FollowedFile file, long offset)
    {
        var length = 0;
        while (length < _buffer.Length)
        {
            var read = RandomAccess.Read(file.Handle!, _buffer.AsSpan(length), offset + length);
            if (read == 0) break;
            length += read;
        }

        return length;
    }
}
