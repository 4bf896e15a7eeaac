using System.Buffers;
using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Massif.Archive.Blocks;
using Massif.Archive.Search;
using Massif.Events;

namespace Massif.Archive;

/// <summary>Finds the files with an event whose own time is in a held period, whenever it arrived. Not thread-safe.</summary>
/// <remarks>The bounds of a block do not suffice, because one device whose clock is at 1970 would keep every file.</remarks>
internal sealed class DatedEvents
{
    private readonly ConditionalWeakTable<ArchiveFile, Finding> _findings = [];

    /// <summary>Returns the search that counts the events of a hold by their own time.</summary>
    public static SearchQuestion QuestionFor(HeldPeriod hold) => new(1, long.MaxValue)
    {
        Result = SearchResult.Count,
        Clock = EventClock.Own,
        Since = hold.Times.First,
        Until = hold.Times.Last == long.MaxValue ? long.MaxValue : hold.Times.Last + 1,
    };

    /// <summary>Returns whether such a search finds anything in some blocks.</summary>
    /// <exception cref="IOException">They cannot be read.</exception>
    public static bool AreIn(IReadOnlyList<ArchiveBlock> blocks, SearchQuestion question, CancellationToken cancel)
    {
        if (!blocks.Any(block => block.KnownOwnTimes.Overlaps(question.OwnTimes))) return false;
        var response = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(response)) new SearchRun(blocks, question).Write(json, static () => false, cancel);
        return JsonElement.Parse(response.WrittenSpan).GetProperty("count").GetInt64() > 0;
    }

    /// <summary>Returns whether a file has an event of some holds. One that cannot be read may have one.</summary>
    public bool MayBeIn(ArchiveFile file, List<HeldPeriod> holds)
    {
        if (holds.Count == 0) return false;
        if (_findings.TryGetValue(file, out var known) && known.Blocks == file.Blocks && known.Holds.SequenceEqual(holds))
            return known.HasEvent;
        try
        {
            var hasEvent = holds.Exists(hold => AreIn(file.Blocks, QuestionFor(hold), CancellationToken.None));
            _findings.AddOrUpdate(file, new(file.Blocks, holds, hasEvent));
            return hasEvent;
        }
        catch (IOException)
        {
            return true;
        }
    }

    private sealed record Finding(ImmutableList<ArchiveBlock> Blocks, List<HeldPeriod> Holds, bool HasEvent);
}
