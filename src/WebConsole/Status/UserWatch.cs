using Massif.Client;
using Massif.WebConsole.Access;

namespace Massif.WebConsole;

/// <summary>What a visitor may see of the state of the domain. Pages have no other way to it.</summary>
/// <remarks>
/// Who is limited to channels sees the state of all nodes, but no number of all events, nothing about outputs, and only some alarms.
/// </remarks>
internal sealed class UserWatch : IDisposable
{
    private static readonly Dictionary<string, IReadOnlyList<string>> NoAlarms = [];
    private readonly DomainWatch _watch;
    private readonly CurrentUser _user;
    private (DomainNow? Whole, IReadOnlyList<string>? Channels) _made;
    private DomainNow? _limited;

    /// <summary>Begins to watch for one page.</summary>
    public UserWatch(DomainWatch watch, CurrentUser user)
    {
        (_watch, _user) = (watch, user);
        watch.Changed += OnChanged;
    }

    /// <summary>
    /// Raised for every change, and every second while the last answer is old; not while nobody sees the page, but once when it comes into
    /// sight again.
    /// </summary>
    public event Action? Changed;

    /// <summary>Gets or sets whether the page is in sight: its tab is in front, and its window is not hidden.</summary>
    public bool IsInSight
    {
        get;
        set
        {
            field = value;
            OnChanged();
        }
    } = true;

    /// <summary>Gets what is known.</summary>
    public DomainNow Now
    {
        get
        {
            var whole = _watch.Now;
            if (_user.Channels is not { } channels) return whole;
            var made = (whole, channels);
            if (_limited is { } last && _made == made) return last;
            (_made, _limited) = (made, Limit(whole, channels));
            return _limited;
        }
    }

    /// <inheritdoc cref="DomainWatch.Faults"/>
    public int Faults => _watch.Faults;

    /// <inheritdoc cref="DomainWatch.UtcNow"/>
    public DateTimeOffset UtcNow => _watch.UtcNow;

    /// <inheritdoc />
    public void Dispose() => _watch.Changed -= OnChanged;

    private void OnChanged()
    {
        if (IsInSight) Changed?.Invoke();
    }

    private DomainNow Limit(DomainNow whole, IReadOnlyList<string> channels)
    {
        var news = whole.AlarmNews is { } all ? all with { Alarms = [], Unconfirmed = NoAlarms, Dropped = 0 } : null;
        var status = whole.Status is { } state ? Limit(state) : null;
        return whole with
        {
            IsLimited = true,
            Rates = [],
            OutputHistory = OutputHistory.Empty,
            Status = status,
            Replicas = [.. whole.Replicas.Select(Limit)],
            Alarms = whole.Alarms is null ? null : _watch.Alarms.In(channels),
            AlarmNews = news,
            Findings = whole.IsUnreached || status is null ? whole.Findings : DomainFindings.Of(status, news, whole.At!.Value),
        };
    }

    // While the replicas agree, the only trouble is that of an output.
    private static DomainStatus Limit(DomainStatus status) => status with
    {
        Error = status.Agreed ? null : status.Error,
        Losses = null,
        LossError = status.LossError is null ? null : "searches of some periods may fail or miss events",
        Outputs = [],
        Streams = [],
        Replicas = [.. status.Replicas.Select(Limit)],
    };

    // What grows with every event shows how many come.
    private static ReplicaStatus Limit(ReplicaStatus replica) => replica.Report is not { } report ? replica : replica with
    {
        Report = report with
        {
            EventsDelivered = 0,
            JournalBytes = 0,
            DiskFreeBytes = 0,
            Alarms = 0,
            Reasons = [],
            Outputs = [],
            Retention = null,
        },
    };
}
