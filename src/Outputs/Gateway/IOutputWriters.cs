using Massif.Contracts;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;

namespace Massif.Outputs.Gateway;

/// <summary>Something that an output hands to its writer, in the order of positions.</summary>
/// <param name="Position">Its position in the feed; for a gap the last missing one.</param>
/// <param name="Head">The head of an item; null for a position with nothing for this output, and for a gap.</param>
/// <param name="Payload">The payload, which f + 1 replicas attest.</param>
/// <param name="GapFrom">The first missing position; 0 if this is no gap.</param>
public readonly record struct WriterItem(ulong Position, OutputItemHead? Head, ReadOnlyMemory<byte> Payload, ulong GapFrom = 0);

/// <summary>How far into the feed a block brings its output.</summary>
/// <param name="Position">See <see cref="OutputProgress.Position"/>.</param>
/// <param name="Consumed">See <see cref="OutputProgress.Consumed"/>.</param>
/// <param name="Sorted">See <see cref="OutputProgress.Sorted"/>.</param>
public readonly record struct FeedProgress(ulong Position, ulong Consumed = 0, SortCursor? Sorted = null);

/// <summary>What an output has written, as far as its next start must know it.</summary>
/// <param name="Position">Everything up to this position is written.</param>
/// <param name="Records">What the destination has accepted since the output began.</param>
/// <param name="Refused">Records that the destination refused for good.</param>
/// <param name="Retries">The last request of an operator to send refused records again that was carried out.</param>
/// <param name="Mark">The mark of the destination, see <see cref="WriteResult.Mark"/>.</param>
public sealed record OutputProgress(ulong Position, ulong Records, ulong Refused, int Retries, ReadOnlyMemory<byte> Mark)
{
    /// <summary>Gets the revision of the output for which the position counts.</summary>
    public uint Revision { get; init; }

    /// <summary>Gets the destination to which the mark belongs, see <see cref="OutputDefinition.Destination"/>.</summary>
    public ulong Destination { get; init; }

    /// <summary>Gets what is queued, and what was shortened and missed.</summary>
    public OutputCounts Counts { get; init; }

    /// <summary>Gets the position at which the output was added. The cores name it, so it is not stored.</summary>
    public ulong Start { get; init; }

    /// <summary>What a sorted output has written after the position; null for other outputs.</summary>
    public SortCursor? Sorted { get; init; }

    /// <summary>The position after which this run's writer needs items. It is not stored.</summary>
    public ulong Consumed { get => Math.Max(field, Position); init; }

    /// <summary>The last position of which anything can be written.</summary>
    public ulong Through => Math.Max(Position, Sorted?.Through ?? 0);

    /// <summary>Returns the progress of an output that begins behind a position.</summary>
    public static OutputProgress Behind(ulong position) => new(position, 0, 0, 0, default);

    /// <summary>Returns this progress at another place in the feed.</summary>
    public OutputProgress At(FeedProgress feed) => this with { Position = feed.Position, Consumed = feed.Consumed, Sorted = feed.Sorted };

    /// <summary>Returns this progress without what came after a position, because other entries have taken its place.</summary>
    public OutputProgress UpTo(ulong last) => At(Position > last
        ? new(last)
        : new(Position, Sorted: Sorted is { } cursor ? cursor with { Through = Math.Min(cursor.Through, last) } : null));

    /// <summary>Returns this progress, or what the cores remember where that is further on.</summary>
    public OutputProgress AtLeast(FeedProgress remembered)
    {
        var isFurther = (Sorted ?? new(Position, default)).IsBefore(remembered.Sorted ?? new(remembered.Position, default));
        return At(new(Math.Max(Position, remembered.Position), Sorted: isFurther ? remembered.Sorted : Sorted));
    }
}

/// <summary>The writers of a gateway's outputs. They work beside the host, and their reports come back as inputs.</summary>
public interface IOutputWriters
{
    /// <summary>Begins to write an output. A writer that it had before is closed; its later reports do not count.</summary>
    /// <param name="output">Number of the output.</param>
    /// <param name="run">Number of this run, which comes back in the reports.</param>
    /// <param name="definition">The definition.</param>
    /// <param name="progress">Where it continues.</param>
    void Open(uint output, int run, TenantOutput definition, OutputProgress progress);

    /// <summary>Hands on the next item. The number of items that wait is limited by the host.</summary>
    void Write(uint output, in WriterItem item);

    /// <summary>Ends the writer of an output.</summary>
    void Close(uint output);
}

/// <summary>The report of a writer.</summary>
/// <param name="Output">Number of the output.</param>
/// <param name="Run">Number of the run.</param>
/// <param name="Progress">What is written now; null if nothing has changed.</param>
/// <param name="Error">Why nothing can be written at the moment; empty if nothing is wrong.</param>
public sealed record WriterReport(uint Output, int Run, OutputProgress? Progress, string Error);
