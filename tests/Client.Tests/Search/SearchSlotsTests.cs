using Massif.Contracts;

namespace Massif.Client.Tests;

public sealed class SearchSlotsTests
{
    [Fact]
    public async Task A_user_with_many_slow_searches_leaves_slots_for_others()
    {
        var (slots, slow, started) = (new SearchSlots { ExtraAfter = Wait.Hang }, new TaskCompletionSource<int>(), 0);
        var many = Enumerable.Range(0, 40).Select(_ => slots.RunAsync("ann", SlowAsync, default)).ToList();
        Assert.Equal(SearchApi.SearchesPerUser, started);
        Assert.Equal(1, await slots.RunAsync("bob", () => Task.FromResult(1), default));
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => slots.RunAsync("ann", SlowAsync, new(canceled: true)));
        many.AddRange(Enumerable.Range(0, 40).Select(i => slots.RunAsync($"user{i}", SlowAsync, default)));
        Assert.Equal(SearchApi.SearchesPerClient, started);
        slow.SetResult(1);
        Assert.Equal(80, (await Task.WhenAll(many)).Sum());

        Task<int> SlowAsync()
        {
            Interlocked.Increment(ref started);
            return slow.Task;
        }
    }

    [Fact]
    public async Task Endless_searches_lock_no_user_out()
    {
        var (slots, endless) = (new SearchSlots { ExtraAfter = TimeSpan.FromMilliseconds(1) }, new TaskCompletionSource<int>());
        for (var i = 0; i < SearchApi.SearchesPerClient; i++) _ = slots.RunAsync($"user{i % 3}", () => endless.Task, default);
        Assert.Equal(1, await slots.RunAsync("bob", () => Task.FromResult(1), default).WaitAsync(Wait.Hang));
    }
}
