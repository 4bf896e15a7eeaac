using Massif.Cep;

namespace Massif.Outputs.Notifications;

/// <summary>What a message is about.</summary>
internal enum NotificationKind : byte
{
    /// <summary>One incident.</summary>
    Incident,

    /// <summary>What was too much for the hour before, or what a backlog of logs has raised.</summary>
    Summary,

    /// <summary>Nothing: somebody wants to see whether messages arrive.</summary>
    Test,

    /// <summary>Predictions and late alarms that were announced and no longer hold.</summary>
    Withdrawal,

    /// <summary>Nodes and agents whose outage has ended.</summary>
    Recovery,
}

/// <summary>Why people are told of an incident.</summary>
internal enum IncidentNews : byte
{
    /// <summary>They do not know it.</summary>
    IsNew,

    /// <summary>They were told of it when it was less severe.</summary>
    IsMoreSevere,

    /// <summary>Somebody closed it, and the attack goes on.</summary>
    GoesOn,

    /// <summary>It has further keys.</summary>
    HasSpread,

    /// <summary>They know it, and a node or an agent of it has failed since.</summary>
    HasOutage,
}

/// <summary>A message for people and programs.</summary>
/// <param name="Kind">What it is about.</param>
/// <param name="Id">Its identity, 32 hex digits: a message that is sent again has the same one.</param>
/// <param name="Severity">The highest severity in it.</param>
/// <param name="Subject">One line without texts that could do harm.</param>
/// <param name="Text">Lines for people, without texts that could do harm, and without a line end at the end.</param>
internal sealed record Notification(NotificationKind Kind, string Id, AlarmSeverity Severity, string Subject, string Text)
{
    /// <summary>Gets what the messages about one incident have in common.</summary>
    public string Thread { get; init; } = Id;

    /// <summary>Gets the incidents, most severe first.</summary>
    public IReadOnlyList<Incident> Incidents { get; init; } = [];

    /// <summary>Gets the alarms that are in no incident.</summary>
    public MissingAlarms Missing { get; init; } = MissingAlarms.None;

    /// <summary>The IDs of those incidents whose alarms are all closed or withdrawn.</summary>
    public IReadOnlyList<string> Ended { get; init; } = [];

    /// <summary>Whether it only adds keys to an incident that people know.</summary>
    public bool IsUpdate { get; init; }

    /// <summary>The rejected message that this one replaces; null if it replaces none.</summary>
    public Notification? Original { get; init; }

    /// <summary>Gets the same as JSON, for programs.</summary>
    public required ReadOnlyMemory<byte> Json { get; init; }
}

/// <summary>Alarms of which only the number is known.</summary>
/// <param name="Low">How many of severity low were too many to be kept.</param>
/// <param name="Medium">How many of severity medium.</param>
/// <param name="High">How many of severity high.</param>
/// <param name="Critical">How many of severity critical.</param>
/// <param name="Gaps">How often entries of the feed were missing, which may have been alarms.</param>
internal sealed record MissingAlarms(long Low, long Medium, long High, long Critical, long Gaps)
{
    /// <summary>Gets the value without any.</summary>
    public static MissingAlarms None { get; } = new(0, 0, 0, 0, 0);

    /// <summary>Gets the number of alarms.</summary>
    public long Alarms => Low + Medium + High + Critical;

    /// <summary>Gets the highest severity of them.</summary>
    public AlarmSeverity Severity => this switch
    {
        { Critical: > 0 } => AlarmSeverity.Critical,
        { High: > 0 } => AlarmSeverity.High,
        { Medium: > 0 } or { Gaps: > 0 } => AlarmSeverity.Medium,
        _ => AlarmSeverity.Low,
    };

    /// <summary>Returns the value with one more alarm.</summary>
    public MissingAlarms With(AlarmSeverity severity) => severity switch
    {
        AlarmSeverity.Low => this with { Low = Low + 1 },
        AlarmSeverity.Medium => this with { Medium = Medium + 1 },
        AlarmSeverity.High => this with { High = High + 1 },
        _ => this with { Critical = Critical + 1 },
    };
}

/// <summary>Brings messages to people or programs. It does not try again by itself, and limits how long it waits.</summary>
internal interface ITransport : IAsyncDisposable
{
    /// <summary>The beginning of the ID of a <see cref="Remainder"/>.</summary>
    const string RemainderPrefix = "remainder/";

    /// <summary>If only some recipients got the last message: the record that sends it to the others, and why they did not.</summary>
    (OutputRecord Record, string Reason)? Remainder => null;

    /// <summary>Sends a message.</summary>
    /// <returns>Why the other side does not want its contents; null if it has taken the message.</returns>
    /// <exception cref="DestinationException">It cannot be sent now; it comes again.</exception>
    Task<string?> SendAsync(Notification message, CancellationToken cancel);

    /// <summary>Sends a <see cref="Remainder"/>. The result and the exceptions are those of <see cref="SendAsync"/>.</summary>
    Task<string?> ResendAsync(OutputRecord remainder, CancellationToken cancel) =>
        Task.FromResult<string?>("the message was meant for another kind of destination");
}
