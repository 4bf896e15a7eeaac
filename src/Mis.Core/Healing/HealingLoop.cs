using Massif.Archive;

namespace Massif.Mis.Core.Healing;

/// <summary>An archive that is healed.</summary>
/// <param name="Archive">The archive, which has read its feed at least once.</param>
/// <param name="Suspects">What it has stored before a repair of the state.</param>
/// <param name="Tidy">Compacts it and applies its retention.</param>
/// <param name="OnProgress">Called when gaps may have been filled.</param>
internal sealed record HealedArchive(EventArchive Archive, SuspectPositions Suspects, Action Tidy, Action OnProgress);

/// <summary>Heals the archives of all tenants in turns, with one thread, one set of buffers and one budget for verification.</summary>
/// <param name="seals">Verifies against the ledger.</param>
internal sealed class HealingLoop(SealCheck seals)
{
    private const int TicksPerTenant = 4; // Most tenants need nothing, and there can be thousands.

    private static readonly TimeSpan UploadTick = TimeSpan.FromMilliseconds(10), RestTick = TicksPerTenant * HealingService.Tick;

    // The next upload of a restore is often for another tenant.
    private static readonly TimeSpan UploadPause = TimeSpan.FromSeconds(1);

    private readonly List<(HealingService Service, Func<bool> Step, SuspectPositions Suspects)> _all = [];
    private readonly ScrubBudget _budget = new(TimeProvider.System);

    /// <summary>Adds an archive. The first is that of the default tenant.</summary>
    public void Add(HealingService service, HealedArchive archive, CancellationToken cancel) =>
        _all.Add((service, service.Begin(archive, seals.For(service.Tenant), _budget, cancel), archive.Suspects));

    /// <summary>Runs on the calling thread until it is cancelled.</summary>
    public void Run(CancellationToken cancel)
    {
        var (time, received, tick, rests) = (TimeProvider.System, default(long?), 0L, false);
        try
        {
            do
            {
                // The order rotates, because the first that verifies uses up the budget.
                var start = (int)(tick / TicksPerTenant % _all.Count);
                for (var i = 0; i < _all.Count && !cancel.IsCancellationRequested; i++)
                {
                    var index = (start + i) % _all.Count;
                    var (service, step, _) = _all[index];
                    var isDue = rests || index == 0 || tick == 0 || (tick + index) % TicksPerTenant == 0 || service.Uploads.IsWaiting;
                    if (isDue && step()) received = time.GetTimestamp();
                }

                rests = _all.TrueForAll(one => !one.Service.IsBackfilling && one.Suspects.Current.Runs.Count == 0);
                tick += rests ? TicksPerTenant : 1;
                if (seals.Cache is { } cache && !IsReceiving() && !_all.Exists(one => one.Service.IsBackfilling)) cache.Clear();
            }
            while (!cancel.WaitHandle.WaitOne(IsReceiving() ? UploadTick : rests ? RestTick : HealingService.Tick));
        }
        finally
        {
            foreach (var (service, _, _) in _all) service.End();
        }

        bool IsReceiving() => received is { } last && time.GetElapsedTime(last) < UploadPause;
    }
}
