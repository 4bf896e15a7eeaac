using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Client;

[JsonSourceGenerationOptions(
    PropertyNamingPolicy = JsonKnownNamingPolicy.SnakeCaseLower,
    WriteIndented = true,
    RespectNullableAnnotations = true,
    RespectRequiredConstructorParameters = true,
    Converters = [typeof(ShortText)])]
[JsonSerializable(typeof(ReplicaReport))]
[JsonSerializable(typeof(CoreFeatures))]
[JsonSerializable(typeof(DomainStatus))]
internal sealed partial class ClientJsonContext : JsonSerializerContext
{
    /// <summary>Gets the context for terminals and pipes, which does not escape quotes, signs and letters.</summary>
    public static ClientJsonContext Readable => Relaxed.Context;

    /// <summary>Reads a report; null if the document is not one, because a faulty replica may send anything.</summary>
    public static ReplicaReport? TryRead(JsonDocument document)
    {
        try
        {
            var report = document.Deserialize<ReplicaReport>(Reading.Options);
            return report is not null && IsWhole(report) ? report : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    // More than any domain has. What a liar sends is shown on pages that many people have open.
    private const int PeersMax = 1_024, ArchiveGapsMax = 1_024, ForecastsMax = 128, StreamsMax = 65_536;

    // The serializer refuses null where it is not allowed, but not in lists.
    private static bool IsWhole(ReplicaReport report)
    {
        IEnumerable<object?>[] lists =
        [
            report.StreamTroubles, report.Warnings, report.Streams, report.Peers, report.Reasons, report.Evidence, report.Outputs,
            report.Members, report.EdgeTroubles, report.Gaps, report.EdgeMembers, report.Archive?.Gaps ?? [],
            report.Retention?.Archive?.Forecasts ?? [], report.Archive?.Tenants ?? [],
        ];
        return report.Peers.Count <= PeersMax && report.Streams.Count <= StreamsMax && report.Members.Count <= PeersMax
            && report.Gaps.Count <= StreamsMax && report.EdgeMembers.Count <= StreamsMax
            && report.Outputs.Count <= OutputList.OutputsMax + (DomainTenant.MaxCount * OutputList.OutputsOfTenantMax)
            && report.Archive is not ({ Gaps.Count: > ArchiveGapsMax } or { Tenants.Count: > ArchiveGapsMax })
            && report.Retention?.Archive is not { Forecasts.Count: > ForecastsMax }
            && Array.TrueForAll(lists, list => !list.Contains(null))
            && report.EdgeMembers.All(one => one is { Edge: not null, Member: not null })
            && report.Streams.All(stream => !stream.Chain.Contains(null));
    }

    /// <summary>Generated code sets a property to null if the document does not have it. Reflection leaves it as it is.</summary>
    private static class Reading
    {
        public static readonly JsonSerializerOptions Options =
            new(Default.Options) { TypeInfoResolver = new DefaultJsonTypeInfoResolver() };
    }

    /// <summary>Created at its first use, because the order of static fields in a partial class is not defined.</summary>
    private static class Relaxed
    {
        public static readonly ClientJsonContext Context =
            new(new JsonSerializerOptions(Default.Options) { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping });
    }
}
