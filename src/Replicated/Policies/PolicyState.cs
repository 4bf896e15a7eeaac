using Massif.Analysis.Policies;
using Massif.Contracts;

namespace Massif.Replicated.Policies;

/// <summary>The replicated state of the response policy, as it is stored in snapshots. Everything else is derived from it.</summary>
internal sealed class PolicyState
{
    public PolicyResponse Published { get; set; } = new(0, 0, "", "", [], []);

    /// <summary>Gets or sets the time of the current cut. A snapshot can be taken in the middle of one.</summary>
    public DateTimeOffset Now { get; set; }

    /// <summary>Gets or sets when the contexts and commands must be updated next.</summary>
    public DateTimeOffset? Due { get; set; }

    /// <summary>Gets or sets the change numbers of the other applications at the last update.</summary>
    public PolicyInputs Seen { get; set; }

    public List<RunningContext> Contexts { get; init; } = [];

    public List<IssuedCommand> Commands { get; set; } = [];

    public List<SkippedAlarm> Skipped { get; init; } = [];

    /// <summary>Gets the alarms that must not start a context again, because a user ended it; oldest first.</summary>
    public List<DismissedAlarm> Dismissed { get; init; } = [];

    /// <summary>Gets the recent starts by alarms, for the rate limit.</summary>
    public List<RecentStart> Starts { get; init; } = [];

    /// <summary>Requests an update at the end of the current cut.</summary>
    public void Invalidate() => Due = Now;
}

internal readonly record struct PolicyInputs(long Assets, long Cases, long Commands, uint Epoch);

internal sealed record DismissedAlarm(string Context, string Alarm);

internal sealed record RecentStart(string Context, bool IsReplayed, DateTimeOffset Time);

/// <summary>One activation of a context.</summary>
internal sealed record Activation(ActiveContext Key, DateTimeOffset Since);

/// <summary>An active context.</summary>
internal sealed class RunningContext
{
    public required ActiveContext Key { get; init; }

    public required DateTimeOffset Since { get; set; }

    public required string By { get; set; }

    public DateTimeOffset? Until { get; set; }

    /// <summary>Gets or sets the detection rule that started it; null once an operator has set its duration.</summary>
    public string? Rule { get; set; }

    /// <summary>Gets the alarms that keep it active, if a rule started it.</summary>
    public List<string> Alarms { get; init; } = [];

    /// <summary>Gets whether hours or <c>always</c> started it.</summary>
    public bool IsScheduled { get; init; }

    public bool IsReplayed { get; init; }

    public bool AwaitsApproval { get; set; }

    /// <summary>Gets or sets whether a user has asked in this cut to reissue its commands that ended early.</summary>
    public bool Reissues { get; set; }

    /// <summary>Gets or sets why its commands were rejected.</summary>
    public Change? Problem { get; set; }

    public DateTimeOffset? RetryAt { get; set; }
}

/// <summary>The latest command for a flow or an account.</summary>
internal sealed class IssuedCommand
{
    public required CommandKey Key { get; init; }

    public required string Id { get; init; }

    /// <summary>Gets the ID of the command that it renews.</summary>
    public string? Previous { get; init; }

    /// <summary>Gets or sets the command's end time, which matters even after the book has dropped it.</summary>
    public DateTimeOffset Until { get; set; }

    /// <summary>Gets or sets whether it was issued for a context that still awaits approval.</summary>
    public bool IsProposal { get; set; }

    /// <summary>Gets or sets the context that proposed it, or else the contexts that last required it.</summary>
    public List<Activation> Owners { get; set; } = [];

    /// <summary>Gets or sets whether it ended early and has outlived its contexts. It is then remembered until its end time.</summary>
    public bool IsHeld { get; set; }

    /// <summary>Gets or sets the user who undid it.</summary>
    public string? UndoneBy { get; set; }
}

/// <summary>What a command does. A simulated command never stands in for a real one.</summary>
internal sealed record CommandKey(CommandVerb Action, string Target, bool IsSimulated);
