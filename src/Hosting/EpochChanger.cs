using System.Diagnostics.CodeAnalysis;
using Massif.Domain;
using Massif.Reb.Kernel;
using Microsoft.Extensions.Logging;

namespace Massif.Hosting;

/// <summary>Moves a relay or gateway into the next epoch while it runs.</summary>
/// <remarks>
/// The node restarts in its process instead below feature level 3, after a recovery or missed epochs, and if its settings have changed.
/// </remarks>
/// <param name="runtime">The node.</param>
/// <param name="change">Changes the host, in one of its turns.</param>
/// <param name="logger">The log of the node.</param>
[SuppressMessage("Design", "CA1001:Types that own disposable fields should be disposable", Justification = "See the field.")]
public sealed class EpochChanger(NodeRuntime<HostInput> runtime, Action<NodeConfig> change, ILogger logger)
{
    private readonly SemaphoreSlim _turn = new(1); // Not disposed: it has no handle.

    /// <summary>Handles <see cref="NodeRuntime{TInput}.OnShown"/>.</summary>
    public void OnShown(ShownDescription shown)
    {
        if (shown.IsTrue) _ = ChangeAsync(shown.Text);
    }

    private async Task ChangeAsync(SignedText next)
    {
        await _turn.WaitAsync();
        try
        {
            var current = runtime.Config;
            if (next.Epoch < current.Domain.Epoch || runtime.Next is not null) return; // Several peers show the same description.
            if (!current.Domain.Has(Feature.CarriedLinks) || next.Epoch > current.Domain.Epoch
                || current.ContinueUnchanged(next) is not { Domain.RestartState: null } config)
            {
                runtime.GoOnWith(next);
                return;
            }

            await runtime.ChangeDomainAsync(config, _ => change(config));
            NodeEpoch.Log(logger, config.Domain.Epoch, next.Operator);
        }
        catch (Exception failure)
        {
            runtime.Fail(failure);
        }
        finally
        {
            _turn.Release();
        }
    }
}
