using System.Buffers;
using System.Globalization;
using System.Text;
using System.Text.Json;
using Massif.Events;
using Massif.Get.Parsers;
using Massif.Get.Records;

namespace Massif.Mis.Edge.Inputs.Idmef;

/// <summary>The source or target of an alert.</summary>
internal readonly record struct IdmefEndpoint(string? Address, string? Host, string? Port, string? User, bool IsSpoofed = false);

/// <summary>An alert or heartbeat of either IDMEF version.</summary>
/// <param name="Original">The message as XML or JSON.</param>
/// <param name="Kind">alert, withdrawn or heartbeat.</param>
internal sealed record IdmefMessage(string Original, string Kind)
{
    private const int PairsMax = 64;
    private const int ValueMax = 255;

    private static readonly byte[] App = "idmef"u8.ToArray();

    public string? Id { get; init; }

    public string? Classification { get; init; }

    public string? Description { get; init; }

    public string? Severity { get; init; }

    public string? Completion { get; init; }

    public DateTimeOffset? Time { get; init; }

    public string? Analyzer { get; init; }

    public string? AnalyzerHost { get; init; }

    public IReadOnlyList<IdmefEndpoint> Sources { get; init; } = [];

    public IReadOnlyList<IdmefEndpoint> Targets { get; init; } = [];

    /// <summary>Parses a timestamp; null if it is missing or invalid.</summary>
    public static DateTimeOffset? ParseTime(string? text) =>
        DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time) ? time : null;

    /// <summary>Returns a record per source and target. It stores the original, and the parser <c>idmef</c> reads a flat summary.</summary>
    public IEnumerable<SentRecord> ToRecords()
    {
        var original = Encoding.UTF8.GetBytes(string.Join(' ', Original.Split(['\r', '\n'], StringSplitOptions.TrimEntries)));
        var (word, code) = Severity?.ToUpperInvariant() switch
        {
            "HIGH" => ("high", 3),
            "MEDIUM" => ("medium", 4),
            "LOW" => ("low", 5),
            "INFO" => ("info", 6),
            _ => (default(string), default(int?)),
        };
        var facts = new MessageFacts
        {
            App = App,
            Host = Encoding.UTF8.GetBytes(Cut(AnalyzerHost ?? "")),
            Severity = code,
            Time = Time is { Year: > 1970 and < 2262 } time ? (time - DateTimeOffset.UnixEpoch).Ticks * 100 : null,
        };
        var pairs = Sources.DefaultIfEmpty().SelectMany(_ => Targets.DefaultIfEmpty(), (source, target) => (source, target));
        return pairs.Take(PairsMax).Select(one => new SentRecord(original, facts with { Text = Summarize(one.source, one.target, word) }));
    }

    private static string Cut(string text) =>
        text.Length <= ValueMax ? text : text[..(char.IsLowSurrogate(text[ValueMax]) ? ValueMax - 1 : ValueMax)];

    private ReadOnlyMemory<byte> Summarize(IdmefEndpoint source, IdmefEndpoint target, string? severity)
    {
        var bytes = new ArrayBufferWriter<byte>();
        using var json = new Utf8JsonWriter(bytes);
        json.WriteStartObject();
        Add("kind", Kind);
        Add("classification", Classification);
        // A response to a forged source would hit a bystander.
        AddEndpoint("source", source.IsSpoofed ? source with { Address = null, Host = null } : source);
        if (source.IsSpoofed) Add("spoofed_source", source.Address ?? source.Host);
        AddEndpoint("target", target);
        Add("user", source.User ?? target.User);
        Add("severity", severity);
        Add("completion", Completion);
        Add("id", Id);
        Add("analyzer", Analyzer);
        Add("description", Description);
        var omitted = (Math.Max(1L, Sources.Count) * Math.Max(1, Targets.Count)) - PairsMax;
        if (omitted > 0) json.WriteNumber("omitted_pairs", omitted);
        json.WriteEndObject();
        json.Flush();
        return bytes.WrittenSpan.ToArray();

        void Add(string name, string? value)
        {
            if (value is not null) json.WriteString(name, Cut(value));
        }

        void AddEndpoint(string name, IdmefEndpoint endpoint)
        {
            if (endpoint.Address is { } address && IpAddress.TryParse(address, out _)) Add($"{name}_ip", address);
            if (ushort.TryParse(endpoint.Port, NumberStyles.None, CultureInfo.InvariantCulture, out _)) Add($"{name}_port", endpoint.Port);
            Add($"{name}_host", endpoint.Host);
            Add($"{name}_user", endpoint.User);
        }
    }
}
