using System.Globalization;
using System.Net;

namespace Massif.Mis.Edge.Inputs;

/// <summary>The senders that a listener has refused for one reason since its last log line. Thread-safe.</summary>
/// <param name="who">Whom it refuses, as the log says it.</param>
public sealed class RefusedSenders(string who = RefusedSenders.NotAllowed)
{
    /// <summary>The text for senders that the configuration does not allow.</summary>
    public const string NotAllowed = "senders that are not in its allowed_senders";

    /// <summary>Most addresses in one line, so that forged senders cannot fill the memory or the log.</summary>
    public const int AddressesMax = 8;

    /// <summary>Least time between two lines of one listener, in milliseconds: one minute.</summary>
    public const long PauseMilliseconds = 60_000;

    private readonly Lock _gate = new();
    private readonly Dictionary<IPAddress, long> _counts = [];
    private long _others;
    private string? _detail;
    private long? _toldAt;

    /// <summary>Gets whom it refuses.</summary>
    public string Who => who;

    /// <summary>Counts one connection or datagram that was refused.</summary>
    /// <param name="sender">Its sender.</param>
    /// <param name="detail">More about the reason; the log line has the newest one.</param>
    public void Add(IPAddress sender, string? detail = null)
    {
        lock (_gate)
        {
            _detail = detail ?? _detail;
            if (_counts.TryGetValue(sender, out var count)) _counts[sender] = count + 1;
            else if (_counts.Count < AddressesMax) _counts.Add(sender, 1);
            else _others++;
        }
    }

    /// <summary>
    /// Returns the addresses and how often each was refused. Null if there is none, or the last line was less than the pause ago.
    /// </summary>
    /// <param name="now">Milliseconds of a monotonic clock.</param>
    public string? Take(long now)
    {
        lock (_gate)
        {
            if (_counts.Count == 0 || now - _toldAt < PauseMilliseconds) return null;
            var parts = _counts.Select(entry => string.Create(CultureInfo.InvariantCulture, $"{entry.Key} ({entry.Value})")).ToList();
            if (_others > 0) parts.Add(string.Create(CultureInfo.InvariantCulture, $"other addresses ({_others})"));
            var line = string.Join(", ", parts) + (_detail is null ? "" : $"; last error: {_detail}");
            _counts.Clear();
            (_others, _detail, _toldAt) = (0, null, now);
            return line;
        }
    }
}
