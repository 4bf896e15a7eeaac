namespace Massif.Simulation;

/// <summary>Checks that all correct cores have byte-identical replicated state after the same cut, also after a restart.</summary>
/// <remarks>A divergence is reported at the end of the run, so that a more specific check can name its cause first.</remarks>
internal sealed class StateChecker
{
    private readonly Dictionary<(uint Epoch, ulong Height), (string Core, string Digest)> _states = [];
    private readonly Dictionary<CoreProcess, (int Incarnation, uint Epoch, ulong Height)> _checked = [];
    private string? _divergence;

    /// <summary>Compares the state of a correct core after a turn.</summary>
    public void Observe(CoreProcess core)
    {
        var (order, epoch) = (core.Host!.Replica.Order, core.Domain.Epoch);
        if (order.Core.Applied is not { Height: var height } || _checked.GetValueOrDefault(core) == (core.Incarnation, epoch, height))
            return;
        if (order.Digests.HashState(out _) is not { } state) return;
        _checked[core] = (core.Incarnation, epoch, height);
        if (!_states.TryAdd((epoch, height), (core.Name, state.Digest)) && _states[(epoch, height)] is var first
            && first.Digest != state.Digest)
            _divergence ??= $"{core.Name} has a different state after cut {height} of epoch {epoch} than {first.Core} had";
    }

    /// <summary>Fails if any two states differed.</summary>
    public void CheckEnd() => Demand.That(_divergence is null, "EqualState", $"{_divergence}");
}
