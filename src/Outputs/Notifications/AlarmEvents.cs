using Massif.Cep;

namespace Massif.Outputs.Notifications;

/// <summary>The IDs of the events that a notification or a ticket remembers for an alarm, so that an erasure finds it.</summary>
/// <remarks>The first ones and the one that raised it have supplied its values. The cores name any longer alarm that they change.</remarks>
internal static class AlarmEvents
{
    /// <summary>The most IDs of one alarm. A shorter list has all that its revisions list.</summary>
    public const int Max = 32;

    /// <summary>Returns the IDs with those of another revision.</summary>
    public static IReadOnlyList<string> Add(IReadOnlyList<string>? known, Alarm revision)
    {
        if (known?.Count >= Max) return known;
        var listed = revision.Events.TakeLast(1).Concat(revision.Events).Select(id => id.ToString());
        return [.. (known ?? []).Union(listed).Take(Max)];
    }
}
