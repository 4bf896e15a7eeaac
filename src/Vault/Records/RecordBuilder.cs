using System.Buffers;
using System.Security.Cryptography;
using System.Text;
using Massif.Contracts;
using Massif.Events;

namespace Massif.Vault;

/// <summary>What the total order fixes about a record.</summary>
/// <param name="Domain">The name of the domain.</param>
/// <param name="Id">The ID of the record.</param>
/// <param name="Requested">The agreed time of the request.</param>
/// <param name="Salt">A secret that the cores forget when the record is sealed.</param>
/// <param name="Revisions">The JSON of each revision of the alarms.</param>
/// <param name="Alarms">The number of alarms.</param>
/// <param name="Unlisted">See <see cref="EvidenceManifest.Unlisted"/>.</param>
/// <param name="AlarmsOnly">See <see cref="EvidenceManifest.AlarmsOnly"/>.</param>
public sealed record RecordPlan(
    string Domain, string Id, DateTimeOffset Requested, byte[] Salt, IReadOnlyList<byte[]> Revisions, int Alarms, long Unlisted = 0,
    string? AlarmsOnly = null);

/// <summary>Collects the files of a record. They are uncompressed JSON lines, so their bytes depend on no library.</summary>
/// <remarks>Cores build equal records if they make the same calls in the same order.</remarks>
public sealed class RecordBuilder(RecordPlan plan)
{
    /// <summary>The names of the files.</summary>
    public const string AlarmsFile = "alarms.jsonl", EventsFile = "events.jsonl", MissingFile = "missing.jsonl";

    /// <summary>The maximum size of the alarms in a record.</summary>
    public const int MaxAlarmBytes = 4 * 1024 * 1024;

    private const int MaxMissingBytes = 1024 * 1024, Slack = 4096;

    private readonly List<(long Time, byte[] Json)> _events = [];
    private readonly List<byte[]> _missing = [];
    private int _room = EvidenceLimits.MaxRecordBytes - MaxMissingBytes - Slack - plan.Revisions.Sum(line => line.Length + 1);
    private int _missingEvents, _missingBytes;

    /// <summary>Gets whether an event did not fit. No further one is accepted then.</summary>
    public bool IsFull => _room < 0;

    /// <summary>Adds the JSON object of an event. Returns false if the record is full.</summary>
    public bool TryAdd(long time, ReadOnlySpan<byte> json)
    {
        if (IsFull || (_room -= json.Length + 1) < 0) return false;
        _events.Add((time, json.ToArray()));
        return true;
    }

    /// <summary>Notes an ID or a range that the record lacks. After 1 MiB of such notes, they are only counted.</summary>
    public void AddMissing(string events, int count)
    {
        _missingEvents += count;
        if (_missingBytes >= MaxMissingBytes) return;
        var reason = plan.AlarmsOnly ?? (IsFull ? "record_full" : "not_found");
        _missing.Add(Encoding.UTF8.GetBytes(ApiJson.Write(new MissingLine(events, reason))));
        _missingBytes += _missing[^1].Length + 1;
    }

    /// <summary>Returns the record, with its events sorted by time.</summary>
    public PlainRecord Build()
    {
        var events = _events.OrderBy(one => one.Time).ToList();
        RecordFile[] files =
            [FileOf(AlarmsFile, plan.Revisions), FileOf(EventsFile, events.Select(one => one.Json)), FileOf(MissingFile, _missing)];
        var (first, last) = events.Count == 0 ? (null, null) : (Rfc3339.ToString(events[0].Time), Rfc3339.ToString(events[^1].Time));
        var manifest = new EvidenceManifest(
            plan.Alarms, plan.AlarmsOnly, plan.Domain, events.Count, [.. files.Select(file => file.Describe())], first,
            EvidenceManifest.CurrentFormat, plan.Id, last, _missingEvents,
            Rfc3339.ToString((plan.Requested - DateTimeOffset.UnixEpoch).Ticks * 100), plan.Unlisted);
        return new(manifest, files);
    }

    // The hash of a file is public, so its first line gets a salt. One file's salt reveals neither the others nor the key.
    private RecordFile FileOf(string name, IEnumerable<byte[]> lines)
    {
        var salt = Convert.ToHexStringLower(HMACSHA256.HashData(plan.Salt, Encoding.ASCII.GetBytes(name)), 0, 16);
        var file = new ArrayBufferWriter<byte>();
        foreach (var line in lines)
        {
            var end = file.WrittenCount == 0 ? Encoding.ASCII.GetBytes($",\"evidence.salt\":\"{salt}\"}}\n") : "}\n"u8;
            file.Write(line.AsSpan(..^1));
            file.Write(end);
        }

        return new(name, file.WrittenMemory);
    }

    private sealed record MissingLine(string Events, string Reason);
}
