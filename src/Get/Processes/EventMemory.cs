using Massif.Events;

namespace Massif.Get.Processes;

/// <summary>Completes events with what earlier ones have shown. They must come in their order, on one thread.</summary>
/// <param name="parts">Divides its limits, so that several can share the memory of one.</param>
public sealed class EventMemory(int parts = 1)
{
    /// <summary>The most memory in bytes.</summary>
    public const long MemoryBytes = ParentPrograms.MemoryBytes + RepeatedLogins.MemoryBytes;

    private readonly ParentPrograms _parents = new(parts);
    private readonly RepeatedLogins _logins = new(parts);
    private EncodedEvent _login = new();

    /// <summary>Returns whether an event needs <see cref="Complete"/>. For any other, <see cref="Observe"/> is enough.</summary>
    public static bool Completes(EventDraft draft) => ParentPrograms.Completes(draft.Dataset)
        || (RepeatedLogins.IsAttempt(draft.Action, draft.Outcome, draft.Flags) && RepeatedLogins.IsSecondary(draft.Dataset));

    /// <inheritdoc cref="Completes(EventDraft)"/>
    public static bool Completes(EncodedEvent one) =>
        ParentPrograms.Completes(one.Dataset) || (RepeatedLogins.IsSecondary(one.Dataset) && IsAttempt(one, one.View));

    /// <summary>Completes an event, and remembers what later ones may need.</summary>
    /// <param name="draft">The event.</param>
    /// <param name="peer">The address of the sender; null for none.</param>
    public void Complete(EventDraft draft, IpAddress? peer)
    {
        _parents.Complete(draft, peer);
        if (!RepeatedLogins.IsAttempt(draft.Action, draft.Outcome, draft.Flags)) return;
        _login.Set(draft);
        if (!RepeatedLogins.IsSecondary(draft.Dataset)) _logins.Add(_login.View);
        else if (_logins.Has(_login.View)) draft.Flags |= EventFlags.SameAttempt;
    }

    /// <summary>Remembers what later events may need of one that was parsed elsewhere.</summary>
    public void Observe(EncodedEvent one, in EventView view)
    {
        if (IsAttempt(one, view) && !RepeatedLogins.IsSecondary(one.Dataset)) _logins.Add(view);
    }

    /// <summary>Forgets all events.</summary>
    public void Clear()
    {
        _parents.Clear();
        _logins.Clear();
        _login = new();
    }

    private static bool IsAttempt(EncodedEvent one, in EventView view) => RepeatedLogins.IsAttempt(one.Action, view.Outcome, view.Flags);
}
