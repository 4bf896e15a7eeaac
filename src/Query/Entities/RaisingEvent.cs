using System.Collections.Immutable;
using Massif.Events;

namespace Massif.Query;

/// <summary>How the action in an event ended. The numbers are part of the replicated state.</summary>
public enum EventResult : byte
{
    /// <summary>It is unknown, or a success that gives no access.</summary>
    Other,

    /// <summary>It failed.</summary>
    Failed,

    /// <summary>It is a successful login.</summary>
    LoggedIn,
}

/// <summary>What the event that raised an alarm adds to the key.</summary>
/// <param name="Related">Its other addresses, hosts and accounts.</param>
/// <param name="Result">How it ended.</param>
public sealed record RaisingEvent(ImmutableArray<AlarmKeyField> Related, EventResult Result)
{
    private static readonly EventField[] Entities =
        [EventField.SourceAddress, EventField.UserName, EventField.DestinationUser, EventField.DestinationAddress, EventField.Host];

    /// <summary>Gets the value for an alarm that no event of the current batch raised.</summary>
    public static RaisingEvent Unknown { get; } = new([], EventResult.Other);

    internal static RaisingEvent Of(in EventView view)
    {
        var related = new List<AlarmKeyField>();
        foreach (var field in Entities)
            if (Read(view, field) is { } found) related.Add(found);
        var isLogin = view is { Outcome: EventOutcome.Success, Category: EventCategory.Authentication };
        // The alerts of probes have no outcome. These two name an account that was only tried.
        var hasFailed = view.Outcome == EventOutcome.Failure
            || view.Action.SequenceEqual("slow_guessing"u8) || view.Action.SequenceEqual("ssh_key_guessing"u8);
        return new([.. related], isLogin ? EventResult.LoggedIn : hasFailed ? EventResult.Failed : default);
    }

    internal static AlarmKeyField? Read(in EventView view, EventField field)
    {
        Span<byte> value = stackalloc byte[KeyReader.ValueBytesMax];
        return KeyReader.TryReadValue(view, field, value, out var length)
            ? new(FieldNames.NameOf(field), EventText.Decode(value[..length]))
            : null;
    }
}
