using System.Buffers;
using System.Text;
using Massif.Events;

namespace Massif.Cep.Tests;

/// <summary>An event for tests: a failed login by default.</summary>
internal sealed record TestEvent(long Seconds, string Address = "192.0.2.1", uint Count = 1)
{
    public long Nanoseconds => Seconds * 1_000_000_000;

    /// <summary>For a replayed event: <see cref="Seconds"/> is the time in the line, and this is the trusted time.</summary>
    public long? ReplayedAt { get; init; }

    /// <summary>For a late event: <see cref="Seconds"/> is the time in the line, and this is the trusted time.</summary>
    public long? ArrivedAt { get; init; }

    /// <summary>How many seconds the edge has added to its time.</summary>
    public long Corrected { get; init; }

    public EventOutcome Outcome { get; init; } = EventOutcome.Failure;

    public EventFlags Flags { get; init; }

    public string User { get; init; } = "root";

    /// <summary>The account that performed the action; empty for none.</summary>
    public string SourceUser { get; init; } = "";

    public string Channel { get; init; } = EventChannel.DefaultName;
}

internal static class TestBatches
{
    public static readonly SourceStream Edge = new("edge-1", 0, 7);

    /// <summary>The engine of feature levels 1 to 4, whose journals must replay unchanged.</summary>
    public static readonly CorrelationLimits Level4 = new() { CountsByArrival = true };

    // A new builder allocates its large buffers, which would take most of the time of these tests.
    private static readonly ThreadLocal<BatchBuilder> Builder = new(() => new());

    public static byte[] Of(params TestEvent[] events)
    {
        var builder = Builder.Value!;
        builder.Reset();
        foreach (var one in events) Assert.True(builder.TryAdd(Draft(one)));
        return builder.Build();
    }

    public static EventDraft Draft(TestEvent one)
    {
        var draft = new EventDraft();
        draft.Reset("raw"u8);
        draft.Category = EventCategory.Authentication;
        draft.Action = EventActions.Login;
        draft.Outcome = one.Outcome;
        draft.Count = one.Count;
        draft.Severity = 5;
        draft.Facility = 10;
        draft.TimeObserved = (one.ReplayedAt ?? one.ArrivedAt ?? one.Seconds) * 1_000_000_000;
        if ((one.ReplayedAt ?? one.ArrivedAt) is not null) draft.Time = one.Nanoseconds;
        draft.Flags = one.Flags | (one.ReplayedAt is null ? EventFlags.None : EventFlags.Replayed);
        FutureTime.Limit(draft);
        if (one.Corrected != 0) draft.SetAttribute(EventTimes.OffsetLabel, -one.Corrected);
        if (one.Address.Length > 0)
        {
            Assert.True(IpAddress.TryParse(Encoding.UTF8.GetBytes(one.Address), out var address));
            draft.SetAddress(EventField.SourceAddress, address);
        }

        draft.Channel = EventChannel.Encode(one.Channel);
        if (one.User.Length > 0) draft.SetText(EventField.UserName, Encoding.UTF8.GetBytes(one.User));
        if (one.SourceUser.Length > 0) draft.SetText(EventField.SourceUser, Encoding.UTF8.GetBytes(one.SourceUser));
        return draft;
    }

    public static RuleDefinition Rule(int threshold = 5, int window = 60, int close = 60) => new()
    {
        Id = "ssh-bruteforce",
        Version = 1,
        Title = "Failed logins",
        Where = "event.action == login and event.outcome == failure and not tags has same_attempt",
        Key = ["source.ip"],
        Threshold = threshold,
        WindowSeconds = window,
        CloseSeconds = close,
    };

    public static byte[] SnapshotOf(CorrelationEngine engine)
    {
        var bytes = new ArrayBufferWriter<byte>();
        engine.Snapshot(bytes);
        return bytes.WrittenSpan.ToArray();
    }
}

/// <summary>An engine and its alarms. Events are of <see cref="TestBatches.Edge"/> unless a stream is named.</summary>
internal sealed class TestEngine(RuleDefinition rule, CorrelationLimits? limits = null) : ICorrelationOutput
{
    private readonly Dictionary<SourceStream, ulong> _seqs = [];

    public CorrelationEngine Engine { get; } = new(RuleSet.Of(rule), limits);

    /// <summary>Gets the first revisions.</summary>
    public List<Alarm> Alarms { get; } = [];

    /// <summary>Gets the later revisions.</summary>
    public List<Alarm> Changes { get; } = [];

    public AlarmId? Closed { get; set; }

    public void OnAlarm(Alarm alarm) => (alarm.Revision == 1 ? Alarms : Changes).Add(alarm);

    public bool IsClosed(AlarmId alarm) => alarm == Closed;

    /// <summary>Processes each event in a separate batch.</summary>
    public TestEngine Take(params TestEvent[] events)
    {
        foreach (var one in events) TakeBatch(one);
        return this;
    }

    public void TakeBatch(params TestEvent[] events) => TakeBatchOf(TestBatches.Edge, events);

    public void TakeBatchOf(SourceStream stream, params TestEvent[] events)
    {
        var seq = _seqs[stream] = _seqs.GetValueOrDefault(stream) + 1;
        Assert.Equal(BatchOutcome.Correlated, Engine.OnBatch(stream, seq, TestBatches.Of(events), this));
    }
}
