using Massif.Get.Evtx;
using Massif.Get.Framing;
using Massif.Get.Tables;
using Massif.Mis.Edge.Inputs.Positions;
using Massif.Mis.Edge.Processing.LogFiles;
using Massif.Mis.Edge.Settings;
using Massif.Storage.Marks;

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
/// <param name="origins">Those of the input.</param>
internal sealed class FileReader(FilesOptions options, InputContext context, InputOrigins origins)
{
    /// <inheritdoc cref="MessageCutter.WindowBytes" />
    public const int WindowBytes = MessageCutter.WindowBytes;

    /// <summary>The bytes that one turn reads; twice as many for UTF-16.</summary>
    public const int BufferBytes = FilePosition.MarkedBytesMax + (2 * MessageOptions.BytesLimitMax);

    /// <summary>The memory for reading, in bytes. All files share it.</summary>
    public const int MemoryBytes = (6 * BufferBytes) + (3 * EnvelopeWindowBytes);

    private const int FirstSampleBytes = 4096;
    private const int EnvelopeWindowBytes = 2 * LongEnvelopes.BytesMax; // With the wrappers of its lines.

    private readonly ConvertedText _converted = new(BufferBytes);
    private readonly LogSplitter _splitter = new(options.Messages.BytesMax, options.Lines, WindowBytes);
    private readonly LogSplitter _envelopes = new(LongEnvelopes.BytesMax, lines: null, EnvelopeWindowBytes); // Those of containers.
    private byte[] _buffer = new byte[2 * BufferBytes];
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
        if (!await TryAsync(file.Origin.RewindAsync(file, origins, context, cancel), cancel)) return ReadResult.More;
        var table = file.Table = TableOf(file);
        // The marked bytes are read together with the new ones. So the new ones surely follow them, even if the file changes now.
        var position = file.Position;
        var start = position.MarkedBytes;
        var capacity = file.IsAtEnvelope ? start + EnvelopeWindowBytes : file.Form.Utf16 is null ? BufferBytes : 2 * BufferBytes;
        if (_buffer.Length < capacity) _buffer = new byte[FilePosition.MarkedBytesMax + EnvelopeWindowBytes];
        var length = Fill(file, position.Offset - start, capacity);
        if (length < start || FilePosition.MarkOf(_buffer.AsSpan(0, start)) != position.Mark) return ReadResult.OtherContents;
        // After the read, so that it covers these bytes. At offset 0, nothing else would show that the file was written anew.
        var isUnverified = length > start && (file.Origin.StoredOffset is null || position.Offset == 0);
        if (isUnverified && !await TryAsync(file.Origin.VerifyAsync(file, origins, context, cancel), cancel)) return ReadResult.More;

        var (isConverted, isWhole) = (file.Form.Utf16 is not null || file.Form.IsCrOnly, true);
        var text = isConverted
            ? _converted.Convert(_buffer.AsSpan(0, length), start, position.Offset % 2 == 1, file.Form, out isWhole)
            : _buffer.AsMemory(0, length);
        var hasMore = length == capacity || !isWhole;
        if (hasMore) end = FileEnd.Open; // The end of the buffer is not that of the file.
        var place = new LogPlace(isConverted ? ConvertedText.Start : start, position.Skips, position.Joined, position.Envelope);
        var splitter = _splitter;
        try
        {
            while (!cancel.IsCancellationRequested && (splitter = ChooseSplitter()).TryTake(text, place, end, out var part))
            {
                var message = table.Read(part.Message);
                if (!message.IsEmpty) await context.PassAsync(message.ToArray(), options.Messages.BytesMax, MarkOf(part), file.Facts);
                if (part.Skipped > 0) Interlocked.Add(ref _skipped, part.Skipped);
                (place, file.AwaitsRestSince) = (part.Next, null);
                if (end is FileEnd.Overdue or FileEnd.StreamQuiet) end = FileEnd.Open; // A later message gets its own time.
            }
        }
        finally
        {
            var at = RawOffsetOf(place.At);
            var offset = position.Offset + at - start;
            var marked = FilePosition.MarkedAt(offset);
            if (at >= marked) // Not if the conversion has only stepped back to the start of a character.
                file.Position = new(offset, FilePosition.MarkOf(_buffer.AsSpan(at - marked, marked)), place.Skips)
                {
                    Joined = place.Joined,
                    Envelope = place.Envelope,
                };
        }

