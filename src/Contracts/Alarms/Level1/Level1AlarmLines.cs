using System.Text.RegularExpressions;

namespace Massif.Contracts;

/// <summary>Recovers the state changes of alarms from level-1 history entries, which have only sentences.</summary>
internal static partial class Level1AlarmLines
{
    /// <summary>Returns the change in a line; null if the line does not change the state of an alarm.</summary>
    public static Change? Read(string line) => Pattern().Match(line) is { Success: true, Groups: var found }
        ? Change.Of($"alarm.{found["verb"]}", ("alarm", found["id"].Value), ("until", found["until"].Success ? found["until"].Value : null))
        : null;

    // A comment follows after a colon.
    [GeneratedRegex(
        "^alarm (?<id>[0-9a-f]{32}) " +
        "((?<verb>closed)( until (?<until>[^:]+:[0-9]+Z) whatever comes)?(:|$)|(?<verb>acknowledged|reopened|snoozed))")]
    private static partial Regex Pattern();
}
