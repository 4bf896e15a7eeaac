using System.Buffers.Text;
using System.Collections.Immutable;
using System.Text.Json;
using Massif.Cep.Results;
using Massif.Cep.Stages;
using Massif.Contracts;
using static System.FormattableString;

namespace Massif.Client;

/// <summary>Runs one search in slices: sends the requests of a <see cref="SliceSchedule"/>, and merges the confirmed parts.</summary>
/// <param name="options">The options of the client.</param>
/// <param name="replicas">The cores.</param>
/// <param name="request">The search.</param>
/// <param name="scope">Its positions, with a plan.</param>
/// <param name="faulted">For each core, the response for which it is named; null for none.</param>
/// <param name="currentScopes">Requests the scopes that the cores can still search, the widest first.</param>
internal sealed class SlicedSearch(
    ClientOptions options,
    ReplicaConnection[] replicas,
    SearchRequest request,
    SearchScope scope,
    SearchReply?[] faulted,
    Func<Task<IEnumerable<SearchScope>>> currentScopes)
{
    private const int MaxRetries = 20, MaxRestarts = 3;

    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(50), ReportInterval = TimeSpan.FromMilliseconds(250);

    private readonly long _began = TimeProvider.System.GetTimestamp(), _id = Random.Shared.NextInt64();
    private SearchScope _scope = scope;
    private PartialResult? _result; // Null if the search runs in one piece.
    private List<Slice> _slices = [];
    private string? _pass;
    private int _passes, _merged, _reported;
    private bool _hasShownRows;
    private TimeSpan _nextReport;

    private TimeSpan Now => TimeProvider.System.GetElapsedTime(_began);

    // Later passes begin with the positions that retention deletes next.
    private bool IsNewestFirst => _passes == 1 && (_result is not EventPage || request.NewestFirst);

    public async Task<SearchAnswer> RunAsync(CancellationToken cancel)
    {
        try
        {
            return await RunAsync(() => SliceResults.For(request, cancel), cancel);
        }
        catch (SearchException limit)
        {
            return new(null, _scope, States(), limit.Message) { IsFinal = true, IsInvalid = true };
        }
        catch (Exception failure) when (failure is InsufficientMemoryException or StageException)
        {
            return await RunAsync(() => null, cancel); // The cores have more memory, and report the errors of stages.
        }
    }

    private async Task<SearchAnswer> RunAsync(Func<PartialResult?> create, CancellationToken cancel)
    {
        Begin(create());
        for (var (retries, restarts, stalled) = (0, 0, Now); ;)
        {
            var before = _merged;
            if (await RunPassAsync(cancel) is not { } slice)
            {
                if (_result!.NextPass() is not { } pass)
                    return new(SliceResults.ToJson(_result), _scope, States(), null) { IsFinal = true };
                BeginPass(Base64Url.EncodeToString(pass));
                continue;
            }

            if (slice.Agreed is not null) return Judge(slice) with { Replicas = States() };
            if (_merged > before || retries == 0) (retries, stalled) = (0, Now);
            if (++retries > MaxRetries) return Judge(slice);
            var continues = _result is not null && IsNewestFirst;
            if (slice.Attempts.Count(one => one.Reply is { IsNotCovered: true }) > options.Faults
                && (continues || (!_hasShownRows && restarts++ < MaxRestarts))
                && await TryNarrowAsync(continues ? _slices[_merged].Last : _scope.Last))
            {
                if (!continues) Begin(create());
            }
            else if (slice.Attempts.Count(IsInterrupted) > options.Faults && Now - stalled < options.LongestTimeout)
            {
                // So many at once are restarting, as at the end of an epoch, and should not be avoided for it.
                for (var core = 0; core < faulted.Length; core++)
                    if (faulted[core] is { IsTransient: true }) faulted[core] = null;
                await Task.Delay(options.RetryPause, cancel);
            }
            else
            {
                return Judge(slice);
            }
        }

        static bool IsInterrupted(SliceAttempt attempt) => attempt.Reply is { IsTransient: true };
    }

    private void Begin(PartialResult? result)
    {
        (_result, _passes) = (result, 0);
        BeginPass(null);
    }

    private void BeginPass(string? pass)
    {
        if (pass?.Length > SearchApi.MaxPassLength) throw new InsufficientMemoryException();
        (_pass, _passes, _merged, _reported) = (pass, _passes + 1, 0, 0);
        var rest = request.Rest(_scope);
        var (first, last) = (rest.First, Math.Min(rest.Last, (_result as StageTable)?.LastPosition ?? ulong.MaxValue));
        foreach (var own in rest.Channels.Values) first = Math.Min(first, own);
        _slices = _result is null ? [new(first, last)] : _scope.Plan!.Cut(first, last, options);
        if (!IsNewestFirst) _slices.Reverse();
    }

    /// <summary>Merges the remaining slices of a pass. Returns the first one that yields no part, if any.</summary>
    private async Task<SliceVotes?> RunPassAsync(CancellationToken cancel)
    {
        // A repeated search goes to the cores that have cached it.
        var rotation = $"{request.Where}{request.Field}{request.Sql}{request.Stages}".Sum(letter => letter % replicas.Length);
        var (offset, calls) = (_merged, new List<Call>());
        var schedule = new SliceSchedule(_slices.Count - offset, options.Faults, faulted, rotation)
        {
            StartsSlowly = _result is { MayEndEarly: true },
            LastTimeout = 3 * options.LongestTimeout,
        };
        try
        {
            while (true)
            {
                // Responses count with the time of their arrival, so that a slow merge makes no core look slow.
                var now = Now;
                foreach (var call in calls.FindAll(call => call.Response.IsCompleted))
                    if (await call.Response is var (reply, time)) schedule.Finish(call.Attempt, reply, time);
                cancel.ThrowIfCancellationRequested();
                calls.RemoveAll(call => schedule.Running[call.Attempt.Core] != call.Attempt && call.End());
                if (schedule.Take(now) is { } slice)
                {
                    if (_result is null || slice.Agreed?.Text is not { } text) return slice;
                    _result.Merge(SliceResults.PartOf(text));
                    if (++_merged == _slices.Count || _result.IsComplete) return null;
                    continue;
                }

                schedule.Assign(now);
                foreach (var attempt in schedule.Running)
                {
                    if (attempt is null || calls.Exists(call => call.Attempt == attempt)) continue;
                    var end = new CancellationTokenSource();
                    calls.Add(new(attempt, end, AskAsync(replicas[attempt.Core], _slices[offset + attempt.Slice], end.Token)));
                }

                Report();
                await Task.WhenAny([.. calls.Select(call => call.Response), Task.Delay(Tick, cancel)]);
            }
        }
        finally
        {
            calls.ForEach(call => call.End());
        }
    }

    private async Task<Arrival> AskAsync(ReplicaConnection replica, Slice slice, CancellationToken cancel)
    {
        var range = _result is null ? SearchApi.WholeSlice : Invariant($"{slice.First}-{slice.Last}");
        var parameters = request.ParametersFor(_scope) with { Slice = range, Pass = _pass, SearchId = _id };
        return new(await SearchReply.AskAsync(replica, request, parameters, cancel), Now);
    }

    private void Report()
    {
        if (request.OnProgress is not { } report || _merged == _reported || Now < _nextReport) return;
        (_reported, _nextReport) = (_merged, Now + ReportInterval);
        JsonElement? preview = _result!.Preview() is { } rows ? SliceResults.ToJson(rows) : null;
        var progress = new SearchProgress(_merged, _slices.Count, _passes, preview);
        _hasShownRows |= progress.Rows.Any();
        report(progress);
    }

    /// <summary>Removes what the cores have deleted meanwhile from the scope, up to a position. Returns whether there is any.</summary>
    private async Task<bool> TryNarrowAsync(ulong last)
    {
        foreach (var current in await currentScopes())
        {
            var first = Narrow(_scope.First, current.First);
            var channels = _scope.Channels.Keys.Union(current.Channels.Keys)
                .Select(name => KeyValuePair.Create(name, Narrow(_scope.FirstOf(name), current.FirstOf(name))))
                .Where(own => own.Value != first);
            var narrowed = _scope with { First = first, Channels = channels.ToImmutableSortedDictionary() };
            if (narrowed == _scope) continue;
            _scope = narrowed;
            return true;
        }

        return false;

        ulong Narrow(ulong old, ulong current) => Math.Max(old, Math.Min(current, last + 1));
    }

    private ReplicaStatus[] States() => [.. replicas.Select((replica, core) => SearchReply.StatusOf(replica, faulted[core]))];

    private SearchAnswer Judge(SliceVotes slice)
    {
        SearchReply[] replies = [.. replicas.Select((_, core) => slice.Attempts.Find(one => one.Core == core)?.Reply ?? SearchReply.Slow)];
        var answer = SearchReply.Judge(options, replicas, request, _scope, replies, slice.Agreed);
        if (slice.Agreed is not null) return answer;
        return answer with
        {
            Error = Invariant($"positions {_slices[_merged].First} to {_slices[_merged].Last} were not searched: {answer.Error}")
                + (_merged + 1 < _slices.Count ? ". The search stopped there, so the rest of its range was not searched either" : ""),
            Replicas = States(),
            IsFinal = answer.IsFinal || _hasShownRows, // Another scope could have other first rows.
        };
    }

    private sealed record Arrival(SearchReply Reply, TimeSpan Time);

    private sealed record Call(SliceAttempt Attempt, CancellationTokenSource Source, Task<Arrival> Response)
    {
        public bool End()
        {
            Source.Cancel();
            Source.Dispose();
            return true;
        }
    }
}
