using System.Threading.Channels;
using Massif.Client;
using Massif.Domain;

namespace Massif.Warden;

/// <summary>Posts the IDs of a warden's starts, again in each epoch because a restore can have lost them.</summary>
internal sealed class StartAnnouncer(WardenConfig config, DomainFollower follower, StartLog starts, WardenLog log)
{
    private const int QuickRetries = 5;

    // The cores wait for two minutes, so even the longer pause leaves time for many attempts.
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(2), LongPause = TimeSpan.FromSeconds(10);

    private readonly Channel<bool> _drawn = Channel.CreateBounded<bool>(1);
    private (uint Epoch, IReadOnlyList<ulong>? Starts) _announced;

    /// <summary>Runs until it is cancelled.</summary>
    public async Task RunAsync(CancellationToken cancel)
    {
        starts.Drawn += () => _drawn.Writer.TryWrite(true);
        for (var failures = 0; ; await PauseAsync(failures <= QuickRetries ? Pause : LongPause, cancel))
        {
            var rejection = await AnnounceAsync(cancel);
            failures = rejection is null ? 0 : failures + 1;
            if (rejection is null) continue;
            if (failures == 2 * QuickRetries)
                log.Warn("not_announced", $"the cores do not have the latest start of {config.Id} yet: {rejection.Message}");
            await follower.CatchUpAsync(cancel);
        }
    }

    private async Task<Rejection?> AnnounceAsync(CancellationToken cancel)
    {
        var (domain, recent) = (follower.Current, starts.Recent);
        // The operator's program might not pass the ID on, for example into a virtual machine.
        var isPassedOn = config.Options.Driver != DriverKind.Program || domain.RequiresAttestation == true;
        if (!domain.Has(Feature.AttestedStarts) || !isPassedOn || recent.Count == 0 || _announced == (domain.Epoch, recent)) return null;
        using var client = follower.Connect();
        var poster = new Poster(client, domain, Claim.NameOfWarden(config.Id), config.Keys.Signature);
        var rejection = await AttestClient.AnnounceAsync(poster, recent, cancel);
        if (rejection is null) _announced = (domain.Epoch, recent);
        return rejection;
    }

    /// <summary>Waits for a time, or until the next start.</summary>
    private async Task PauseAsync(TimeSpan limit, CancellationToken cancel)
    {
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        end.CancelAfter(limit);
        Task next = _drawn.Reader.ReadAsync(end.Token).AsTask();
        await next.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        cancel.ThrowIfCancellationRequested();
    }
}
