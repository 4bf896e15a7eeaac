using Massif.Domain;
using Massif.Mis.Edge.Inputs;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Mis.Edge.Processing.Pipeline;
using Massif.Reb.Protocol;
using Massif.Storage.Marks;

namespace Massif.Mis.Edge;

/// <summary>Recognizes the marked messages that the edge has stored already, and decides which marks may be stored.</summary>
/// <remarks>
/// The mark of a stream says that the stream has all of its own events up to that number. A crash can cost one stream more than the
/// other. So if the pipeline can move events to the urgent stream, a repeat may be known only when its event reaches its stream.
/// </remarks>
/// <param name="streams">Have the stored marks.</param>
internal sealed class RepeatFilter(EdgeStreams streams)
{
    /// <summary>Most memory in bytes: the marks of this run and of two streams.</summary>
    public const long MemoryBytes = 3L * MarkTable.DefaultCapacity * MarkTable.BytesPerMark;

    private readonly MarkTable _admitted = new(); // In this run. Their events may still be on the way to the spool.
    private readonly Dictionary<uint, PipelineMark> _kept = []; // By group, so at most one for each input and agent.
    private bool _isOn;
    private UInt128 _routing; // Identifies the steps that choose the stream; 0 if all events go to the bulk stream.

    public CutOffs CutOffs { get; } = new(streams.Bulk);

    /// <summary>Follows a change of the domain, the steps or the parsers. No message may be on its way.</summary>
    /// <remarks>
    /// Another routing gives all origins other names. Otherwise an event that one stream has lost could go to the other one when it is
    /// read again, and count as stored there.
    /// </remarks>
    public void Configure(DomainDescription domain, IEnumerable<StepOptions> steps, ParserSet parsers)
    {
        _isOn = domain.Has(Feature.SourceMarks);
        var urgent = domain.Channels.Where(channel => channel.Class == StreamClass.Urgent).Select(channel => channel.Name).ToHashSet();
        bool IsUrgent(StepOptions step) => step.Channel is { } channel && urgent.Contains(channel.Name);
        string Describe(StepOptions step) => $"{step.Kind} {IsUrgent(step)} {string.Join(' ', step.If?.Sources ?? [])}";

        var deciding = steps.Reverse().SkipWhile(step => step.Channel is null).ToList();
        var description = string.Join('\n', deciding.Select(Describe).Concat(parsers.Files.Select(file => file.Text)));
        _routing = deciding.Exists(IsUrgent) ? SourceMark.SaltOf(description) : 0;
    }

    /// <summary>
    /// Returns false, and counts it, if a message is a repeat. Otherwise its event must be stored with the returned mark.
    /// </summary>
    /// <param name="input">Its input.</param>
    /// <param name="tenant">Its tenant; null for the owner of the edge.</param>
    /// <param name="given">The mark that its input or agent gave it.</param>
    /// <param name="mark">The mark for the spool; not set if the domain does not have marks.</param>
    public bool TryAdmit(InputState input, string? tenant, in SourceMark given, out SourceMark mark)
    {
        input.HasMarks = true; // Now, because only the last record of a message gets its mark.
        mark = _isOn ? given with { Origin = StoredOrigin(input, tenant, given.Origin) } : default;
        if (!mark.IsSet) return true;
        if (mark.Number > NumberInAllStreams(mark.Origin) && _admitted.Advance(mark)) return true;
        input.Repeats.Add();
        return false;
    }

    /// <summary>Returns the numbers at or below which messages of an origin are dropped: that of this run, and each stream's.</summary>
    public long[] StoredNumbers(InputState input, string? tenant, UInt128 origin)
    {
        var stored = StoredOrigin(input, tenant, origin);
        return [_admitted.NumberOf(stored), .. streams.All.Select(stream => stream.Source.Marks.NumberOf(stored))];
    }

    /// <summary>Returns the one of <see cref="StoredNumbers"/> up to which <see cref="TryAdmit"/> drops every message.</summary>
    public long HeldNumber(InputState input, string? tenant, UInt128 origin)
    {
        var stored = StoredOrigin(input, tenant, origin);
        return Math.Max(_admitted.NumberOf(stored), NumberInAllStreams(stored));
    }

    /// <summary>Returns the highest of <see cref="StoredNumbers"/>, without allocating.</summary>
    public long HighestNumber(InputState input, string? tenant, UInt128 origin)
    {
        var stored = StoredOrigin(input, tenant, origin);
        var inStreams = Math.Max(streams.Bulk.Source.Marks.NumberOf(stored), streams.Urgent?.Source.Marks.NumberOf(stored) ?? 0);
        return Math.Max(_admitted.NumberOf(stored), inStreams);
    }

    /// <summary>A step keeps the event of a marked message, so a crash would lose it.</summary>
    public void OnKept(in SourceMark mark, int input) => _kept[SourceMark.GroupOf(mark.Origin)] = new(input);

    /// <summary>Returns whether a mark may be stored, which it may not while a step keeps an earlier event of its group.</summary>
    public bool MayStore(in SourceMark mark, EventPipeline? pipeline)
    {
        var group = SourceMark.GroupOf(mark.Origin);
        if (!_kept.TryGetValue(group, out var kept)) return true;
        return pipeline?.HasPassed(kept) != false && _kept.Remove(group);
    }

    private long NumberInAllStreams(UInt128 stored)
    {
        var bulk = streams.Bulk.Source.Marks.NumberOf(stored);
        return _routing == 0 || streams.Urgent is not { } urgent ? bulk : Math.Min(bulk, urgent.Source.Marks.NumberOf(stored));
    }

    /// <summary>The machines of a pair get each other's marks. A clone's own files look like the original's, but get other lines.</summary>
    private UInt128 StoredOrigin(InputState input, string? tenant, UInt128 origin)
    {
        var isShared = input.Options.IsOnce || input.Options.Listens is not null;
        var cutOff = (UInt128)CutOffs.EpochOf(tenant) << 32; // Above the bits of the machine.
        return origin ^ _routing ^ cutOff ^ (isShared ? 0U : streams.Bulk.Source.Machine ?? 0U);
    }
}
