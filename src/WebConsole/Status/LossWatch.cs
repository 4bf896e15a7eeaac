using Massif.Client;

namespace Massif.WebConsole;

/// <summary>Adds lost history to a status. Listing it is costly, so that happens rarely and in the background. Not thread-safe.</summary>
internal sealed class LossWatch(Func<CancellationToken, Task<DomainLosses>> list, TimeProvider time)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(30);

    private DomainLosses _known = new([], IsKnown: false);
    private Task<DomainLosses>? _listing;
    private long? _listed;

    /// <summary>Returns a status with the losses that are known. Its error stays that of agreement and outputs.</summary>
    public async Task<DomainStatus> CompleteAsync(DomainStatus status, CancellationToken cancel)
    {
        if (_listed is not { } listed || time.GetElapsedTime(listed) >= Interval) _listing ??= list(cancel);
        if (_listing is { IsCompleted: true } listing)
        {
            _listing = null;
            _listed = time.GetTimestamp();

            // Cores that do not respond must not make a loss disappear.
            if (await listing is var losses && (losses.IsKnown || losses.Open.Count > 0)) _known = losses;
        }

        return status.With(_known) with { Error = status.Error };
    }
}
