using System.Collections.Concurrent;
using System.Security.Cryptography;
using Massif.Hosting.Members;
using Massif.Replicated.Preparation;

namespace Massif.Mis.Core.Preparation;

/// <summary>Sends jobs to the members of a core, and computes a sample of them again to find a member that is wrong.</summary>
/// <remarks>Only the host starts jobs. Replies are read on the thread pool, and checked by an actor.</remarks>
/// <param name="members">The members.</param>
/// <param name="exclude">Stops using a member.</param>
/// <param name="ownRules">The text of the core's own rule file.</param>
/// <param name="queue">Gets the results, and the jobs at which a member has failed.</param>
/// <param name="checker">Sends work to the actor.</param>
/// <param name="wait">Decides how long the host waits for a result.</param>
internal sealed class MemberJobs(
    IMembers members, Action<string> exclude, string ownRules, JobQueue queue, Action<Action> checker, MemberWait wait)
{
    /// <summary>Members that are too slow still get one batch in so many, which shows when they have recovered.</summary>
    public const int BatchesPerTrial = 32;

    // Checking one result in so many costs the core under 2% of the work, and finds a steady fault within seconds under load.
    private const int ResultsPerCheck = 64;

    // Each holds a request and a reply. A longer wait would make the results late anyway.
    private const int MaxWaitingChecks = 4;

    // A few results are late in any burst, but not so many in a row.
    private const int MaxLateResults = 8;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3); // The host computes the batch itself long before.

    private readonly ConcurrentDictionary<string, MemberRecord> _records = [];
    private readonly ConcurrentDictionary<string, long> _checks = [];
    private MatchSetup? _setup;
    private PreparationWorker? _reference; // Only the actor uses it.
    private int _waitingChecks, _lateResults, _batchesSinceTrial;
    private volatile bool _checksAll, _hasFoundWrong;

    /// <summary>Gets whether a member is ready for the current rules.</summary>
    public bool CanStart => members.CanRoute;

    /// <summary>Gets whether the latest replies all took longer than the host waits.</summary>
    public bool AreLate => Volatile.Read(ref _lateResults) >= MaxLateResults;

    /// <summary>Gets the number of checks by outcome.</summary>
    public IReadOnlyDictionary<string, long> Checks => _checks;

    /// <summary>Sends the rules to the members if they have changed. Members know neither the lists nor the disabled rules.</summary>
    public void Use(MatchSetup setup)
    {
        if (_setup is { } sent && (sent.Rules, sent.FeatureLevel) == (setup.Rules, setup.FeatureLevel)
            && sent.Channels.SequenceEqual(setup.Channels)) return;
        _setup = setup.ToPlain();
        members.Configure(PreparationWork.SetupOf(_setup, ownRules));
    }

    /// <summary>Checks every result from here on.</summary>
    public void CheckAll() => _checksAll = true;

    /// <summary>Empties the cache if a member has been found wrong since the last call. Only the host calls it.</summary>
    public void DropWrongSelections(SelectionCache selections)
    {
        if (!_hasFoundWrong) return;
        _hasFoundWrong = false;
        selections.RemoveThrough(ulong.MaxValue);
    }

    /// <summary>Sends a job to a member. The host does not wait for members that are late.</summary>
    public void Start(BatchJob job)
    {
        _batchesSinceTrial = (_batchesSinceTrial + 1) % BatchesPerTrial;
        var isTrial = _batchesSinceTrial == 0 && members.Listed.Any(member => member.IsAvailable && IsLate(member.Id));
        if (!AreLate) job.AwaitedSince = isTrial ? null : wait.Now();
        _ = RunAsync(job, new(job.Batch, MemberRequest.Limit(job.Outputs)), _setup!, isTrial);
    }

    private bool IsLate(string member) => _records.TryGetValue(member, out var known) && known.LateResults >= MaxLateResults;

    private async Task RunAsync(BatchJob job, MemberRequest request, MatchSetup setup, bool isTrial)
    {
        var sent = wait.Now();
        var reply = await members.RoutePreferringAsync(id => IsLate(id) == isTrial, request.ToBytes(), Timeout).ConfigureAwait(false);
        NoteDelay(sent, reply);
        if (job.IsClosed || reply.Error is not null)
        {
            GiveUp(job);
            return;
        }

        var member = _records.GetOrAdd(reply.Member, _ => new());
        if (member.IsWrong)
        {
            exclude(reply.Member); // It may have been removed from the list and added again.
            GiveUp(job);
            return;
        }

        // A member's first result with new rules is checked, and so is a rejection, which would drop the batch.
        // It cannot predict which others are.
        var result = MemberResponse.Read(reply.Body.Span, setup, request.Outputs);
        var isUsable = result is { IsRejected: false } && ReferenceEquals(member.CheckedWith, setup);
        var needsCheck = !isUsable || _checksAll || RandomNumberGenerator.GetInt32(ResultsPerCheck) == 0;
        if (!needsCheck) Finish(job, result!, member);
        else if (TryReserveCheck()) checker(() => Check(job, request, setup, reply, result));
        else GiveUp(job);
    }

    private void NoteDelay(long sent, MemberReply reply)
    {
        var isOverdue = wait.IsOverdue(sent);
        if (isOverdue && !AreLate) Interlocked.Increment(ref _lateResults);
        if (!isOverdue && reply.Error is null) Volatile.Write(ref _lateResults, 0);
        if (reply.Member.Length == 0) return;
        var member = _records.GetOrAdd(reply.Member, _ => new());
        if (isOverdue) member.CountLateResult();
        else if (reply.Error is null) member.ClearLateResults();
    }

    private void Finish(BatchJob job, PreparedBatch result, MemberRecord member)
    {
        queue.Finish(job, new(result, Member: member));
        wait.End(job);
    }

    private void GiveUp(BatchJob job)
    {
        queue.Enqueue(job);
        wait.End(job);
    }

    private bool TryReserveCheck()
    {
        if (Interlocked.Increment(ref _waitingChecks) <= MaxWaitingChecks) return true;
        Interlocked.Decrement(ref _waitingChecks);
        return false;
    }

    private void Check(BatchJob job, MemberRequest request, MatchSetup setup, MemberReply reply, PreparedBatch? result)
    {
        if (!ReferenceEquals(_reference?.Setup, setup)) _reference = new(setup);
        var isEqual = _reference.Respond(request).Span.SequenceEqual(reply.Body.Span);
        var member = _records[reply.Member];
        if (isEqual)
        {
            member.CheckedWith = setup;
        }
        else
        {
            member.IsWrong = true;
            _hasFoundWrong = true;
            exclude(reply.Member);
        }

        _checks.AddOrUpdate(isEqual ? "equal" : "wrong", 1, (_, count) => count + 1);
        Interlocked.Decrement(ref _waitingChecks);
        if (isEqual && result is not null) Finish(job, result, member);
        else GiveUp(job);
    }
}

/// <summary>What replies and checks have shown about one member. Thread-safe.</summary>
internal sealed class MemberRecord
{
    private volatile MatchSetup? _checkedWith;
    private volatile bool _isWrong;
    private long _lateResults;

    /// <summary>Gets how many of its replies in a row took longer than the host waits.</summary>
    public long LateResults => Volatile.Read(ref _lateResults);

    /// <summary>Gets or sets the setup of its last result that was right; null if there was none.</summary>
    public MatchSetup? CheckedWith
    {
        get => _checkedWith;
        set => _checkedWith = value;
    }

    /// <summary>Gets or sets whether a result was wrong. Its results that still wait for the host are then not used either.</summary>
    public bool IsWrong
    {
        get => _isWrong;
        set => _isWrong = value;
    }

    public void CountLateResult() => Interlocked.Increment(ref _lateResults);

    public void ClearLateResults() => Volatile.Write(ref _lateResults, 0);
}
