using System.Text.Json;
using Massif.Cep;
using Massif.Contracts;
using Massif.Storage;
using Microsoft.Extensions.Logging;

namespace Massif.Outputs.Notifications.PagerDuty;

/// <summary>Records which alerts belong to which incidents, and which of them must be acknowledged or resolved.</summary>
internal sealed partial class PageBook(DestinationContext context)
{
    /// <summary>The most alerts that are followed. Teams that resolve only in PagerDuty would otherwise fill the file.</summary>
    public const int PagesMax = 5_000;

    private const string RetryPrefix = "page/"; // Of the ID of a rejected record. The key of its alert follows.
    private const int IncidentsMax = 50; // Of one summary. A larger one is resolved by hand.
    private const int AlarmsMax = 10; // Of one alert. Acknowledging an incident acknowledges all of them.
    private const int AppliedMax = 8_192; // One block.

    private readonly string _path = Path.Combine(context.Directory, $"{context.Output}.pages.json");
    private PageState _state = new([], []);
    private bool _isChanged;

    public IEnumerable<Page> Waiting => _state.Pages.Where(page => page.Due != PageStep.None);

    /// <summary>Returns whether a record is one of <see cref="MoveForgotten"/> that an operator has resent.</summary>
    public static bool IsRetry(OutputRecord record) => record.Id.ToString().StartsWith(RetryPrefix, StringComparison.Ordinal);

    public void Load()
    {
        if (_isChanged) return; // It is opened again after a failure to save.
        if (Read() is { } state)
        {
            _state = state;
            return;
        }

        if (context.HasRecords || File.Exists(_path))
            Forget("", $"{_path} was missing or corrupt; resolve earlier alerts in PagerDuty by hand");
        _isChanged = true; // Even if empty, so that a missing file means a loss.
        TrySave();
    }

    /// <summary>Hands over the alerts that are no longer followed, as records that resolve them.</summary>
    public void MoveForgotten(Action<IReadOnlyList<OutputRecord>, IReadOnlyList<RefusedRecord>> store)
    {
        if (_state.Forgotten is not [_, ..] forgotten) return;
        var now = (context.Time.GetUtcNow() - DateTimeOffset.UnixEpoch).Ticks * 100;
        store(
            [.. forgotten.Select(one => new OutputRecord(new(RetryPrefix + one.Key), now, default))],
            [.. forgotten.Select((one, index) => new RefusedRecord(index, one.Reason))]);
        forgotten.Clear();
        _isChanged = true;
        TrySave(); // At worst, a restart lists them twice.
    }

    /// <exception cref="DestinationException">The file cannot be written.</exception>
    public void Save()
    {
        if (!_isChanged) return;
        _state.Applied.RemoveRange(0, Math.Max(0, _state.Applied.Count - AppliedMax));
        try
        {
            Directory.CreateDirectory(context.Directory);
            AtomicFile.Write(_path, JsonSerializer.SerializeToUtf8Bytes(_state, PageJsonContext.Default.PageState), isPrivate: true);
            _isChanged = false;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw new DestinationException($"{_path} cannot be used: {failure.Message}", failure);
        }
    }

    /// <summary>Saves if possible: a full disk must not stop an alert. The next block reports the failure.</summary>
    public void TrySave()
    {
        try
        {
            Save();
        }
        catch (DestinationException failure)
        {
            LogProblem(context.Logger, context.Output, $"a restart would leave the latest alerts open in PagerDuty: {failure.Message}");
        }
    }

