namespace Massif.Cli;

/// <summary>The arguments of <c>massif demo</c>.</summary>
internal sealed record DemoRequest
{
    /// <summary>Default rate for the samples, in events per second.</summary>
    public const int SampleRate = 100;

    /// <summary>Gets the files to replay, in order; empty for the samples.</summary>
    public IReadOnlyList<string> Inputs { get; init; } = [];

    /// <summary>Gets the events per second; null for full speed.</summary>
    public int? Rate { get; init; }

    /// <summary>Gets for how many seconds lines are sent; null for all of them.</summary>
    public int? Seconds { get; init; }

    /// <summary>Gets whether lines of text are printed instead of a live table.</summary>
    public bool Plain { get; init; }

    /// <summary>Gets how many edges there are; lines go to them in turn.</summary>
    public int Edges { get; init; } = 1;

    /// <summary>Gets whether lines are sent as events of now, and not replayed with their own time.</summary>
    public bool Live { get; init; }

    /// <summary>Gets whether the demonstration runs without faults.</summary>
    public bool NoFaults { get; init; }

    /// <summary>Gets whether one JSON object is printed on standard output at the end, and everything else on standard error.</summary>
    public bool Json { get; init; }

    /// <summary>Gets whether the directory of the demonstration is kept.</summary>
    public bool Keep { get; init; }

    /// <summary>Gets the directory for the files that the gateway writes; null for that of the demonstration.</summary>
    public string? Out { get; init; }

    /// <summary>Gets whether the first edge also listens for syslog over TLS.</summary>
    public bool ListenTls { get; init; }

    /// <summary>Gets whether the first edge also listens for RELP.</summary>
    public bool ListenRelp { get; init; }

    /// <summary>Gets the requested days of generated history; null for the default.</summary>
    public int? History { get; init; }

    /// <summary>Gets whether the domain keeps running until Ctrl-C, whatever the other options are.</summary>
    public bool Stay { get; init; }

    /// <summary>Gets whether to play the scenes after the audit; null for the default.</summary>
    public bool? Scenes { get; init; }

    /// <summary>Gets whether the scenes are played. They add events, so by default not when a script may count those.</summary>
    public bool PlaysScenes => Scenes ?? (UsesSamples && Seconds is null && !Json && !Keep && Out is null);

    /// <summary>Gets what runs the commands of the scenes.</summary>
    public DemoScenes.CommandRunner? Runner { get; init; }

    /// <summary>Gets whether the samples are replayed.</summary>
    public bool UsesSamples => Inputs.Count == 0;

    /// <summary>
    /// Gets whether the demonstration ends by itself. On a terminal without an input it runs until Ctrl-C, so that the user can try
    /// it.
    /// </summary>
    public bool EndsByItself => !Stay && (!UsesSamples || Seconds is not null || Plain || Json);

    /// <summary>Gets the days of generated history. By default, only a run of the samples that the user can explore has any.</summary>
    public int HistoryDays => History ?? (UsesSamples && !EndsByItself && !Live ? 7 : 0);

    /// <summary>
    /// Gets the effective rate in events per second: the requested one, or for the samples one that is slow enough to watch.
    /// </summary>
    public int? EffectiveRate => Rate ?? (UsesSamples ? SampleRate : null);

    /// <summary>Returns how many of the lines will be sent; the faults happen after each quarter of them.</summary>
    public long Planned(long lines) =>
        Seconds is { } seconds && EffectiveRate is { } rate ? Math.Min(lines, (long)seconds * rate) : lines;
}
