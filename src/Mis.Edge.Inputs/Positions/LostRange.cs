using Massif.Storage.Marks;

namespace Massif.Mis.Edge.Inputs.Positions;

/// <summary>Messages of an origin that a restored spool had deleted, and that the older backup of the domain lacks (R20).</summary>
/// <remarks>
/// The spool resends later messages, so the origin's own mark cannot go back. Two more origins describe the range instead, and an input
/// that reads it again marks those messages with the first. So the progress is stored with the events, like any other.
/// </remarks>
internal static class LostRange
{
    /// <summary>The progress of a range that begins with its origin. Without any progress, there is no range.</summary>
    public const long Beginning = 1;

    private static readonly UInt128 ProgressSalt = SourceMark.SaltOf("lost after"), EndSalt = SourceMark.SaltOf("lost up to");

    /// <summary>Returns the origin whose mark says after which message the range begins.</summary>
    public static UInt128 ProgressOf(UInt128 origin) => origin ^ ProgressSalt;

    /// <summary>Returns the origin whose mark names its last message.</summary>
    public static UInt128 EndOf(UInt128 origin) => origin ^ EndSalt;

    /// <summary>Returns the marks that describe the lost ranges.</summary>
    /// <param name="deleted">The marks of the batches that the spool has deleted.</param>
    /// <param name="restored">The marks of the batches that the cores have.</param>
    public static IEnumerable<SourceMark> Find(IEnumerable<SourceMark> deleted, IEnumerable<SourceMark> restored)
    {
        var numbers = restored.ToDictionary(mark => mark.Origin, mark => mark.Number);
        foreach (var last in deleted)
        {
            var stored = numbers.GetValueOrDefault(last.Origin, Beginning);
            if (stored >= last.Number) continue;
            yield return new(ProgressOf(last.Origin), stored);
            yield return new(EndOf(last.Origin), last.Number);
        }
    }
}
