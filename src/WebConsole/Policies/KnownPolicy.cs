using Massif.Analysis.Policies;
using Massif.Client;
using Massif.Contracts;

namespace Massif.WebConsole;

/// <summary>The agreed state of the response policy. <paramref name="Policy"/> is null if none was applied.</summary>
internal sealed record PolicySnapshot(PolicyResponse State, ResponsePolicy? Policy, Massif.Query.Assets Assets);

/// <summary>The response policy, shared by all browsers. The cores are queried only while a page shows it.</summary>
internal sealed class KnownPolicy(VotingClient client, KnownIncidents incidents, WatchOptions options, TimeProvider time)
{
    private static readonly TimeSpan MaxAssetAge = TimeSpan.FromSeconds(10);
    private readonly Lock _gate = new();
    private Task _reading = Task.CompletedTask;
    private long _readAt, _assetsReadAt;

    /// <summary>Gets the last state that the cores agreed on.</summary>
    public PolicySnapshot? Last { get; private set; }

    /// <summary>Gets why the last query failed; null if it succeeded.</summary>
    public string? Error { get; private set; }

    /// <summary>Queries the cores, unless another page has just done so.</summary>
    public Task RefreshAsync()
    {
        lock (_gate)
        {
            if (_reading.IsCompleted && time.GetElapsedTime(_readAt) >= options.PollPause / 2) _reading = Task.Run(ReadAsync);
            return _reading;
        }
    }

    private async Task ReadAsync() => (Error, _readAt) = (await UpdateAsync(), time.GetTimestamp());

    private async Task<string?> UpdateAsync()
    {
        if (await client.QueryAsync(PolicyApi.Get, Empty.Value, default) is not { } state)
            return "Too few cores agree on the response policy.";
        var assets = Last?.Assets;
        if (Error is not null || state.Version != Last?.State.Version || time.GetElapsedTime(_assetsReadAt) > MaxAssetAge)
            (assets, _assetsReadAt) = (await incidents.ReadAssetsAsync(), time.GetTimestamp());
        if (assets is null) return "Too few cores agree on the assets.";
        var policy = Last?.Policy;
        if (state.Revision != Last?.State.Revision || assets != Last.Assets)
            policy = state.Revision == 0 ? null : PolicyReader.Parse("policy", state.Text, assets, new());
        if (policy is null && state.Revision > 0) return "The console cannot read the response policy with the current assets.";
        Last = new(state, policy, assets);
        return null;
    }
}
