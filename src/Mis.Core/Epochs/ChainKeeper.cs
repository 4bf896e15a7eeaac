using Massif.Client;
using Massif.Domain;
using Massif.Hosting;

namespace Massif.Mis.Core;

/// <summary>Copies the earlier descriptions that a core lacks, and looks for later ones while the core has too few peers.</summary>
/// <remarks>The bus cannot help a core whose peers have all been renewed, because the first core only accepts links.</remarks>
/// <param name="config">The core's configuration.</param>
/// <param name="isLinked">Returns whether the link to a peer is up.</param>
/// <param name="adopt">Receives verified later descriptions.</param>
internal sealed class ChainKeeper(NodeConfig config, Func<NodeIndex, bool> isLinked, Action<IReadOnlyList<SignedText>> adopt)
{
    private const int MaxPages = 64, SearchDelayMs = 60_000;
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(2), LongestPause = TimeSpan.FromHours(1);

    private readonly DomainDescription _domain = config.Domain;
    private readonly DescriptionFiles _files = config.Options.Descriptions;

    /// <summary>Gets the service that does the work.</summary>
    public Service Service => new("chain", RunAsync) { ShowsInHealth = false };

    private ClientOptions Options => ClientOptions.For(_domain, config.Identity.Certificate, DomainTenant.DefaultName);

    private async Task RunAsync(CancellationToken cancel)
    {
        // The search for gaps takes longer with each epoch, so only a new core begins with it.
        var waits = _domain.Epoch > DescriptionFiles.RecentCount && config.Self.Since < _domain.Epoch
            && Enumerable.Range(1, DescriptionFiles.RecentCount).All(age => _files.HasAfter(_domain.Epoch - (uint)age));
        var (isComplete, backoff, due) = (!waits && await CopyAsync(cancel), Pause, waits ? Environment.TickCount64 + SearchDelayMs : 0);
        using var timer = Beat.Every(Pause);
        while (await timer.WaitForNextTickAsync(cancel))
        {
            if (_domain.Replicas.Count(core => isLinked(core.Index)) < 2 * _domain.Quorums.Faults)
            {
                if (await FetchLaterAsync(cancel) is { Count: > 0 } later) adopt(later);
            }
            else if (!isComplete && Environment.TickCount64 >= due)
            {
                isComplete = await CopyAsync(cancel);
                due = Environment.TickCount64 + (long)backoff.TotalMilliseconds;
                if (backoff < LongestPause) backoff *= 2; // Cores that were replaced at feature level 1 took their copies with them.
            }
        }
    }

    /// <summary>Follows many pages at once, because each adoption restarts the core and creates a journal.</summary>
    private async Task<List<SignedText>> FetchLaterAsync(CancellationToken cancel)
    {
        var (later, present) = (new List<SignedText>(), _domain);
        for (var page = 0; page < MaxPages; page++)
        {
            var steps = DescriptionChain.Follow(present, await ChainClient.FetchAsync(present, Options, cancel));
            later.AddRange(steps.Select(step => step.Text));
            if (steps.Count == 0) break;
            present = steps[^1].Domain;
        }

        return later;
    }

    /// <summary>Copies what f + 1 cores have. Returns whether the chain is complete.</summary>
    private async Task<bool> CopyAsync(CancellationToken cancel)
    {
        using var client = new VotingClient(Options);
        var (pages, isComplete) = ((IReadOnlyList<ChainPage>)[], true);
        // When one core grows to several, it alone has the chain, as it alone has the state.
        var sole = _domain.PreviousFaults == 0 && _domain.Replicas.Where(core => core.Since < _domain.Epoch).ToList() is [var one]
            ? one.Index
            : (NodeIndex?)null;
        for (var epoch = 1u; epoch < _domain.Epoch; epoch++)
        {
            // A warden may have stored the description that admitted this core before the cores signed it.
            if (epoch + 1 == config.Self.Since ? StoredAfter(epoch) is { Ends.Count: > 0 } : _files.HasAfter(epoch)) continue;
            var before = StoredAfter(epoch - 1) is { } stored ? DomainDescription.Parse(stored.Text).Domain : null;
            // The pages of different cores end at different epochs.
            if (pages.Count(page => page.After(epoch) is not null) <= 2 * _domain.Quorums.Faults)
                pages = await ChainClient.ReadAsync(client, _domain, epoch, cancel);
            if (pages.Count <= _domain.Quorums.Faults) return false;
            var copy = ChainCopy.Merge(pages, _domain.Quorums.Faults, epoch, before)
                ?? ChainCopy.Merge(pages.Where(page => page.From == sole), 0, epoch, before);
            if (copy is null) isComplete = false;
            else _files.StoreCopy(copy);
        }

        return isComplete;
    }

    private SignedText? StoredAfter(uint epoch) =>
        _files.After(epoch) is { } bytes && SignedText.TryParse(bytes.Span, out var stored) ? stored : null;
}