        file.IsAtEnvelope = splitter == _envelopes;
        if (file.Continuations != splitter.Continuations) (file.Continuations, file.AwaitsRestSince) = (splitter.Continuations, null);
        file.AwaitsRestSince = splitter.AwaitsRest ? file.AwaitsRestSince ?? context.Time.GetTimestamp() : null;
        return hasMore || cancel.IsCancellationRequested ? ReadResult.More : ReadResult.AtEnd;

        LogSplitter ChooseSplitter() => !isConverted && !place.Skips && BeginsEnvelope(text.Span[place.At..]) ? _envelopes : _splitter;

        int RawOffsetOf(int at) => isConverted ? _converted.RawOffsetOf(at) : at;

        SourceMark MarkOf(in LogPart part)
        {
            // The numbers must rise, so a message that is interleaved with later ones has that of its first line.
            var at = RawOffsetOf(part.IsInterleaved ? part.Next.At : part.End);
            var (first, stored) = (position.Offset - start, file.Origin.StoredOffset);
            // Such a message may have got more lines since it was stored.
            if (part.IsInterleaved && first + at <= stored && first + RawOffsetOf(part.End) > stored) return default;
            return file.Origin.MarkAt(first + at, _buffer.AsSpan(0, at));
        }
    }

    /// <summary>Determines how an open file stores its text, unless that is already certain.</summary>
    /// <exception cref="IOException">It cannot be read.</exception>
    public void Examine(FollowedFile file)
    {
        if (file.Form.IsCertain && file.Position != FilePosition.Start) return;
        var head = _buffer.AsSpan(0, Fill(file, 0, FirstSampleBytes));
        var isEvtx = head.StartsWith(EvtxHeader.Magic);
        if (isEvtx || Compression.Of(head) is not null)
        {
            file.Form = new(IsArchive: true, Utf16: null, IsCrOnly: false, head.Length >= Compression.MagicBytes) { IsEvtx = isEvtx };
            return;
        }

        file.Form = TextForm.Of(head);
        if (file.Form.IsCertain || head.Length < FirstSampleBytes) return;
        // After copytruncate a file can begin with a hole of any size. Then the text near the position decides.
        var from = head.ContainsAnyExcept((byte)0) ? 0 : Math.Max(0, file.Position.Offset - FirstSampleBytes) & ~1L;
        file.Form = TextForm.Of(_buffer.AsSpan(0, Fill(file, from, 2 * BufferBytes)));
    }

    private static async Task<bool> TryAsync(Task query, CancellationToken cancel)
    {
        try
        {
            await query;
            return true;
        }
        catch (OperationCanceledException) when (cancel.IsCancellationRequested)
        {
            return false;
        }
    }

    /// <summary>Returns whether the next line is a container's, and begins an envelope that may exceed the message limit.</summary>
    private bool BeginsEnvelope(ReadOnlySpan<byte> text)
    {
        if (!ContainerLine.CanStart(text)) return false;
        var line = text[..Math.Min(text.Length, WindowBytes)];
        if (line.IndexOf((byte)'\n') is >= 0 and var length) line = line[..length];
        else if (line.Length < WindowBytes) return false;
        return line.Contains((byte)'[') && ContainerLine.Of(line) is { } first
            && (first.IsPartial || line.Length > options.Messages.BytesMax)
            && MessageRecords.Begins(first.Tag < 0 ? line : line[first.TextStart..]);
    }

    /// <summary>The columns are not saved with the position, so a file that is resumed has its header read again.</summary>
    private TableReader TableOf(FollowedFile file)
    {
        if (file.Position.Offset == 0) return new();
        if (file.Table is { } known) return known;
        var length = Fill(file, 0, (int)Math.Min(file.Position.Offset, TableReader.MaxHeaderBytes));
        return TableReader.After(_buffer.AsMemory(0, length));
    }

    private int Fill(FollowedFile file, long offset, int capacity)
    {
        var length = 0;
        while (length < capacity)
        {
            var read = RandomAccess.Read(file.Handle!, _buffer.AsSpan(length..capacity), offset + length);
            if (read == 0) break;
            length += read;
        }

        return length;
    }
}
