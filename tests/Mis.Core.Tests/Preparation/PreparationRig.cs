using System.Text;
using Massif.Cep;
using Massif.Domain;
using Massif.Events;
using Massif.Mis.Core.Preparation;
using Massif.Mis.Core.Tests.Decisions;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Wire;
using Massif.Replicated.Preparation;
using Massif.RuleFiles;

namespace Massif.Mis.Core.Tests.Preparation;

/// <summary>A batch with its header.</summary>
internal sealed record TestBatch(BatchHeader Header, byte[] Payload)
{
    public PackedBatch Packed => new(Payload, Header.UnpackedLength);
}

/// <summary>Two cores that get the same batches. One has workers, whose actors run only when a test lets them.</summary>
internal sealed class PreparationRig
{
    public const string RulesText = "rules: [{id: texts, version: 1, title: Texts, where: message contains Invalid, key: [source.ip]}]\n";

    private const long Second = 1_000_000_000;

    private readonly Queue<Action> _mail = new();
    private readonly TaskCompletionSource _woken = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private ulong _seq;
    private long _time = 1_000_000 * Second;

    public PreparationRig(int workers, bool hasMember = false, int level = FeatureLevels.Newest, Func<string, Action<Action>>? start = null)
    {
        var plain = new DecisionRig(level).Domain;
        DomainChannel[] channels = [.. plain.Channels, new("audit", StreamClass.Bulk, ChannelPaths.One) { Ledger = true }];
        var domain = new DomainDescription("test", 0, 0, 0, 1, false, [.. plain.Nodes], channels, new(), level);
        var rules = RuleFile.Parse("rules", RulesText, new())!;
        (Helped, Alone) = (new(domain, rules), new(domain, rules));
        Members.CanRoute = hasMember;
        var wait = new MemberWait(Time, () => _woken.TrySetResult());
        Workers = new(start ?? (_ => _mail.Enqueue), workers, Members, Members.Exclude, RulesText, wait);
        Prepared.Workers = Workers;
    }

    public TestState Helped { get; }

    public TestState Alone { get; }

    public FakeMembers Members { get; } = new();

    public BatchWorkers Workers { get; }

    public SteppedTime Time { get; } = new();

    /// <summary>Gets a task that completes when the host is first woken.</summary>
    public Task Woken => _woken.Task;

    public PreparedBatches Prepared => Helped.State.Correlation.Prepared;

    public long Alarms => Helped.Counters.Of("massif_alarms_total").Value;

    /// <summary>Returns the counts of a metric by outcome, such as <c>late 1, worker 2</c>.</summary>
    public string Counts(string metric = "massif_batch_jobs_total") => string.Join(
        ", ", Workers.Metrics().Single(one => one.Name == metric).Samples.Select(one => $"{one.Labels[0].Value} {one.Value}").Order());

    /// <summary>Returns a compressed batch whose events come from a new address, and belong to these channels in turn.</summary>
    public TestBatch Next(string message = "Invalid user", params string[] channels)
    {
        var (builder, draft) = (new BatchBuilder(), new EventDraft());
        for (var index = 0; index < 40; index++)
        {
            draft.Reset(Encoding.UTF8.GetBytes($"{message} {index}"));
            draft.SetText(EventField.Message, Encoding.UTF8.GetBytes(message));
            draft.SetAddress(EventField.SourceAddress, IpAddress.FromIPv4(0xC0000201 + (uint)_seq));
            draft.SetText(EventField.Host, Encoding.UTF8.GetBytes($"host{_seq}"));
            if (channels.Length > 0) draft.Channel = EventChannel.Encode(channels[index % channels.Length]);
            draft.TimeObserved = _time + index;
            Assert.True(builder.TryAdd(draft));
        }

        var events = builder.Build();
        var packed = new byte[events.Length];
        return Next(packed[..PackedBatch.Pack(events, packed)], events.Length);
    }

    public TestBatch Next(byte[] payload, int unpackedLength)
    {
        var instance = new InstanceId(1, new(1, StreamClass.Bulk), 7, ++_seq);
        return new(new(instance, 0, payload.Length, unpackedLength, Digest.Of(payload), _time, 0, default), payload);
    }

    public TestBatch Deliver(TestBatch? batch = null)
    {
        batch ??= Next();
        Prepared.Offer(batch.Header, batch.Payload);
        return batch;
    }

    public bool WaitsFor(TestBatch batch) => Workers.ShouldWaitFor(Prepared.FindJob(batch.Header.Instance));

    public void RunActors()
    {
        while (_mail.TryDequeue(out var work)) work();
    }

    /// <summary>Orders batches in one cut on both cores, and checks that their states are equal afterward.</summary>
    /// <param name="batches">The batches.</param>
    /// <param name="beforeRelease">Runs after they are ordered, and before the rules evaluate them.</param>
    public void Cut(IEnumerable<TestBatch> batches, Action? beforeRelease = null)
    {
        _time += 10 * Second;
        var both = Helped.State.Applications.Concat(Alone.State.Applications).ToList();
        both.ForEach(application => application.BeginCut(_time));
        foreach (var batch in batches)
        {
            Order(Helped.State.Applications, batch);
            Order(Alone.State.Applications, batch);
        }

        beforeRelease?.Invoke();
        both.ForEach(application => application.EndCut());
        Assert.Equal(Alone.Snapshot().Select(part => part.Bytes), Helped.Snapshot().Select(part => part.Bytes));
    }

    public void ReplaceRules(string text)
    {
        RuleSet rules = RuleFile.Parse("rules", text, new())!;
        Helped.State.Correlation.Replace(rules, text, 1);
        Alone.State.Correlation.Replace(rules, text, 1);
    }

    private static void Order(IReadOnlyList<IOrderedApplication> applications, TestBatch batch)
    {
        var (header, payload) = applications.Any(application => application.Rejects(batch.Header, batch.Payload))
            ? (batch.Header with { PayloadLength = 1, UnpackedLength = 1 }, new byte[1])
            : (batch.Header, batch.Payload);
        foreach (var application in applications) application.Apply(header, payload);
    }
}
