using Massif.Events;

namespace Massif.Cep.Tests;

/// <summary>An engine with processes. Each call returns the findings that it raised, as text.</summary>
internal sealed class ProcessRig(RuleDefinition rule, CorrelationLimits? limits = null) : ICorrelationOutput
{
    public const long Second = 1_000_000_000;

    private static readonly ThreadLocal<BatchBuilder> Builder = new(() => new());
    private CorrelationLimits? _limits = limits;
    private ulong _seq;
    private int _reported;

    public CorrelationEngine Engine { get; private set; } =
        new(RuleSet.Of(rule), limits) { LatestTime = 0, Channels = [EventChannel.DefaultName, "hr"] };

    public List<Alarm> Alarms { get; } = [];

    /// <summary>Reads transitions such as <c>a:0>12</c>. Each character is a place, and 0 is the start.</summary>
    public static ProcessDefinition Net(string transitions, params ProcessGoal[] goals)
    {
        static string[] Places(string text) => [.. text.Select(place => $"{place}")];
        var parsed = transitions.Split(' ').Select(one => one.Split(':', '>'))
            .Select(parts => new NetTransition(parts[0], Places(parts[1]), Places(parts[2])));
        return new(new PetriNet(["0"], [], [.. parsed])) { Goals = goals, Grace = TimeSpan.Zero };
    }

    public static RuleDefinition RuleOf(ProcessDefinition process) =>
        new() { Id = "process", Version = 1, Title = "Process", Where = "", Key = ["source.user.name"], Process = process };

    public void OnAlarm(Alarm alarm) => Alarms.Add(Alarm.Read(alarm.ToBytes()));

    /// <summary>Sends one event for each character.</summary>
    public string Send(string activities, string key = "case", string edge = "one", Func<TestEvent, TestEvent>? change = null)
    {
        var (builder, one) = (Builder.Value!, new TestEvent(Engine.LatestTime / Second) { SourceUser = key });
        builder.Reset();
        foreach (var activity in activities)
        {
            var draft = TestBatches.Draft(change?.Invoke(one) ?? one);
            draft.Action = EventWord.Of($"{activity}");
            Assert.True(builder.TryAdd(draft));
        }

        // The matches take the same way as those of a member.
        var (matches, bytes) = (new BatchMatches(), new System.Buffers.ArrayBufferWriter<byte>());
        Engine.Matcher.FindValidated(builder.Build(), matches);
        matches.Write(bytes);
        Engine.OnBatch(new(edge, 0, 1), ++_seq, BatchMatches.Read(bytes.WrittenSpan, Engine.Rules, channels: 2)!, this);
        return News();
    }

    /// <summary>Sends an event that happened at an earlier second.</summary>
    public string SendLate(string activity, long time, string key = "case", string edge = "one") =>
        Send(activity, key, edge, one => one with { Seconds = time, ArrivedAt = one.Seconds });

    /// <summary>Lets time pass, and wakes the engine only at its deadlines, as an idle core does.</summary>
    public string Wait(int seconds)
    {
        var end = Engine.LatestTime + (seconds * Second);
        while (Engine.Deadline is { } deadline && deadline <= end)
        {
            Engine.LatestTime = Math.Max(Engine.LatestTime, deadline);
            Engine.OnTime(this);
            Assert.NotEqual(deadline, Engine.Deadline);
        }

        Engine.LatestTime = end;
        return News();
    }

    public string Use(params RuleDefinition[] rules)
    {
        Restore(RuleSet.Of(rules));
        Engine.AdoptRules(this);
        return News();
    }

    public void Upgrade()
    {
        _limits = null;
        Use([.. Engine.Rules.Rules.Select(one => one.Definition)]);
    }

    public void Restore(RuleSet rules)
    {
        var snapshot = TestBatches.SnapshotOf(Engine);
        Engine = new(rules, _limits) { LatestTime = Engine.LatestTime, Channels = Engine.Channels };
        Engine.Restore(snapshot);
    }

    private string News()
    {
        var news = Alarms[_reported..].Select(alarm => alarm.Process is not { } found
            ? alarm.RuleId
            : $"{(found.IsWithdrawn || alarm.Timing.IsWithdrawn ? "withdrawn " : found.CameTrue ? "true " : "")}{found.Word} {found.Goal}"
                .TrimEnd());
        _reported = Alarms.Count;
        return string.Join(", ", news);
    }
}
