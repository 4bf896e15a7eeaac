using Massif.Reb.Protocol;

namespace Massif.Reb.Source;

/// <summary>Tells a stalled stream from one that is held back, and words the reason. The properties are safe on any thread.</summary>
internal sealed class SourceHealth
{
    private readonly ReleaseWatch _releases = new();
    private readonly HoldWatch _hold = new();
    private volatile bool _isHoldingBack;
    private volatile string? _error;

    public bool IsHoldingBack => _isHoldingBack;

    public string? Error => _error;

    /// <summary>Updates the properties. Returns whether the stream is stalled although the replicas can agree.</summary>
    public bool Update(BroadcastSource core, ulong newest, Quorums quorums, AgreementWatch agreement, bool isLinked, Instant now)
    {
        var (agreeing, isEnough) = agreement.Look(now);
        _isHoldingBack = _hold.Look(core.WaitsForCredit, now);
        var isStalled = _releases.Look(core.Released, core.WaitsForCredit ? core.Released : newest, isLinked, now);
        _error = isStalled ? DescribeStall(core, quorums)
            : isEnough ? null
            : $"new events cannot be agreed on: {agreeing} of {quorums.Replicas} replicas report a quorum, "
                + $"{quorums.OneCorrect} required. Run massif status for details";
        return isStalled && isEnough;
    }

    private static string DescribeStall(BroadcastSource core, Quorums quorums)
    {
        var stored = Enumerable.Range(0, quorums.Replicas).Count(i => core.DurableAt(new((byte)i)) > core.Released);
        return $"events stalled for over {ReleaseWatch.StandstillMs / 1000} s: {stored} of {quorums.Replicas} replicas have stored "
            + $"the oldest batch, {quorums.CorrectMajority} required. Run massif status for details";
    }
}