    /// <summary>Records the alert for a message. An acknowledgment that arrived since an earlier attempt is kept.</summary>
    public void Open(string key, Notification message)
    {
        var open = message.Incidents.Select(incident => incident.Id).Except(message.Ended).ToHashSet();
        var isFollowed = open.Count <= IncidentsMax && message.Missing == MissingAlarms.None;
        var alarms = message.Kind == NotificationKind.Incident ? message.Incidents[0].Alarms : [];
        var worst = alarms.Where(alarm => alarm.Severity == message.Severity).TakeLast(AlarmsMax).Select(alarm => alarm.Id);
        var isAcknowledged = _state.Pages.Exists(page => page.Key == key && page.Due == PageStep.Acknowledge);
        _state.Pages.RemoveAll(page => page.Key == key);
        if (isFollowed) _state.Pages.Add(new(key, open, [.. worst]) { Due = isAcknowledged ? PageStep.Acknowledge : PageStep.None });
        _isChanged = true;
        if (_state.Pages.Count <= PagesMax) return;
        var oldest = _state.Pages[0].Key;
        Forget(oldest, $"{PagesMax} later alerts are open; resolve {oldest} in PagerDuty by hand, or with massif output retry");
        _state.Pages.RemoveAt(0);
    }

    /// <summary>Takes an incident out of its alerts. Those that have no other one must be resolved.</summary>
    public void End(string incident, string? except = null)
    {
        foreach (var page in _state.Pages)
        {
            if (page.Key == except || !page.Incidents.Remove(incident)) continue;
            if (page.Incidents.Count == 0) page.Due = PageStep.Resolve;
            _isChanged = true;
        }
    }

    /// <summary>Follows a record that closes, merges, acknowledges or retries. Others are ignored.</summary>
    public void Follow(OutputRecord record)
    {
        if (IsRetry(record)) Resolve(record.Id.ToString()[RetryPrefix.Length..]);
        if (record.Bytes.IsEmpty) return;
        if (NotificationOptions.ChangeIn(record) is { } change)
        {
            if (change.Kind == IncidentChangeKind.Closed && TryApply(record)) End($"{change.Incident}");
            if (change.Kind == IncidentChangeKind.Merged && TryApply(record)) Merge($"{change.Other}", $"{change.Incident}");
        }
        else if (NotificationOptions.DecisionIn(record.Bytes.Span) is { } decision)
        {
            var alarms = AlarmStateChange.AcknowledgedIn(decision).ToHashSet();
            if (alarms.Count == 0 || !TryApply(record)) return;
            foreach (var page in _state.Pages.Where(page => page.Due == PageStep.None && page.Alarms.Exists(alarms.Contains)))
                page.Due = PageStep.Acknowledge;
        }
    }

    /// <summary>Records that PagerDuty accepted the step that was due.</summary>
    public void OnSent(Page page)
    {
        if (page.Due == PageStep.Resolve) _state.Pages.Remove(page);
        page.Due = PageStep.None;
        _isChanged = true;
    }

    /// <summary>Returns null if the file is missing or corrupt.</summary>
    private PageState? Read()
    {
        try
        {
            return File.Exists(_path) ? JsonSerializer.Deserialize(File.ReadAllBytes(_path), PageJsonContext.Default.PageState) : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private void Forget(string key, string reason)
    {
        LogProblem(context.Logger, context.Output, reason);
        _state.Forgotten.Add(new(key, reason));
    }

    private void Resolve(string key)
    {
        if (key.Length == 0 || _state.Pages.Exists(page => page.Key == key)) return;
        _state.Pages.Add(new(key, [], []) { Due = PageStep.Resolve });
        _isChanged = true;
    }

    /// <summary>Keeps the alerts of an absorbed incident open until the survivor ends, because nobody may have seen them yet.</summary>
    private void Merge(string absorbed, string survivor)
    {
        foreach (var page in _state.Pages)
            if (page.Incidents.Remove(absorbed)) page.Incidents.Add(survivor);
    }

    private bool TryApply(OutputRecord record)
    {
        var id = record.Id.ToString();
        if (_state.Applied.Contains(id)) return false;
        _state.Applied.Add(id);
        _isChanged = true;
        return true;
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "output {Output}: {Reason}")]
    private static partial void LogProblem(ILogger logger, string output, string reason);
}
