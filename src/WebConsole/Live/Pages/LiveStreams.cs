using System.Collections.Concurrent;
using Massif.Client;
using Massif.WebConsole.Access;

namespace Massif.WebConsole.Live.Pages;

/// <summary>The live streams of all browsers, one for each condition.</summary>
internal sealed class LiveStreams(VotingClient client) : IAsyncDisposable
{
    /// <summary>The most different conditions. A replica gives one certificate four streams; one is left for <c>massif tail</c>.</summary>
    public const int Most = 3;

    /// <summary>The most of these that one user of a team can have started, so that one is left for the others.</summary>
    public const int MaxPerUser = Most - 1;

    private readonly SharedSlots _tenantSlots = new(Most, MaxPerUser);
    private readonly Dictionary<(string? Reader, string Where), (LiveStream Stream, IDisposable Slot)> _open = [];
    private readonly ConcurrentDictionary<Task, bool> _closing = [];
    private readonly Lock _gate = new();

    /// <summary>Gets the slots of the console's own users, in whichever tenant they work.</summary>
    public SharedSlots ProviderSlots { get; init; } = new(Most, MaxPerUser);

    /// <summary>Returns the stream of what a visitor may see for a condition; null if there are too many others.</summary>
    public LiveStream? Open(UserClient user, string condition)
    {
        var where = user.Narrow(condition) ?? "";
        // A core counts a stream that names a tenant's user against that tenant, and not against the console.
        var reader = CurrentUser.TenantOf(user.Name) is null ? null : user.Name;
        lock (_gate)
        {
            if (!_open.TryGetValue((reader, where), out var open))
            {
                if ((reader is null ? ProviderSlots : _tenantSlots).TryTake(user.Name) is not { } slot) return null;
                open = (new(reader is null ? client : client.For(reader), where), slot);
                _open.Add((reader, where), open);
            }

            open.Stream.Readers++;
            return open.Stream;
        }
    }

    /// <summary>Ends a stream when its last reader has gone. The reader does not wait until its connections are closed.</summary>
    public void Close(LiveStream stream)
    {
        lock (_gate)
        {
            if (--stream.Readers > 0) return;
            if (_open.Remove(_open.FirstOrDefault(one => one.Value.Stream == stream).Key, out var open)) open.Slot.Dispose();
        }

        var closing = stream.DisposeAsync().AsTask();
        _closing.TryAdd(closing, true);
        _ = closing.ContinueWith(done => _closing.TryRemove(done, out _), TaskScheduler.Default);
    }

    /// <inheritdoc />
    public async ValueTask DisposeAsync()
    {
        foreach (var (stream, slot) in _open.Values.ToList())
        {
            slot.Dispose();
            await stream.DisposeAsync();
        }

        await Task.WhenAll(_closing.Keys);
    }
}
