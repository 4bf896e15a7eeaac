using Massif.Contracts;
using Massif.Domain;
using Massif.Reb.Kernel;
using Massif.Reb.Protocol;
using Massif.Reb.Protocols.Order;
using Massif.Replicated.Time;

namespace Massif.Mis.Core;

/// <summary>Compares agreed time with this core's clock, and states when they differ (T18).</summary>
internal sealed class TimeWatch(DomainDescription domain, OrderProtocol order, TimeAlarm? alarm) : IProtocol
{
    private CoreStatement? _stated;
    private long _offsetSeconds;

    public string Name => "time";

    /// <summary>Gets how far agreed time was ahead of the clock in the last turn; negative if behind. For any thread.</summary>
    public long OffsetSeconds => Volatile.Read(ref _offsetSeconds);

    /// <summary>Returns why a decision would be too old by the time that its cut would have; null if it would not.</summary>
    public Rejection? Check(SignedText decision)
    {
        var end = decision.Expires ?? (decision.Kind == DecisionKind.Domain ? null : decision.Time + Receipt.Validity);
        var agreed = DateTimeOffset.UnixEpoch.AddTicks(order.Core.Agreed.Time / 100);
        return WrongTime.Is(OffsetSeconds) && agreed > end && domain.Has(Feature.Receipts) && !NextDomain.ExpiresByClocks(decision)
            ? new(RejectionCodes.Expired, $"{WrongTime.Describe(OffsetSeconds)}; {WrongTime.Remedy(domain.FeatureLevel)}")
            : null;
    }

    /// <summary>Measures the offset.</summary>
    public void Measure(in ClockReading now) => Volatile.Write(
        ref _offsetSeconds, order.Core.TimeOffset(now.Now, new(now.WallNanoseconds, now.Quality == ClockQuality.Sync)) / 1_000_000_000);

    public void EndTurn(in ClockReading now)
    {
        Measure(now);
        var isWrong = WrongTime.Is(OffsetSeconds) && !order.LacksStart && !order.Core.Agreed.ResetsTime;
        var statement = isWrong ? alarm?.StatementAt(order.Core.Agreed.Time) : null;
        if (statement == _stated) return;
        _stated = statement;
        order.Core.SetStatements(statement is { } held ? [held] : [], now.Now, Name);
    }
}
