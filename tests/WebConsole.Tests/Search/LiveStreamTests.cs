using Massif.Client;
using Massif.WebConsole.Access;
using Massif.WebConsole.Live.Pages;

namespace Massif.WebConsole.Tests;

public sealed class LiveStreamTests
{
    /// <summary>Otherwise all events of a busy domain go through the context of one page, which then answers late.</summary>
    [Fact]
    public async Task The_page_that_opens_a_stream_does_not_read_it()
    {
        await using var replicas = await TestReplicas.StartAsync();
        using var client = new VotingClient(replicas.Options);
        await using var streams = new LiveStreams(client);
        var (page, before) = (new PageContext(), SynchronizationContext.Current);
        SynchronizationContext.SetSynchronizationContext(page);
        var stream = streams.Open(new(client, new KeyOwner(null)), "")!;
        SynchronizationContext.SetSynchronizationContext(before);
        await Wait.UntilAsync(() => replicas.Replicas.All(replica => replica.IsFollowed));
        replicas.Deliver(1, FakeReplica.Logins(0, 2));
        await Wait.UntilAsync(() => stream.Look().Total == 2);
        Assert.Equal(0, page.Used);
        streams.Close(stream);
    }

    private sealed class PageContext : SynchronizationContext
    {
        private int _used;

        public int Used => Volatile.Read(ref _used);

        public override void Post(SendOrPostCallback d, object? state)
        {
            Interlocked.Increment(ref _used);
            base.Post(d, state);
        }
    }
}
