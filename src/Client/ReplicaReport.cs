using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using System.Text.RegularExpressions;
using Massif.Contracts;
using Massif.Domain;

namespace Massif.Client;

/// <summary>The report of one replica about itself, not confirmed by others.</summary>
public sealed record ReplicaReport
{
    /// <summary>Gets the version of its program.</summary>
    public string Version { get; init; } = "";

    /// <summary>Gets its process id.</summary>
    public int ProcessId { get; init; }

    /// <summary>Gets how often it was started with its data directory.</summary>
    public ulong StartCounter { get; init; }

    /// <summary>Gets its epoch.</summary>
    public uint Epoch { get; init; }

    /// <summary>Gets <c>ok</c>, <c>lost</c> or <c>checking</c>.</summary>
    public string VoteLog { get; init; } = "";

    /// <summary>Gets the digest of its rules.</summary>
    public string RulesDigest { get; init; } = "";

    /// <summary>Gets how many alarms it has raised since its beginning.</summary>
    public long Alarms { get; init; }

    /// <summary>Gets how many alarms have changes that no revision has yet.</summary>
    public int AlarmsChanging { get; init; }

    /// <summary>Gets how many events it has delivered since its process started.</summary>
    public long EventsDelivered { get; init; }

    /// <summary>Gets the bytes of its journal.</summary>
    public long JournalBytes { get; init; }

    /// <summary>Gets why its disk accepts no new data; null if it does.</summary>
    public string? DiskTrouble { get; init; }

    /// <summary>Gets why no new events can be searched at this replica; null if they can, or if it keeps no archive.</summary>
    public string? ArchiveTrouble { get; init; }

    /// <summary>Gets why its correlation gets no events although batches are delivered; null if it does.</summary>
    public string? OrderTrouble { get; init; }

    /// <summary>Gets why the replicas cannot agree on new events, as it sees it; null if they can.</summary>
    public string? AgreementTrouble { get; init; }

    /// <summary>Gets which streams stand still although their edges have more events, while the replicas can agree.</summary>
    public IReadOnlyList<string> StreamTroubles { get; init; } = [];

    /// <summary>Gets what to repair before one more replica fails, as it sees it.</summary>
    public IReadOnlyList<string> Warnings { get; init; } = [];

    /// <summary>Gets which edges do not block what they should.</summary>
    public IReadOnlyList<EdgeTroubleReport> EdgeTroubles { get; init; } = [];

    /// <summary>Gets the streams it knows.</summary>
    public IReadOnlyList<StreamReport> Streams { get; init; } = [];

    /// <summary>Gets its links.</summary>
    public IReadOnlyList<PeerReport> Peers { get; init; } = [];

    /// <summary>Gets what it refused, dropped or detected.</summary>
    public IReadOnlyList<ReasonReport> Reasons { get; init; } = [];

    /// <summary>Gets contradictions of other nodes that it has seen, the last ones.</summary>
    public IReadOnlyList<EvidenceReport> Evidence { get; init; } = [];

    /// <summary>Gets the machines that help it to correlate.</summary>
    public IReadOnlyList<MemberReport> Members { get; init; } = [];

    /// <summary>Gets the outputs as it sees them.</summary>
    public IReadOnlyList<OutputReport> Outputs { get; init; } = [];

    /// <summary>Gets its wall clock when it answered.</summary>
    public DateTimeOffset Time { get; init; }

    /// <summary>Gets the size limit of its journal in bytes.</summary>
    public long JournalLimitBytes { get; init; }

    /// <summary>Gets the free bytes of the file system with its journal.</summary>
    public long DiskFreeBytes { get; init; }

    /// <summary>Gets the size of that file system in bytes.</summary>
    public long DiskBytes { get; init; }

    /// <summary>Gets what this client measured while the replica answered.</summary>
    public ReplicaMeasurement? Measured { get; init; }
}

/// <summary>A machine that helps a replica to correlate.</summary>
public sealed record MemberReport
{
    /// <summary>Gets its id.</summary>
    public string Id { get; init; } = "";

    /// <summary>Gets its address.</summary>
    public string Address { get; init; } = "";

    /// <summary>Gets why it does not help at the moment; null if it does.</summary>
    public string? Trouble { get; init; }

    /// <summary>Gets its load in percent.</summary>
    public int Load { get; init; }

    /// <summary>Gets in how many batches it has found the matches, since the replica knows it.</summary>
    public long Batches { get; init; }
}

/// <summary>An output as one replica sees it.</summary>
public sealed record OutputReport
{
    /// <summary>Gets its name.</summary>
    public string Name { get; init; } = "";

    /// <summary>Gets the id of its gateway.</summary>
    public string Gateway { get; init; } = "";

    /// <summary>Gets the position up to which everything is written.</summary>
    public ulong Position { get; init; }

    /// <summary>Gets how many events are behind that position.</summary>
    public long LagEvents { get; init; }

    /// <summary>Gets the records written since the output began.</summary>
    public ulong Records { get; init; }

    /// <summary>Gets the records that the destination refused for good.</summary>
    public ulong Refused { get; init; }

    /// <summary>Gets why nothing is written at the moment; null if nothing is wrong.</summary>
    public string? Trouble { get; init; }

    /// <summary>Gets since when the oldest entry waits; null if none does.</summary>
    public DateTimeOffset? WaitingSince { get; init; }

    /// <summary>Gets for how many seconds nothing was written although something waits; 0 for a paused output.</summary>
    public long StandsSeconds { get; init; }

