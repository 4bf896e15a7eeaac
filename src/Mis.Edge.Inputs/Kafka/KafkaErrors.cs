using System.Collections.Concurrent;
using Confluent.Kafka;
using Massif.Events;
using Microsoft.Extensions.Logging;

namespace Massif.Mis.Edge.Inputs.Kafka;

/// <summary>Counts and logs the errors of a Kafka input. The library retries by itself after most of them. Thread-safe.</summary>
internal sealed partial class KafkaErrors(string name, InputContext context)
{
    private const int TextLengthMax = 400;

    private static readonly TimeSpan LogInterval = TimeSpan.FromMinutes(1);

    private static readonly Dictionary<string, string> Advice = new()
    {
        ["connection"] = "Check servers, tls and ca_file",
        ["authentication"] = "Check user, password_file and sasl",
        ["authorization"] = "The user needs the Read permission on the topics and on the group",
        ["unknown_topic"] = "Create the topic or correct its name",
        ["commit"] = "Messages since the last commit may be read twice",
        ["other"] = "The input keeps trying",
    };

    private readonly ConcurrentDictionary<string, long> _counts = new(Advice.Keys.ToDictionary(reason => reason, _ => 0L));
    private readonly ConcurrentDictionary<string, long> _loggedAt = [];

    public IEnumerable<InputCounter> Counters =>
        Advice.Keys.Select(reason => new InputCounter("massif_listener_consumer_errors_total", _counts[reason], reason));

    /// <summary>Returns a text of the library or a broker as one printable line.</summary>
    public static string Printable(string text) => EventText.Printable(text.Length > TextLengthMax ? text[..TextLengthMax] : text);

    /// <summary>Reports an error of the connection or of a fetch.</summary>
    public void Add(Error error)
    {
        if (error.Code == ErrorCode.Local_AllBrokersDown) return; // It follows errors that name the cause.
        var reason = error.Code switch
        {
            ErrorCode.Local_Transport or ErrorCode.Local_Resolve or ErrorCode.Local_Ssl or ErrorCode.Local_TimedOut => "connection",
            ErrorCode.Local_Authentication or ErrorCode.SaslAuthenticationFailed => "authentication",
            ErrorCode.TopicAuthorizationFailed or ErrorCode.GroupAuthorizationFailed => "authorization",
            ErrorCode.UnknownTopicOrPart or ErrorCode.Local_UnknownTopic or ErrorCode.Local_UnknownPartition => "unknown_topic",
            _ => "other",
        };
        Add(reason, error);
    }

    /// <summary>Reports a failed commit.</summary>
    public void Add(CommittedOffsets result)
    {
        var error = result.Offsets.Select(offset => offset.Error).Prepend(result.Error).FirstOrDefault(one => one.IsError);
        if (error is not null && error.Code != ErrorCode.Local_NoOffset) Add("commit", error);
    }

    /// <summary>Reports a gap if the library had to reset an offset. It says so only in its log.</summary>
    public void Add(LogMessage entry)
    {
        if (entry.Facility != "OFFSET" || !entry.Message.Contains("out of range", StringComparison.OrdinalIgnoreCase)) return;
        context.Gaps.Add(new($"an unknown number of messages may be lost, because Kafka no longer has them: {Printable(entry.Message)}"));
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "Kafka input {Input}: {Error}. {Advice}")]
    private static partial void LogError(ILogger logger, string input, string error, string advice);

    private void Add(string reason, Error error)
    {
        if (!_loggedAt.TryGetValue(reason, out var last) || context.Time.GetElapsedTime(last) >= LogInterval)
        {
            _loggedAt[reason] = context.Time.GetTimestamp();
            LogError(context.Logger, name, Printable(error.Reason), Advice[reason]);
        }

        _counts.AddOrUpdate(reason, 1, static (_, count) => count + 1);
    }
}
