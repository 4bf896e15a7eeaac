using System.Text.Json;
using Massif.Events;

namespace Massif.Query.Results;

/// <summary>The result of a search while it is merged from the parts of slices. Not thread-safe.</summary>
/// <remarks>A part depends only on the events of its slice, and the result does not depend on how the slices were cut.</remarks>
public abstract class PartialResult
{
    /// <summary>The size of a part above which the search runs in one piece.</summary>
    public const int MaxPartBytes = 10 * 1024 * 1024;

    /// <summary>The size at which a page ends.</summary>
    public const int MaxPageBytes = 8 * 1024 * 1024;

    /// <summary>The size of a state above which a search must reserve memory.</summary>
    public const int SmallBytes = 4 * 1024 * 1024;

    /// <summary>Gets the parameters that slices receive in the first pass; empty if there are none.</summary>
    public virtual ReadOnlySpan<byte> FirstPass => [];

    /// <summary>Gets whether the first slices may be enough. They must then be merged in the order of the result.</summary>
    public virtual bool MayEndEarly => false;

    /// <summary>Gets whether further slices cannot change it.</summary>
    public virtual bool IsComplete => false;

    /// <summary>Gets the event times with which further slices can still change it.</summary>
    public virtual TimeBounds WantedTimes => TimeBounds.All;

    /// <summary>Gets the event time from which all events must be merged before <see cref="Preview"/> holds; null for none.</summary>
    public virtual long? PreviewSince => null;

    /// <summary>Gets the first position that the next pass has to read.</summary>
    public virtual ulong FirstPosition => 0;

    /// <summary>Gets the last one.</summary>
    public virtual ulong LastPosition => ulong.MaxValue;

    /// <summary>Adds the part of a slice.</summary>
    /// <exception cref="SearchException">The result exceeds a limit.</exception>
    public abstract void Merge(ReadOnlySpan<byte> part);

    /// <summary>Ends a pass over all slices. Returns what they must count in the next one; null if the result is ready.</summary>
    public virtual byte[]? NextPass() => null;

    /// <summary>Returns an empty result for the slices of one domain, which ends with the current pass and has no preview.</summary>
    /// <remarks>A domain can start again, or fail, so its slices are kept apart until all are confirmed.</remarks>
    public virtual PartialResult ShareOf(DomainMark domain) => throw new NotSupportedException();

    /// <summary>Adds a result of <see cref="ShareOf"/> that has all its slices.</summary>
    /// <exception cref="SearchException">The result exceeds a limit.</exception>
    public virtual void Add(PartialResult share, DomainMark domain) => throw new NotSupportedException();

    /// <summary>Returns a result with the first events or rows, which no later slice changes; null if the order allows none.</summary>
    public virtual PartialResult? Preview() => null;

    /// <summary>Writes the members of the response.</summary>
    /// <exception cref="SearchException">The result exceeds a limit.</exception>
    public abstract void Write(Utf8JsonWriter json, Func<bool> isFull);
}

/// <summary>A search cannot be answered, and the text says why.</summary>
public sealed class SearchException(string message) : Exception(message);
