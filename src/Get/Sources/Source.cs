using Massif.Events;

namespace Massif.Get.Sources;

/// <summary>One source of an edge: who sends lines, what they are, how many, and how regularly. Not thread-safe.</summary>
public sealed class Source
{
    /// <summary>The maximum size of a source's samples, in bytes.</summary>
    public const int SampleBytesMax = LineSamples.CountMax * LineSamples.BytesMax;

    private const long RateWindow = 10_000_000_000;
    private const long Second = 1_000_000_000;

    private RecentLines _recent = new();
    private LineSamples? _samples;
    private long _counted; // The events until the rate was counted.
    private long _countedAt;
    private double _rate;
    private long _limitedFrom; // The window in which IsWithin counts.
    private long _limited;

    internal Source(SourceName name, ulong hash, InputActivity input, long now)
    {
        (Name, Hash, Input, Clock, Time, _countedAt) = (name, hash, input, input.Clock, input.Time, now);
        Place = new(this);
    }

    /// <summary>Gets its name.</summary>
    public SourceName Name { get; internal set; }

    /// <summary>Gets whether its name was removed, and it has not spoken since.</summary>
    public bool IsUnnamed { get; internal set; }

    /// <summary>Gets the dataset of the parser that understands most of its recent lines.</summary>
    public EventWord Dataset => _recent.Dataset;

    /// <summary>Gets the share of recent lines that this parser understood, in percent.</summary>
    public int ConfidencePercent => _recent.ConfidencePercent;

    /// <summary>Gets the share of recent lines that no parser understood, in percent.</summary>
    public int UnparsedPercent => _recent.UnparsedPercent;

    /// <summary>Gets the number and the usual share of the lines that no parser understood.</summary>
    public UnparsedShare Unparsed { get; } = new();

    /// <summary>Gets how many events were made of its lines in this run of the edge.</summary>
    public long Events { get; private set; }

    /// <summary>Gets or sets how many of them the pipeline or a command dropped.</summary>
    public long Dropped { get; set; }

    /// <summary>Gets whether it has reported a new process of a Linux host in this run of the edge.</summary>
    public bool AuditsCommands { get; private set; }

    /// <summary>Gets whether it has reported a file of such a host, or has shown that the host has Massif's audit rules.</summary>
    public bool AuditsFiles { get; private set; }

    /// <summary>Gets when it spoke last, to about a second; trusted time, nanoseconds since 1970 UTC.</summary>
    public long LastSeen { get; internal set; }

    /// <summary>Gets whether it was reported as silent and has not spoken since, or its whole input has been silent since.</summary>
    public bool IsSilent => WasReported || Input.WasReported;

    /// <summary>Gets its longest pause that was not reported as silence, in nanoseconds.</summary>
    public long Pause { get; internal set; }

    /// <summary>Gets its rhythm, by the clock of its input.</summary>
    public SourceRhythm Rhythm { get; internal set; } = SourceRhythm.Unknown;

    /// <summary>Gets the name of its input.</summary>
    public string InputName => Input.Name;

    internal ulong Hash { get; }

    internal InputActivity Input { get; }

    /// <summary>Gets or sets the time of the input's clock at which it spoke last.</summary>
    internal long Clock { get; set; }

    /// <summary>Gets or sets the same in the time of the input.</summary>
    internal long Time { get; set; }

    internal bool WasReported { get; set; }

    /// <summary>Gets or sets the group that has it.</summary>
    internal SourceGroup? Group { get; set; }

    /// <summary>Gets its place among the sources of its sender, the one that has been idle longest first.</summary>
    internal LinkedListNode<Source> Place { get; }

    /// <summary>Returns the events per second over the last 10 to 20 seconds.</summary>
    /// <param name="now">Monotonic time in nanoseconds.</param>
    public double RateAt(long now) => now - _countedAt >= RateWindow || _rate == 0
        ? (Events - _counted) * 1e9 / Math.Max(now - _countedAt, 1_000_000_000)
        : _rate;

    /// <summary>Counts an event in a window of a second, and returns whether the window has at most so many.</summary>
    /// <param name="most">Most events in a window.</param>
    /// <param name="now">Monotonic time in nanoseconds.</param>
    public bool IsWithin(long most, long now)
    {
        if (_limited == 0 || now - _limitedFrom >= Second) (_limitedFrom, _limited) = (now, 0);
        return ++_limited <= most;
    }

    /// <summary>Notes what a parsed event shows about the audit rules of its host.</summary>
    public void NoteAudit(EventWord dataset, in EventView view)
    {
        if (dataset.Text == "linux.sysmon") (AuditsCommands, AuditsFiles) = (true, true);
        if (dataset.Text != "auditd" || (AuditsCommands && AuditsFiles) || !view.Attributes.Find("syscall"u8)) return;
        AuditsCommands |= view.Action.SequenceEqual(EventActions.Command.Utf8);
        AuditsFiles |= view.Category == EventCategory.File || view.Text(EventField.RuleName).IndexOf("massif-"u8) >= 0;
    }

    /// <summary>Offers a line that no parser understood as a sample. Only the first call allocates.</summary>
    /// <param name="line">The line.</param>
    /// <param name="now">Monotonic time in nanoseconds.</param>
    public void OfferSample(ReadOnlySpan<byte> line, long now) => (_samples ??= new()).Offer(line, now);

    /// <summary>Returns a few recent lines that no parser understood, oldest first. They can contain control characters.</summary>
    public IReadOnlyList<string> ReadSamples() => _samples?.Read() ?? [];

    /// <summary>Forgets the samples.</summary>
    public void ClearSamples() => _samples = null;

    /// <summary>Adds a line.</summary>
    internal void Add(EventWord? dataset)
    {
        Events++;
        _recent.Add(dataset);
        Unparsed.Add(isUnparsed: dataset is null);
    }

    /// <summary>Forgets what kind of source it is, because its parser has changed. The next lines say it again.</summary>
    internal void ForgetDataset() => _recent = new();

    internal void Restore(SavedSource saved)
    {
        if (EventWord.TryCreate(saved.Dataset, out var dataset))
            _recent.Restore(dataset, saved.ConfidencePercent, saved.UnparsedPercent ?? (100 - saved.ConfidencePercent));
        if (saved.UsualUnparsedPercent is { } usual) Unparsed.Restore(usual);
    }

    internal void CountRate(long now)
    {
        if (now - _countedAt < RateWindow) return;
        (_rate, _counted, _countedAt) = (RateAt(now), Events, now);
    }
}
