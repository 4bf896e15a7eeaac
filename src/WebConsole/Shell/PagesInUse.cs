using Massif.Admin;
using Massif.Contracts;
using Massif.WebConsole.Access;

namespace Massif.WebConsole.Shell;

/// <summary>Which of the optional features a domain uses.</summary>
public sealed record PagesInUse(bool Topics = false, bool Processes = false, bool Response = false, bool Exposure = false)
{
    /// <summary>Returns null if the cores do not respond.</summary>
    internal static async Task<PagesInUse?> ReadAsync(UserClient client) =>
        await client.QueryAsync(PolicyApi.Get, Empty.Value, default) is not { } policy ? null : new(
            await client.QueryAsync(TopicApi.Get, Empty.Value, default) is { Topics.Count: > 0 } or { Clients.Count: > 0 },
            await client.GetProcessesAsync(default) is { } counts && counts.Processes.Any(IsUsed),
            policy.Revision > 0,
            await client.QueryAsync(ScanApi.Summary, Empty.Value, default) is { Bytes: > 0 });

    /// <summary>
    /// Returns whether a process is in use. Every domain has the built-in ones, so they count only once they have a case.
    /// </summary>
    internal static bool IsUsed(ProcessCounts process) =>
        process.Started > 0 || !ShippedRules.Text.Contains($"- id: {process.Rule}\n", StringComparison.Ordinal);
}
