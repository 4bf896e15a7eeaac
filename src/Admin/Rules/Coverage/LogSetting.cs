namespace Massif.Admin;

/// <summary>A source that can be connected, or a setting that makes a source log further kinds of events.</summary>
/// <param name="Name">Its name for users.</param>
/// <param name="Step">How to enable it.</param>
/// <param name="Kinds">The kinds of events that it adds.</param>
/// <param name="IsSource">Whether it stands for whole logs, of which <paramref name="Kinds"/> are only examples.</param>
internal sealed record LogSetting(string Name, string Step, IReadOnlyList<EventKind> Kinds, bool IsSource = false)
{
    /// <summary>Returns whether an event of this kind shows that it is enabled.</summary>
    public bool IsShownBy(EventKind seen) => !seen.LacksCommandLine && Kinds.Any(kind => kind.Source() == seen.Source()
        && (IsSource || kind.Dataset == EventKind.SharedDataset
            || (kind.Code == seen.Code && (kind.Code != "" || kind.Action == seen.Action))));
}