    /// <summary>Gets since when that is so; null if nothing waits. This client calculates it.</summary>
    public DateTimeOffset? StandsSince { get; init; }

    /// <summary>Gets whether its gateway has a link to the replica.</summary>
    public bool GatewayIsLinked { get; init; }

    /// <summary>Gets whether an operator has paused it.</summary>
    public bool Paused { get; init; }

    /// <summary>Gets whether nothing was written for <see cref="OutputDefinition.StuckAfter"/> although something waits.</summary>
    [JsonIgnore]
    public bool IsStuck => !Paused && StandsSeconds > OutputDefinition.StuckAfter.TotalSeconds;

    /// <summary>Gets what an operator can do when nothing is written: a sentence without a full stop.</summary>
    [JsonIgnore]
    public string Help => GatewayIsLinked
        ? $"It resumes automatically once the cause is fixed. To pause it: massif output pause {Name}"
        : $"Start {Gateway}, or check its log. If its machine is lost: massif domain replace {Gateway}";
}

/// <summary>The progress of one replica in one incarnation of a stream, as reported by itself.</summary>
public sealed record StreamReport
{
    /// <summary>Gets the id of the edge.</summary>
    public string Edge { get; init; } = "";

    /// <summary>Gets the class: 0 bulk, 1 urgent.</summary>
    public byte Class { get; init; }

    /// <summary>Gets the incarnation.</summary>
    [JsonNumberHandling(JsonNumberHandling.AllowReadingFromString | JsonNumberHandling.WriteAsString)]
    public ulong Incarnation { get; init; }

    /// <summary>Gets the last seq delivered.</summary>
    public ulong Delivered { get; init; }

    /// <summary>Gets the last seq delivered and durable.</summary>
    public ulong Durable { get; init; }

    /// <summary>Gets how many batches the edge said to have that are not delivered.</summary>
    public ulong Waiting { get; init; }

    /// <summary>Gets the chained digests after some seqs.</summary>
    public IReadOnlyList<ChainReport> Chain { get; init; } = [];

    internal StreamName Name => new(Edge, Class, Incarnation);
}

/// <summary>One incarnation of a stream.</summary>
/// <param name="Edge">Id of the edge.</param>
/// <param name="Class">0 bulk, 1 urgent.</param>
/// <param name="Incarnation">Incarnation of the edge's spool.</param>
public readonly record struct StreamName(string Edge, byte Class, ulong Incarnation);

/// <summary>The chained digest after one seq.</summary>
/// <param name="Seq">Seq of the batch.</param>
/// <param name="Digest">The digest in hex.</param>
public sealed record ChainReport(ulong Seq, string Digest);

/// <summary>A link of a replica.</summary>
/// <param name="Id">The neighbour.</param>
/// <param name="Role">edge, relay, gateway or core.</param>
/// <param name="Up">Whether it is established.</param>
public sealed record PeerReport(string Id, string Role, bool Up);

/// <summary>Two contradicting statements of a node, as a replica has them.</summary>
/// <param name="Kind">The fault, such as <c>SourceEquivocation</c>.</param>
/// <param name="Against">Id of the node.</param>
/// <param name="Instance">Edge, incarnation and seq of the batch.</param>
/// <param name="First">The digest that was claimed first or decided, in hex.</param>
/// <param name="Second">The other digest in hex.</param>
public sealed record EvidenceReport(string Kind, string Against, string Instance, string First, string Second);

/// <summary>An edge that does not block what it should, although events flow.</summary>
/// <param name="Edge">Id of the edge.</param>
/// <param name="Reason">Why, in the words of the edge.</param>
public sealed record EdgeTroubleReport(string Edge, string Reason);

/// <summary>A reason and its count.</summary>
/// <param name="Reason">A stable word.</param>
/// <param name="Count">The count.</param>
public sealed partial record ReasonReport(string Reason, long Count)
{
    /// <summary>
    /// Gets the reason in plain words. For example, <c>massif_path_faults_total{neighbour="relay1",reason="replayed"}</c> becomes
    /// <c>path faults (relay1, replayed)</c>.
    /// </summary>
    [JsonIgnore]
    public string InWords
    {
        get
        {
            if (CounterForm().Match(Reason) is not { Success: true } form) return Reason.Replace('_', ' ');
            var labels = LabelForm().Matches(form.Groups[2].Value).Select(label => label.Groups[1].Value);
            return $"{form.Groups[1].Value.Replace('_', ' ')} ({string.Join(", ", labels).Replace('_', ' ')})";
        }
    }

    [GeneratedRegex("^massif_(.+?)(?:_total)?\\{(.*)\\}$")]
    private static partial Regex CounterForm();

    [GeneratedRegex("\"([^\"]*)\"")]
    private static partial Regex LabelForm();
}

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
    private const int PeersMax = 1_024, StreamsMax = 65_536;

    // The serializer refuses null where it is not allowed, but not in lists.
    private static bool IsWhole(ReplicaReport report)
    {
        IEnumerable<object?>[] lists =
        [
            report.StreamTroubles, report.Warnings, report.Streams, report.Peers, report.Reasons, report.Evidence, report.Outputs,
            report.Members, report.EdgeTroubles,
        ];
        return report.Peers.Count <= PeersMax && report.Streams.Count <= StreamsMax && report.Members.Count <= PeersMax
            && Array.TrueForAll(lists, list => !list.Contains(null))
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
