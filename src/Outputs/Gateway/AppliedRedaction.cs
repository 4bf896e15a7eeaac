using Massif.Contracts;
using Massif.Reb.Protocol;

namespace Massif.Outputs.Gateway;

/// <summary>The last redaction that a gateway has applied to all its files. The default value stands for none.</summary>
/// <param name="Entry">Its ledger entry.</param>
/// <param name="Hash">A hash of its events, because a ledger that has gone back uses the entry for something else.</param>
internal readonly record struct AppliedRedaction(long Entry, ulong Hash)
{
    private const uint LogEntry = 0x7FFF_FFFF; // Among the outputs in the log: after the tenants' lists, and before the brokers.

    public static AppliedRedaction Of(GatewayErasurePage page) =>
        new(page.Entry, Digest.Of((page with { Asked = 0, After = 0, Alarms = [] }).ToBytes()).A);

    public static AppliedRedaction Read(ProgressLog log) =>
        log[LogEntry] is var (entry, progress) ? new((long)entry, progress.Records) : default;

    public void Write(ProgressLog log)
    {
        if (Read(log) != this) log.Append(LogEntry, (ulong)Entry, OutputProgress.Behind(0) with { Records = Hash });
    }
}
