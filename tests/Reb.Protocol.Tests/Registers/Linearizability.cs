namespace Massif.Reb.Protocol.Tests.Registers;

/// <summary>An operation on one register. A write that did not succeed has no end: it may take effect at any later time.</summary>
internal sealed record Call(bool IsWrite, RegisterStamp Stamp, string? Data, long Start, long? End);

/// <summary>Constructs a sequential order of a history that respects real time.</summary>
/// <remarks>In sequence, a read returns the last write, and a write succeeds only if its timestamp is above the register's.</remarks>
internal static class Linearizability
{
    public static bool Holds(IReadOnlyList<Call> history)
    {
        // An unfinished write that nobody read can be left out. All remaining calls must take effect.
        var calls = history.Where(call => call.End is not null || history.Any(read => !read.IsWrite && read.Data == call.Data)).ToList();
        Call? state = null;
        while (calls.Count > 0)
        {
            // No backtracking is needed: taking a legal read early never hurts, and only the lowest write can be the next one.
            var (firstEnd, stamp) = (calls.Min(call => call.End ?? long.MaxValue), state?.Stamp ?? default);
            var next = calls.Find(call => !call.IsWrite && call.Start < firstEnd && call.Stamp == stamp && call.Data == state?.Data)
                ?? calls.Where(call => call.IsWrite).MinBy(call => (call.Stamp.Generation, call.Stamp.Writer, call.Stamp.Revision));
            if (next is null || next.Start > firstEnd) return false;
            if (next.IsWrite) state = next;
            calls.Remove(next);
        }

        return true;
    }
}
