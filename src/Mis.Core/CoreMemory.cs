using Massif.Archive;
using Massif.Cep;
using Massif.Contracts;
using Massif.Domain;
using Massif.Hosting;
using Massif.Mis.Core.Api;
using Massif.Mis.Core.Feeds;
using Massif.Replicated.Alarms;
using Massif.Replicated.Decisions;
using Massif.Replicated.Detection;
using Massif.Replicated.Evidence;
using Massif.Replicated.Rules;
using Massif.Telemetry;

namespace Massif.Mis.Core;

/// <summary>Calculates how much memory others can make a core replica use.</summary>
internal static class CoreMemory
{
    private const int ChainPointBytes = 48;
    private const int AlarmBytes = 20 * 1024; // An alarm with 1,024 events.

    // Most bytes of JSON per byte of a batch. A control character becomes 6 bytes, and may occur three times: in the raw line and, on
    // average, in two fields. The rest is for the names of fields and flags.
    private const int JsonOfBatch = 24;

    /// <summary>Adds the memory limits of a replica.</summary>
    public static void AddTo(MemoryBound bound, DomainDescription domain, RuleSet rules, Replica replica)
    {
        replica.Kernel.AddTo(bound);
        AddCorrelation(bound, domain, rules, replica);
        AddApi(bound, domain, new());
    }

    private static void AddCorrelation(MemoryBound bound, DomainDescription domain, RuleSet rules, Replica replica)
    {
        var state = rules.StateBytesMax(domain.Edges.Count, new());
        bound.Add("tables of rules, for live events and for replayed events per edge", 1, state);
        bound.Add("copies of these tables in snapshots and checkpoints", 2, state);
        bound.Add("batches that wait for earlier ones of other edges", 1, TimeOrder.BytesMax + domain.Protocol.BatchBytesMax);
        bound.Add("matches of these batches", 2, EarlyMatches.BytesMax);
        bound.Add("chained digests of incarnations, for the status", replica.Broadcast.IncarnationsMax,
            ChainPointBytes * IncarnationProgress.RecentMax);
        bound.Add("latest alarms and decisions of the feed", 1, FeedLog.RecentBytesMax);
        bound.Add("alarm triage state, with a copy of it", 2, AlarmCases.BytesMax * 2L); // As JSON and as objects.
        bound.Add("receipts of decisions, for one operator", ReceiptLog.MaxPerSigner, ReceiptLog.MaxBytes);
        bound.Add("indicator lists, with their index and copies in checkpoints", 4, IntelEdit.TotalBytesMax);
        bound.Add("scan inventory, with its index and copies in checkpoints", 8, Analysis.Inventory.ScanTable.BytesMax);
        bound.Add("index of kept evidence, with its copies", 5, (EvidenceLimits.MaxRecords * 1536L) + EvidenceUsage.MaxBacklog);
        bound.Add("a kept record that is being built or rebuilt", 8, EvidenceLimits.MaxRecordBytes);
        bound.Add("earlier rules, with a copy of them", 2, EarlierRules.LengthMax * 2L);
        bound.Add("stored alarms, with their copies in snapshots and checkpoints", 3, AlarmStore.BytesDefault + AlarmBytes);
    }

    private static void AddApi(MemoryBound bound, DomainDescription domain, CoreApiLimits limits)
    {
        long batch = domain.Protocol.BatchBytesMax;
        bound.Add("API connections without a certificate", limits.NewcomersMax, NodeLimits.NewcomerBytes);
        bound.Add("API connections of clients", limits.ConnectionsMax, NodeLimits.WebConnectionBytes + ResponseLimiter.SmallBytes);
        bound.Add("API responses being created", limits.AnswersAtOnce,
            (2 * (limits.AnswerBytesMax + (JsonOfBatch * batch))) + (ApiAnswers.BatchesHeld * batch));
        if (domain.Has(Feature.Audit)) bound.Add("waiting audit records", 2, Client.AuditQueue.BytesMax);
        bound.Add("unread API responses", limits.AnswersWaitingBytesMax);
        bound.Add("large searches", limits.Searches.Large, EventArchive.SearchBytesMax);
        bound.Add("other searches", limits.Searches.Total - limits.Searches.Large, EventArchive.SmallSearchBytesMax);
        bound.Add("cached search results", EventArchive.CacheBytesMax);
        bound.Add("new blocks of the archive", 1, EventArchive.WriteBytesMax);
        bound.Add("blocks that are being back-filled or verified", 1, ArchiveRepair.BytesMax);
        bound.Add("live streams", limits.StreamsMax, FeedReader.PartBytesMax + batch + (2 * JsonOfBatch * batch));
    }
}
