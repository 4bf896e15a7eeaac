using System.Collections.Immutable;
using Massif.Archive.Blocks;
using Massif.Archive.Copies;
using Massif.Archive.Search;

namespace Massif.Archive;

/// <summary>Reads the events of cold objects that are in no catalog, one block at a time.</summary>
/// <remarks>It throws <see cref="InvalidDataException"/> for a damaged object, and <see cref="IOException"/> for an outage.</remarks>
public sealed class ObjectEvents
{
    private readonly ColdReader _reader;

    internal ObjectEvents(ColdReader reader) => _reader = reader;

    /// <summary>Returns the channels of which an object has all events.</summary>
    public static ChannelSelection ChannelsOf(ColdObject entry) =>
        entry.Channel == ChannelSplitter.Others ? new(null, entry.ListExcept()) : new(entry.Channel, []);

    /// <summary>Writes the matching events as JSON, oldest first.</summary>
    public void Export(ColdObject entry, SearchQuestion question, Action<byte[]> write, CancellationToken cancel)
    {
        var isWriting = false;
        try
        {
            new SearchRun([.. BlocksOf(entry, cancel)], question).Export(Write, cancel);
        }
        catch (Exception failure) when (!isWriting && ObjectInspector.IsDamage(failure))
        {
            throw Damaged(failure);
        }

        void Write(byte[] json)
        {
            isWriting = true; // A closed pipe is not the fault of the object.
            write(json);
            isWriting = false;
        }
    }

    /// <summary>Returns the batches of an object as consecutive copies, newest first.</summary>
    public IEnumerable<(ArchiveSpan Span, ArchiveCopy Copy)> ReadCopies(ColdObject entry, CancellationToken cancel)
    {
        var span = new ArchiveSpan(ChannelsOf(entry), entry.First, entry.Last);
        while (span.First <= span.Last)
        {
            var copy = ReadEnd(entry, span, cancel);
            yield return (span with { First = copy.First }, copy);
            span = span with { Last = copy.First - 1 };
        }
    }

    private static InvalidDataException Damaged(Exception failure) =>
        new(failure is IOException ? failure.GetBaseException().Message : "it is malformed", failure);

    private ArchiveCopy ReadEnd(ColdObject entry, ArchiveSpan span, CancellationToken cancel)
    {
        try
        {
            var copy = new CopyReader(span).Read(BlocksOf(entry, cancel).Where(block => block.Head.First <= span.Last).Reverse());
            return copy.Fits(span) ? copy : throw new IOException("its batches are malformed");
        }
        catch (Exception failure) when (ObjectInspector.IsDamage(failure))
        {
            throw Damaged(failure);
        }
    }

    private ImmutableList<ArchiveBlock> BlocksOf(ColdObject entry, CancellationToken cancel) =>
        ColdFile.Open(_reader, [entry], null, cancel).Single().Blocks;
}
