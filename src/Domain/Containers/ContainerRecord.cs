namespace Massif.Domain;

/// <summary>The states of a container that matter for its running time.</summary>
public enum ContainerState
{
    /// <summary>Not started yet, exited, or waiting for a restart.</summary>
    Stopped,

    /// <summary>Running.</summary>
    Running,

    /// <summary>Frozen.</summary>
    Paused,

    /// <summary>The engine no longer has it.</summary>
    Removed,
}

/// <summary>What an edge states about its container engine (docs/operate/container-ledger.md).</summary>
/// <remarks>Times are nanoseconds since 1970 UTC. Members that are null are omitted from the JSON.</remarks>
/// <param name="Type"><see cref="OfContainer"/>, <see cref="OfService"/> or <see cref="OfInput"/>.</param>
/// <param name="Action">The engine's name for the event, or one of the constants of this type.</param>
/// <param name="Time">The engine's time of the event, or the time at which the edge looked.</param>
public sealed record ContainerRecord(string Type, string Action, long Time)
{
    /// <summary>The <c>event.dataset</c> of the events that carry records.</summary>
    public const string Dataset = "container_ledger";

    /// <summary>The type of a record about a container.</summary>
    public const string OfContainer = "container";

    /// <summary>The type of a record about a Swarm service.</summary>
    public const string OfService = "service";

    /// <summary>The type of a record about the input itself.</summary>
    public const string OfInput = "input";

    /// <summary>The input has connected to the engine. It has recorded all events up to <see cref="Time"/>.</summary>
    public const string Connect = "connect";

    /// <summary>The input is connected, and has recorded all events up to <see cref="Time"/>.</summary>
    public const string Heartbeat = "heartbeat";

    /// <summary>A container is in a state that no event explains.</summary>
    public const string Found = "found";

    /// <summary>A container is still in the state that was recorded last.</summary>
    public const string Confirm = "confirm";

    /// <summary>An event is late if the edge receives it more than this many nanoseconds after the engine's time.</summary>
    public const long LateNanoseconds = 5_000_000_000;

    /// <summary>Gets how often running and paused containers are confirmed. It limits the effect of a missing record.</summary>
    public static TimeSpan ConfirmInterval { get; } = TimeSpan.FromHours(1);

    /// <summary>Gets the name of the domain.</summary>
    public string Domain { get; init; } = "";

    /// <summary>Gets the ID of the edge.</summary>
    public string Edge { get; init; } = "";

    /// <summary>Gets the edge's <c>signature_key</c>, as <c>domain.yaml</c> has it.</summary>
    public string Key { get; init; } = "";

    /// <summary>Gets the name of the input.</summary>
    public string Input { get; init; } = "";

    /// <summary>Gets when the input began to record. It identifies the sequence of runs that share one saved position.</summary>
    public long Series { get; init; }

    /// <summary>Gets when the input connected to the engine.</summary>
    public long Run { get; init; }

    /// <summary>Gets the number of the record in its run, from 1.</summary>
    public long Number { get; init; }

    /// <summary>Gets when the edge made the record.</summary>
    public long Received { get; init; }

    /// <summary>Gets the ID of the container or service.</summary>
    public string? Id { get; init; }

    /// <summary>Gets its name.</summary>
    public string? Name { get; init; }

    /// <summary>Gets the image of a container, or the new image of a service.</summary>
    public string? Image { get; init; }

    /// <summary>Gets the name of the service to which a container belongs.</summary>
    public string? Service { get; init; }

    /// <summary>Gets the ID of that service.</summary>
    public string? ServiceId { get; init; }

    /// <summary>Gets the ID of the container's task in that service.</summary>
    public string? Task { get; init; }

    /// <summary>Gets the exit code.</summary>
    public string? ExitCode { get; init; }

    /// <summary>Gets the number of replicas before an update.</summary>
    public string? ReplicasOld { get; init; }

    /// <summary>Gets the number of replicas after it.</summary>
    public string? ReplicasNew { get; init; }

    /// <summary>Gets the state that was found or confirmed.</summary>
    public ContainerState? State { get; init; }

    /// <summary>Gets when that container was created.</summary>
    public long? Created { get; init; }

    /// <summary>Gets when it last started.</summary>
    public long? Started { get; init; }

    /// <summary>Gets when it last exited.</summary>
    public long? Finished { get; init; }

    /// <summary>Gets the run that a new one continues.</summary>
    public long? PreviousRun { get; init; }

    /// <summary>Gets a number that the previous run has reached.</summary>
    public long? PreviousNumber { get; init; }

    /// <summary>Gets until when, from <see cref="Time"/> on, the engine has forgotten its events; null if it has replayed all.</summary>
    public long? MissedUntil { get; init; }

    /// <summary>Returns the state after an event of a container, in the words of Docker or Podman; null if it does not change.</summary>
    public static ContainerState? StateAfter(string action) => action switch
    {
        "create" or "die" or "died" => ContainerState.Stopped,
        "start" or "unpause" => ContainerState.Running,
        "pause" => ContainerState.Paused,
        "destroy" or "remove" => ContainerState.Removed,
        _ => null,
    };

    /// <summary>Returns the delay of an engine's event in milliseconds, rounded up; null unless it is late.</summary>
    public static long? LateMilliseconds(long time, long received) =>
        received - time > LateNanoseconds ? (received - time + 999_999) / 1_000_000 : null;

    /// <summary>Returns the delay of this record in milliseconds; null unless it is a late event of the engine.</summary>
    public long? LateMilliseconds() => Type == OfInput || State is not null ? null : LateMilliseconds(Time, Received);

    /// <summary>Returns what happened, such as <c>die, exit code 137</c>.</summary>
    public string Describe() => Action
        + (State is { } state ? $" {state.ToString().ToLowerInvariant()}" : "")
        + (ExitCode is null ? "" : $", exit code {ExitCode}")
        + (ReplicasNew is null ? "" : $", replicas {ReplicasOld} to {ReplicasNew}");
}
