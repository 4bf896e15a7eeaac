using System.Buffers;
using System.Text;
using Massif.Compatibility.Tests.Replay;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Wire;

namespace Massif.Compatibility.Tests.Hostile;

/// <summary>Two cores that get the same input. One keeps running, and the other is often replaced from its saved state.</summary>
internal sealed class CorePair : IDisposable
{
    // Parsers allocate some hundred bytes for each byte of dense text. The constant covers buffers that grow once, and state.
    private const long MaxBytesPerInput = 24 << 20, MaxBytesPerByte = 2_000;

    // Correlation holds a batch this long for earlier ones of other edges, so a later cut can do its work.
    private const long HoldNanoseconds = 150_000_000;

    private readonly string _rules;
    private readonly HashSet<Type> _changed;
    private string _description;
    private CoreAdapter _restarted;
    private List<byte[]> _compared;
    private long _time, _heldUntil;
    private long _heldBudget; // What the batches that may be held have not used of their bound.

    /// <summary>Starts both cores. The types of the applications whose state changes are added to the set.</summary>
    public CorePair(string rules, string description, HashSet<Type> changed)
    {
        _rules = rules;
        _description = description;
        _changed = changed;
        Steady = Start();
        _restarted = Start();
        _compared = StatesOf(Steady);
    }

    /// <summary>Gets whether a difference is a failure. The released feature levels have known ones.</summary>
    public bool MustBeEqual { get; init; } = true;

    public CoreAdapter Steady { get; private set; }

    public DomainDescription Domain => Steady.Domain;

    public ulong FeedHead => Steady.Host.Feed.Head;

    public void BeginCut(long time)
    {
        _time = time;
        Apply(0, core => core.BeginCut(time));
    }

    public void EndCut()
    {
        var used = Apply((int)(_heldBudget / MaxBytesPerByte), core => core.EndCut());
        _heldBudget = _time >= _heldUntil ? 0 : Math.Max(0, _heldBudget - used);
    }

    public void Accuse(byte[] fault) => Apply(fault.Length, core => core.Accuse(fault));

    public void Confirm(byte[] statement, long time) => Apply(statement.Length, core => core.Confirm(statement, time));

    public void Order(BatchHeader header, byte[] payload)
    {
        var bytes = Math.Min(header.UnpackedLength, 16 * payload.Length);
        var used = Apply(bytes, core =>
        {
            var seq = core.Host.Deliveries.Applied(header.Instance.Incarnation) + 1;
            var next = header with { Instance = header.Instance with { Seq = seq } };
            foreach (var application in core.Applications.All.OfType<IApplication>()) application.Apply(next, next.PayloadHash, payload);
            core.Applications.Order(header, payload);
        });
        _heldBudget += Math.Max(0, (MaxBytesPerByte * bytes) - used);
        _heldUntil = _time + HoldNanoseconds;
    }

    /// <summary>Applies a decision if a correct core would vote for it. One core admits it, which must change nothing.</summary>
    public void Decide(byte[] decision, long time)
    {
        var mayOrder = false;
        var bytes = decision.AsSpan().IndexOf("packed:"u8) < 0 ? decision.Length : SignedText.BytesMax; // Rules can be compressed.
        Bound(decision.Length, () => mayOrder = Steady.MayOrder(decision));
        if (!mayOrder) return;
        if (SignedText.TryParse(decision, out var text) && !Claim.Is(text, Domain))
            Bound(bytes, () => Steady.Host.State.Decisions.Admit(text, time));
        Apply(bytes, core => core.Decide(decision, time));
    }

    /// <summary>Compares the cores, replaces one of them from its snapshots, and compares them again.</summary>
    public void Restart()
    {
        var states = StatesOf(_restarted);
        Compare(states, "after the same input");
        _restarted.Dispose();
        _restarted = Start();
        foreach (var (application, state) in _restarted.Applications.All.Zip(states))
            if (state.Length > 0 || application.IsStoredWhenEmpty) application.Restore(state, application.Version);
        Compare(StatesOf(_restarted), "after restoring");
    }

    /// <summary>Starts both cores in the next epoch, from the agreed checkpoint.</summary>
    public void BeginEpoch(string description)
    {
        Compare();
        _description = description;
        ReturnTo(Checkpoint());
    }

    public void Compare() => Compare(StatesOf(_restarted), "after the same input");

    public ReadOnlyMemory<byte> Checkpoint()
    {
        var checkpoint = new ArrayBufferWriter<byte>();
        Steady.Checkpoint(checkpoint);
        return checkpoint.WrittenMemory;
    }

    public void ReturnTo(ReadOnlyMemory<byte> checkpoint)
    {
        Dispose();
        Steady = Start();
        _restarted = Start();
        Assert.True(Steady.TryRestore(checkpoint.Span) && _restarted.TryRestore(checkpoint.Span));
        _compared = StatesOf(Steady);
    }

    public void Dispose()
    {
        Steady.Dispose();
        _restarted.Dispose();
    }

    private static List<byte[]> StatesOf(CoreAdapter core) => [.. core.Applications.All.Select(StateOf)];

    private static byte[] StateOf(IApplicationState application)
    {
        var state = new ArrayBufferWriter<byte>();
        application.Snapshot(state);
        return [.. state.WrittenSpan];
    }

    private static long Bound(int inputBytes, Action work)
    {
        var before = GC.GetAllocatedBytesForCurrentThread();
        work();
        var allocated = GC.GetAllocatedBytesForCurrentThread() - before;
        if (allocated > MaxBytesPerInput + (MaxBytesPerByte * inputBytes))
            Assert.Fail($"{inputBytes} bytes of input made the core allocate {allocated >> 20} MiB.");
        return allocated;
    }

    private CoreAdapter Start() => new(_description, _rules, new MemoryDisk());

    private long Apply(int inputBytes, Action<CoreAdapter> input)
    {
        var allocated = Bound(inputBytes, () => input(Steady));
        input(_restarted);
        return allocated;
    }

    private void Compare(List<byte[]> restarted, string when)
    {
        var states = StatesOf(Steady);
        foreach (var (i, application) in Steady.Applications.All.Index())
        {
            if (!states[i].AsSpan().SequenceEqual(_compared[i])) _changed.Add(application.GetType());
            if (!MustBeEqual || states[i].AsSpan().SequenceEqual(restarted[i])) continue;
            var at = Math.Max(0, states[i].AsSpan().CommonPrefixLength(restarted[i]) - 40);
            Assert.Fail($"The state of {application.Name} differs {when}:\n{Excerpt(states[i], at)}\n{Excerpt(restarted[i], at)}");
        }

        _compared = states;
        if (!MustBeEqual) return;
        Assert.Equal(Steady.Deadline, _restarted.Deadline);
        Assert.Equal(Steady.EdgeStates, _restarted.EdgeStates);
    }

    private static string Excerpt(byte[] state, int at) => Encoding.UTF8.GetString(state, at, Math.Min(120, state.Length - at));
}
