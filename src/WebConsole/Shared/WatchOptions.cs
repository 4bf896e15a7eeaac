namespace Massif.WebConsole;

/// <summary>How the console watches the domain.</summary>
/// <param name="Faults">f: how many replicas may be faulty.</param>
/// <param name="PollPause">The pause between two questions for the state.</param>
/// <param name="StaleAfter">The age from which the last answer is shown as old.</param>
internal sealed record WatchOptions(int Faults, TimeSpan PollPause, TimeSpan StaleAfter)
{
    /// <summary>Gets how many replicas must say the same: f + 1.</summary>
    public int OneCorrect => Faults + 1;
}
