using Massif.Get.Audit;
using Massif.Reb.Protocol;

namespace Massif.Mis.Edge.Inputs;

/// <summary>The audit records that wait for the rest of their events, and the inputs' questions that wait for those records.</summary>
/// <remarks>An answer says that everything before the question is on the disk, which a held record is not.</remarks>
/// <typeparam name="T">What the host must know to pass a message on.</typeparam>
/// <param name="parts">Divides its limits, so that several can share the memory of one.</param>
public sealed class AuditIntake<T>(int parts = 1)
{
    private readonly List<Waiting> _questions = [];

    /// <summary>Gets the records.</summary>
    public AuditJoiner<T> Records { get; } = new(parts);

    /// <summary>Gets whether nothing waits.</summary>
    public bool IsEmpty => Records.NextRelease is null && _questions.Count == 0;

    /// <summary>Gets when <see cref="EndAwaited"/> or the records have something to release.</summary>
    public Instant? NextDeadline
    {
        get
        {
            Instant? next = Records.NextRelease is { } release ? new(release) : null;
            foreach (var question in _questions) next = Instant.Earlier(next, question.Until);
            return next;
        }
    }

    /// <summary>Keeps a question of an input if it is behind a held record, or behind a question that is.</summary>
    public bool TryDefer(in EdgeInput question, int input, Instant now)
    {
        if (IsEmpty || (!Records.Holds(input, Records.Taken) && !_questions.Exists(earlier => earlier.Input == input))) return false;
        var until = question.CanWait ? (Instant?)null : now.PlusMilliseconds(AuditJoiner.AcknowledgmentMilliseconds);
        _questions.Add(new(question, input, Records.Taken, until));
        return true;
    }

    /// <summary>Releases the records whose senders have waited long enough.</summary>
    public void EndAwaited(Instant now)
    {
        foreach (var question in _questions)
            if (question.Until <= now) Records.ReleaseParts(question.Input, question.Taken);
    }

    /// <summary>Returns a question that no longer waits. Pass on the released records first.</summary>
    public bool TryTakeQuestion(out EdgeInput question)
    {
        var at = _questions.Count == 0 ? -1 : _questions.FindIndex(one => !Records.Holds(one.Input, one.Taken));
        question = at < 0 ? default : _questions[at].Question;
        if (at >= 0) _questions.RemoveAt(at);
        return at >= 0;
    }

    private readonly record struct Waiting(EdgeInput Question, int Input, long Taken, Instant? Until);
}
