using Massif.Events;
using Massif.Get.Parsers;

namespace Massif.Mis.Edge.Inputs;

/// <summary>A place where an input may have missed messages. How many is not known.</summary>
/// <param name="Text">What may be lost, and why.</param>
/// <param name="Place">The file or container in the text, as the label that its events have; null if the text names none.</param>
public sealed record InputGap(string Text, MessageLabel? Place = null)
{
    /// <summary>Gets the action of its event. A collector has others, for a delay and for its end.</summary>
    public EventWord Action { get; init; } = EventActions.Loss;

    /// <summary>Returns the gap in a file.</summary>
    public static InputGap OfFile(string path, string reason) => Of("file", path, reason);

    /// <summary>Returns the gap in the log of a container.</summary>
    public static InputGap OfContainer(string name, string reason) => Of("container", name, reason);

    private static InputGap Of(string label, string name, string reason)
    {
        name = EventText.Printable(name); // Other users choose it.
        return new($"an unknown number of lines of the {label} {name} may be lost: {reason}", MessageLabel.Of(label, name));
    }
}

/// <summary>The gaps of one input that wait to become events. Any thread may call it.</summary>
public sealed class InputGaps
{
    /// <summary>Most gaps that wait. More are only counted, because thousands of files can go at once.</summary>
    public const int WaitingMax = 64;

    private readonly Lock _gate = new();
    private readonly Queue<InputGap> _waiting = [];
    private long _more;

    /// <summary>Gets whether none waits.</summary>
    public bool IsEmpty
    {
        get
        {
            lock (_gate) return _waiting.Count == 0 && _more == 0;
        }
    }

    /// <summary>Adds a gap.</summary>
    public void Add(InputGap gap)
    {
        lock (_gate)
        {
            if (_waiting.Count < WaitingMax) _waiting.Enqueue(gap);
            else _more++;
        }
    }

    /// <summary>Passes the gaps on, until the function returns false. That gap and those after it go on waiting.</summary>
    public void PassOn(Func<InputGap, bool> take)
    {
        lock (_gate)
        {
            while (_waiting.TryPeek(out var gap) && take(gap)) _waiting.Dequeue();
            if (_waiting.Count > 0 || _more == 0) return;
            if (take(new($"an unknown number of lines may be lost from {_more} more sources, listed in the node's log"))) _more = 0;
        }
    }
}
