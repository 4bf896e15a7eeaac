namespace Massif.Events;

/// <summary>Whether an output that sorts by time has written an event in its place.</summary>
public enum EventPlacement : byte
{
    /// <summary>It is in its place, or the output does not sort.</summary>
    InOrder,

    /// <summary>The output had passed its time when it arrived.</summary>
    Late,

    /// <summary>Its time is so far ahead that the output did not wait for it.</summary>
    Early,
}
