using Massif.Events;
using Massif.Mis.Edge.AccessPoints;
using Massif.Mis.Edge.Members;
using Massif.Mis.Edge.Processing.Parsers;
using Massif.Mis.Edge.Sources;
using Massif.Telemetry;

namespace Massif.Mis.Edge;

/// <summary>The memory that messages can use on the way to their batches.</summary>
internal static class PathMemory
{
    public static void AddTo(MemoryBound bound, EventPath path, ParserSet parsers)
    {
        if (path.HasAccessPoints) bound.Add("messages queued for parser workers", WaitingMessages.MemoryBytes);
        if (path.Routed is { HasMembers: true }) bound.Add("messages sent to members", RoutedMessages.MemoryBytes);
        bound.Add("source marks", RepeatFilter.MemoryBytes + ErasedLineFilter.MemoryBytes);
        bound.Add("sources", SourceWatch.MemoryBytes);
        bound.Add("origins claimed by agents", AgentClaims.MemoryBytes);
        bound.Add("watched agents", AgentWatch.MemoryBytes);
        var threads = path.HasAccessPoints ? 1 + AccessPointActors.Most : 1; // The host reads lines too.
        if (parsers.PluginBytes(threads) is > 0 and var bytes) bound.Add("OSSIM plugin expressions", bytes);
        path.Tenants.AddTo(bound);
        if (path.Tenants.IsShared)
            bound.Add("open batches of served tenants", 2, ServedBatches.MaxOpenBytes + BatchBuilder.MemoryBytes);
    }
}
