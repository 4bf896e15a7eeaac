using System.Text.Json;
using System.Text.Json.Serialization;
using Massif.Events;

namespace Massif.Cli;

/// <summary>One output in the result.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Written">Records in its file.</param>
/// <param name="Duplicates">Records that stand in the file again or out of order.</param>
/// <param name="Missing">What the cores have and the file does not.</param>
internal sealed record OutputResult(string Name, long Written, long Duplicates, long Missing)
{
    /// <summary>Gets the path of the file.</summary>
    [JsonIgnore]
    public string Path { get; init; } = "";

    /// <summary>Gets the number of records that the cores do not have.</summary>
    [JsonIgnore]
    public long Invented { get; init; }

    /// <summary>Gets the broken promises, in words.</summary>
    [JsonIgnore]
    public IEnumerable<string> Broken
    {
        get
        {
            if (Missing > 0) yield return $"{Path} lacks {Missing} {Name} that the cores have";
            if (Duplicates > 0) yield return $"{Path} has {Duplicates} {Name} again or out of order";
            if (Invented > 0) yield return $"{Path} has {Invented} {Name} that the cores do not have";
        }
    }
}

/// <summary>Reads the files that the gateway writes, and compares them with what the cores have.</summary>
/// <param name="events">The file with all events.</param>
/// <param name="alarms">The file with all alarms.</param>
internal sealed class OutputAudit(string events, string alarms)
{
    private const string AlarmPrefix = "alarm/"; // Of the ids of records.

    private readonly RecordFile _events = new(events);
    private readonly RecordFile _alarms = new(alarms);
    private readonly SeenEvents _seen = new();
    private readonly HashSet<string> _raised = new(StringComparer.Ordinal);
    private long _repeatedAlarms;

    /// <summary>Reads what is new in the files.</summary>
    /// <exception cref="DemoFailedException">A line is no record.</exception>
    public void ReadOn()
    {
        _events.ReadOn(id => _seen.Add(EventId.TryParse(id, out var known) ? known : throw new DemoFailedException($"No event: {id}")));
        _alarms.ReadOn(id => _repeatedAlarms += _raised.Add(id) ? 0 : 1);
    }

    /// <summary>Compares the files with what the cores have.</summary>
    /// <param name="delivered">The events that a core delivered.</param>
    /// <param name="agreed">The ids of the alarms that f + 1 cores have.</param>
    public IReadOnlyList<OutputResult> Compare(SeenEvents delivered, IEnumerable<string> agreed)
    {
        var expected = agreed.Select(id => AlarmPrefix + id).ToHashSet(StringComparer.Ordinal);
        return
        [
            new("events", _events.Records, _seen.Repeated, _seen.Lacks(delivered))
            {
                Path = events, Invented = _seen.Invents(delivered),
            },
            new("alarms", _alarms.Records, _repeatedAlarms, expected.Count(id => !_raised.Contains(id)))
            {
                Path = alarms, Invented = _raised.Count(id => !expected.Contains(id)),
            },
        ];
    }

    /// <summary>A file with one JSON object a line, which may grow.</summary>
    private sealed class RecordFile(string path)
    {
        private long _position;

        public long Records { get; private set; }

        /// <summary>Reads the complete lines that are new.</summary>
        public void ReadOn(Action<string> take)
        {
            if (!File.Exists(path)) return; // The gateway makes it with the first record.
            using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete, bufferSize: 0);
            file.Position = _position;
            var buffer = new byte[1024 * 1024];
            for (var filled = 0; ;)
            {
                var read = file.Read(buffer, filled, buffer.Length - filled);
                filled += read;
                var used = 0;
                for (int end; (end = buffer.AsSpan(used, filled - used).IndexOf((byte)'\n')) >= 0; used += end + 1)
                {
                    take(IdIn(buffer.AsSpan(used, end)));
                    Records++;
                }

                _position += used;
                if (read == 0) return;
                buffer.AsSpan(used, filled - used).CopyTo(buffer);
                filled -= used;
                if (filled == buffer.Length) Array.Resize(ref buffer, 2 * buffer.Length);
            }
        }

        private string IdIn(ReadOnlySpan<byte> line)
        {
            try
            {
                var json = new Utf8JsonReader(line);
                json.Read();
                while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
                {
                    var isId = json.ValueTextEquals("event.id");
                    json.Read();
                    if (isId) return json.GetString() ?? "";
                    json.Skip();
                }
            }
            catch (Exception wrong) when (wrong is JsonException or InvalidOperationException)
            {
                throw new DemoFailedException($"{path} has a line that is not a JSON object: {wrong.Message}");
            }

            throw new DemoFailedException($"{path} has a line without event.id");
        }
    }
}
