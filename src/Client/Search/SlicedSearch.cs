using System.Buffers.Text;
using System.Collections.Immutable;
using System.Text.Json;
using Massif.Contracts;
using Massif.Events;
using Massif.Query.Results;
using Massif.Query.Stages;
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

    private static readonly TimeSpan ReportInterval = TimeSpan.FromMilliseconds(250);

    private readonly long _began = TimeProvider.System.GetTimestamp(), _id = Random.Shared.NextInt64();
    private SearchScope _scope = scope;
    private PartialResult? _result; // Null if the search runs in one piece.
    private List<Slice> _slices = [];
    private string? _pass;
    private int _passes, _merged, _reported;
    private bool _hasShownRows, _isShare;
    private TimeSpan _nextReport, _nextPreview;

    private TimeSpan Now => TimeProvider.System.GetElapsedTime(_began);

    // Later passes begin with the positions that retention deletes next.
    private bool IsNewestFirst => _passes == 1 && _result is not SqlParts && (_result is not EventPage || request.NewestFirst);

    /// <summary>Runs the search.</summary>
    /// <param name="create">Returns an empty result; null to run the search in one piece.</param>
    /// <param name="cancel">Ends the search, also on the cores.</param>
    public async Task<SearchAnswer> SearchAsync(Func<PartialResult?> create, CancellationToken cancel)
    {
        try
        {
            return await RunAsync(create, cancel);
        }
        catch (SearchException limit)
        {
            return new(null, _scope, States(), limit.Message) { IsFinal = true, IsInvalid = true };
        }
        catch (Exception failure) when (failure is InsufficientMemoryException or StageException)
        {
            if (_nextReport > TimeSpan.Zero && !_hasShownRows) request.OnProgress!(new(0, 1, 1, null)); // It starts again.
            return await RunAsync(() => null, cancel); // The cores have more memory, and report the errors of stages.
        }
    }

    /// <summary>Merges the slices into the domain's share of a result, which has no way to run in one piece.</summary>
    /// <exception cref="InsufficientMemoryException">A part is too large, or the query has failed in a slice.</exception>
    public Task<SearchAnswer> SearchShareAsync(Func<PartialResult> create, CancellationToken cancel)
    {
        _isShare = true;
        return RunAsync(create, cancel);
    }

    private async Task<SearchAnswer> RunAsync(Func<PartialResult?> create, CancellationToken cancel)
    {
        Begin(create());
        for (var (retries, restarts, stalled) = (0, 0, Now); ;)
        {
            var before = _merged;
            if (await RunPassAsync(cancel) is not { } slice)
            {
                if (_merged < _slices.Count && !_result!.IsComplete) continue; // The rest was cut again.
                if (_result!.NextPass() is not { } pass) return await FinishAsync(_result, cancel);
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
            else if (IsInterrupted(slice, stalled))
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
    }

    private async Task<SearchAnswer> FinishAsync(PartialResult result, CancellationToken cancel)
    {
        if (_isShare) return SearchAnswer.Of(result, _scope, States());
        var json = result is SqlParts parts ? JsonElement.Parse(await MergeOnCoresAsync(parts, null, cancel)) : SliceResults.ToJson(result);
        return new(json, _scope, States(), null) { IsFinal = true };
    }

    private void Begin(PartialResult? result)
    {
        (_result, _passes) = (result, 0);
        BeginPass(result is { FirstPass: [_, ..] pass } ? Base64Url.EncodeToString(pass) : null);
    }

    private void BeginPass(string? pass)
    {
        if (pass?.Length > SearchApi.MaxPassLength) throw new InsufficientMemoryException();
        (_pass, _passes, _merged, _reported) = (pass, _passes + 1, 0, 0);
        var rest = request.Rest(_scope);
        var (first, last) = (rest.First, Math.Min(rest.Last, _result?.LastPosition ?? ulong.MaxValue));
        foreach (var own in rest.Channels.Values) first = Math.Min(first, own);
        first = Math.Max(first, _result?.FirstPosition ?? 0);
        _slices = _result is null || !_scope.Plan.HasCuts ? [new(first, last)] : _scope.Plan.Cut(first, last, options);
        if (!IsNewestFirst) _slices.Reverse();
    }

    /// <summary>Merges the remaining slices of a pass, or until they change. Returns the first one that yields no part, if any.</summary>
    private async Task<SliceVotes?> RunPassAsync(CancellationToken cancel)
    {
        var offset = _merged;
        var schedule = NewSchedule(_slices.Count - offset, faulted);
        using var requests = new SliceRequests(schedule, AskAsync) { OnWait = Report };
        while (true)
        {
            var slice = await requests.NextAsync(cancel);
            if (_result is null || slice.Agreed?.Text is not { } text) return slice;
            var part = SliceResults.PartOf(text);
            if (_result is SqlParts { IsFull: true } parts)
            {
                var earlier = new Slice(_slices[0].First, _slices[_merged - 1].Last);
                parts.Replace(SliceResults.PartOf(await MergeOnCoresAsync(parts, earlier, cancel)));
            }

            _result.Merge(part);
            if (++_merged == _slices.Count || _result.IsComplete || TryCutByTime(_result)) return null;
        }

        Task<SearchReply> AskAsync(SliceAttempt attempt, CancellationToken end) => SearchReply.AskAsync(
            replicas[attempt.Core], request, ParametersFor(_result is null ? null : _slices[offset + attempt.Slice]), end);
    }

    /// <summary>Changes the remaining slices of a result in the order of time, any of which may have its first event.</summary>
    /// <remarks>Cores skip the blocks that arrived before some times, so one request for all remaining positions is cheap.</remarks>
    private bool TryCutByTime(PartialResult result)
    {
        if (result.WantedTimes != TimeBounds.All)
        {
            var rest = JoinRest(result.WantedTimes);
            _slices = [.. _slices[.._merged], rest];
            return true;
        }

        // The rows so far can be shown once no remaining slice has a later one.
        if (request.OnProgress is null || Now < _nextPreview || result.PreviewSince is not (> long.MinValue and var since)) return false;
        if (since > _slices[_merged].Times.Last) return false;
        var earlier = _slices[_merged..].Select(slice => slice with { Times = new(long.MinValue, since - 1) });
        _slices = [.. _slices[.._merged], JoinRest(new(since, long.MaxValue)), .. earlier];
        _nextPreview = Now + ReportInterval;
        return true;
    }

    private Slice JoinRest(TimeBounds times)
    {
        var rest = _slices[_merged..];
        return new(rest.Min(slice => slice.First), rest.Max(slice => slice.Last)) { Times = rest[0].Times.Intersect(times) };
    }

    /// <summary>Returns what f + 1 cores make of partial rows: one part for some positions, or the response for null.</summary>
    /// <exception cref="InsufficientMemoryException">They do not return that, so the statement has to run in one piece.</exception>
    private async Task<string> MergeOnCoresAsync(SqlParts parts, Slice? positions, CancellationToken cancel)
    {
        var (parameters, rows, began) = (ParametersFor(positions), parts.Rows, Now);
        for (var retries = 0; ; retries++)
        {
            // A merge may wait for a slice that its core is searching, which must not count against the core.
            SearchReply?[] named = [.. faulted];
            using var requests = new SliceRequests(
                NewSchedule(1, named), (attempt, end) => SearchReply.AskAsync(replicas[attempt.Core], request, parameters, end, rows));
            var votes = await requests.NextAsync(cancel);
            for (var core = 0; core < named.Length; core++)
                if (named[core] == SearchReply.Different) faulted[core] = named[core];
            if (votes.Agreed?.Text is { } text) return text;
            if (retries == MaxRetries || !IsInterrupted(votes, began)) throw new InsufficientMemoryException();
            await Task.Delay(options.RetryPause, cancel);
        }
    }

    private bool IsInterrupted(SliceVotes slice, TimeSpan since) =>
        slice.Attempts.Count(attempt => attempt.Reply is { IsTransient: true }) > options.Faults && Now - since < options.LongestTimeout;

    private SliceSchedule NewSchedule(int slices, SearchReply?[] named)
    {
        // A repeated search goes to the cores that have cached it.
        var rotation = $"{request.Where}{request.Field}{request.Sql}{request.Stages}".Sum(letter => letter % replicas.Length);
        return new(slices, options.Faults, named, rotation)
        {
            StartsSlowly = _result is { MayEndEarly: true },
            LastTimeout = 3 * options.LongestTimeout,
        };
    }

    /// <summary>Returns the parameters for a slice, or for the whole scope if it is null.</summary>
    private SearchParameters ParametersFor(Slice? slice)
    {
        var range = slice is null ? SearchApi.WholeSlice : Invariant($"{slice.First}-{slice.Last}");
        var within = slice is null || slice.Times == TimeBounds.All ? null : Invariant($"{slice.Times.First}_{slice.Times.Last}");
        return request.ParametersFor(_scope) with { Slice = range, Pass = _pass, Within = within, SearchId = _id };
    }

    private void Report()
    {
        if (request.OnProgress is not { } report || _merged == _reported || Now < _nextReport) return;
        var next = _slices.ElementAtOrDefault(_merged)?.Times ?? TimeBounds.None;
        if (next.First > long.MinValue) return; // That slice is short, and confirms the rows.
        (_reported, _nextReport) = (_merged, Now + ReportInterval);
        var isConfirmed = _result!.PreviewSince is not { } since || since > next.Last;
        JsonElement? preview = isConfirmed && _result.Preview() is { } rows ? SliceResults.ToJson(rows) : null;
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
            if (current.Expired is { } holes)
                narrowed = narrowed with { Expired = ExpiredRanges.ClaimedBy(1, [holes, _scope.Expired ?? ExpiredRanges.None]) };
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
}
