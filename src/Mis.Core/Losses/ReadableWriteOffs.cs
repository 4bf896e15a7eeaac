using Massif.Client;
using Massif.Contracts;
using Massif.Hosting;
using Massif.Mis.Core.Api;
using Massif.Replicated.Losses;

namespace Massif.Mis.Core;

/// <summary>Posts which written-off ranges this core can read again (<see cref="AgreedWriteOffs"/>).</summary>
/// <param name="self">The ID of the core.</param>
/// <param name="model">Reads the agreed state.</param>
/// <param name="poster">Submits the posts.</param>
/// <param name="isReadable">Judges a range. It throws <see cref="IOException"/> if it cannot.</param>
internal sealed class ReadableWriteOffs(string self, ICoreReadModel model, Poster poster, Func<HistoryLoss, bool> isReadable)
{
    private const int MaxKeys = 64; // Even the longest ones fit in a post.

    // A range that is lost again within this time stays written off.
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    /// <summary>Runs until it is cancelled.</summary>
    public async Task RunAsync(CancellationToken cancel)
    {
        using var timer = Beat.Every(Interval);
        while (await timer.WaitForNextTickAsync(cancel))
        {
            try
            {
                await PostChangesAsync(cancel);
            }
            catch (Exception failure) when (failure is IOException or StateMissingException)
            {
                // The next round tries again, as it does after a rejected post.
            }
        }
    }

    private async Task PostChangesAsync(CancellationToken cancel)
    {
        var (list, posted) = await model.QueryAsync(
            state => (state.Get<AgreedWriteOffs>().Current, state.Get<AgreedWriteOffs>().ReadableOn(self)), cancel);
        var readable = list.WriteOffs.Where(one => one.Loss.Last > 0 && isReadable(one.Loss))
            .Select(AgreedWriteOffs.KeyOf).Distinct().Take(MaxKeys).ToList();
        if (readable.SequenceEqual(posted)) return;
        await poster.PostAsync(AgreedWriteOffs.PostTopic, string.Join(' ', readable), cancel);
    }
}
