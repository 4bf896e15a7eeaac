using System.Collections.Concurrent;
using Massif.Archive.Search;

namespace Massif.Archive.Tests;

/// <summary>Searches that never end share one processor with others.</summary>
public sealed class SearchSchedulerTests : IDisposable
{
    private readonly SearchScheduler _scheduler = new(new(Total: 5, PerClient: 4, PerUser: 3) { Running = 1 });
    private readonly CancellationTokenSource _stop = new(TimeSpan.FromMinutes(1));
    private readonly ConcurrentQueue<string> _slices = [];

    public void Dispose()
    {
        _stop.Cancel();
        _stop.Dispose();
    }

    [Fact]
    public async Task A_user_at_the_limit_delays_only_their_own_searches()
    {
        using var first = CancellationTokenSource.CreateLinkedTokenSource(_stop.Token);
        await StartEndlessAsync("ann", first.Token);
        await StartEndlessAsync("ann", _stop.Token);
        await RunAsync("console", "ann");
        await StartEndlessAsync("ann", _stop.Token);
        var queued = RunAsync("console", "ann");
        await RunAsync("console", "bob");
        await StartEndlessAsync("bob", _stop.Token);
        await RunAsync("cli", null);
        Assert.False(queued.IsCompleted);
        await first.CancelAsync();
        await queued;
    }

    [Fact]
    public async Task Slices_alternate_between_users_however_many_searches_each_has()
    {
        foreach (var name in new[] { "ann 1", "ann 2", "ann 3" }) await StartEndlessAsync("ann", _stop.Token, name);
        var slices = await _scheduler.RunAsync("console", "bob", Observe, _stop.Token);
        Assert.Equal([1, 1, 1], slices);

        List<int> Observe(ISearchTurn turn)
        {
            var between = new List<int>();
            while (between.Count < 3)
            {
                _slices.Clear();
                turn.Yield();
                if (!_slices.IsEmpty) between.Add(_slices.Distinct().Count());
            }

            return between;
        }
    }

    [Fact]
    public async Task A_client_has_one_large_search_at_a_time_and_small_ones_pass()
    {
        using var first = CancellationTokenSource.CreateLinkedTokenSource(_stop.Token);
        await StartEndlessAsync("ann", first.Token, isLarge: true);
        var second = RunAsync("console", "bob", isLarge: true);
        await RunAsync("console", "bob");
        await RunAsync("cli", null, isLarge: true);
        Assert.False(second.IsCompleted);
        await first.CancelAsync();
        await second;
    }

    [Fact]
    public async Task Only_one_search_has_to_make_room_and_only_for_another_reader()
    {
        var first = await StartEndlessAsync("bob", _stop.Token, isLarge: true);
        ISearchTurn[] ann = [.. await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => StartEndlessAsync("ann", _stop.Token)))];
        _ = RunAsync("console", "ann");
        Assert.DoesNotContain(ann.Append(first), _scheduler.BlocksOthers);
        _ = RunAsync("console", "eve");
        Assert.Equal([ann[0]], ann.Append(first).Where(_scheduler.BlocksOthers));
    }

    [Fact]
    public async Task A_large_search_has_to_make_room_for_that_of_another_reader()
    {
        var large = await StartEndlessAsync("ann", _stop.Token, isLarge: true);
        Assert.False(_scheduler.BlocksOthers(large));
        _ = RunAsync("console", "bob", isLarge: true);
        await Wait.UntilAsync(() => _scheduler.BlocksOthers(large));
    }

    private Task<bool> RunAsync(string client, string? user, bool isLarge = false)
    {
        return _scheduler.RunAsync(client, user, Search, _stop.Token);

        bool Search(ISearchTurn turn)
        {
            if (isLarge) turn.ReserveMemory();
            return true;
        }
    }

    private Task<ISearchTurn> StartEndlessAsync(string user, CancellationToken cancel, string name = "", bool isLarge = false)
    {
        var started = new TaskCompletionSource<ISearchTurn>(TaskCreationOptions.RunContinuationsAsynchronously);
        _ = _scheduler.RunAsync("console", user, Search, cancel);
        return started.Task.WaitAsync(cancel);

        bool Search(ISearchTurn turn)
        {
            if (isLarge) turn.ReserveMemory();
            for (started.SetResult(turn); ; turn.Yield())
                if (!_slices.Contains(name)) _slices.Enqueue(name);
        }
    }
}
