namespace Massif.Cli;

/// <summary>A fault of the demonstration.</summary>
internal enum FaultKind
{
    /// <summary>The replica that forwards events to the gateway is killed with kill -9.</summary>
    Kill,

    /// <summary>A relay corrupts, delays and replays what it forwards.</summary>
    Misbehave,

    /// <summary>The replica is started again and catches up.</summary>
    Restart,
}

/// <summary>One fault: its kind, its node, its time, and what the domain detected.</summary>
internal sealed class Fault(FaultKind kind, string node, long at)
{
    /// <summary>Gets the kind of the fault.</summary>
    public FaultKind Kind => kind;

    /// <summary>Gets or sets the affected node. The forwarding core and the relay in use are known only when the fault is due.</summary>
    public string Node { get; set; } = node;

    /// <summary>Gets the number of input lines sent before it: the planned number at first, the real one after it has happened.</summary>
    public long At { get; private set; } = at;

    /// <summary>Gets whether it has happened.</summary>
    public bool Begun { get; private set; }

    /// <summary>Gets or sets whether the relay has stopped misbehaving.</summary>
    public bool Ended { get; set; }

    /// <summary>Gets what was detected; null until then.</summary>
    public string? Detected { get; private set; }

    /// <summary>Gets the kind as written in results.</summary>
    public string KindName => kind switch
    {
        FaultKind.Kill => "kill",
        FaultKind.Misbehave => "misbehave",
        _ => "restart",
    };

    /// <summary>Records that the fault happens now.</summary>
    /// <param name="sent">The number of lines sent so far; lower than planned if sending ended early.</param>
    public void Begin(long sent) => (Begun, At) = (true, sent);

    /// <summary>Records what was detected; a later text replaces an earlier one.</summary>
    public void Detect(string what)
    {
        if (Begun) Detected = what;
    }
}

/// <summary>The faults of the demonstration, at 1/4, 1/2 and 3/4 of the lines.</summary>
internal sealed class FaultScript
{
    private FaultScript(IReadOnlyList<Fault> faults) => Faults = faults;

    /// <summary>Gets the faults in order of time.</summary>
    public IReadOnlyList<Fault> Faults { get; }

    /// <summary>Gets the numbers of lines at which faults happen.</summary>
    public IReadOnlyList<long> Checkpoints => [.. Faults.Select(fault => fault.At).Distinct()];

    /// <summary>Creates the faults for a number of lines.</summary>
    /// <param name="lines">Number of lines that will be sent.</param>
    /// <param name="replica">The replica that is killed and restarted, unless <see cref="Choose"/> names another one.</param>
    /// <param name="relay">The relay that misbehaves if the edge has none in use.</param>
    public static FaultScript For(long lines, string replica, string relay) => new(
    [
        new(FaultKind.Kill, replica, lines / 4),
        new(FaultKind.Misbehave, relay, lines / 2),
        new(FaultKind.Restart, replica, lines * 3 / 4),
    ]);

    /// <summary>Creates a script without faults.</summary>
    public static FaultScript None() => new([]);

    /// <summary>Chooses the replica that is killed and later restarted, so that never more than one is down.</summary>
    public void Choose(string replica)
    {
        foreach (var fault in Faults.Where(fault => fault.Kind != FaultKind.Misbehave)) fault.Node = replica;
    }

    /// <summary>Returns the faults that are due after this number of lines and have not happened yet.</summary>
    public IEnumerable<Fault> Due(long sent) => Faults.Where(fault => !fault.Begun && fault.At <= sent);
}
